/** What common languages print for a report, and which fields of it count. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readPadLine, readRobotLine } from '../../../hardware/program/read-report.ts';
import { anyCharacter } from '../../support/any-character.ts';

const read = (line: string) => {
  const reading = readRobotLine(line);
  return reading.issue ? null : { words: reading.values, bad: reading.bad.map(({ key }) => key) };
};

test.each<[string, object]>([
  ['{"battery":"76"}', { battery: 76 }],
  ['{"battery":" 76.5 %"}', { battery: 76.5 }],
  ['{"battery":76,5,"leaveMs":"900"}', { battery: 76.5, leaveMs: 900 }],
  ['{"battery":076,"at":[.5,+2],}', { battery: 76, at: [0.5, 2] }],
  ['{"battery":100.4}', { battery: 100 }],
  ['{"battery":101}', { battery: 100 }],
  ['{"battery":-0.4}', { battery: 0 }],
  ['{"charging":0,"paused":1}', { charging: false, paused: true }],
  ['{"charging":"True","paused":"false"}', { charging: true, paused: false }],
  ['{"fault":"","alarm":false}', { fault: null, alarm: null }],
  ['{"fault":0,"alarm":[]}', { fault: null, alarm: null }],
  ['{"fault":,"alarm":"None"}', { fault: null, alarm: null }],
  ['{"fault":true}', { fault: expect.stringContaining('fault') }],
  ['{"fault":17}', { fault: expect.stringContaining('17') }],
  ['{"fault":{"motor":"hot"}}', { fault: expect.stringContaining('hot') }],
  ['{"place":"DOCKED","pad":null}', { place: 'docked', pad: null }],
  ['{"leaveMs":null,"reachMs":null,"at":null}', { leaveMs: null, reachMs: null, at: null }],
  ['{"reachMs":{"p1":Infinity,"p2":5,"p3":null}}', { reachMs: { p2: 5 } }],
  [
    "{'place': 'away', 'charging': True, 'fault': None, 'at': (1, np.float64(2.5))}",
    { place: 'away', charging: true, fault: null, at: [1, 2.5] },
  ],
  [
    String.raw`{'fault': "it's \xe4\U0001f50b", 'alarm': 'a \'b\' "c"\n'}`,
    { fault: "it's ä🔋", alarm: `a 'b' "c"\n` },
  ],
])('%s is valid', (line, values) => {
  expect(read(line)).toEqual({ words: values, bad: [] });
});

test.each(
  'NaN Infinity -Infinity nan -nan -nan(ind) inf 1.#INF ovf 1e999 255 65535 -1 "" "0x10" true [5]'.split(
    ' ',
  ),
)('a battery of %s is bad, and the other fields count', (value) => {
  expect(read(`{"place":"away","battery":${value},"fault":"sensor lost"}`)).toEqual({
    words: { place: 'away', fault: 'sensor lost' },
    bad: ['battery'],
  });
});

test('the valid part of a bad field counts', () => {
  expect(read('{"reachMs":{"p1":-5,"p2":5},"place":"charging"}')).toEqual({
    words: { reachMs: { p2: 5 }, place: 'docked' },
    bad: ['reachMs', 'place'],
  });
});

test("a pad's fault counts although its contact is bad", () => {
  expect(readPadLine('{"contact":nan,"fault":"hot"}')).toMatchObject({
    values: { fault: 'hot' },
    bad: [{ key: 'contact' }],
  });
  const pad = readPadLine('{"contact":1}');
  expect(pad.issue ?? [pad.values, pad.bad]).toEqual([{ contact: true }, []]);
});

test.each([
  "{ place: 'away' }",
  'sent {"place":"away"}',
  '{"place":"away',
  `{"${'\\"'.repeat(30_000)}`,
])('line %# is not a report', (line) => {
  expect(read(line)).toBeNull();
});

test.each([
  ['{"ok":true}', true],
  ['{"do":"report"}', true],
  ["{'ok': True, 'at': '12:00', 'pad': 7}", true],
  ['{}', false],
  ['{"activity":"idle"}', false],
  ['{"ok":true,"battery":255}', false],
  ['{"ok":true,"fault":null}', false],
])('%s is an acknowledgement: %s', (line, isAcknowledgement) => {
  expect(readRobotLine(line)).toMatchObject({ isAcknowledgement });
});

test('every JSON object is a reply, from a robot and from a pad', async () => {
  await fc.assert(
    fc.property(fc.dictionary(fc.string(), fc.jsonValue()), (object) => {
      const line = JSON.stringify(object);
      expect([readRobotLine(line).issue, readPadLine(line).issue]).toEqual([undefined, undefined]);
    }),
  );
});

test('a long text is cut between characters', () => {
  const { alarm } = read(JSON.stringify({ alarm: '🔋'.repeat(5000) }))!.words;
  expect(alarm).toBe(`${'🔋'.repeat(149)}…`);
});

test('text stays untouched when the rest of the line needs repair', async () => {
  const pieces = fc.constantFrom(
    'NaN',
    'True',
    ': nan,',
    ',}',
    '(',
    "'",
    '"',
    '\\',
    '\\x41',
    ':1,5}',
  );
  const text = fc
    .array(fc.oneof(pieces, fc.string({ unit: anyCharacter })))
    .map((all) => `x${all.join('')}`);
  await fc.assert(
    fc.property(text, (fault) => {
      const line = `{"fault":${JSON.stringify(fault)},"battery":NaN}`;
      expect(read(line)).toEqual({ words: { fault }, bad: ['battery'] });
    }),
  );
});

test('no value of one field hides another field', async () => {
  const key = fc.constantFrom(
    'place',
    'pad',
    'battery',
    'charging',
    'alarm',
    'leaveMs',
    'reachMs',
    'at',
  );
  await fc.assert(
    fc.property(key, fc.jsonValue(), (name, value) => {
      expect(read(JSON.stringify({ [name]: value, fault: 'stuck' }))!.words.fault).toBe('stuck');
    }),
  );
});
