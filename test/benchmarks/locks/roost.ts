/** Roost: a robot that needs no time on the pad. The pad is the lock, and its controller admits one robot at a time. */

import { startInstantRobot } from '../instant-robot.ts';
import type { Lock } from './lock.ts';

/** `file`: of a swarm that has this robot and one pad. */
export async function openRoost(id: string, file: string): Promise<Lock> {
  let entered = () => {};
  let left: (() => void) | null = null;
  const robot = await startInstantRobot({
    id,
    file,
    onEnter: () => entered(),
    onExit() {
      if (!left) throw new Error(`${id} was forced to leave the pad`);
      left();
      left = null;
    },
  });
  return {
    acquire: () =>
      new Promise((resolve) => {
        entered = resolve;
        robot.want();
      }),
    release: () =>
      new Promise((resolve) => {
        left = resolve;
        robot.leave();
      }),
  };
}
