/**
 * The schema of swarm.yaml for one zone. It is the single source for validation, for the
 * descriptions and examples in error messages, and for the JSON Schema (file-schema.ts).
 */

import * as z from 'zod';
import { GUARD_NAMES, MAX_OVERTAKES, type Timing } from '../../src/protocol/index.ts';
import { TIMING_PROFILES } from '../../src/radio/timing.ts';
import { described, optional } from '../settings/schema-kit.ts';
import { SIGNED_NAMES } from '../settings/swarm-config.ts';
import { batteryEntry } from './battery-entry.ts';
import { boardEntry } from './board-entry.ts';
import { bridgeSchema, brokerSchema, optionalText } from './broker-entry.ts';
import { chargingSchema, robotChargingSchema } from './charging-entry.ts';
import { displayName, name } from './display-names.ts';
import { robotsEntry } from './identical-robots.ts';
import { notifySchema } from './notify-entry.ts';
import { radioSchema } from './radio-entry.ts';
import { memberSshSchema, swarmSshSchema } from './ssh-entry.ts';
import { telemetrySchema, updateSchema } from './telemetry-entry.ts';

const MAX_RANK = 2 ** 32 - 1;
/** The largest lease that an ADMIT can carry. */
const MAX_DOCKED_LEASE_MS = 2 ** 32 - 1;

export const robotBoard = boardEntry('robot');

export const robotSchema = z
  .strictObject({
    id: name('The ID of the robot. It must be unique among all robots, pads and corridors.', 'r1'),
    name: displayName('robot', 'Rosie'),
    rank: optional(
      z.int().min(0).max(MAX_RANK),
      'The priority of the robot in leader elections. Ranks must be unique, and the highest one leads. The default is derived from the ID.',
      1,
    ),
    added: optional(
      z.boolean(),
      'Marks a robot that was added to a running swarm. It becomes a member when you run roost member add.',
      true,
    ),
    visitor: optional(
      z.boolean(),
      'Marks a robot that only passes through this zone. A visitor can charge here, but does not vote or lead.',
      true,
    ),
    board: robotBoard,
    ssh: memberSshSchema,
    charging: robotChargingSchema,
    battery: batteryEntry('this robot'),
    pads: optional(
      z.array(name('The ID of a pad.', 'p1')).min(1),
      'The pads that this robot can use. Defaults to all pads.',
      ['p1'],
    ),
  })
  .meta({ examples: [{ id: 'r1', rank: 1, board: 'virtual' }] });

const metres = z.number().min(-1e6).max(1e6);

const pad = z
  .strictObject({
    id: name('The ID of the pad. It must be unique among all robots, pads and corridors.', 'p1'),
    name: displayName('pad', 'Kitchen'),
    addedAfter: name(
      'For a pad that was added to a running swarm, the ID of the newest member at that time. roost member add --pad sets this.',
      'r4',
    ).optional(),
    board: boardEntry('pad'),
    ssh: memberSshSchema,
    guard: optional(
      z.enum(GUARD_NAMES),
      'What admits robots to the pad. With hub, for an unwired pad: the hub and one robot, or all robots. ' +
        "With controller: the pad's controller. With robots: a majority of the robots. Defaults to controller.",
      'hub',
    ),
    waitUntilClear: z
      .boolean()
      .refine((waits) => waits, {
        error:
          'every pad waits until a failed robot is out of the way, and this cannot be turned off; remove the setting',
      })
      .optional()
      .meta({
        description: 'Has no effect, because every pad waits until it is clear.',
        examples: [true],
        const: true,
        deprecated: true,
      }),
    through: optional(
      z.array(name('The ID of a corridor.', 'way-1')).min(1),
      'The corridors that a robot must pass through to reach this pad.',
      ['way-1'],
    ),
    place: optional(
      z.tuple([metres, metres]),
      'The position of the pad on the map in roost monitor, as [x, y] in meters. x points right and y points up.',
      [4, 2.5],
    ),
    lane: optional(
      z.strictObject({
        to: described(
          z.tuple([metres, metres]),
          'The far end of the lane, as [x, y] in meters.',
          [4, 3.5],
        ),
        width: described(z.number().positive().max(100), 'The width of the lane in meters.', 0.4),
      }),
      'The strip in front of the pad that robots keep clear. Only the map shows it, if the pad has a place.',
      { to: [4, 3.5], width: 0.4 },
    ),
    relay: optional(
      z.boolean(),
      "Makes the pad's controller repeat each frame for members that are out of range of each " +
        'other. Requires a serial radio and mains power.',
      true,
    ),
  })
  .meta({ examples: [{ id: 'p1', board: 'virtual', guard: 'controller' }] });

const corridor = z
  .strictObject({
    id: name(
      'The ID of the corridor. It must be unique, and must sort after the IDs of the pads that it leads to.',
      'way-1',
    ),
    guard: optional(
      z.enum(['controller', 'robots']),
      'What admits robots to the corridor: a majority of the robots, or a separate controller process. Defaults to robots.',
      'robots',
    ),
  })
  .meta({ examples: [{ id: 'way-1' }] });

