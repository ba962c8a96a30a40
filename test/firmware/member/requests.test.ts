/** Requests to charge and availability, as a client of the broker sees them (docs/run/software.md). */

import { describe, expect, test } from 'vitest';
import { vdaTopics } from '../../../firmware/telemetry/vda5050/topics.ts';
import { MEMBER_STATE } from '../../../monitor/ingest/state.ts';
import { type RequestStatus, UNAVAILABLE_REASONS } from '../../../src/roles/index.ts';
import { packBattery, unpackBattery } from '../../../src/wire/battery-fields.ts';
import { Operator, topicOf } from './operator.ts';
import { MINUTE_MS, type SwarmOptions, type VirtualSwarm, withSwarm } from './virtual-swarm.ts';

/** One point takes 1.6 s at work, and 0.55 s on the pad. The wall clock starts at midnight UTC. */
const SWARM = { batteries: [80], speed: 60, telemetry: true };
const expectedAlarms = ['deadline-late', 'battery-critical'] as const;

class Client extends Operator {
  readonly of: VirtualSwarm;

  constructor(swarm: VirtualSwarm) {
    super(swarm);
    this.of = swarm;
  }

  state(id = 'r1'): Record<string, unknown> & { requests?: RequestStatus[] } {
    return this.json(topicOf(id, 'state')).at(-1) ?? {};
  }

  request(transaction: string, id = 'r1'): RequestStatus | undefined {
    return this.state(id).requests?.find((one) => one.transaction === transaction);
  }

  async charge(fields: object, id = 'r1'): Promise<string | null> {
    return (await this.command(id, 'charge', { transaction: 'a', ...fields })).error;
  }

  async result(transaction = 'a', id = 'r1'): Promise<RequestStatus> {
    const hasEnded = () =>
      /reached|missed|canceled/.test(`${this.request(transaction, id)?.status}`);
    await this.of.until(`${transaction} has a result`, hasEnded);
    return this.request(transaction, id)!;
  }

  /** What the robot has announced in all of its boots. */
  statuses(): unknown[] {
    return this.of.lines({ event: 'charge' }).map((line) => Reflect.get(line, 'status'));
  }
}

function withClient(
  options: Partial<SwarmOptions>,
  scenario: (client: Client, swarm: VirtualSwarm) => Promise<void>,
) {
  return withSwarm({ ...SWARM, expectedAlarms, ...options }, async (swarm) => {
    const client = new Client(swarm);
    await swarm.startAll();
    await swarm.until('all robots report', () =>
      swarm.robots.every((id) => client.state(id).phase),
    );
    await scenario(client, swarm);
  });
}

/** Lets r1 learn its battery in one ordinary cycle. */
async function learn(swarm: VirtualSwarm): Promise<void> {
  await swarm.line({ from: 'r1', phase: 'leaving' });
  await swarm.line({ from: 'r1', phase: 'working' });
}

describe.each([
  ['over MQTT', {}],
  ['behind a gateway', { serial: true }],
])('%s', (_link, link) => {
  test('a robot works until its deadline needs it, and then has its level', async () => {
    await withClient(link, async (client, swarm) => {
      await learn(swarm);
      const sentMs = swarm.nowMs;
      const transaction = '0123456789012345678901234567890123456789';
      expect(await client.charge({ transaction, to: 100, until: '80s' })).toBeNull();
      await swarm.until('the state lists it', () => !!client.request(transaction));
      expect(client.state()).toMatchObject({
        available: true,
        availableForSeconds: expect.any(Number),
      });
      await swarm.line({ from: 'r1', phase: 'approaching' });
      expect(swarm.nowMs - sentMs).toBeGreaterThan(30_000);
      const result = await client.result(transaction);
      expect(result).toEqual({ transaction, to: 100, status: 'reached', battery: 100 });
      expect(swarm.nowMs - sentMs).toBeGreaterThanOrEqual(80_000);
      await swarm.until('it is available again', () => client.state().available === true);
      expect(client.statuses()).toEqual(['reached']);
    });
  });

  test('a deadline that is too near is late at once, and is missed with its level', async () => {
    await withClient(link, async (client, swarm) => {
      await learn(swarm);
      await swarm.until('r1 is half empty', () => swarm.status('r1').battery! <= 50);
      await client.charge({ to: '100', until: '12s' });
      expect(swarm.status('r1')).toMatchObject({ alarmCode: 'deadline-late' });
      const { status, cause, battery } = await client.result();
      expect([status, cause]).toEqual(['missed', 'time']);
      expect(battery).toBeGreaterThan(60);
      expect(client.statuses()).toEqual(['late', 'missed']);
      expect(swarm.status('r1').alarm).toBeNull();
      const { battery: left } = await swarm.line(
        { from: 'r1', phase: 'leaving' },
        swarm.mark() - 20,
      );
      expect(left).toBeLessThan(80);
    });
  });
});

