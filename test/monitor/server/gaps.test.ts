/** What the monitor says about the time in which it was stopped, or had no broker. */
import { join } from 'node:path';
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import type { History } from '../../../monitor/history/history.ts';
import { CATCH_UP_MS } from '../../../monitor/view/records.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { MonitorStage, START_MS } from './stage.ts';

const MINUTE_MS = 60_000;
const BLOCKED = { phase: 'free', alarm: 'something is on the pad', alarmCode: 'pad-blocked' };
const QUEUED = { phase: 'waiting', waiting: { pad: 'p1', reason: 'queue', position: 1 } };
const scratch = scratchFolder();
let files = 0;

/** A monitor with a history file, and a broker that retains the states. */
class Site {
  stage!: MonitorStage;
  private readonly path = join(scratch, `${++files}.sqlite`);
  private readonly states = new Map<string, object>();
  private readonly retained = new Map<string, unknown>();
  private history!: History;
  private isUp = false;

  static async watching(): Promise<Site> {
    const site = new Site();
    site.start(START_MS);
    onTestFinished(() => site.stage.monitor.close());
    for (const id of ['r1', 'r2']) site.set(id, { phase: 'working', battery: 50 });
    site.set('p1', { phase: 'free' });
    await site.wait(CATCH_UP_MS + 5000);
    return site;
  }

  set(id: string, state: object): void {
    this.states.set(id, state);
    this.publish(id, 'availability', 'online');
    const common = { v: 1, id, zone: 'east', t: this.stage.nowMs, leader: 'r2', epoch: 1 };
    this.publish(id, 'state', { ...common, ...state });
  }

  kill(id: string): void {
    this.states.delete(id);
    this.publish(id, 'availability', 'offline');
  }

  /** The members repeat their states every 20 s. */
  async wait(ms: number): Promise<void> {
    for (let leftMs = ms; leftMs > 0; leftMs -= 20_000) {
      await this.stage.wait(Math.min(leftMs, 20_000));
      for (const [id, state] of this.states) this.set(id, state);
    }
  }

  async gap(cause: 'monitor' | 'broker', ms: number, meanwhile = () => {}): Promise<void> {
    this.isUp = false;
    if (cause === 'monitor') await this.stage.monitor.close();
    else this.stage.link.onDown('lost');
    meanwhile();
    await this.wait(ms);
    if (cause === 'monitor') this.start(this.stage.nowMs);
    else this.connect();
  }

  /** The history tries again after 30 s. */
  failWrites(): void {
    (this.history as unknown as { fail(error: Error): void }).fail(new Error('the disk is full'));
  }

  get queries() {
    this.history.flush();
    return this.history.queries;
  }

  get all() {
    return { fromMs: START_MS, toMs: this.stage.nowMs };
  }

  /** The oldest first. */
  texts(member: string, ...kinds: string[]): string[] {
    const { entries } = this.queries.logbook(this.all, member, this.stage.monitor.view());
    const chosen = entries.filter(({ kind }) => kinds.includes(kind));
    return chosen.sort((one, other) => one.atMs - other.atMs).map(({ text }) => text);
  }

  alarms(code: string) {
    const { alarms } = this.queries.timeline(this.all, null);
    return {
      shown: this.stage.monitor.view().alarms.filter((one) => one.code === code),
      recorded: alarms.filter((one) => one.code === code),
    };
  }

  private start(atMs: number): void {
    this.stage = new MonitorStage({}, atMs, this.path);
    this.history = this.stage.history;
    this.connect();
  }

  private connect(): void {
    this.isUp = true;
    this.stage.link.onUp();
    for (const [topic, payload] of this.retained) this.stage.hear(topic, payload, true);
  }

  private publish(id: string, leaf: string, payload: unknown): void {
    const topic = `${id.startsWith('r') ? 'robots' : 'pads'}/${id}/${leaf}`;
    this.retained.set(topic, payload);
    if (this.isUp) this.stage.hear(topic, payload);
  }
}

let site: Site;
beforeEach(async () => {
  site = await Site.watching();
});

