/** A pad's relay keeps the time that it was given, by the pad's own clock, whoever is alive. */
import { describe, expect, it } from 'vitest';
import { DriftingClock } from '../../../sim/world/clock.ts';
import { PadRelay } from '../../../sim/world/relay.ts';
import { Schedule } from '../../../sim/world/schedule.ts';

/** The pad's clock shows 5000 at the start, and goes twice as fast. */
function rig() {
  const schedule = new Schedule();
  const clock = new DriftingClock(schedule, 2, 5000);
  const changes: [closed: boolean, atMs: number][] = [];
  const relay = new PadRelay(schedule, clock, (closed) =>
    changes.push([closed, Math.round(schedule.nowMs)]),
  );
  const give = (forMs: number): void =>
    relay.command({ do: 'power', on: true, untilMs: clock.nowMs() + forMs });
  return { schedule, clock, relay, changes, give };
}

describe('a relay', () => {
  it('closes immediately, and opens automatically when its time expires', () => {
    const { schedule, relay, changes, give } = rig();
    give(2000);
    expect(relay.closed).toBe(true);
    schedule.run(10_000);
    expect(changes).toEqual([
      [true, 0],
      [false, 1000],
    ]);
  });

  it('stays closed through renewals, and opens after the last', () => {
    const { schedule, changes, give } = rig();
    for (let atMs = 0; atMs <= 3000; atMs += 500) schedule.at(atMs, () => give(2000));
    schedule.run(10_000);
    expect(changes).toEqual([
      [true, 0],
      [false, 4000],
    ]);
  });

  it('opens on command, or earlier if a renewal shortens its time', () => {
    const { schedule, relay, changes, give } = rig();
    give(2000);
    schedule.at(100, () => relay.command({ do: 'power', on: false }));
    schedule.at(200, () => give(2000));
    schedule.at(300, () => give(400));
    schedule.run(10_000);
    expect(changes).toEqual([
      [true, 0],
      [false, 100],
      [true, 200],
      [false, 500],
    ]);
  });

  it('is open while the pad is broken, and closes again if there is time left', () => {
    const { schedule, relay, changes, give } = rig();
    give(2000);
    schedule.at(100, () => relay.setBroken(true));
    schedule.at(300, () => relay.setBroken(false));
    schedule.at(500, () => relay.setBroken(true));
    schedule.at(5000, () => relay.setBroken(false));
    schedule.run(10_000);
    expect(changes).toEqual([
      [true, 0],
      [false, 100],
      [true, 300],
      [false, 500],
    ]);
  });

  it('follows a change of the clock rate', () => {
    const { schedule, clock, relay, changes, give } = rig();
    give(2000);
    schedule.at(500, () => {
      clock.setRate(0.5);
      relay.update();
    });
    schedule.run(10_000);
    expect(changes).toEqual([
      [true, 0],
      [false, 2500],
    ]);
  });
});