test('a level replaces chargeTo for one charge, in either direction', async () => {
  await withClient({ batteries: [93] }, async (client, swarm) => {
    expect(await client.charge({ transaction: 'plain' })).toBe('the battery is full');
    expect(await client.charge({ to: 100 })).toBeNull();
    expect(await client.result()).toMatchObject({ status: 'reached', battery: 100 });
    await client.charge({ transaction: 'has-it', to: 60 });
    expect(await client.result('has-it')).toMatchObject({ status: 'reached' });
    await swarm.until('r1 has worked', () => swarm.status('r1').battery! <= 45);
    await client.charge({ transaction: 'storage', to: 60 });
    expect(await client.result('storage')).toMatchObject({ status: 'reached', battery: 60 });
    expect(swarm.lines({ from: 'r1', phase: 'charging' })).toHaveLength(2);
  });
});

test('a plain charge gets a result too, and may reuse its transaction', async () => {
  await withClient({ batteries: [60] }, async (client, swarm) => {
    await client.charge({});
    expect(await client.result()).toEqual({
      transaction: 'a',
      to: null,
      status: 'reached',
      battery: 90,
    });
    await swarm.until('r1 has worked', () => swarm.status('r1').battery! <= 70);
    expect(await client.charge({})).toBeNull();
    await swarm.line({ from: 'r1', phase: 'charging' });
    await client.command('r1', 'release');
    await swarm.run(1000);
    expect(client.state().requests!.at(-1)).toMatchObject({
      status: 'missed',
      cause: 'interrupted',
    });
  });
});

test('a repeated command is one request, and a new one replaces only its own kind', async () => {
  await withClient({}, async (client, swarm) => {
    for (const to of [80, 90]) await client.charge({ to, until: '10min' });
    await client.charge({ transaction: 'now' });
    await client.result('now');
    expect(client.request('a')).toMatchObject({ status: 'open', to: 90 });
    await client.charge({ transaction: 'b', until: '20min' });
    expect(await client.result()).toMatchObject({ status: 'canceled', cause: 'replaced' });
    expect(await client.charge({ until: '5min' })).toContain('use a new transaction');
    expect((await client.command('r1', 'cancel')).error).toBeNull();
    await swarm.run(25 * MINUTE_MS);
    expect(client.statuses()).toEqual(['reached', 'canceled', 'canceled']);
  });
});

test('cancel returns a robot to work that keeps its level for a deadline', async () => {
  await withClient({}, async (client, swarm) => {
    // Without a learned charging time, it begins early.
    await client.charge({ to: 100, until: '5min' });
    await swarm.until('it rests', () => client.state().unavailableReason === 'deadline');
    expect(client.state().availableInSeconds).toBeCloseTo(client.request('a')!.secondsLeft!, -1);
    await client.command('r1', 'cancel');
    await swarm.run(10_000);
    expect(client.state()).toMatchObject({ phase: 'working', available: true });
  });
});

test('a plain charge is a full one, also while the robot keeps a lower level for a deadline', async () => {
  await withClient({ batteries: [40] }, async (client, swarm) => {
    await client.charge({ to: 60, until: '5min' });
    await swarm.until('it has that level', () => client.state().unavailableReason === 'deadline');
    await client.charge({ transaction: 'now' });
    expect(await client.result('now')).toMatchObject({ status: 'reached', battery: 90 });
  });
});

