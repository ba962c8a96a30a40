/** This version next to its neighbors: the newest release, and a later version. */

import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { LATEST_RELEASE } from '../../released/releases.ts';
import { testReleases } from './release-suite.ts';
import { withSwarm } from './swarm.ts';

testReleases([LATEST_RELEASE]);

test.concurrent('a robot refuses the state of a later version and exits, and the others continue', async () => {
  await withSwarm({ name: 'later-state', robots: 3 }, async (swarm) => {
    swarm.startAll();
    await swarm.entries(1);
    // If r1 died during its own turn, the pad would stay closed.
    const finish = swarm.holdCharge('r2');
    await swarm.line('r2 renews', ({ event, from }) => event === 'renew' && from === 'r2');
    await swarm.kill('r1');
    finish();
    const state = swarm.stateFile('r1');
    const text = readFileSync(state, 'utf8');
    const later = text.replace('roost-state 1', 'roost-state 2');
    writeFileSync(state, later);
    const r1 = swarm.start('r1');
    expect(await r1.ended).toEqual({ code: 3, signal: null });
    expect(r1.log()).toMatch(/r1\.state .*\b2\b/);
    expect(readFileSync(state, 'utf8')).toBe(later);
    await swarm.entries(1, swarm.busyBut('r1'), swarm.mark());
    // The later version is back: it goes on as the member that it was.
    writeFileSync(state, text);
    const since = swarm.mark();
    swarm.start('r1');
    await swarm.entries(1, swarm.busy, since);
    expect(swarm.judge()).toEqual([]);
  });
});
