/**
 * The schema of a scenario file, used for validation, error messages and the JSON Schema for
 * editors. Timing, charging and queue are shared with swarm.yaml.
 */

import * as z from 'zod';
import { jsonSchemaText, swarmSchema } from '../../firmware/config/index.ts';
import { GUARD_NAMES } from '../../src/protocol/index.ts';
import { TIMING_PROFILES } from '../../src/radio/timing.ts';
import { ALL_FAULTS, FAULT_NAMES, FAULTS } from '../faults/faults.ts';
import * as fields from '../faults/fields.ts';
import { GUARANTEE_NAMES, LIMITS } from '../scenario/scenario.ts';
import { withStatedBattery } from './battery.ts';
import { EVENT_SCHEMAS, schemaOf } from './event-schemas.ts';
import { fleetSettings } from './fleet.ts';
import { linksSchema, stallsSchema } from './radios.ts';
import { described, setting, span, text } from './setting.ts';

const member = (help: string, example?: string) => text(fields.member(help, example));
const probability = (help: string, example: number) =>
  schemaOf(fields.probability('share', help, example)) as z.ZodType<number>;

function count(description: string, min: number, max: number, example: number) {
  return setting(z.int().min(min).max(max), description, example);
}

const faultList = FAULT_NAMES.map((name) => `${name}: ${FAULTS[name].description}`).join('\n');

const faults = setting(
  z.union([
    z.enum(['none', 'all', ...FAULT_NAMES]),
    z.array(z.enum(['all', ...FAULT_NAMES])).meta({ examples: [['crash', 'loss']] }),
  ]),
  'The faults to inject at random. Default: none. The value all selects the first ' +
    `${ALL_FAULTS.length} in this list.\n${faultList}`,
  'all',
  ['crash', 'loss'],
);

const gain = z
  .strictObject({
    from: member('The sender.', 'r1'),
    to: member('The receiver.', 'r3'),
    gainDb: described(
      z.number().min(-LIMITS.gainDb).max(LIMITS.gainDb),
      'The change in signal strength, in decibels. A negative value weakens the signal.',
      -20,
    ),
  })
  .meta({ examples: [{ from: 'r1', to: 'r3', gainDb: -20 }] });

const settings = {
  seed: count(
    'The random seed. The same seed reproduces the same run. Default: 1.',
    0,
    LIMITS.seed,
    1,
  ),
  robots: count(
    'The number of robots per zone. They are named r1, r2 and so on. Default: 5.',
    1,
    LIMITS.robots,
    5,
  ),
  late: count(
    'The number of robots that are not members yet when the run starts. They have the highest numbers. Default: 0, or 2 with the change-members fault.',
    0,
    LIMITS.robots - 1,
    2,
  ),
  visitors: count(
    'The number of visiting robots, which charge but never vote or lead. They are numbered just below the late robots. Default: 0, or 2 with the travel fault.',
    0,
    LIMITS.robots - 1,
    2,
  ),
  pads: count(
    'The number of pads per zone. They are named p1, p2 and so on. Default: 1.',
    1,
    LIMITS.pads,
    1,
  ),
  corridors: count(
    'The number of corridors that lead to the pads, each wide enough for one robot. They are named w1, w2 and so on. ' +
      'Each pad is reached through the corridor with its number and the next one, in a ring. Default: 0.',
    0,
    LIMITS.corridors,
    1,
  ),
  guard: setting(
    z.enum(GUARD_NAMES),
    'What admits robots to each pad: its controller, a majority of the robots, or the hub with the robots. With corridors, this applies to the corridors, and every pad has a controller. Default: controller.',
    'controller',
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
    }),
  padSensors: setting(
    z.boolean(),
    'Whether pads with a controller have a contact sensor. Default: true.',
    false,
  ),
  padRelays: setting(
    z.boolean(),
    'Whether pads with a controller switch their power. Default: true.',
    false,
  ),
  minimalPrograms: setting(
    z.boolean(),
    'Whether robots report no pad and no current, and forget their place when they restart. Default: false.',
    true,
  ),
  remembersPlace: setting(
    z.boolean(),
    'Whether minimal programs report their last place after a restart, even if the robot was carried. Default: false.',
    true,
  ),
  makesWay: setting(
    z.boolean(),
    'Whether robots move aside before they rest, which takes no time. Default: false.',
    true,
  ),
  anonymous: setting(
    z.boolean(),
    'Simulates identical robots, which are assigned slots at run time. A few slots stay free for robots that lose their disks. Default: false.',
    true,
  ),
  radio: setting(
    z.enum(TIMING_PROFILES),
    'The radio or network to simulate. Default: lan.',
    'hc12',
  ),
  links: linksSchema,
  stalls: stallsSchema,
  copiesPerSecond: count(
    'How many copies of frames a broker or access point forwards per second. A frame needs one copy per member. Serial radios ignore this limit. Default: unlimited.',
    1,
    LIMITS.copiesPerSecond,
    2000,
  ),
  timing: described(
    swarmSchema.shape.timing,
    "A timing profile, or a profile with individual overrides. By default, the radio's profile is used.",
    'lan',
    { profile: 'lan', leaseMs: 3000 },
  ),
  zones: count('The number of independent zones. Default: 1.', 1, LIMITS.zones, 1),
  for: span('The duration of the run in simulated time. Default: 10m.', '10m'),
  speed: setting(
    z.number().positive().max(LIMITS.speed),
    'Robots drive, drain and charge this many times faster than real ones. Default: 60.',
    60,
  ),
  bodies: setting(
    z.strictObject({
      work: span('The working time from chargeTo down to requestBelow. Default: 90m.', '8h'),
      charge: span('The time to charge from requestBelow to chargeTo. Default: 30m.', '25m'),
      drive: span('The time to drive from the work area to a pad. Default: 30s.', '1m'),
      near: span(
        'The time to drive from the waiting position to a pad. By default, robots wait in the work area, so this equals drive.',
        '10s',
      ),
      rest: probability(
        'The power that an idle robot draws, as a fraction of its working power. Default: 0.1.',
        0.5,
      ).optional(),
      differ: probability(
        'The maximum fraction by which the working time varies between robots. Default: 0.',
        0.5,
      ).optional(),
    }),
    'The battery and travel times of the robots. By default, they match roost demo, and each robot is up to 20 % faster or slower.',
    { work: '8h', charge: '25m', differ: 0.5 },
  ),
  drift: setting(
    z.number().min(0).max(LIMITS.drift),
    'The maximum clock drift, as a fraction. By default, it equals timing.drift.',
    0.001,
  ),
  charging: withStatedBattery(swarmSchema.shape.charging),
  ...fleetSettings,
  queue: swarmSchema.shape.queue,
  faults,
  gains: setting(
    z.array(gain),
    'Changes the signal strength between two members, in one direction.',
    [{ from: 'r1', to: 'r3', gainDb: -20 }],
  ),
  hidden: setting(
    z.array(
      z
        .array(member('A member ID.'))
        .min(2)
        .meta({ examples: [['r1', 'r3']] }),
    ),
    'Groups of members that are out of radio range of each other.',
    [['r1', 'r3']],
  ),
  expect: setting(
    z.strictObject({
      promise: described(
        z.enum(GUARANTEE_NAMES),
        'The guarantee that the run is expected to violate.',
        'S1',
      ),
    }),
    'Records that this run is known to violate a guarantee, for example to test a deliberate bug.',
    { promise: 'S1' },
  ),
};

const SCRIPT = {
  description: 'The events to inject, in chronological order.',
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
