/** The logbook, from the messages on the broker to the reply that `roost logs` receives. */
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { readLogbookReply } from '../../../monitor/server/logbook-requests.ts';
import type { LogbookEntry } from '../../../monitor/view/logbook.ts';
import { CATCH_UP_MS } from '../../../monitor/view/records.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { SEED } from '../../support/seed.ts';
import { askLogbook } from './ask-logbook.ts';
import { MonitorStage, START_MS } from './stage.ts';

const MINUTE_MS = 60_000;
const REPLIES = 'roost/orchard/hub/logbook/c1';
const OK = { status: 'ok', transaction: null };
const scratch = scratchFolder();

function connected(stage = new MonitorStage()): MonitorStage {
  stage.link.onUp();
  return stage;
}

/** The monitor has caught up with r1 and p1, so it sees the start of whatever they do next. */
async function watching(stage = connected()): Promise<MonitorStage> {
  stage.state('r1', { phase: 'working' });
  stage.hear('pads/p1/state', { v: 1, phase: 'free' });
  await stage.wait(CATCH_UP_MS + 1000);
  return stage;
}

function entries(stage: MonitorStage, member: string, lengthMs = 1e8): readonly LogbookEntry[] {
  return askLogbook(stage, { member, lengthMs })!.entries;
}

/** Without the alarms, whose wording is tested elsewhere. */
function texts(stage: MonitorStage, member: string, lengthMs?: number): string[] {
  return entries(stage, member, lengthMs)
    .filter(({ kind }) => kind !== 'alarm')
    .map(({ text }) => text);
}

function send(
  stage: MonitorStage,
  path: string,
  payload: object | string,
  reply: object = OK,
): void {
  stage.hear(path, payload);
  stage.hear(`${path}/reply`, reply);
}

/** r1 reports this state every minute. */
async function remain(stage: MonitorStage, minutes: number, state: object): Promise<void> {
  for (let minute = 0; minute < minutes; minute += 1) {
    stage.state('r1', state);
    await stage.wait(MINUTE_MS);
  }
}