describe.each(['monitor', 'broker'] as const)('after a gap of the %s', (cause) => {
  test('the timeline, the series and the logbook have the same gap', async () => {
    const fromMs = site.stage.nowMs;
    await site.gap(cause, 3 * MINUTE_MS);
    await site.wait(MINUTE_MS);
    const gaps = [{ fromMs, untilMs: fromMs + 3 * MINUTE_MS, cause }];
    expect(site.queries.timeline(site.all, null).gaps).toEqual(gaps);
    for (const name of ['battery', 'wait'] as const) {
      const answer = site.queries.series(site.all, name, []);
      expect(answer.gaps).toEqual(gaps);
      expect(answer.atMs.filter((atMs) => atMs > fromMs && atMs < gaps[0]!.untilMs)).toEqual([]);
    }
    expect(site.texts('r1', 'gap')).toEqual([expect.stringMatching(/^no data for 3 min, /)]);
  });

  test('an alarm that continues is one alarm with its true start', async () => {
    site.set('p1', BLOCKED);
    await site.wait(MINUTE_MS);
    const { sinceMs } = site.alarms('pad-blocked').shown[0]!;
    // The second gap follows before the monitor has caught up.
    for (const watchedMs of [500, 3 * MINUTE_MS]) {
      await site.gap(cause, 15_000);
      await site.wait(watchedMs);
    }
    expect(site.alarms('pad-blocked')).toMatchObject({
      shown: [{ sinceMs }],
      recorded: [{ sinceMs, untilMs: null }],
    });
    site.set('p1', { phase: 'free' });
    await site.wait(5000);
    expect(site.texts('p1', 'alarm').filter((text) => text.includes('blocked'))).toEqual([
      expect.stringMatching(/\(lasted 4 min 3\d s\); the monitor missed 30 s of this time$/),
    ]);
  });

  test('an alarm that ended in it has an unknown end, and its return is a new alarm', async () => {
    site.set('p1', BLOCKED);
    await site.wait(MINUTE_MS);
    const untilMs = site.stage.nowMs;
    await site.gap(cause, 3 * MINUTE_MS, () => site.set('p1', { phase: 'free' }));
    await site.wait(20_000);
    const againMs = site.stage.nowMs;
    site.set('p1', BLOCKED);
    await site.wait(5000);
    const { shown, recorded } = site.alarms('pad-blocked');
    expect(recorded).toMatchObject([{ untilMs, isEndUnknown: true }, { untilMs: null }]);
    expect(shown[0]!.sinceMs).toBeGreaterThanOrEqual(againMs);
    expect(shown[0]!.isSinceUnknown).toBeUndefined();
  });

  test('an alarm that began in it has an unknown start', async () => {
    await site.gap(cause, 3 * MINUTE_MS, () => site.set('p1', BLOCKED));
    await site.wait(5000);
    const marked = [{ isSinceUnknown: true }];
    expect(site.alarms('pad-blocked')).toMatchObject({ shown: marked, recorded: marked });
  });

  test('an alarm that takes a while to detect again keeps its start', async () => {
    site.set('r1', { ...QUEUED, waiting: { ...QUEUED.waiting, reason: 'pad-blocked' } });
    await site.wait(2 * MINUTE_MS);
    const { sinceMs } = site.alarms('queue-stalled').shown[0]!;
    await site.gap(cause, MINUTE_MS);
    await site.wait(MINUTE_MS);
    expect(site.alarms('queue-stalled')).toMatchObject({
      shown: [{ sinceMs }],
      recorded: [{ sinceMs }],
    });
  });

  test('a hold or a wait that ended or began in it has an unknown duration', async () => {
    site.set('r1', { phase: 'working', held: true });
    site.set('r2', QUEUED);
    await site.wait(MINUTE_MS + 1000);
    await site.gap(cause, 3 * MINUTE_MS, () => site.set('r1', { phase: 'working' }));
    await site.wait(MINUTE_MS);
    site.set('r2', { phase: 'working' });
    await site.wait(1000);
    const unknown = '; its duration is unknown, because the monitor missed the';
    expect(site.texts('r1', 'hold')).toEqual([`was on hold for at least 1 min${unknown} end`]);
    expect(site.texts('r2', 'wait')).toEqual([
      `waited at least 1 min in the queue for p1${unknown} end`,
      expect.stringMatching(RegExp(`^waited at least (40 s|1 min) .*${unknown} start$`)),
    ]);
  });

  test('a charge that began in it gets its start from the robot', async () => {
    const fromMs = site.stage.nowMs;
    const pads = [{ pad: 'p1', holder: 'r1', occupied: true, fence: [1, 5] }];
    const charging = { phase: 'charging', battery: 60, pads, admittedAtMs: { p1: fromMs } };
    await site.gap(cause, 3 * MINUTE_MS, () => site.set('r1', charging));
    await site.wait(MINUTE_MS);
    site.stage.event('r1', 'exit', { pad: 'p1', fence: [1, 5], reason: 'done' });
    await site.wait(1000);
    expect(site.texts('r1', 'charge')).toEqual(['had a turn of 4 min on p1']);
  });

  test('a robot that died elsewhere keeps its alarm, and no pad may be occupied', async () => {
    site.kill('r1');
    await site.wait(MINUTE_MS);
    const { sinceMs } = site.alarms('member-offline').shown[0]!;
    await site.gap(cause, 2 * MINUTE_MS, () => site.kill('r2'));
    for (let second = 0; second < 30; second += 2) {
      await site.stage.wait(2000);
      expect(site.alarms('robot-unheard').shown).toEqual([]);
      expect(site.alarms('member-offline').shown[0]).toMatchObject({ member: 'r1', sinceMs });
    }
    expect(site.texts('r1', 'offline')).toHaveLength(1);
  });
});