function duration(description: string, example: number) {
  return optional(z.number().positive(), description, example);
}

const profile = described(z.enum(TIMING_PROFILES), 'The name of a timing profile.', 'lan');

const timingNumbers = {
  beatMs: duration(
    "The interval between the leader's heartbeats while a pad is being handed over, in milliseconds.",
    300,
  ),
  idleFactor: optional(
    z.number().min(1),
    'The factor by which the heartbeat interval grows while no pad is being handed over.',
    4,
  ),
  slotMs: duration(
    'The length of a reply slot, in milliseconds. It must exceed the time that a frame takes to reach all members.',
    25,
  ),
  retryMs: duration(
    'The initial delay before an unanswered frame is sent again, in milliseconds.',
    60,
  ),
  staggerMs: optional(
    z.number().min(0),
    'The delay between the replies of different members to the same frame, in milliseconds. Use 0 if the link can carry simultaneous replies.',
    0,
  ),
  leaseMs: duration(
    "How long a robot's permission to use a pad lasts without renewal, in milliseconds.",
    2000,
  ),
  dockedLeaseMs: optional(
    z.int().positive().max(MAX_DOCKED_LEASE_MS),
    'How long the lease of a docked robot lasts without renewal, in milliseconds. This limits the longest network outage during which the robot keeps charging.',
    180_000,
  ),
  stableMs: duration(
    'How long a higher-ranked robot waits after it rejoins before it takes over as leader, in milliseconds.',
    3000,
  ),
  drift: optional(
    z.number().min(0).max(0.05),
    'The maximum rate error of any clock, as a fraction. For example, 0.001 is 0.1 %.',
    0.001,
  ),
} satisfies Record<keyof Timing, z.ZodType>;

export const swarmSchema = z.strictObject({
  swarm: name('The name of the swarm. It appears in MQTT topics.', 'orchard'),
  zone: name(
    'The name of the zone. A zone is a group of robots and pads that communicate with each other.',
    'east',
  ),
  key: z
    .strictObject({
      file: optionalText(
        'The file that contains the key, with mode 0600. roost keygen creates it.',
        './swarm.key',
      ),
      env: optional(
        z.string().regex(/^[A-Za-z_][A-Za-z0-9_]*$/, {
          error: 'use the name of an environment variable, such as ROOST_KEY',
        }),
        'The environment variable that contains the key, in hex or base64.',
        'ROOST_KEY',
      ),
    })
    .refine((key) => (key.file === undefined) !== (key.env === undefined), {
      error: 'use either { file: ./swarm.key } or { env: ROOST_KEY }',
    })
    .meta({
      description: 'The location of the 32-byte shared key that authenticates members.',
      examples: [{ file: './swarm.key' }],
      minProperties: 1,
      maxProperties: 1,
    }),
  ssh: swarmSshSchema,
  hub: name(
    'The member on whose board roost flash installs the broker and the monitor. It implies signedCommands, ' +
      'and also key, radio, telemetry and broker, unless the file states both key and radio.',
    'p1',
  ).optional(),
  bridge: bridgeSchema,
  radio: radioSchema,
  telemetry: telemetrySchema,
  signedCommands: optional(
    z.array(described(z.enum(SIGNED_NAMES), 'A command.', 'stop')),
    'The commands that members accept only if they are signed with the swarm key. A repair, which changes the members without a vote, always needs a signature.',
    ['stop'],
  ),
  broker: brokerSchema.optional(),
  update: updateSchema.optional(),
  notify: notifySchema,
  timing: optional(
    z.union([profile, z.strictObject({ profile: profile.optional(), ...timingNumbers })]),
    'A timing profile, or a mapping that overrides individual values of a profile. Defaults to the profile of the radio module, or to lan on a network.',
    'lan',
    { profile: 'lan', leaseMs: 3000 },
  ),
  robots: robotsEntry(robotSchema, robotBoard),
  pads: described(
    z.array(pad).min(1),
    'The charging pads of the zone, listed in the same order on every member.',
    [{ id: 'p1', board: 'virtual', guard: 'controller' }],
  ),
  corridors: optional(
    z.array(corridor).min(1),
    'Passages on the way to the pads that fit only one robot at a time, listed in the same order on every member.',
    [{ id: 'way-1' }],
  ),
  charging: chargingSchema,
  battery: batteryEntry('the robots'),
  queue: optional(
    z.strictObject({
      maxOvertakes: optional(
        z.int().min(0).max(MAX_OVERTAKES),
        'The maximum number of times that a waiting robot can be overtaken by more urgent robots. Defaults to 4.',
        4,
      ),
    }),
    'Settings for the queue of robots that are waiting for a pad.',
    { maxOvertakes: 4 },
  ),
  state: optionalText(
    'The directory in which members store their persistent state. Defaults to ./state.',
    './state',
  ),
});

/** One zone as it is written in the file. */
export type WrittenSwarm = z.output<typeof swarmSchema>;

/** One zone, with a count of robots expanded to a list. */
export type SwarmFile = Omit<WrittenSwarm, 'robots'> & {
  readonly robots: readonly z.output<typeof robotSchema>[];
};