describe('commands', () => {
  test('the monitor subscribes to the commands of other clients', () => {
    expect(connected().link.topics).toEqual(
      expect.arrayContaining(['robots', 'pads'].map((kind) => `roost/orchard/${kind}/+/cmd/+`)),
    );
  });

  test('a disabled robot has one entry, and none for its hold or parking', async () => {
    const stage = await watching();
    await remain(stage, 3, { phase: 'parked', held: true, disabled: true, parkedBy: 'operator' });
    await remain(stage, 1, { phase: 'working' });
    expect(texts(stage, 'r1')).toEqual(['out of service for 3 min']);
  });

  test('the attempts at a signed command are one entry, and a replay is another', async () => {
    const stage = connected();
    const attempt = (challenge: string, reply: object) => {
      const transaction = `sig1.1.${challenge}.${'a'.repeat(12)}.${'b'.repeat(24)}`;
      send(stage, 'robots/r1/cmd/hold', { transaction, by: 'alice' }, { ...reply, transaction });
    };
    const stale = { status: 'error', code: 'stale-challenge', error: 'expired' };
    attempt('', stale);
    attempt('c'.repeat(16), OK);
    expect(texts(stage, 'r1')).toEqual(['put on hold by alice']);
    attempt('c'.repeat(16), stale);
    await stage.wait(7000);
    expect(texts(stage, 'r1')).toHaveLength(2);
    expect(texts(stage, 'r1')[0]).toMatch(/refused: expired$/);
  });

  test('each is recorded for the member that it is about, with its result', async () => {
    const stage = connected();
    send(stage, 'robots/r1/cmd/hold', '\ufeff{"by":"alice","reason":"open day"}');
    send(stage, 'robots/r1/cmd/resume', {});
    send(stage, 'robots/r1/cmd/charge', 'now', { status: 'error', error: 'not JSON' });
    send(stage, 'robots/r1/cmd/travel', { zone: 'west', by: 'eve\u001b[2J' });
    send(stage, 'robots/r2/cmd/member', { change: 'probe r1' });
    send(stage, 'robots/r2/cmd/member', { change: 'repair 2 remove r1' });
    send(stage, 'robots/r2/cmd/drain', { pad: 'p2', by: 'bob' });
    stage.hear('robots/r1/cmd/release/reply', { ...OK, transaction: 'VDA 5050' });
    stage.hear('hub/looked/r1', { atMs: stage.nowMs, by: 'bob' });
    stage.hear('robots/r1/cmd/stop', { by: 'bob', reason: 'night' });
    await stage.wait(7000);
    expect(texts(stage, 'r1').reverse()).toMatchInlineSnapshot(`
      [
        "put on hold by alice: open day",
        "resumed",
        "the command "charge" was refused: not JSON",
        "sent to another zone (west) by eve\\u{1b}[2J",
        "membership change requested (repair 2 remove r1)",
        "released by VDA 5050",
        "acknowledged as offline by bob",
        "the command "stop" from bob (night) got no reply",
      ]
    `);
    expect(texts(stage, 'p2')).toMatchInlineSnapshot(`
      [
        "set to drain by bob",
      ]
    `);
    expect(texts(stage, 'r2')).toEqual([]);
    expect(stage.monitor.dropped).toEqual({});
  });

  test('a robot cannot flood the history with actions of a fleet manager', async () => {
    const stage = connected();
    for (let count = 0; count < 100; count += 1) {
      const reply = { status: 'error', error: `${count}`, transaction: 'VDA 5050' };
      stage.hear('robots/r1/cmd/release/reply', reply);
    }
    await stage.wait(1000);
    expect(texts(stage, 'r1')).toHaveLength(20);
  });

  test("retained messages and the echoes of the monitor's own commands are not recorded", async () => {
    const stage = connected();
    stage.hear('robots/r1/cmd/hold', {}, true);
    stage.hear('hub/looked/r1', { atMs: stage.nowMs, by: 'bob' }, true);
    for (const verb of ['charge', 'looked'] as const) {
      void stage.monitor.command({ verb, member: 'r1', reason: null }, 'alice');
      const { topic, text } = stage.published.at(-1)!;
      await stage.wait(6000);
      stage.link.onMessage(topic, Buffer.from(text), false);
    }
    const commands = entries(stage, 'r1').filter(({ kind }) => kind === 'command');
    expect(commands.map(({ code }) => code)).toEqual(['looked', 'charge']);
  });

  test('a reply settles only its own request, even if it is early or late', async () => {
    const stage = connected();
    const hold = 'robots/r1/cmd/hold';
    stage.hear(`${hold}/reply`, { ...OK, transaction: 'early' });
    for (const by of ['early', 'late', 'other']) stage.hear(hold, { by, transaction: by });
    stage.hear(hold, { by: 'lost' });
    stage.hear('robots/r2/cmd/hold/reply', { ...OK, transaction: 'other' });
    await stage.wait(20_000);
    stage.hear(`${hold}/reply`, { ...OK, transaction: 'late' });
    send(stage, hold, { by: 'repeated' });
    await stage.wait(10_000);
    const { commands } = stage.history.queries.commands({ fromMs: START_MS, toMs: stage.nowMs });
    expect(Object.fromEntries(commands.map(({ by, outcome }) => [by, outcome]))).toEqual({
      early: 'ok',
      late: 'ok',
      other: 'no-answer',
      lost: 'no-answer',
      repeated: 'ok',
    });
  });
});

