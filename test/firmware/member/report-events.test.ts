/** What a member's log says about waiting, leaving, and what a controller does by itself. */
import { expect, test } from 'vitest';
import { assertionLogger, EventLog } from '../../../firmware/member/report-events.ts';
import { createLog } from '../../../firmware/platform/log.ts';
import type { Roster } from '../../../src/protocol/index.ts';
import { record } from '../telemetry/gateway/reports/stage.ts';

const ROSTER: Roster = {
  robots: [{ id: 'r1', rank: 1 }],
  pads: [
    { id: 'p1', guard: 'controller' },
    { id: 'way', guard: 'robots', corridor: true },
  ],
};

/** At the default level. */
function loggedAll(...events: [event: string, fields: Record<string, unknown>][]): string {
  const lines: string[] = [];
  const write = (line: string) => {
    const { level, msg } = JSON.parse(line);
    lines.push(`${level} ${msg}`);
  };
  const log = new EventLog(createLog({ pretty: false, write }), ROSTER);
  for (const [event, fields] of events)
    log.take(record(event, { pad: 'p1', fence: [2, 3], ...fields }));
  return lines.join('\n');
}

function logged(event: string, fields: Record<string, unknown>): string {
  return loggedAll([event, fields]);
}

test('a robot summarizes each wait and each turn when it ends', () => {
  const at = (minutes: number) => ({ mono: minutes * 60_000 });
  const log = loggedAll(
    ['waiting', { ...at(0), reason: 'pad-out-of-service', position: 2 }],
    ['waiting', { ...at(5), reason: 'pad-out-of-service', position: 1 }],
    ['enter', at(35)],
    ['enter', { ...at(35.5), pad: 'way' }],
    ['exit', { ...at(36), pad: 'way', reason: 'done' }],
    ['body', { ...at(36), phase: 'charging', battery: 41.2 }],
    ['body', { ...at(56), phase: 'leaving', battery: 90 }],
    ['exit', { ...at(57), reason: 'done' }],
    ['enter', at(100)],
    ['body', { ...at(101), phase: 'leaving', battery: 30 }],
    ['exit', { ...at(102), reason: 'missed-dock' }],
  );
  expect(log.split('\n').slice(2)).toMatchInlineSnapshot(`
    [
      "info waited 35 min because p1 is on hold",
      "info admitted to pad p1",
      "info admitted to corridor way",
      "info left corridor way",
      "info charged from 41 to 90 % in 22 min on p1",
      "info admitted to pad p1",
      "warn did not charge in 2 min on p1 (battery 30 %); the turn ended because it missed the contacts [missed-dock]",
    ]
  `);
});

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

test('a starting pad reports the remaining seconds', () => {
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
    `"info left corridor way"`,
  );
});

test("a controller's token is normal, a replaced token is a warning", () => {
  expect(logged('mint', { reason: 'last-resort' })).toMatchInlineSnapshot(`""`);
  expect(logged('mint', { reason: 'holder-silent' })).toMatchInlineSnapshot(
    `"warn restarted the queue for pad p1: a robot stopped responding"`,
  );
});

test('reports a lease that survives a restart, and the waking of a flat robot', () => {
  expect(logged('readmit', { robot: 'r1' })).toMatchInlineSnapshot(
    `"info r1 keeps the turn on pad p1 that it had before the restart"`,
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

test('a robot logs the reasons for unusual decisions, and a lasting outage only once', () => {
  const log = loggedAll(
    ['body', { phase: 'parked', restReason: 'outage' }],
    ['body', { phase: 'requesting', requestReason: 'low' }],
    ['body', { phase: 'parked', restReason: 'outage' }],
    ['body', { phase: 'requesting', requestReason: 'job', padReason: 'soonest' }],
    ['enter', { mono: 0 }],
    ['body', { phase: 'charging', battery: 40, requestReason: 'job' }],
    ['body', { phase: 'leaving', battery: 70, leaveReason: 'limit' }],
    ['exit', { mono: 600_000, reason: 'done' }],
  );
  expect(log.split('\n')).toMatchInlineSnapshot(`
    [
      "info stopped working to save its battery while no pad worked",
      "info admitted to pad p1",
      "info charged from 40 to 70 % in 10 min on p1; it needed more charge for its next job, and left because its battery took no more charge",
    ]
  `);
});

test('the turn of a stranded robot counts from the level at which it parked', () => {
  const log = loggedAll(
    ['body', { phase: 'parked', battery: 30 }],
    ['enter', {}],
    ['body', { phase: 'leaving', battery: 95 }],
    ['exit', { reason: 'done' }],
  );
  expect(log).toContain('charged from 30 to 95 %');
});
