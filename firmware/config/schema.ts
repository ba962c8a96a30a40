/**
 * The schema of swarm.yaml for one zone. It is the single source for validation, for the
 * descriptions and examples in error messages, and for the JSON Schema (file-schema.ts).
 */

import * as z from 'zod';
import { MAX_OVERTAKES, type Timing } from '../../src/protocol/index.ts';
import { TIMING_PROFILES } from '../../src/radio/timing.ts';
import { boardEntry } from './board-entry.ts';
import { brokerSchema } from './broker-entry.ts';
import { chargingSchema, robotChargingSchema } from './charging-entry.ts';
import { robotsEntry } from './identical-robots.ts';
import { name } from './name-entry.ts';
import { notifySchema } from './notify-entry.ts';
import { radioSchema } from './radio-entry.ts';
import { telemetrySchema } from './telemetry-entry.ts';
import { updateSchema } from './update-entry.ts';

const MAX_RANK = 2 ** 32 - 1;
/** The largest lease that an ADMIT can carry. */
const MAX_DOCKED_LEASE_MS = 2 ** 32 - 1;

export const robotBoard = boardEntry('robot');

export const robotSchema = z
  .strictObject({
    id: name('Name of the robot, distinct among all members', 'r1'),
    rank: z
      .int()
      .min(0)
      .max(MAX_RANK)
      .optional()
      .meta({
        description:
          'A whole number of its own for each robot, of which the highest leads; derived from its id without it',
        examples: [1],
      }),
    added: z
      .boolean()
      .optional()
      .meta({
        description:
          'Whether it came when the swarm was running: it belongs to it once somebody has typed roost member add',
        examples: [true],
      }),
    visitor: z
      .boolean()
      .optional()
      .meta({
        description:
          'Whether it only passes through this zone: it may charge here, and neither votes nor leads',
        examples: [true],
      }),
    board: robotBoard,
    charging: robotChargingSchema,
    pads: z
      .array(name('Name of a pad', 'p1'))
      .min(1)
      .optional()
      .meta({ description: 'The pads that the robot fits; all without it', examples: [['p1']] }),
  })
  .meta({ examples: [{ id: 'r1', rank: 1, board: 'virtual' }] });

const metres = z.number().min(-1e6).max(1e6);

const pad = z
  .strictObject({
    id: name('Name of the pad, distinct among all members', 'p1'),
    addedAfter: name(
      'For a pad that was added to an existing swarm: the member that was the newest until then; roost member add --pad writes it',
      'r4',
    ).optional(),
    board: boardEntry('pad'),
    guard: z
      .enum(['controller', 'robots'])
      .optional()
      .meta({
        description:
          'Who admits robots to the pad: its controller, or a majority of the robots ' +
          '(bare contacts); controller without it',
        examples: ['controller'],
      }),
    through: z
      .array(name('Name of a corridor', 'way-1'))
      .min(1)
      .optional()
      .meta({
        description: 'The corridors that lead to the pad; none without it',
        examples: [['way-1']],
      }),
    place: z
      .tuple([metres, metres])
      .optional()
      .meta({
        description:
          'Where it is, for the map of roost monitor: metres to the right, and up; no map without it',
        examples: [[4, 2.5]],
      }),
    relay: z
      .boolean()
      .optional()
      .meta({
        description:
          'Whether its controller repeats each frame once, for members that do not hear each ' +
          'other; a serial radio and mains power are needed',
        examples: [true],
      }),
  })
  .meta({ examples: [{ id: 'p1', board: 'virtual', guard: 'controller' }] });

const corridor = z
  .strictObject({
    id: name(
      'Name of the corridor, distinct among all members, and after those of its pads',
      'way-1',
    ),
    guard: z
      .enum(['controller', 'robots'])
      .optional()
      .meta({
        description:
          'Who admits robots to the corridor: a majority of the robots, or a process of its own; robots without it',
        examples: ['robots'],
      }),
  })
  .meta({ examples: [{ id: 'way-1' }] });

function duration(description: string, example: number) {
  return z
    .number()
    .positive()
    .optional()
    .meta({ description, examples: [example] });
}

const profile = z.enum(TIMING_PROFILES).meta({
  description: 'Name of a timing profile',
  examples: ['lan'],
});

