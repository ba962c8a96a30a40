// A robot that this program drives, without a swarm: orders in, and who drives it when.

import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { Robot } from '../../../firmware/library/robot.ts';
import type { RobotOrder } from '../../../hardware/program/messages.ts';

test('handlers never overlap, even if the robot is called again before it is clear', async () => {
  const log: string[] = [];
  const robot = new Robot(async () => {
    log.push('gets clear');
    await sleep(30);
    log.push('is clear');
  });
  let obey: (order: RobotOrder) => void = () => {};
  robot.createBody((say) => {
    obey = say;
    return { hear: ({ place }) => void (place && log.push(place)) };
  });
  const joined = robot.joined({ ended: new Promise(() => {}), close: async () => {} });
  const docked = Promise.withResolvers<void>();
  joined.onTurn(async (turn) => {
    log.push('drives');
    await sleep(10, undefined, { signal: turn.signal });
    turn.docked();
    docked.resolve();
    await turn.over;
  });
  obey({ do: 'approach', pad: 'p1' });
  obey({ do: 'leave' });
  obey({ do: 'approach', pad: 'p1' });
  await docked.promise;
  expect(log).toEqual(['away', 'drives', 'gets clear', 'is clear', 'drives', 'docked']);
  // Called once more while it leaves, and called off again: it is clear when it has left.
  obey({ do: 'leave' });
  obey({ do: 'approach', pad: 'p1' });
  obey({ do: 'leave' });
  await sleep(50);
  expect(log.at(-1)).toBe('away');
});
