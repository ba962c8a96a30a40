/**
 * The schema of a scenario file, used for validation, error messages and the JSON Schema for
 * editors. Timing, charging and queue are shared with swarm.yaml.
 */

import * as z from 'zod';
import { jsonSchemaText, swarmSchema } from '../../firmware/config/index.ts';
import { TIMING_PROFILES } from '../../src/radio/timing.ts';
import { ALL_FAULTS, FAULT_NAMES, FAULTS } from '../faults/faults.ts';
import * as fields from '../scenario/fields.ts';
import { LIMITS, PROMISES } from '../scenario/scenario.ts';
import { EVENT_SCHEMAS, schemaOf } from './event-schemas.ts';
import { fleetSettings } from './fleet.ts';
import { linksSchema } from './links.ts';
import { stallsSchema } from './stalls.ts';

const member = (help: string, example?: string) =>
  schemaOf(fields.member(help, example)) as z.ZodType<string>;
const span = (help: string, example: string) =>
  schemaOf(fields.span(help, example)) as z.ZodType<string>;
const probability = (help: string, example: number) =>
  schemaOf(fields.probability('share', help, example)) as z.ZodType<number>;

function count(description: string, min: number, max: number, example: number) {
  return z
    .int()
    .min(min)
    .max(max)
    .optional()
    .meta({ description, examples: [example] });
}

const faultList = FAULT_NAMES.map((name) => `${name}: ${FAULTS[name].description}`).join('\n');

const faults = z
  .union([
    z.enum(['none', 'all', ...FAULT_NAMES]),
    z.array(z.enum(['all', ...FAULT_NAMES])).meta({ examples: [['crash', 'loss']] }),
  ])
  .optional()
  .meta({
    description:
      'Faults that are mixed at random, by the seed; none without it. All stands for the ' +
      `${ALL_FAULTS.length} that the protocol tolerates.\n${faultList}`,
    examples: ['all', ['crash', 'loss']],
  });

const gain = z
  .strictObject({
    from: member('Who sends', 'r1'),
    to: member('Who hears', 'r3'),
    gainDb: z
      .number()
      .min(-LIMITS.gainDb)
      .max(LIMITS.gainDb)
      .meta({ description: 'Louder than usual by so many decibels', examples: [-20] }),
  })
  .meta({ examples: [{ from: 'r1', to: 'r3', gainDb: -20 }] });

const settings = {
  seed: count('Decides all that is left to chance; 1 without it', 0, LIMITS.seed, 1),
  robots: count('How many robots a zone has: r1, r2 ...; 5 without it', 1, LIMITS.robots, 5),
  late: count(
    'So many of the robots, the last ones, are no members at the start; 0 without it, or 2 where members change',
    0,
    LIMITS.robots - 1,
    2,
  ),
  visitors: count(
    'So many before those only pass through: they charge, and neither vote nor lead; 0 without it, or 2 where robots travel',
    0,
    LIMITS.robots - 1,
    2,
  ),
  pads: count('How many pads a zone has: p1, p2 ...; 1 without it', 1, LIMITS.pads, 1),
  corridors: count(
    'How many corridors lead to the pads, each with room for one robot: w1, w2 ... A pad is reached through its own ' +
      'and the next, in a ring; none without it',
    0,
    LIMITS.corridors,
    1,
  ),
  guard: z
    .enum(['controller', 'robots'])
    .optional()
    .meta({
      description:
        'Who admits robots to the pads; controller without it. Behind corridors pads have controllers, and this is about the corridors',
      examples: ['controller'],
    }),
  anonymous: z
    .boolean()
    .optional()
    .meta({
      description:
        'Robots are all alike, and draw their places; a few places stay free for disks that are lost. False without it',
      examples: [true],
    }),
  radio: z
    .enum(TIMING_PROFILES)
    .optional()
    .meta({ description: 'The virtual air; lan without it', examples: ['hc12'] }),
  links: linksSchema,
  stalls: stallsSchema,
  timing: swarmSchema.shape.timing.meta({
    description: 'A timing profile, or numbers that differ from one; that of the radio without it',
    examples: ['lan', { profile: 'lan', leaseMs: 3000 }],
  }),
  zones: count('So many swarms side by side; 1 without it', 1, LIMITS.zones, 1),
  for: span('How long the run is, in virtual time; 10m without it', '10m').optional(),
  speed: z
    .number()
    .positive()
    .max(LIMITS.speed)
    .optional()
    .meta({
      description: 'Bodies live so many times faster than real ones; 60 without it',
      examples: [60],
    }),
  bodies: z
    .strictObject({
      work: span('How long a robot works on a charge; 90m without it', '8h').optional(),
      charge: span(
        'How long it charges from requestBelow to chargeTo; 30m without it',
        '25m',
      ).optional(),
      drive: span('What it needs from its work to the pad; 30s without it', '1m').optional(),
      near: span(
        'What it needs from where it waits to the pad; as drive without it: it waits at work',
        '10s',
      ).optional(),
      rest: probability(
        'What it draws at rest, of what it does at work; 0.1 without it',
        0.5,
      ).optional(),
      differ: probability(
        'Up to this fraction robots work longer or shorter on a charge; 0 without it',
        0.5,
      ).optional(),
    })
    .optional()
    .meta({
      description: 'What robots are like; without it, as those of roost demo, some a little faster',
      examples: [{ work: '8h', charge: '25m', differ: 0.5 }],
    }),
  drift: z
    .number()
    .min(0)
    .max(LIMITS.drift)
    .optional()
    .meta({
      description: 'Clocks are wrong by up to this fraction; the bound of the timing without it',
      examples: [0.001],
    }),
  charging: swarmSchema.shape.charging,
  ...fleetSettings,
  queue: swarmSchema.shape.queue,
  faults,
  gains: z
    .array(gain)
    .optional()
    .meta({
      description: 'Who is louder or fainter for whom, in one direction',
      examples: [[{ from: 'r1', to: 'r3', gainDb: -20 }]],
    }),
  hidden: z
    .array(
      z
        .array(member('One of them'))
        .min(2)
        .meta({ examples: [['r1', 'r3']] }),
    )
    .optional()
    .meta({
      description: 'Members of one list do not hear each other at all',
      examples: [[['r1', 'r3']]],
    }),
  expect: z
    .strictObject({
      promise: z
        .enum(PROMISES)
        .meta({ description: 'The promise that the run breaks', examples: ['S1'] }),
    })
    .optional()
    .meta({
      description: 'A run that is known to break a promise, with a fault put into the code',
      examples: [{ promise: 'S1' }],
    }),
};

const SCRIPT = {
  description: 'What happens at which time; nothing without it',
  examples: [[{ at: '10s', crash: 'r2', for: '3s' }]],
};

/** The file without its script events, which script.ts validates one by one. */
export const scenarioShape = z.strictObject({
  ...settings,
  script: z.array(z.unknown()).optional().meta(SCRIPT),
});

export type ScenarioFile = z.output<typeof scenarioShape>;

/** The JSON Schema of a scenario file, as text. */
export function scenarioSchemaJson(): string {
  const whole = z.strictObject({
    ...settings,
    script: z
      .array(z.union(Object.values(EVENT_SCHEMAS)))
      .optional()
      .meta(SCRIPT),
  });
  return jsonSchemaText('scenario', 'Roost scenario', whole);
}