test('a pause of the monitor, as on a sleeping laptop, is a gap', async () => {
  const fromMs = site.stage.nowMs;
  site.stage.nowMs += 10 * MINUTE_MS;
  await site.wait(1000);
  expect(site.queries.timeline(site.all, null).gaps).toMatchObject([{ fromMs, cause: 'monitor' }]);
});

test('a full disk is a gap, and an alarm that begins meanwhile is recorded afterward', async () => {
  site.failWrites();
  site.set('p1', BLOCKED);
  await site.wait(MINUTE_MS);
  expect(site.queries.timeline(site.all, null).gaps).toMatchObject([{ cause: 'disk' }]);
  expect(site.alarms('pad-blocked').recorded).toMatchObject([{ untilMs: null }]);
});

test('the waits of the last ten minutes outlast a restart, and then expire', async () => {
  site.set('r1', QUEUED);
  site.stage.event('r1', 'request', { pad: 'p1' });
  await site.wait(136_000);
  site.stage.event('r1', 'enter', { pad: 'p1', fence: [1, 1] });
  site.set('r1', { phase: 'charging' });
  await site.gap('monitor', 2 * MINUTE_MS);
  await site.wait(20_000);
  expect(site.queries.series(site.all, 'wait', []).series.p99!.at(-1)).toBe(136_000);
  await site.wait(8 * MINUTE_MS);
  expect(site.stage.monitor.view().figures.waitP99Ms).toBeNull();
});

test("a battery's extremes and its last level are the same in every range", async () => {
  for (const battery of [16, 89, 90, 40]) {
    site.set('r1', { phase: 'working', battery });
    await site.wait(battery === 16 ? 30_000 : 3000);
  }
  await site.wait(21_000);
  site.set('r1', { phase: 'working', battery: 38 });
  site.kill('r1');
  await site.wait(20_000);
  for (const lengthMs of [10 * MINUTE_MS, 7 * 24 * 60 * MINUTE_MS]) {
    const span = { fromMs: site.stage.nowMs - lengthMs, toMs: site.stage.nowMs };
    const {
      series,
      lowest = series,
      highest = series,
    } = site.queries.series(span, 'battery', ['r1']);
    const [lows, highs] = [lowest.r1 as number[], highest.r1 as number[]];
    expect([Math.min(...lows), Math.max(...highs), series.r1!.at(-1)]).toEqual([16, 90, 38]);
  }
});

test('the logbook and the timeline count the same time as waiting', async () => {
  site.set('r1', { ...QUEUED, working: true });
  await site.wait(23_000);
  site.set('r1', QUEUED);
  await site.wait(7000);
  site.set('r1', { phase: 'approaching' });
  await site.wait(1000);
  expect(site.texts('r1', 'wait')).toEqual([
    'kept working for 23 s while waiting in the queue for p1',
    'waited 7 s in the queue for p1',
  ]);
  const waits = site.queries
    .activities(site.all, ['r1'])
    .robots.r1!.flatMap((bar) => (bar.activity === 'waiting' ? bar.untilMs! - bar.fromMs : []));
  expect(waits).toEqual([7000]);
});

test.each([
  ['pads/p1/cmd/hold', 'p1 was taken out of service'],
  ['robots/r1/cmd/disable', 'it was taken out of service'],
  ['robots/r1/cmd/cancel', 'its request was canceled'],
  ['robots/r1/cmd/release', 'an operator released it'],
  ['robots/r1/cmd/hold', 'an operator sent it away'],
])('after %s, a turn has ended because %s', async (topic, cause) => {
  const { stage } = site;
  stage.event('r1', 'enter', { pad: 'p1', fence: [1, 1] });
  site.set('r1', { phase: 'charging', battery: 60 });
  await site.wait(5000);
  stage.hear(topic, {});
  stage.hear(`${topic}/reply`, { status: 'ok', transaction: null });
  await site.wait(3000);
  stage.event('r1', 'exit', { pad: 'p1', fence: [1, 1], reason: 'released' });
  await site.wait(1000);
  expect(site.texts('r1', 'charge')[0]!.split('; ')[1]).toBe(`the turn ended because ${cause}`);
});
