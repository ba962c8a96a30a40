// The talk with a program: what is said, what is heard, what is wrong, and silence.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { RobotFields, RobotOrder } from '../../../hardware/program/messages.ts';
import { readRobotLine } from '../../../hardware/program/read-report.ts';
import {
  ANSWER_WITHIN_MS,
  formatIssue,
  MAX_START_MS,
  Session,
} from '../../../hardware/program/session.ts';
import { START_WITHIN_MS } from '../../../src/roles/index.ts';
import { FakeClock } from '../../support/clock.ts';

function talk() {
  const time = new FakeClock();
  const written: string[] = [];
  const heard: RobotFields[] = [];
  const reported: string[] = [];
  const session = new Session<RobotOrder, RobotFields>(
    readRobotLine,
    { clock: time, makeTimer: time.makeTimer, write: (text) => written.push(text) },
    {
      onReport: ({ values }) => heard.push(values),
      onIssue: (issue, line) => reported.push(formatIssue(issue, line)),
      onUnknown: (key) => reported.push(`unknown ${key}`),
      onHung: (isHung) => reported.push(isHung ? 'hung' : 'answers again'),
    },
  );
  const says = (...lines: string[]) => session.hear(Buffer.from(lines.join('\n').concat('\n')));
  return { time, written, heard, told: reported, session, says };
}

test('each command is one JSON line, and the first requests a report', () => {
  const { session, written } = talk();
  session.send({ do: 'wait', pad: 'p1', ahead: 2 });
  session.send({ do: 'approach', pad: 'p1' });
  expect(written).toEqual([
    '{"do":"report"}\n',
    '{"do":"wait","pad":"p1","ahead":2}\n',
    '{"do":"approach","pad":"p1"}\n',
  ]);
});

test('known keys are applied, and an unknown key is logged once', () => {
  const { heard, told: reported, says } = talk();
  const whole = {
    ...{ place: 'docked', battery: 61.5, charging: true, fault: null, alarm: null },
    ...{ leaveMs: 4000, reachMs: { p1: 20_000 } },
  };
  says(JSON.stringify(whole), '', '{"battery":62,"batery":1}\r', '{"battery":63,"batery":2}', '{}');
  expect(heard).toEqual([whole, { battery: 62 }, { battery: 63 }, {}]);
  expect(reported).toEqual(['unknown batery']);
});

test('each mistake is logged with its line and fix', () => {
  const { told: reported, says } = talk();
  says(
    'Motor ready',
    '{"level":"info"}',
    '{"place":"gone"}',
    '{"battery":610,"charging":"maybe"}',
    '{"leaveMs":0}',
    '{"reachMs":20000}',
    '{"at":[1]}',
    `"${'x'.repeat(300)}"`,
  );
  expect(`\n${reported.join('\n')}\n`).toMatchInlineSnapshot(`
    "
    the program wrote Motor ready: not a JSON object; write reports such as {"place":"docked"} to stdout, and everything else to stderr
    the program wrote {"level":"info"}: no known report key, so the line only shows that the program is running; reply to {"do":"report"} with a full report, and write logs to stderr
    the program wrote {"place":"gone"}: place is "gone"; use one of these strings: away, approaching, docked, leaving
    the program wrote {"battery":610,"charging":"maybe"}: battery is 610; check the gauge, and report a percentage (0 to 100), or null if there is no gauge
    the program wrote {"battery":610,"charging":"maybe"}: charging is "maybe"; use true, false or null
    the program wrote {"leaveMs":0}: leaveMs is 0; use milliseconds, for example 4000
    the program wrote {"reachMs":20000}: reachMs is 20000; use the travel time to each pad in milliseconds, for example {"p1":20000}
    the program wrote {"at":[1]}: at is [ 1 ]; use [x,y] map coordinates in meters, for example [3.5,1.2]
    the program wrote "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx...: not a JSON object; write reports such as {"place":"docked"} to stdout, and everything else to stderr
    "
  `);
});

const NOISE = ['lidar ok', '"ok"', '[]', '{"place":"aw', 'x'.repeat(70_000)];

test.each(NOISE.map((line) => [line.slice(0, 30), line]))(
  'a program that prints only %s has hung',
  async (_, line) => {
    const { time, told: reported, says } = talk();
    says('{"place":"away"}');
    for (let ms = 0; ms < 2000 + ANSWER_WITHIN_MS; ms += 500) {
      says(line);
      await time.pass(500);
    }
    says(line);
    expect(reported.filter((text) => !text.startsWith('the program wrote'))).toEqual(['hung']);
  },
);

test.each(['{"ok":true}', '{"level":"info","at":"12:00"}'])(
  'a program that replies only %s keeps running, with one warning',
  async (line) => {
    const { time, told: reported, says } = talk();
    for (let ms = 0; ms < START_WITHIN_MS + ANSWER_WITHIN_MS; ms += 2000) {
      says(line);
      await time.pass(2000);
    }
    expect(reported).toHaveLength(1);
    expect(reported).not.toContain('hung');
  },
);