test('a request has one result, wherever a power cut falls', async () => {
  for (const afterMs of [-20_000, -5, 1, 4, 8, 300])
    await withClient({}, async (client, swarm) => {
      await client.charge({ to: 70, until: '30s' });
      await swarm.run(30_000 + afterMs - 10);
      swarm.crash('r1');
      await swarm.start('r1');
      await client.result();
      await swarm.run(MINUTE_MS);
      expect(client.state().requests).toHaveLength(1);
      expect(client.statuses().filter((status) => status !== 'late').length).toBeLessThan(2);
    });
});

test('a result is published only once it is on disk', async () => {
  await withClient({}, async (client, swarm) => {
    await client.charge({ to: 20, until: '5s' });
    await swarm.line({ event: 'charge' });
    swarm.crash('r1');
    await swarm.start('r1');
    await swarm.run(10_000);
    expect(client.statuses()).toEqual(['reached']);
  });
});

test('a deadline that passes while the robot is off ends the request', async () => {
  await withClient({}, async (client, swarm) => {
    await client.charge({ to: 100, until: '1min' });
    swarm.crash('r1');
    await swarm.run(2 * MINUTE_MS);
    await swarm.start('r1');
    expect(await client.result()).toMatchObject({ status: 'missed', cause: 'offline' });
    expect(swarm.status('r1').phase).toBe('working');
  });
});

test.each([
  ['is corrected by days', 3 * 24 * 60 * MINUTE_MS, false],
  ['is set back', -5 * 60 * MINUTE_MS, false],
  ['is corrected, and the robot restarts', 3 * 24 * 60 * MINUTE_MS, true],
])('a deadline stays in place if the wall clock %s', async (_what, errorMs, restarts) => {
  await withClient({}, async (client, swarm) => {
    const dueMs = swarm.nowMs + 4 * MINUTE_MS;
    await client.charge({ to: 60, until: '4min' });
    swarm.machine('r1').wallErrorMs = errorMs;
    await swarm.run(70_000);
    if (restarts) swarm.crash('r1');
    if (restarts) await swarm.start('r1');
    await client.result();
    expect(Math.abs(swarm.nowMs - dueMs)).toBeLessThan(2000);
  });
});

test('a request still ends if the robot restarts in 1970', async () => {
  await withClient({}, async (client, swarm) => {
    await client.charge({ to: 60, until: '2min' });
    swarm.crash('r1');
    swarm.machine('r1').wallErrorMs = -Date.UTC(2030, 0);
    await swarm.start('r1');
    await swarm.run(125_000);
    expect(client.request('a')).toMatchObject({ status: 'reached' });
    expect(await client.charge({ transaction: 'b', until: '07:00' })).toContain('clock is not set');
  });
});

test('a schedule makes the request each day, in its time zone, and only once', async () => {
  const set = [
    'charging.timeZone=Asia/Kolkata',
    'charging.schedule=[{ by: "05:35", chargeTo: 100 }]',
  ];
  await withClient({ set }, async (client, swarm) => {
    expect(await client.result('2030-01-01 05:35')).toMatchObject({ status: 'reached' });
    expect(swarm.nowMs).toBeCloseTo(5 * MINUTE_MS, -3.5);
    swarm.crash('r1');
    await swarm.start('r1');
    await swarm.run(MINUTE_MS);
    expect(client.state().requests).toMatchObject([
      { status: 'reached' },
      { transaction: '2030-01-02 05:35', status: 'open' },
    ]);
  });
});

test('a deadline moves no robot on hold, and says why it is late', async () => {
  await withClient({}, async (client, swarm) => {
    await client.command('r1', 'hold');
    await client.charge({ to: 100, until: '30s' });
    expect(await client.result()).toMatchObject({ status: 'missed', cause: 'held' });
    expect(client.statuses()).toEqual(['late', 'missed']);
    expect(swarm.lines({ event: 'request' })).toEqual([]);
  });
});

