/** What may be typed at a bench. */

import { expect, test } from 'vitest';
import { helpLines, parseBench } from '../../../tools/bench/parse.ts';

test("a robot's commands are parsed", () => {
  const robot = (line: string) => parseBench(line, 'robot');
  expect(robot(' motor both forward 60 2.5 ')).toEqual({
    do: 'motor',
    wheels: 'both',
    drive: 'forward',
    speedPercent: 60,
    forMs: 2500,
  });
  expect(robot('motor left back 1 10s')).toMatchObject({ drive: 'backward', forMs: 10_000 });
  expect(robot('calibrate 7.62')).toEqual({ do: 'calibrate', volts: 7.62 });
  expect(robot('calibrate 7.62V')).toEqual({ do: 'calibrate', volts: 7.62 });
  expect(robot('led fault')).toEqual({ do: 'led', pattern: 'fault' });
  for (const verb of ['read', 'zero', 'dock', 'deadman', 'stop', 'help', 'quit'])
    expect(robot(verb)).toEqual({ do: verb });
  expect(robot('exit')).toEqual({ do: 'quit' });
});

test("a pad's commands are parsed", () => {
  const pad = (line: string) => parseBench(line, 'pad');
  expect(pad('relay close')).toEqual({ do: 'relay', closed: true, forMs: 10_000 });
  expect(pad('relay close 0.5')).toEqual({ do: 'relay', closed: true, forMs: 500 });
  expect(pad('relay open')).toEqual({ do: 'relay', closed: false });
});

test.each([
  ['robot', 'motor'],
  ['pad', 'relay'],
  ['robot', 'mtor'],
  ['robot', 'read all'],
  ['robot', 'relay close'],
  ['pad', 'motor both forward 60 2'],
  ['pad', 'calibrate 7'],
  ['pad', 'led red'],
  ['pad', 'led fast now'],
  ['robot', 'calibrate'],
  ['robot', 'calibrate -7'],
] as const)('a %s rejects the command: %s', (role, line) => {
  const parsed = parseBench(line, role);
  expect(parsed.do).toBe('none');
  expect(parsed).toMatchSnapshot();
});

test.each([
  'motor both',
  'motor up forward 60 2',
  'motor both sideways 60 2',
  'motor both forward 0 2',
  'motor both forward 101 2',
  'motor both forward 60',
  'motor both forward 60 11',
  'motor both forward 60 0',
  'motor both forward 60 2 3',
  'motor both forward 1e2 2',
])('an invalid motor command is rejected: %s', (line) => {
  expect(parseBench(line, 'robot')).toEqual(parseBench('motor', 'robot'));
});

test.each(['relay close 11', 'relay close 0', 'relay close 5 5', 'relay open 5', 'relay off'])(
  'an invalid relay command is rejected: %s',
  (line) => {
    expect(parseBench(line, 'pad')).toEqual(parseBench('relay', 'pad'));
  },
);

test.each(['robot', 'pad'] as const)(
  'the help of a %s fits a terminal, and what it shows can be typed',
  (role) => {
    for (const line of helpLines(role)) {
      expect(line.length).toBeLessThanOrEqual(80);
      expect(parseBench(line.slice(0, 24), role)).not.toMatchObject({ do: 'none' });
    }
  },
);
