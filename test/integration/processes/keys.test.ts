/** A change of key in a swarm that goes on charging, and a robot that is shut out by it. */

import { spawnSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { ROOST } from '../../bin/run-roost.ts';
import type { TraceLine } from './judge.ts';
import { type Swarm, withSwarm } from './swarm.ts';

/** A command of the administrator, in the folder of the swarm. */
function administrator(swarm: Swarm, ...args: string[]): void {
  const { ROOST_KEY: _, ROOST_STATE: __, ...env } = process.env;
  const { status, stderr } = spawnSync(ROOST, args, {
    cwd: swarm.folder,
    env,
    encoding: 'utf8',
    timeout: 60_000,
  });
  expect(status, `${args[0]}: ${stderr}`).toBe(0);
}

/** Lines of the trace with frames of a robot, after the mark. */
function framesOf(swarm: Swarm, robot: string, since: number, event: string): TraceLine[] {
  return swarm
    .lines()
    .slice(since)
    .filter((line) => line.event === event && (line as { sender?: string }).sender === robot);
}

describe('keys', () => {
  test('are rotated while the swarm charges, and all members reject a revoked robot', async () => {
    const options = { name: 'keys', robots: 4, key: './%id.key', traceFrames: true };
    await withSwarm(options, async (swarm) => {
      administrator(swarm, 'keygen', '--master');
      for (const id of swarm.members) administrator(swarm, 'join', id, '--out', `${id}.key`);
      swarm.startAll();
      await swarm.entries(1, swarm.busy, 0);

      administrator(swarm, 'rotate');
      await swarm.entries(1);

      // If r4 were shut out during its own turn, the pad would stay closed.
      const finishCharge = swarm.holdCharge('r1');
      await swarm.line('r1 renews', ({ event, from }) => event === 'renew' && from === 'r1');
      // The highest rank, so that it leads when it is shut out.
      administrator(swarm, 'revoke', 'r4');
      const others = swarm.busyBut('r4');
      const revoked = swarm.mark();
      // r4 is still running and sending.
      await swarm.line('r4 sends', ({ event, from }) => event === 'tx' && from === 'r4', revoked);
      for (const id of [...others, 'p1']) {
        const drops = ({ event, from, reason }: TraceLine) =>
          event === 'drop' && from === id && (reason === 'revoked' || reason === 'unknown-key');
        await swarm.line(`${id} rejects r4`, drops, revoked);
      }
      finishCharge();
      await swarm.entries(1, others, revoked);
      expect(framesOf(swarm, 'r4', revoked, 'rx')).toEqual([]);

      // Whoever was given the new key comes back after kill -9; the revoked one does not.
      await swarm.kill('r1');
      const back = swarm.mark();
      swarm.start('r1');
      await swarm.entries(1, others, back);
      // Whoever is shut out finds nobody to vote for it.
      const expectedAlarms = ['no-majority'] as const;
      expect(swarm.judge({ robots: others, expectedAlarms })).toEqual([]);
    });
  });
});
