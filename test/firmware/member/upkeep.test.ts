/** An operator puts the pad on hold, chooses the leader, and shuts the swarm down. */

import { expect, test } from 'vitest';
import { newFold } from '../../../monitor/host/new-fold.ts';
import { Commander } from '../../../monitor/server/commander.ts';
import { Shutdown, type ShutdownResult } from '../../../monitor/server/shut-down.ts';
import { Operator, topicOf } from './operator.ts';
import { MINUTE_MS, type VirtualSwarm, withSwarm } from './virtual-swarm.ts';

const OPTIONS = { batteries: [30, 30, 30], telemetry: true };

test('a pad on hold stays on hold through a crash, until it is resumed', async () => {
  await withSwarm(OPTIONS, async (swarm) => {
    const operator = new Operator(swarm);
    await swarm.startAll();
    const { from: robot } = await swarm.nextCharge();
    const held = swarm.mark();
    expect(await operator.command('p1', 'hold')).toMatchObject({ status: 'ok' });
    await swarm.line({ event: 'exit', from: robot, reason: 'released' }, held);
    expect((await operator.command('p1', 'drain')).error).toMatchInlineSnapshot(
      `"p1 is already on hold"`,
    );

    swarm.crash('p1');
    await swarm.start('p1');
    await swarm.line({ event: 'refuse', reason: 'held' });
    await swarm.run(5 * MINUTE_MS);
    expect(swarm.lines({ event: 'admit' }, held)).toEqual([]);

    const resumed = swarm.mark();
    expect(await operator.command('p1', 'resume')).toMatchObject({ status: 'ok' });
    await swarm.line({ event: 'enter' }, resumed);
  });
});

test('the state shows the result of a command before its reply arrives', async () => {
  await withSwarm({ ...OPTIONS, batteries: [90, 90, 90] }, async (swarm) => {
    const operator = new Operator(swarm);
    await swarm.startAll();
    await swarm.leads('r3');
    const stateOf = (id: string) => operator.json(topicOf(id, 'state')).at(-1);
    await operator.command('r1', 'disable');
    expect(stateOf('r1')).toMatchObject({ disabled: true });
    await operator.command('r1', 'enable');
    expect(stateOf('r1')).not.toHaveProperty('disabled');
    await operator.command('p1', 'hold');
    expect(stateOf('p1')).toMatchObject({ phase: 'held' });
  });
});

test('a robot that is told to lead keeps the lead from higher ranks until it crashes', async () => {
  await withSwarm({ ...OPTIONS, speed: 300 }, async (swarm) => {
    const operator = new Operator(swarm);
    await swarm.startAll();
    await swarm.eachEnters();
    await swarm.leads('r3');
    expect(await operator.command('r1', 'lead')).toMatchObject({ status: 'ok' });
    await swarm.leads('r1');

    const led = swarm.mark();
    await swarm.eachEnters();
    await swarm.run(10 * swarm.config.timing.stableMs);
    expect(swarm.lines(({ event, leader }) => event === 'leader' && leader !== 'r1', led)).toEqual(
      [],
    );

    swarm.crash('r1');
    await swarm.leads('r3');
  });
});

test('a shutdown stops the leader and the pad last, and the next start needs no quarantine', async () => {
  await withSwarm(OPTIONS, async (swarm) => {
    await swarm.startAll();
    await swarm.nextCharge();
    await swarm.leads('r3');
    const since = swarm.mark();

    const end = await shutDown(swarm);
    expect(end).toEqual({ stopped: ['r1', 'r2', 'r3', 'p1'], absent: [], left: {} });
    for (const id of swarm.members) expect(await swarm.stopped(id)).toEqual({ how: 'for-good' });
    const order = swarm.lines({ event: 'stop' }, since).map(({ from }) => from);
    expect(order.slice(2)).toEqual(['r3', 'p1']);
    expect(swarm.lines({ reason: 'lease-over' }, since)).toEqual([]);

    // r1 stays off: once every robot has reported that it is off the pad, any quarantine ends.
    const [off, startMs] = [swarm.mark(), swarm.nowMs];
    for (const id of ['r2', 'r3', 'p1']) await swarm.start(id);
    const entry = await swarm.line({ event: 'enter' }, off);
    expect(entry.mono - startMs).toBeLessThan(swarm.config.timing.leaseMs);
    expect(swarm.lines({ event: 'refuse', reason: 'quarantine' }, off)).toEqual([]);
  });
});

test.each([
  ['on standby', { batteries: [95, 95, 95] }],
  ['during a top-up', { batteries: [60, 95, 95] }],
  ['while others wait', {}],
  ['without a controller', { guard: 'robots' }],
  ['behind a corridor', { corridor: true }],
] as const)('in a shutdown, a parked robot stays on its pad %s', async (_what, options) => {
  await withSwarm({ ...OPTIONS, ...options }, async (swarm) => {
    const operator = new Operator(swarm);
    await swarm.startAll();
    await swarm.leads('r3');
    for (const id of swarm.robots) await operator.command(id, 'park');
    await swarm.run(3 * MINUTE_MS);
    const startMs = swarm.nowMs;

    expect((await shutDown(swarm)).left).toEqual({});
    expect(swarm.nowMs - startMs).toBeLessThan(5000);
    const places = swarm.robots.map((id) => operator.json(topicOf(id, 'state')).at(-1)!.place);
    expect(places.sort()).toEqual(['away', 'away', 'docked']);

    await swarm.startAll();
    await swarm.run(1000);
    for (const id of swarm.robots)
      expect(swarm.status(id)).toMatchObject({ parkedBy: 'operator', held: false });
  });
});

/** The parts of `roost shutdown`, on the swarm's broker and clock. */
async function shutDown(swarm: VirtualSwarm): Promise<ShutdownResult> {
  const { schedule, config, robots } = swarm;
  const { wallMs } = swarm.machine('r1').platform();
  const { fold, ingest } = newFold([config]);
  let transactions = 0;
  const commander = new Commander({
    swarm: config.swarm,
    replyWithinMs: 5000,
    ports: {
      after(delayMs, act) {
        let isCancelled = false;
        schedule.after(delayMs, () => isCancelled || act());
        return () => {
          isCancelled = true;
        };
      },
      newTransaction: () => `t${++transactions}`,
    },
    publish: (topic, payload) => link.publish(Buffer.from(topic), Buffer.from(payload), false),
  });
  const link = swarm.broker.openLink('operator', {
    ...{ url: '', clientName: 'shutdown', backlogBytes: 0 },
    topics: [...ingest.topics, ...commander.topics],
    onUp: () => fold.setBroker(true, null, wallMs()),
    onDown() {},
    onMessage(topic, payload, retained) {
      if (commander.takes(topic)) return commander.take(topic, payload);
      const message = ingest.take(topic, payload, retained);
      if (message !== null) fold.take(message, wallMs());
    },
  });
  // The retained states arrive meanwhile.
  await swarm.run(400);
  const shutdown = new Shutdown(
    {
      robots,
      pads: swarm.members.filter((id) => !robots.includes(id)),
      gateway: null,
      timeoutMs: MINUTE_MS,
    },
    {
      view: () => fold.view(),
      command: (verb, member) =>
        commander.send({ verb, member, reason: null }, 'alice', fold.view()),
      sleep: (ms) => new Promise((resolve) => schedule.after(ms, resolve)),
      nowMs: () => swarm.nowMs,
      log() {},
    },
  );
  return swarm.settled('the shutdown ends', shutdown.run());
}
