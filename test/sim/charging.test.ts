/** Robots, pads and their faults together: what a role does alone stands in test/src/roles. */
import { describe, expect, it } from 'vitest';
import type { RobotBody } from '../../sim/world/body.ts';
import { CANNOT_DOCK, NO_CHARGE } from '../src/roles/alarms.ts';
import { makeLoggedStage, type Stage, type StageOptions } from './stage.ts';

function begin(options: StageOptions) {
  const stage = makeLoggedStage(options);
  /** The members that raised this alarm, once for each time. */
  const alarms = (reason: unknown): string[] =>
    stage.logged.flatMap(({ host, event }) =>
      event.event === 'alarm' && event.reason === reason ? [host.name] : [],
    );
  return { ...stage, alarms };
}

const bodyOf = ({ swarm }: Stage, index: number) => swarm.robots[index]!.body as RobotBody;

/** Lets time pass in steps, and does something before each. */
function steps(stage: Stage, forMs: number, stepMs: number, act: () => void): void {
  for (let atMs = 0; atMs < forMs; atMs += stepMs) {
    act();
    stage.run(stepMs);
  }
}

describe('a robot that cannot dock', () => {
  const stage = begin({});
  stage.run(5000);
  const before = [...stage.tally.entriesOf];
  steps(stage, 60_000, 5, () => {
    bodyOf(stage, 0).missesNext = true;
  });
  const during = [...stage.tally.entriesOf];

  it('neither blocks nor overtakes other robots', () => {
    expect(stage.swarm.failure).toBeNull();
    for (const robot of [1, 2, 3]) expect(during[robot]! - before[robot]!).toBeGreaterThan(3);
    // It tries in its turns, and in no more of them.
    expect(during[0]! - before[0]!).toBeGreaterThan(3);
  });

  it('raises one alarm per start, and runs empty on the way', () => {
    const alarms = stage.alarms(CANNOT_DOCK);
    expect(new Set(alarms)).toEqual(new Set(['r1']));
    expect(alarms.length).toBeLessThanOrEqual(stage.swarm.robots[0]!.incarnation);
  });

  it('charges in its turn once it can dock again', () => {
    let max = 0;
    bodyOf(stage, 0).missesNext = false;
    steps(stage, 30_000, 20, () => {
      max = Math.max(max, bodyOf(stage, 0).batteryPercent ?? 0);
    });
    // At least until it may give way to another that is about to run empty.
    expect(max).toBeGreaterThan(62);
    expect(stage.swarm.failure).toBeNull();
  });
});

describe('a pad that breaks', () => {
  const stage = begin({ seed: 2 });
  // All have learned what it gives.
  stage.run(40_000);
  const pad = stage.swarm.hosts.at(-1)!;
  while (stage.swarm.robots.every(({ body }) => body?.onPad == null)) stage.run(5);
  const onPad = stage.swarm.robots.find(({ body }) => body?.onPad === 0)!;
  const brokenAtMs = stage.schedule.nowMs;
  stage.injector.inject({ do: 'break-pad', atMs: brokenAtMs, member: 'p1', forMs: null });
  const entries = stage.tally.entries;
  stage.run(12_000);

  it('gives no power, admits no robot, and raises an alarm', () => {
    const shown = pad.role!.describe();
    expect(shown).toMatchObject({ power: false });
    const { fault } = shown;
    expect(fault).toMatchInlineSnapshot(`"the relay does not close"`);
    expect(stage.tally.entries).toBe(entries);
    expect(stage.alarms(fault)).toEqual(['p1']);
  });

  it('is left by its robot, which tries to dock again', () => {
    expect(stage.alarms(NO_CHARGE)).toEqual([]);
    const left = stage.logged.find(
      ({ host, atMs, event }) => host === onPad && atMs > brokenAtMs && event.event === 'exit',
    )!;
    expect(left.event).toMatchObject({ reason: 'slipped' });
    // Five seconds are the least that it waits for a relay; from its last percent, just before.
    expect(left.atMs - brokenAtMs).toBeGreaterThan(4900);
    expect(left.atMs - brokenAtMs).toBeLessThan(6000);
  });

  it('is used by all robots again after its repair', () => {
    stage.injector.inject({ do: 'heal', atMs: stage.schedule.nowMs });
    const since = [...stage.tally.entriesOf];
    stage.run(40_000);
    stage.tally.entriesOf.forEach((count, robot) => {
      expect(count, `r${robot + 1}`).toBeGreaterThan(since[robot]!);
    });
    expect(onPad.role!.describe()).toMatchObject({ alarm: null });
    expect(stage.swarm.failure).toBeNull();
  });
});

describe('a gauge that is lost', () => {
  const stage = begin({ seed: 3 });
  stage.run(20_000);
  const atMs = stage.schedule.nowMs;
  stage.injector.inject({ do: 'lose-gauge', atMs, member: 'r2', forMs: 5000 });
  stage.run(1000);

  it('parks its robot, which leaves the queue', () => {
    expect(stage.swarm.robots[1]!.role!.describe()).toMatchObject({
      phase: 'parked',
      battery: null,
    });
    expect(stage.swarm.robots[1]!.role!.describe().alarm).toMatchInlineSnapshot(
      `"the battery sensor is not responding"`,
    );
    const entries = stage.tally.entriesOf[1]!;
    stage.run(3000);
    expect(stage.tally.entriesOf[1]).toBe(entries);
  });

  it('lets its robot resume when the reading returns', () => {
    const entries = stage.tally.entriesOf[1]!;
    stage.run(40_000);
    expect(stage.tally.entriesOf[1]).toBeGreaterThan(entries);
    expect(stage.swarm.failure).toBeNull();
  });
});

it('two pads: when one breaks, its queue moves to the other', () => {
  const stage = begin({ robots: 6, pads: 2, seed: 4 });
  stage.run(20_000);
  const atMs = stage.schedule.nowMs;
  stage.injector.inject({ do: 'break-pad', atMs, member: 'p1', forMs: null });
  stage.run(10_000);
  const since = [...stage.tally.entriesOf];
  stage.run(40_000);
  stage.tally.entriesOf.forEach((count, robot) => {
    expect(count, `r${robot + 1}`).toBeGreaterThan(since[robot]!);
  });
  const entered = stage.logged.filter(
    ({ atMs: enteredMs, event }) => event.event === 'enter' && enteredMs > atMs + 1,
  );
  expect(new Set(entered.map(({ event }) => 'pad' in event && event.pad))).toEqual(new Set([1]));
  expect(stage.swarm.failure).toBeNull();
});
