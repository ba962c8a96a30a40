/** The history agrees with the run's own counts, does not change the run, and stays small. */

import { expect, test } from 'vitest';
import type { Spans } from '../../../sim/history/history.ts';
import { scenarioWith } from '../../../sim/scenario/defaults.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { runPart } from '../../../tools/sim/run-seed.ts';
import { inCampaign } from '../../support/campaign.ts';

const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);
const lengthOf = (spans: Spans) => sum(spans.map(([fromMs, toMs]) => toMs - fromMs));

function record(parts: Partial<Scenario>) {
  const scenario = scenarioWith(parts);
  const task = { scenario, given: null, commit: null, command: '' };
  const { histories, ...part } = runPart({ ...task, historyMs: scenario.forMs }, 1, null, () => {});
  return { history: histories[0]!, ...part, plain: () => runPart(task, 1, null) };
}

inCampaign(() => {
  test('with faults, its totals are those of the run, which it does not change', () => {
    const crash = { do: 'crash', atMs: 5000, member: 'p1', forMs: 20_000, torn: false } as const;
    const { history, result, fleet, plain } = record({
      robots: 9,
      speed: 300,
      forMs: 60_000,
      script: [crash],
    });
    expect(result).toEqual(plain().result);
    for (const name of ['dockings', 'chargesInterrupted', 'ranEmpty'] as const)
      expect(sum(history.robots.map((robot) => robot[name])), name).toBe(result.outcomes[name]);
    expect(result.outcomes.chargesInterrupted).toBeGreaterThan(0);
    expect(
      history.robots.map(({ battery }) => Math.min(...battery.map(([, level]) => level))),
    ).toEqual(fleet.robots.map(({ lowestBattery }) => lowestBattery));
  });
});

test("work, waits, drives and charges add up to each robot's time", () => {
  const { history } = record({ robots: 6, speed: 600, forMs: 60_000 });
  const { robots, pads, queue, endMs } = history;
  const stoppedMs = sum(robots.map((robot) => robot.stoppedMs));
  expect(stoppedMs).toBeGreaterThan(endMs);
  expect(sum(queue.means) * queue.intervalMs).toBeCloseTo(stoppedMs, 3);
  const awayMs = stoppedMs + sum(robots.map(({ workedMs }) => workedMs));
  const atPadMs = lengthOf(pads[0]!.charging) + lengthOf(pads[0]!.reserved);
  expect((awayMs + atPadMs) / (6 * endMs)).toBeCloseTo(1, 2);
});

inCampaign(() => {
  test('a long run keeps the peaks and troughs of its batteries in few points', () => {
    const { history, result } = record({ robots: 1, speed: 20_000, forMs: 40_000 });
    expect(result.outcomes.dockings).toBeGreaterThan(80);
    const levels = history.robots[0]!.battery.map(([, level]) => level);
    expect(levels.length).toBeLessThan(730);
    expect(levels.filter((level) => level >= 90).length).toBeGreaterThanOrEqual(
      result.outcomes.chargesCompleted,
    );
  });
});

test('parked robots do not count as waiting', () => {
  const schedule = [{ from: '00:00', to: '24:00', park: true }];
  const { history, fleet } = record({ robots: 3, speed: 600, forMs: 20_000, schedule });
  for (const { stoppedMs, parkedMs } of history.robots) {
    expect(stoppedMs).toBe(0);
    expect(parkedMs / history.endMs).toBeGreaterThan(0.9);
  }
  expect(fleet.robots.map(({ longestWaitMs }) => longestWaitMs)).toEqual([0, 0, 0]);
});