test('a garbled answer is asked for again, also while the program counts as hung', async () => {
  const { time, written, told: reported, says } = talk();
  says('{"place":"away"}');
  await time.pass(2000);
  for (const count of [3, 4]) {
    says('lidar ok{"place":"away"}');
    await time.pass(60_000);
    expect(reported).toContain('hung');
    expect(written).toHaveLength(count);
  }
});

test('a program that prints while it loads gets a longer, but limited, time to start', async () => {
  const { time, told: reported, says } = talk();
  for (let ms = 0; ms < MAX_START_MS; ms += 30_000) {
    expect(reported).not.toContain('hung');
    says('loading');
    await time.pass(30_000);
  }
  expect(reported).toContain('hung');
});

test('a program that does not answer has hung, until it reports again', async () => {
  const { time, written, told: reported, says } = talk();
  await time.pass(ANSWER_WITHIN_MS - 1);
  says('{"place":"away"}');
  await time.pass(2000);
  expect(written).toHaveLength(2);
  await time.pass(ANSWER_WITHIN_MS - 1);
  expect(reported).toEqual([]);
  await time.pass(1);
  expect(reported).toEqual(['hung']);
  await time.pass(60_000);
  expect(written).toHaveLength(2);
  says('{}');
  expect(reported).toEqual(['hung', 'answers again']);
  await time.pass(2000);
  expect(written).toHaveLength(3);
});

test('a program that loads slowly counts as hung only after the start timeout', async () => {
  const { time, told: reported } = talk();
  await time.pass(START_WITHIN_MS - 1);
  expect(reported).toEqual([]);
  await time.pass(1);
  expect(reported).toEqual(['hung']);
});

test('a pause of Roost itself does not make the program count as hung', async () => {
  const { time, told: reported, says } = talk();
  for (let times = 0; times < 3; times += 1) {
    await time.freeze(60_000);
    says('{"place":"away"}');
    await time.pass(2000);
  }
  expect(reported).toEqual([]);
});

test('a closed session sends and reads nothing, and leaves no timer', () => {
  const { time, written, heard, session, says } = talk();
  session.hear(Buffer.from('{"battery":5}'));
  session.close();
  session.send({ do: 'leave' });
  says('{"battery":6}');
  expect({ heard, written, pending: time.pending }).toEqual({
    heard: [{ battery: 5 }],
    written: ['{"do":"report"}\n'],
    pending: 0,
  });
});

test('an endless line uses bounded memory, and the next line is read', () => {
  const { heard, told: reported, session, says } = talk();
  for (let kilobytes = 0; kilobytes < 200; kilobytes += 1) session.hear(Buffer.alloc(1024, 'x'));
  says('', '{"battery":7}');
  expect(heard).toEqual([{ battery: 7 }]);
  expect(reported).toMatchInlineSnapshot(`
    [
      "the program wrote a line of more than 65536 bytes; end each object with a newline",
    ]
  `);
});

const values = fc.record(
  {
    place: fc.constantFrom('away', 'approaching', 'docked', 'leaving'),
    battery: fc.option(fc.double({ min: 0, max: 100, noNaN: true })),
    charging: fc.option(fc.boolean()),
    fault: fc.option(fc.string({ unit: 'grapheme', minLength: 1 }).map((text) => `x${text}`)),
    leaveMs: fc.integer({ min: 1, max: 600_000 }),
    reachMs: fc.dictionary(fc.constantFrom('p1', 'p2'), fc.nat(600_000)),
  },
  { requiredKeys: [] },
);

test('valid reports arrive whole, however their bytes are split', async () => {
  const cuts = fc.array(fc.integer({ min: 1, max: 9 }), { minLength: 1 });
  await fc.assert(
    fc.property(fc.array(values), cuts, (all, sizes) => {
      const { heard, told: reported, session } = talk();
      const bytes = Buffer.from(all.map((one) => `${JSON.stringify(one)}\n`).join(''));
      for (let at = 0, cut = 0; at < bytes.length; cut += 1) {
        const size = sizes[cut % sizes.length]!;
        session.hear(bytes.subarray(at, at + size));
        at += size;
      }
      expect(heard).toEqual(JSON.parse(JSON.stringify(all)));
      expect(reported).toEqual([]);
    }),
  );
});

test('any line is applied or logged with a fix, and the session continues', async () => {
  const nearly = values.chain((one) =>
    fc.tuple(fc.constant(JSON.stringify(one)), fc.nat(), fc.string()).map(([text, at, more]) => {
      const place = at % (text.length + 1);
      return text.slice(0, place) + more + text.slice(place + 1);
    }),
  );
  const line = fc.oneof(fc.string(), fc.json(), nearly).map((text) => text.replace(/\n/g, ' '));
  await fc.assert(
    fc.property(line, (text) => {
      const { heard, told: reported, says } = talk();
      says(text);
      const issue = reported.filter((one) => !one.startsWith('unknown '));
      expect(heard.length + issue.length > 0).toBe(text.trim() !== '');
      for (const one of issue) expect(one).toMatch(/^.+; .+$/s);
      says('{"battery":1}');
      expect(heard.at(-1)).toEqual({ battery: 1 });
    }),
  );
});
