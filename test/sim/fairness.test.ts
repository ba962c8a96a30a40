/** L2: no request is overtaken more often than the bound, whatever the urgencies. */
import { expect, test } from 'vitest';
import type { SimulatedBody } from '../../sim/world/body.ts';
import type { Host } from '../../sim/world/host.ts';
import { RandomStream } from '../../sim/world/random-stream.ts';
import { sampled } from '../support/campaign.ts';
import { makeStage } from './stage.ts';

/** Always wants the pad: some bodies are always about to run empty, others never. */
function pushyBody(host: Host, random: RandomStream): SimulatedBody {
  const low = host.index % 2 === 0 ? 5 : 34;
  let place: 'away' | 'docked' = 'away';
  let batteryPercent = low;
  const report = () => ({ place, batteryPercent, charging: null, fault: null, alarm: null });
  const become = (next: typeof place, percent: number, delayMs: number): void =>
    host.schedule.after(delayMs, () => {
      place = next;
      batteryPercent = percent;
      host.onBody(report());
    });
  return {
    undockMs: 0,
    onPad: null,
    report,
    command: (command) => {
      if (command.do === 'approach') become('docked', 100, random.between(0, 30));
      if (command.do === 'leave') become('away', low, 0);
    },
    halt: () => {},
  };
}

sampled(test).each([
  [1, 6000],
  [1, 30_000],
  [0, 30_000],
  [4, 30_000],
])('a request is overtaken at most %i times in %i ms', (maxOvertakes, forMs) => {
  const random = new RandomStream(9, 'pauses');
  const stage = makeStage({
    seed: 9,
    robots: 8,
    maxOvertakes,
    makeBody: (host) => pushyBody(host, random),
  });
  const { swarm, schedule, tally } = stage;
  /** By robot: when its request was first heard in a queue, and who entered before it since. */
  const waiting = new Map<number, { since: number; overtaken: number }>();
  let worst = 0;
  // The count is of one token: what was minted while the swarm still gathered is gone by now.
  stage.run(4000);
  swarm.observers.push({
    onEvent: (host, event) => {
      if (event.event === 'token')
        for (const robot of [event.to, ...event.queue])
          if (!waiting.has(robot)) waiting.set(robot, { since: schedule.nowMs, overtaken: 0 });
      if (event.event !== 'enter') return;
      const mine = waiting.get(host.index);
      waiting.delete(host.index);
      for (const other of waiting.values())
        if (mine === undefined || other.since < mine.since) {
          other.overtaken += 1;
          worst = Math.max(worst, other.overtaken);
        }
    },
  });
  stage.run(forMs);
  expect(swarm.failure).toBeNull();
  expect(tally.entries).toBeGreaterThan(300);
  // The bound is reached, so the test would notice if it were lifted.
  expect(worst).toBe(maxOvertakes);
  expect(stage.checks.overtaking.worst).toBe(maxOvertakes);
});
