/** What `roost logs` prints. test/integration/bin/monitor.test.ts runs the command. */
import { expect, test } from 'vitest';
import type { LogbookEntry } from '../../../monitor/view/logbook.ts';
import { lineOf, newEntries } from '../../../tools/logs/lines.ts';

const ALARM: LogbookEntry = {
  id: 'alarm:1',
  kind: 'alarm',
  atMs: new Date(2026, 2, 4, 14, 2, 7).getTime(),
  untilMs: null,
  severity: 'critical',
  code: 'battery-critical',
  other: null,
  text: 'r1 has 9 %',
};

test('a line has the local time and the code, and cannot control the terminal', () => {
  expect(lineOf({ ...ALARM, text: 'low\n\u001b[2J' }, ALARM.atMs)).toBe(
    '2026-03-04 14:02:07 !! low\\u{a}\\u{1b}[2J [battery-critical] (ongoing)',
  );
});

test('an entry is new when it begins and when it ends, and not in between', () => {
  const ended = { ...ALARM, untilMs: ALARM.atMs + 1000 };
  expect(newEntries([ALARM], [])).toEqual([ALARM]);
  expect(newEntries([{ ...ALARM, text: 'r1 has 8 %' }], [ALARM])).toEqual([]);
  expect(newEntries([ended], [ALARM])).toEqual([ended]);
  expect(newEntries([ended], [ended])).toEqual([]);
});