const timingNumbers = {
  beatMs: duration('Between two beats of the leader while somebody waits or charges', 300),
  idleFactor: z
    .number()
    .min(1)
    .optional()
    .meta({
      description: 'The beat is this many times longer while nobody wants a pad',
      examples: [4],
    }),
  slotMs: duration('One slot of a slotted answer: longer than a frame takes to all', 25),
  retryMs: duration('First wait before a frame that nobody acted on is repeated', 60),
  staggerMs: z
    .number()
    .min(0)
    .optional()
    .meta({
      description:
        'So long a member waits after another before it answers the same frame; 0 for a medium that carries all answers side by side',
      examples: [0],
    }),
  leaseMs: duration('How long an admission lasts without renewal', 2000),
  dockedLeaseMs: z
    .int()
    .positive()
    .max(MAX_DOCKED_LEASE_MS)
    .optional()
    .meta({
      description:
        'How long the lease of a docked robot lasts without renewal, which is the longest outage that it stays docked through',
      examples: [180_000],
    }),
  stableMs: duration('How long a returning higher rank listens before it leads', 3000),
  drift: z
    .number()
    .min(0)
    .max(0.05)
    .optional()
    .meta({
      description: 'Bound on the rate error of any clock, as a fraction',
      examples: [0.001],
    }),
} satisfies Record<keyof Timing, z.ZodType>;

export const swarmSchema = z.strictObject({
  swarm: name('Name of the swarm, as it stands in the topics', 'orchard'),
  zone: name('Name of the zone, whose members hear each other', 'east'),
  key: z
    .strictObject({
      file: z
        .string()
        .min(1)
        .optional()
        .meta({
          description: 'File with the key, of mode 0600, as roost keygen writes it',
          examples: ['./swarm.key'],
        }),
      env: z
        .string()
        .regex(/^[A-Za-z_][A-Za-z0-9_]*$/, { error: 'write the name of a variable, as ROOST_KEY' })
        .optional()
        .meta({
          description: 'Variable of the environment with the key, in hex or base64',
          examples: ['ROOST_KEY'],
        }),
    })
    .refine((key) => (key.file === undefined) !== (key.env === undefined), {
      error: 'write either { file: ./swarm.key } or { env: ROOST_KEY }',
    })
    .meta({
      description: 'Where the key of the swarm is: 32 bytes',
      examples: [{ file: './swarm.key' }],
      minProperties: 1,
      maxProperties: 1,
    }),
  radio: radioSchema,
  telemetry: telemetrySchema,
  broker: brokerSchema.optional(),
  update: updateSchema.optional(),
  notify: notifySchema,
  timing: z
    .union([profile, z.strictObject({ profile: profile.optional(), ...timingNumbers })])
    .optional()
    .meta({
      description: 'A timing profile, or numbers that differ from one; lan without it',
      examples: ['lan', { profile: 'lan', leaseMs: 3000 }],
    }),
  robots: robotsEntry(robotSchema, robotBoard),
  pads: z
    .array(pad)
    .min(1)
    .meta({
      description: 'The charging pads, in the same order for every member',
      examples: [[{ id: 'p1', board: 'virtual', guard: 'controller' }]],
    }),
  corridors: z
    .array(corridor)
    .min(1)
    .optional()
    .meta({
      description:
        'What leads to the pads and has room for one robot, in the same order for every member; free ground without it',
      examples: [[{ id: 'way-1' }]],
    }),
  charging: chargingSchema,
  queue: z
    .strictObject({
      maxOvertakes: z
        .int()
        .min(0)
        .max(MAX_OVERTAKES)
        .optional()
        .meta({
          description: 'How often a waiting robot may be overtaken by more urgent ones',
          examples: [4],
        }),
    })
    .optional()
    .meta({
      description: 'The order of the waiting robots',
      examples: [{ maxOvertakes: 4 }],
    }),
  state: z
    .string()
    .min(1)
    .optional()
    .meta({
      description: 'Folder for what members must remember; ./state without it',
      examples: ['./state'],
    }),
});

/** One zone as it is written in the file. */
export type WrittenSwarm = z.output<typeof swarmSchema>;

/** One zone, with a count of robots expanded to a list. */
export type SwarmFile = Omit<WrittenSwarm, 'robots'> & {
  readonly robots: readonly z.output<typeof robotSchema>[];
};
