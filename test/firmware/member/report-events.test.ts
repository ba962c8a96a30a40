/** What a member's log says about waiting, leaving, and what a controller does by itself. */
import { expect, test } from 'vitest';
import { assertionLogger, reportEvents } from '../../../firmware/member/report-events.ts';
import { createLog } from '../../../firmware/platform/log.ts';
import type { Roster } from '../../../src/protocol/index.ts';
import { record } from '../telemetry/reports/stage.ts';

const ROSTER: Roster = {
  robots: [{ id: 'r1', rank: 1 }],
  pads: [
    { id: 'p1', guard: 'controller' },
    { id: 'way', guard: 'robots', corridor: true },
  ],
};

/** At the default level. */
function logged(event: string, fields: Record<string, unknown>): string {
  const lines: string[] = [];
  const write = (line: string) => {
    const { level, msg } = JSON.parse(line);
    lines.push(`${level} ${msg}`);
  };
  const log = createLog({ pretty: false, write });
  reportEvents(log, record(event, { pad: 'p1', fence: [2, 3], ...fields }), ROSTER);
  return lines.join('\n');
}

test.each([
  ['queue', 'info'],
  ['joining', 'info'],
  ['pad-blocked', 'warn'],
  ['pad-fault', 'warn'],
  ['pad-out-of-service', 'warn'],
  ['pad-unreachable', 'warn'],
  ['no-majority', 'warn'],
  ['constructor', 'info'],
])('a robot that waits because of %s', (reason, level) => {
  const line = logged('waiting', { reason, position: 2 });
  expect(line.split(' ')[0]).toBe(level);
  expect(line).toMatchSnapshot();
});

test('a pad that is starting: the seconds left', () => {
  expect(
    logged('waiting', { reason: 'pad-starting', position: 1, secondsLeft: 23 }),
  ).toMatchInlineSnapshot(
    `"info waiting for p1 (position 1): p1 starting, 23 s left. After a start, p1 admits no robot until all earlier leases have expired."`,
  );
});

test.each([
  ['done', 'info'],
  ['released', 'info'],
  ['shutdown', 'info'],
  ['not-renewed', 'warn'],
  ['no-charge', 'warn'],
  ['missed-dock', 'warn'],
  ['fault', 'warn'],
  ['gauge-lost', 'warn'],
  ['lease-over', 'warn'],
  ['stopped', 'warn'],
])('a robot that leaves because of %s', (reason, level) => {
  const line = logged('exit', { reason });
  expect(line.split(' ')[0]).toBe(level);
  expect(line).toMatchSnapshot();
});

test('a robot that leaves a corridor has not charged', () => {
  expect(logged('exit', { pad: 'way', reason: 'done' })).toMatchInlineSnapshot(
    `"info left corridor way, fence [2,3]: done"`,
  );
});

test("a controller's token is normal, a replaced token is a warning", () => {
  expect(logged('mint', { reason: 'last-resort' })).toMatchInlineSnapshot(
    `"info new token for pad p1, fence [2,3]: issued by the pad controller because no robot passed one on"`,
  );
  expect(logged('mint', { reason: 'holder-silent' })).toMatch(/^warn .*holder-silent$/);
});

test('a lease that outlives a restart, and a flat robot that is woken', () => {
  expect(logged('readmit', { robot: 'r1' })).toMatchInlineSnapshot(
    `"info renewed the lease that r1 held before the restart: pad p1, fence [2,3]"`,
  );
  expect(logged('wake', { seconds: 600 })).toMatchInlineSnapshot(
    `"warn waking a robot with an empty battery: pad p1 is powered for up to 600 s"`,
  );
  expect(logged('wake', { seconds: 0 })).toMatchInlineSnapshot(
    `"info stopped waking the robot on pad p1"`,
  );
});

test('a failed assertion is logged once, however often it repeats', () => {
  const lines: string[] = [];
  const fail = assertionLogger(createLog({ pretty: false, write: (line) => lines.push(line) }));
  for (const assumption of ['a timer has a time', 'a timer has a time', 'b']) fail(assumption);
  expect(lines).toHaveLength(2);
  expect(JSON.parse(lines[0]!).msg).toMatchInlineSnapshot(
    `"internal error: Roost assumed that a timer has a time. The member continues; please report this as a bug [assertion-failed]"`,
  );
});