test('a wait names its cause and who held the pad, and a charge gives its levels', async () => {
  const stage = await watching();
  const pad = (phase: string, service: string) =>
    stage.hear('pads/p1/state', {
      v: 1,
      name: 'Dock',
      phase,
      pads: [{ pad: 'p1', lease: null, service }],
    });
  send(stage, 'pads/p1/cmd/hold', { by: 'bob', reason: 'p1 is wet' });
  pad('held', 'held');
  const waiting = { pad: 'p1', reason: 'pad-out-of-service', position: 1 };
  await remain(stage, 35, { phase: 'waiting', battery: 41, waiting });
  expect(texts(stage, 'r1')).toMatchInlineSnapshot(`
    [
      "waiting because Dock is on hold (by bob: p1 is wet)",
    ]
  `);
  pad('free', 'open');
  stage.event('r1', 'enter', { pad: 'p1', fence: [2, 2], until: 60 * MINUTE_MS });
  await remain(stage, 22, { phase: 'charging', battery: 41 });
  expect(texts(stage, 'r1', MINUTE_MS)).toMatchInlineSnapshot(`
    [
      "started a turn on Dock with 41 % battery",
    ]
  `);
  stage.state('r1', { phase: 'leaving', battery: 90 });
  stage.event('r1', 'exit', { pad: 'p1', fence: [2, 2], reason: 'done' });
  await remain(stage, 2, { phase: 'parked', battery: 3 });
  stage.hear('robots/r1/availability', 'offline');
  await stage.wait(MINUTE_MS);
  expect(texts(stage, 'r1')).toMatchInlineSnapshot(`
    [
      "offline, last seen with 3 % battery",
      "parked for 2 min, starting with 3 % battery",
      "charged from 41 to 90 % in 22 min on Dock",
      "waited 35 min because Dock is on hold (by bob: p1 is wet)",
    ]
  `);
  const { stays } = stage.history.queries.timeline({ fromMs: START_MS, toMs: stage.nowMs }, null);
  expect(stays.map(({ battery }) => battery)).toEqual([[41, 90]]);
  expect(texts(stage, 'p1')).toMatchInlineSnapshot(`
    [
      "r1 charged from 41 to 90 % in 22 min on Dock",
      "was on hold for 35 min (by bob: p1 is wet)",
      "put on hold by bob: p1 is wet",
    ]
  `);
});

test("a logbook has the member's alarms and the swarm's, but not another member's", async () => {
  const stage = connected();
  stage.state('r1', { phase: 'working', alarm: 'hot', alarmCode: 'program-alarm' });
  await stage.wait(2000);
  stage.link.onDown('lost');
  await stage.wait(3000);
  const codes = (id: string) => entries(stage, id).map(({ code }) => code);
  expect([codes('r1'), codes('r2')]).toEqual([
    ['broker-down', 'broker', 'program-alarm'],
    ['broker-down', 'broker'],
  ]);
});

test('a hold keeps its start and its sender across a restart, and beyond the range', async () => {
  const start = (atMs: number) =>
    connected(new MonitorStage({}, atMs, join(scratch, 'hold.sqlite')));
  const held = { phase: 'working', held: true };
  const first = await watching(start(START_MS));
  send(first, 'robots/r1/cmd/hold', { by: 'alice', reason: 'open day' });
  await remain(first, 1, { ...held, phase: 'parked' });
  await first.monitor.close();
  const second = start(START_MS + 3 * 86_400_000);
  await second.wait(2000);
  await remain(second, 1, held);
  expect(texts(second, 'r1', MINUTE_MS)).toMatchInlineSnapshot(`
    [
      "on hold (by alice: open day), so it requests no pad; the monitor missed 2 d 23 h of this time",
    ]
  `);
  // The monitor misses the command of a later hold, and must not blame alice.
  await remain(second, 1, { ...held, held: false });
  await remain(second, 1, held);
  expect(texts(second, 'r1')).toMatchInlineSnapshot(`
    [
      "on hold, so it requests no pad",
      "no data for 2 d 23 h, because the monitor was not running",
      "was on hold for 3 d (by alice: open day); the monitor missed 2 d 23 h of this time",
    ]
  `);
  await second.monitor.close();
});

test('a long logbook is truncated, but keeps what is ongoing', async () => {
  const stage = connected();
  await remain(stage, 1, { phase: 'working', held: true });
  for (let count = 0; count < 5100; count += 1) send(stage, 'robots/r1/cmd/lead', {});
  const kinds = entries(stage, 'r1').map(({ kind }) => kind);
  expect([kinds.length, kinds.includes('hold')]).toEqual([5000, true]);
  // The page asks without a limit of its own.
  const span = { fromMs: 0, toMs: 2 * START_MS };
  const shown = stage.history.queries.logbook(span, 'r1', stage.monitor.view()).entries;
  expect([shown.length, shown.some(({ kind }) => kind === 'hold')]).toEqual([300, true]);
});

