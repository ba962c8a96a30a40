/** The person without whom a robot that has died on a pad would keep it closed. */

import { expect } from 'vitest';
import { roost } from '../../bin/run-roost.ts';
import type { TraceLine } from './judge.ts';
import type { Swarm } from './swarm.ts';

export const isLeftOnPad = ({ event, code }: TraceLine): boolean =>
  event === 'alarm' && code === 'robot-left-on-pad';

/**
 * Waits until all other robots have entered p1 after the mark. If the pad reports one of the dead
 * robots, `roost release --moved` names them, which needs `telemetry`.
 */
export async function continueWithout(
  swarm: Swarm,
  dead: readonly string[],
  since: number,
): Promise<void> {
  const news = () => swarm.lines().slice(since);
  const entries = () => news().filter(({ event }) => event === 'enter');
  const others = swarm.busyBut(...dead);
  const hasEntered = (id: string) => entries().some(({ from }) => from === id);
  await swarm.until(
    'the others enter, or the pad reports a robot',
    () => others.every(hasEntered) || news().some(isLeftOnPad),
  );
  // On a busy machine, a robot may have left before it was killed.
  for (const id of dead.filter((each) => swarm.isOpen(each))) {
    const { mono } = swarm.lines()[swarm.entryOf(id)]!;
    expect(entries().filter((entry) => entry.mono > mono)).toEqual([]);
  }
  if (!others.every(hasEntered))
    for (const id of swarm.busy.filter((each) => dead.includes(each))) {
      const release = ['release', 'p1', '--moved', id, '--yes', '--patience', '1min'];
      const { code, stdout, stderr } = await roost([...release, '-c', swarm.file]);
      expect(code, stdout + stderr).toBe(0);
    }
  await swarm.entries(1, others, since);
}
