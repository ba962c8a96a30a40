/**
 * The schema of a board file. It drives validation, error messages (descriptions and examples) and
 * the JSON Schema for editors. Defaults are in complete.ts.
 */

import * as z from 'zod';
import { described } from './described.ts';
import {
  battery,
  between,
  contact,
  currentSensor,
  deadManOf,
  drive,
  led,
  level,
  model,
  pin,
} from './schema-parts.ts';

const ROBOT_EXAMPLE = { firmware: { timeoutMs: 1000 } };
const PAD_EXAMPLE = { firmware: { timeoutMs: 2000 } };

/** A Raspberry Pi has no default, because Roost cannot know the timer's pin (validate.ts). */
const robotDeadMan = described(
  z.union([z.enum(['none', 'firmware']), deadManOf(ROBOT_EXAMPLE)]).optional(),
  'The dead-man switch that stops the motors if Roost crashes or freezes. Use firmware on an ' +
    'Arduino with RoostFirmata, or pulse for a hardware timer. With none, Roost accepts a board ' +
    'without one. Defaults to firmware, and is required on a Raspberry Pi.',
  'firmware',
  ROBOT_EXAMPLE,
);

/** A custom check instead of an enum, so that `none` gets an explanation. */
const padDeadManWord = z
  .string()
  .check((context) => {
    if (context.value === 'firmware') return;
    const what =
      context.value === 'none'
        ? 'a pad requires a dead-man switch, which opens the relay if Roost crashes'
        : `unknown value '${context.value}'`;
    const fix = 'use firmware on an Arduino, or { pulse: { pin: GPIO23 } } on a Raspberry Pi';
    context.issues.push({ code: 'custom', input: '', message: `${what}; ${fix}`, continue: true });
  })
  .meta({ enum: ['firmware'] });

const padDeadMan = z.union([padDeadManWord, deadManOf(PAD_EXAMPLE)]).meta({
  description:
    'The dead-man switch that opens the relay if Roost crashes or freezes. Use firmware on an ' +
    'Arduino with RoostFirmata, or pulse for a hardware timer.',
  examples: ['firmware', { pulse: { pin: 'GPIO23', everyMs: 100 } }],
});

export const robotBoardSchema = z.strictObject({
  board: described(z.enum(['robot']), 'Whether this file describes a robot or a pad.', 'robot'),
  model,
  battery,
  dock: contact('The contact that closes when the robot is on the pad.', 'D2'),
  drive,
  led,
  deadMan: robotDeadMan,
});

const relay = described(
  z.strictObject({
    pin: pin('The pin that the relay is wired to.', 'D8'),
    closed: level('The logic level that closes the relay. Defaults to high.', 'high'),
    feedback: contact(
      "An input that confirms the relay's state, wired to its second pole or to the switched voltage.",
      'D9',
    ).nullish(),
    settleMs: described(
      between(5, 1000),
      'The time within which the feedback must follow the relay, in milliseconds. Defaults to 50.',
      50,
    ).optional(),
  }),
  'The normally open relay that switches the charging power.',
  { pin: 'D8', closed: 'high', feedback: { pin: 'D9' } },
);

function amps(description: string, example: number) {
  return described(between(0, 100).optional(), description, example);
}

export const padBoardSchema = z.strictObject({
  board: described(z.enum(['pad']), 'Whether this file describes a robot or a pad.', 'pad'),
  model,
  relay,
  contact: contact('The contact that closes when the pad is occupied.', 'D2').nullish(),
  current: currentSensor('The sensor that measures the charging current.'),
  minAmps: amps(
    'The minimum charging current in amps. A lower current raises an alarm while the relay is closed. Defaults to 0.05.',
    0.05,
  ),
  maxAmps: amps(
    'The maximum charging current in amps. A higher current opens the relay. Defaults to 3.',
    3,
  ),
  led,
  deadMan: padDeadMan,
});

export type RobotFile = z.output<typeof robotBoardSchema>;
export type PadFile = z.output<typeof padBoardSchema>;