test('the monitor answers ten requests a second, and none that names another monitor', () => {
  const stage = connected();
  stage.hear('hub/logbook', { client: 'c1', member: 'r1', lengthMs: 1, hub: 'there:2' });
  expect(stage.publishedOn(REPLIES)).toEqual([]);
  const ask = () => askLogbook(stage, { member: 'r1', lengthMs: 1e8 });
  expect(Array.from({ length: 50 }, ask).filter(Boolean)).toHaveLength(10);
});

test('no command, reply or request breaks the monitor or its history', async () => {
  const stage = connected();
  const keys =
    'by reason pad change zone transaction status error client member lengthMs hub entries';
  const value = fc.oneof(fc.jsonValue(), fc.constantFrom('ok', 'error', 'r1', '#', 5, [null]));
  const payload = fc.oneof(fc.string(), fc.dictionary(fc.constantFrom(...keys.split(' ')), value));
  const topic = fc.constantFrom(
    'hub/logbook',
    'robots/r1/cmd/member',
    'robots/r1/cmd/member/reply',
  );
  await fc.assert(
    fc.property(topic, payload, (path, content) => {
      stage.hear(path, content);
      stage.history.flush();
      readLogbookReply(Buffer.from(JSON.stringify(content)));
    }),
    { seed: SEED, numRuns: 500 },
  );
  expect(stage.history.status()).toMatchObject({ trouble: null, lost: 0 });
  expect(texts(stage, 'r1').length).toBeGreaterThan(100);
});

test('a night of parking is one routine entry, whatever turns the robot takes', async () => {
  const stage = await watching();
  const parked = { phase: 'parked', battery: 60, parkedBy: 'schedule' };
  await remain(stage, 1, parked);
  await remain(stage, 1, {
    ...parked,
    phase: 'waiting',
    waiting: { pad: 'p1', reason: 'queue', position: 1 },
  });
  await remain(stage, 1, parked);
  await remain(stage, 1, { phase: 'working' });
  expect(entries(stage, 'r1').filter(({ kind }) => kind !== 'alarm')).toMatchObject([
    {
      kind: 'parked',
      code: 'schedule',
      severity: 'info',
      text: 'parked by the schedule for 3 min, starting with 60 % battery',
    },
  ]);
});

