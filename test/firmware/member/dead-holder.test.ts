// A robot dies with the token in a quiet swarm, where the leader hears almost nothing.

import { expect, test } from 'vitest';
import { MINUTE_MS, SECOND_MS, type VirtualSwarm, withSwarm } from './virtual-swarm.ts';

/** The grace after a presumed outage, and two elections. */
const RECOVERY_MS = 15 * SECOND_MS;
const DOCKED_LEASE_MS = 180 * SECOND_MS;
const WIFI_LEASE_MS = 30 * SECOND_MS;

/** Kills r1, and returns how long it takes until the token that r1 had is replaced. */
async function timeToReplace(swarm: VirtualSwarm, pad: string): Promise<number> {
  const [since, crashedAtMs] = [swarm.mark(), swarm.nowMs];
  swarm.crash('r1');
  const mint = await swarm.line({ event: 'mint', pad }, since);
  // The new token does not clear r1.
  await swarm.line({ event: 'refuse', reason: 'contact', pad }, since);
  return mint.mono - crashedAtMs;
}

test.each([
  { timing: 'wifi', afterMs: 5 * SECOND_MS, leaseMs: WIFI_LEASE_MS },
  { timing: 'wifi', afterMs: 2 * MINUTE_MS, leaseMs: DOCKED_LEASE_MS },
  { timing: 'lan', afterMs: 2 * MINUTE_MS, leaseMs: DOCKED_LEASE_MS },
])('the leader, as the only waiting robot, replaces a dead holder in time: %j', async (variant) => {
  const set = [`timing=${variant.timing}`];
  await withSwarm({ batteries: [20, 90, 34], guard: 'robots', set }, async (swarm) => {
    await swarm.startAll();
    await swarm.run(variant.afterMs);
    expect(swarm.status('r3')).toMatchObject({ leader: 'r3', waiting: { position: 1 } });
    expect(await timeToReplace(swarm, 'p1')).toBeLessThan(variant.leaseMs + RECOVERY_MS);
  });
});

test('renewals on other pads do not extend the wait', async () => {
  const pads = ['p1', 'p2', 'p3'].map((id) => `{ id: ${id}, board: virtual, guard: robots }`);
  const robots = [20, 20, 20, 34, 90].map((battery, index) => {
    const pad = ['p1', 'p2', 'p3', 'p1', 'p1'][index];
    return `{ id: r${index + 1}, pads: [${pad}], board: { virtual: { battery: ${battery} } } }`;
  });
  const set = ['timing=wifi', `pads=[${pads}]`, `robots=[${robots}]`];
  await withSwarm({ batteries: [0, 0, 0, 0, 0], guard: 'robots', set }, async (swarm) => {
    for (const id of ['r1', 'r4', 'r5', 'r2']) await swarm.start(id);
    // The two other docked robots renew about five seconds apart.
    await swarm.run(SECOND_MS);
    await swarm.start('r3');
    await swarm.run(2 * MINUTE_MS);
    expect(swarm.status('r4')).toMatchObject({ leader: 'r4', waiting: { position: 1 } });
    expect(await timeToReplace(swarm, 'p1')).toBeLessThan(DOCKED_LEASE_MS + RECOVERY_MS);
  });
});

test('the leader replaces the token of a corridor in which a robot died', async () => {
  const pads = ['p1', 'p2'].map((id) => `{ id: ${id}, board: virtual, through: [way] }`);
  const set = ['timing=wifi', `pads=[${pads}]`, 'corridors=[{ id: way }]'];
  await withSwarm({ batteries: [20, 30, 31], set }, async (swarm) => {
    await swarm.startAll();
    await swarm.startOn('p2', 'p2');
    await swarm.run(2 * SECOND_MS);
    expect(swarm.lines({ event: 'enter', pad: 'way' })).toMatchObject([{ from: 'r1' }]);
    expect(await timeToReplace(swarm, 'way')).toBeLessThan(WIFI_LEASE_MS + RECOVERY_MS);
  });
});
