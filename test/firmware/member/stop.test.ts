/** Members that crash or are told to stop, with real-life durations and the default timing. */

import { expect, test } from 'vitest';
import type { TraceLine } from '../../integration/processes/judge.ts';
import { MINUTE_MS, SECOND_MS, type VirtualSwarm, withSwarm } from './virtual-swarm.ts';

/** r1 and r2 want the pad at once, and `robot` has it. r3 leads, and works for another 90 minutes. */
function whileOneCharges(
  scenario: (swarm: VirtualSwarm, entry: TraceLine, robot: string) => Promise<void>,
) {
  return withSwarm({ batteries: [30, 30, 90] }, async (swarm) => {
    await swarm.startAll();
    const entry = await swarm.nextCharge();
    await scenario(swarm, entry, entry.from);
  });
}

const isEnd = (robot: string) => (line: TraceLine) =>
  line.from === robot && (line.event === 'exit' || line.event === 'stop');
const otherThan = (robot: string) => (robot === 'r1' ? 'r2' : 'r1');

test('a robot that crashes on the pad frees it by restarting, before its lease expires', () =>
  whileOneCharges(async (swarm, entry, robot) => {
    const crashed = swarm.mark();
    swarm.crash(robot);
    await swarm.run(10 * SECOND_MS);
    expect(swarm.lines({ event: 'release' }, crashed)).toEqual([]);

    await swarm.start(robot, [`robots.${robot}.board.virtual.battery=90`]);
    expect(await swarm.released(entry)).toMatchObject({ from: 'p1', robot, reason: 'restarted' });
    await swarm.eachEnters([otherThan(robot)], crashed);
  }));

test('a robot that is stopped on the pad leaves and releases it first', () =>
  whileOneCharges(async (swarm, entry, robot) => {
    await swarm.run(MINUTE_MS);
    const since = swarm.mark();
    swarm.stop(robot, 'SIGTERM');

    expect(await swarm.stopped(robot)).toEqual({ how: 'in-order' });
    expect(swarm.lines(isEnd(robot), since)).toMatchObject([
      { event: 'exit', reason: 'shutdown' },
      { event: 'stop', reason: 'SIGTERM' },
    ]);
    expect(await swarm.released(entry)).toMatchObject({ robot, reason: 'released' });
    await swarm.eachEnters([otherThan(robot)], since);
  }));

test('a second stop does not wait for the robot to leave, so the pad waits for its return', () =>
  whileOneCharges(async (swarm, entry, robot) => {
    const since = swarm.mark();
    swarm.stop(robot, 'SIGTERM');
    // Undocking takes 500 ms.
    await swarm.run(100);
    swarm.stop(robot, 'SIGINT');

    expect(await swarm.stopped(robot)).toEqual({ how: 'in-order' });
    expect(swarm.lines(isEnd(robot), since)).toMatchObject([
      { event: 'exit', reason: 'stopped' },
      { event: 'stop', reason: 'SIGINT' },
    ]);
    const release = await swarm.released(entry);
    expect(release).toMatchObject({ robot, reason: 'lease-over' });
    const lease = swarm.lines(({ from, until }) => from === robot && until !== undefined).at(-1)!;
    expect(release.mono).toBeGreaterThanOrEqual(lease.until!);
    await swarm.run(MINUTE_MS);
    expect(swarm.lines({ event: 'enter' }, since)).toEqual([]);
    await swarm.start(robot, [`robots.${robot}.board.virtual.battery=90`]);
    await swarm.eachEnters([otherThan(robot)], since);
  }));

test('a robot that is stopped with an idle token passes it to the leader', async () => {
  // r1 charges for 30 s and then keeps the token, because r2 wants the pad only a minute later.
  await withSwarm({ batteries: [30, 90, 100], speed: 60 }, async (swarm) => {
    await swarm.startAll();
    await swarm.leads('r3');
    await swarm.released(await swarm.line({ event: 'enter', from: 'r1' }, 0));
    await swarm.run(5 * SECOND_MS);
    const idle = swarm.mark();
    swarm.stop('r1', 'SIGHUP');

    expect(await swarm.stopped('r1')).toEqual({ how: 'in-order' });
    expect(swarm.lines({ event: 'token', from: 'r1' }, idle)).toMatchObject([{ to: 'r3' }]);
    await swarm.eachEnters(['r2', 'r3'], idle);
    expect(swarm.lines({ event: 'mint' }, idle)).toEqual([]);
  });
});