describe.each(['fault', 'alarm'])("a program's %s", (key) => {
  const code = `program-${key}`;
  const errorAt = (line: number) => `OSError: no reply (motors.py, line ${line})`;
  function raise(stage: MonitorStage, line: number): void {
    stage.event('r1', 'alarm', { code, reason: errorAt(line) });
    stage.state('r1', { [key]: errorAt(line), [`${key}Code`]: code });
  }
  const logged = (stage: MonitorStage) =>
    entries(stage, 'r1')
      .filter((entry) => entry.code === code)
      .map(({ text }) => text.replace(/^.*?: | \(lasted.*/g, ''))
      .sort();

  test.each([0, 300, 10_000])('is logged once if it lasts %i ms', async (lengthMs) => {
    const stage = connected();
    raise(stage, 1);
    if (lengthMs > 0) await stage.wait(lengthMs);
    stage.state('r1', { [key]: null });
    await stage.wait(5000);
    expect(logged(stage)).toEqual([errorAt(1)]);
  });

  test('is logged with its first five texts if it keeps changing', async () => {
    const stage = await watching();
    for (const line of [1, 2, 1, 3, 4, 5, 6, 7]) {
      raise(stage, line);
      await stage.wait(2000);
    }
    expect(logged(stage)).toEqual([1, 2, 3, 4, 5].map(errorAt));
  });
});

describe('reasons for decisions', () => {
  const ORDINARY = 'charged from 40 to 70 % in 10 min on p1';

  /** One turn of r1, with these keys in its `body` events. With `isLate`, they follow the `exit`. */
  async function charge(stage: MonitorStage, [request, dock, leave]: object[], isLate = false) {
    const seq = stage.nowMs - START_MS;
    const turn = { pad: 'p1', fence: [2, seq] };
    const late: object[] = [];
    const body = (fields: object) =>
      isLate ? late.push(fields) : stage.event('r1', 'body', fields);
    stage.state('r1', { phase: 'working', battery: 40 });
    body({ seq, phase: 'requesting', battery: 40, ...request });
    stage.event('r1', 'enter', { seq: seq + 1, ...turn, until: seq + 30 * MINUTE_MS });
    body({ seq: seq + 2, phase: 'charging', battery: 40, ...dock });
    await remain(stage, 10, { phase: 'charging', battery: 70 });
    body({ seq: seq + 3, phase: 'leaving', battery: 70, ...leave });
    stage.event('r1', 'exit', { seq: seq + 4, ...turn, reason: 'done' });
    for (const fields of late) stage.event('r1', 'body', fields);
    await remain(stage, 1, { phase: 'working', battery: 70 });
  }

  test('a charge gives its unusual reasons, even if a gateway delays them', async () => {
    const [stage, delayed] = [connected(), connected()];
    const topUp = { requestReason: 'top-up' };
    const low = { requestReason: 'low' };
    for (const turn of [
      [{ requestReason: 'early', padReason: 'others-failed' }, low, { leaveReason: 'share' }],
      [topUp, topUp, { leaveReason: 'called' }],
      [topUp, low, { leaveReason: 'give-way' }],
      [{ ...low, padReason: 'soonest' }, low, { leaveReason: 'full' }],
    ]) {
      await charge(stage, turn);
      await charge(delayed, turn, true);
    }
    expect(texts(stage, 'r1').reverse()).toMatchInlineSnapshot(`
      [
        "charged from 40 to 70 % in 10 min on p1; it asked early to allow for the wait and the drive, avoided a pad that had failed or was out of service, and left early for a robot that would have run empty",
        "charged from 40 to 70 % in 10 min on p1; it used a spare pad to top up, and left early for a job",
        "charged from 40 to 70 % in 10 min on p1; it left early for a robot that needed the pad more",
        "charged from 40 to 70 % in 10 min on p1",
      ]
    `);
    expect(texts(delayed, 'r1')).toEqual(texts(stage, 'r1'));
  });

  test('the reasons of a turn that the monitor missed are not added to the previous one', async () => {
    const stage = connected();
    await charge(stage, []);
    stage.event('r1', 'body', { seq: 99, phase: 'leaving', leaveReason: 'share' });
    await stage.wait(1000);
    expect(texts(stage, 'r1')).toEqual([ORDINARY]);
  });

  test.each([['constructor'], ['<b>\u001b[2J'], [['share']], [{ toString: 1 }], [7], [null]])(
    'the reason %j is ignored',
    async (value) => {
      const stage = await watching();
      const keys = {
        requestReason: value,
        padReason: value,
        restReason: value,
        leaveReason: value,
      };
      await remain(stage, 1, { phase: 'parked', ...keys });
      await charge(stage, [keys, keys, keys]);
      expect(texts(stage, 'r1')).toEqual([ORDINARY, 'parked for 1 min']);
    },
  );

  test('a wait or a stop says why the robot saved its battery', async () => {
    const stage = await watching();
    const queued = { phase: 'waiting', waiting: { pad: 'p1', reason: 'queue', position: 3 } };
    for (const restReason of [undefined, 'long-wait', 'low'])
      await remain(stage, 10, { ...queued, restReason });
    stage.event('r1', 'body', { phase: 'parked', restReason: 'outage' });
    await remain(stage, 5, { phase: 'parked' });
    await remain(stage, 5, { ...queued, restReason: 'low' });
    expect(texts(stage, 'r1').reverse()).toMatchInlineSnapshot(`
      [
        "waited 30 min in the queue for p1; it stopped working early so that its battery would outlast the queue",
        "parked for 5 min; it stopped working to save its battery while no pad worked",
        "waiting in the queue for p1",
      ]
    `);
  });
});