test('a robot on hold does not resume a commanded charge after a power cut', async () => {
  await withClient({}, async (client, swarm) => {
    await client.command('p1', 'hold');
    await client.command('r1', 'hold');
    await client.charge({ to: 100 });
    await swarm.run(1000);
    swarm.crash('r1');
    await client.command('p1', 'resume');
    await swarm.start('r1');
    expect(await client.result()).toMatchObject({ status: 'missed', cause: 'held' });
    await swarm.run(10_000);
    expect(swarm.lines({ event: 'enter' })).toEqual([]);
  });
});

test('a charge for a deadline ends at once for a robot that is about to run empty', async () => {
  await withClient({ batteries: [45, 100] }, async (client, swarm) => {
    swarm.crash('r2');
    await client.charge({ to: 100, until: '40s' });
    await swarm.line({ from: 'r1', phase: 'charging' });
    await swarm.start('r2', ['robots.r2.board.virtual.battery=9']);
    const { battery } = await swarm.line({ from: 'r1', phase: 'leaving' });
    expect(battery).toBeLessThan(50);
    expect(await swarm.line({ event: 'enter' })).toMatchObject({ from: 'r2' });
    expect(await client.result()).toMatchObject({ status: 'missed' });
  });
});

test('unpark ends parking, but neither a hold nor a time out of service', async () => {
  await withClient({}, async (client, swarm) => {
    const after = async (...verbs: string[]) => {
      for (const verb of verbs) await client.command('r1', verb);
      await swarm.run(5000);
      return client.state().unavailableReason;
    };
    expect(await after('hold', 'park', 'unpark')).toBe('held');
    expect(client.state().parkedBy).toBe('operator');
    expect(await after('disable', 'unpark', 'charge', 'cancel', 'park')).toBe('disabled');
    expect(await after('enable', 'park')).toBe('parked');
    expect(await after('unpark')).not.toBe('parked');
  });
});

test('VDA 5050 and the monitor show the availability of the state', async () => {
  await withClient({ batteries: [45], set: ['telemetry.vda5050="3.0"'] }, async (client, swarm) => {
    const { state: topic } = vdaTopics('3.0', 'virtual', 'r1');
    const manager = new Operator(swarm, [topic]);
    await client.charge({ to: 100 });
    await swarm.until('r1 knows its charging time', () => 'chargeSecondsLeft' in client.state());
    await swarm.run(3000);
    const { information } = manager
      .json<{ information: { infoType: string; infoReferences: Record<string, string>[] }[] }>(
        topic,
      )
      .at(-1)!;
    const { infoReferences } = information.find(({ infoType }) => infoType === 'availability')!;
    expect(
      Object.fromEntries(infoReferences.map((one) => [one.referenceKey, one.referenceValue])),
    ).toEqual({
      available: 'false',
      unavailableReason: 'charging',
      availableInSeconds: expect.stringMatching(/^\d+$/),
      chargeSecondsLeft: expect.stringMatching(/^\d+$/),
    });
    const { available, unavailableReason, requests } = client.state();
    expect(MEMBER_STATE.read(client.state())).toMatchObject({
      available,
      unavailableReason,
      requests,
    });
  });
});

test('each reason for being unavailable survives a radio', () => {
  const states = UNAVAILABLE_REASONS.map((unavailableReason) => ({
    available: false,
    unavailableReason,
  }));
  expect(states.map((state) => unpackBattery(packBattery(state)))).toEqual(states);
});

test('the estimates of availability come true', async () => {
  await withClient({}, async (client, swarm) => {
    await learn(swarm);
    const errorMs = async (key: string, available: boolean) => {
      await swarm.until(`the state has ${key}`, () => key in client.state());
      const expectedMs = swarm.nowMs + 1000 * Number(client.state()[key]);
      await swarm.until('that ends', () => client.state().available !== available);
      return Math.abs(swarm.nowMs - expectedMs);
    };
    expect(await errorMs('availableForSeconds', true)).toBeLessThan(4000);
    expect(await errorMs('availableInSeconds', false)).toBeLessThan(4000);
  });
});
