import { expect, test } from 'vitest';
import {
  chargeText,
  commandText,
  notesAfter,
  waitedText,
} from '../../../src/runtime/logbook-text.ts';

const CHARGE = { pad: 'p1', before: 41, after: 90, lengthMs: 22 * 60_000, reason: 'done' };

test.each([{ isStandby: true }, { reason: 'offline' }, { reason: 'restarted' }])(
  'a charge with %j says how it ended',
  (change) => {
    expect(chargeText({ ...CHARGE, ...change })).toMatchSnapshot();
  },
);

test('an unknown reason or command stays readable, even if objects have a property of its name', () => {
  expect(waitedText('p1', 'constructor', 60_000)).toMatchSnapshot();
  const command = { verb: 'constructor', by: 'ops', reason: null };
  expect(commandText(command, null)).toMatchSnapshot();
});

test('a failed acknowledgement is named in the words of the page', () => {
  expect(commandText({ verb: 'looked', by: null, reason: null }, 'got no reply')).toMatchSnapshot();
});

test('a failed turn does not blame another pad', () => {
  const failed = { ...CHARGE, after: 41, reason: 'no-charge' };
  expect(chargeText({ ...failed, notes: ['padReason:others-failed'] })).toBe(chargeText(failed));
});

test.each(['requesting', 'waiting'] as const)(
  'a robot that rests while %s keeps the notes on its request',
  (phase) => {
    const notes = notesAfter([], { phase: 'requesting', padReason: 'others-failed' });
    expect(notesAfter(notes, { phase, restReason: 'long-wait' })).toEqual([
      'padReason:others-failed',
    ]);
  },
);
