/** What a robot has learned of one visit counts in the next: how long turns take, which pads are dead, where it left. */
import { describe, expect, it } from 'vitest';
import { Estimator } from '../../../../src/roles/battery/estimator.ts';
import { ChargePlanner } from '../../../../src/roles/charging/charge-planner.ts';
import { targetsOf } from '../../../../src/roles/charging/levels.ts';
import { requestReason } from '../../../../src/roles/charging/request-timing.ts';
import { activityOf } from '../../../../src/roles/robot-battery.ts';
import { AWAY } from '../stage.ts';

const LEVELS = { requestBelow: 35, chargeTo: 90, criticalBelow: 10 };
const MINUTE_MS = 60_000;

/** A planner and the time. */
class Days {
  readonly estimator = new Estimator(90, 0);
  readonly planner = new ChargePlanner({ ...LEVELS, settleMs: 0 }, this.estimator);
  nowMs = 0;
  private leftAt = 100;

  work(from: number, to: number): this {
    for (let percent = from; percent >= to; percent -= 1)
      this.look(percent, 'working', MINUTE_MS, null);
    return this;
  }

  /** A turn: a minute on the way, `chargeMinutes` for each percent, and off. */
  turn(from: number, to: number, chargeMinutes: number, docks = true): this {
    this.planner.turnBegins(this.nowMs, true);
    this.nowMs += MINUTE_MS;
    if (docks) {
      this.planner.docked({ ...AWAY, place: 'docked', batteryPercent: from }, 0, this.nowMs);
      for (let percent = from; percent <= to; percent += 1)
        this.look(percent, 'charging', chargeMinutes * MINUTE_MS, true);
    }
    this.planner.undocked(this.nowMs);
    this.planner.turnEnds(this.nowMs);
    this.leftAt = to;
    return this;
  }

  asks(percent: number, ahead: number): boolean {
    const { planner } = this;
    const lastVisit = { usedPercent: this.leftAt - percent, isComplete: true, metPercent: 0 };
    const forecast = planner.forecast(percent, ahead);
    const settings = { levels: LEVELS, step: 1, targets: targetsOf(LEVELS, null) };
    return requestReason({ ...settings, percent, forecast, lastVisit, isQueued: false }) !== null;
  }

  look(
    batteryPercent: number,
    activity: 'working' | 'charging',
    afterMs: number,
    charging: boolean | null,
  ): void {
    this.nowMs += afterMs;
    const report = { ...AWAY, batteryPercent, charging };
    this.estimator.read(report, 'work', this.nowMs);
    this.planner.observe(report, activity, this.nowMs);
  }
}

describe('asking early', () => {
  it('rests on the turns that it had', () => {
    // Half an hour each: with two ahead, some 40 minutes at one percent each are not enough.
    const days = new Days().work(90, 35).turn(35, 90, 0.5);
    expect(days.asks(50, 2)).toBe(true);
    expect(days.asks(50, 0)).toBe(false);
    // And short turns on short ones.
    const short = new Days().work(90, 35).turn(35, 90, 0.05);
    expect(short.asks(50, 2)).toBe(false);
  });

  it('does not take a turn without docking for a short visit', () => {
    const days = new Days().work(90, 35).turn(35, 90, 0.5);
    for (let turn = 0; turn < 20; turn += 1) days.turn(50, 50, 0, false);
    days.turn(35, 90, 0.5);
    expect(days.asks(50, 2)).toBe(true);
  });

  it('waits until some of what it got is used up', () => {
    const days = new Days().work(90, 35).turn(35, 90, 0.5).turn(35, 60, 0.5);
    expect(days.asks(58, 4)).toBe(false);
    expect(days.asks(55, 4)).toBe(true);
  });
});

describe('the way to a pad', () => {
  it('of which the body knows how long it is passes while others charge there', () => {
    const days = new Days().work(90, 35).turn(35, 90, 0.5);
    const visitMs = days.planner.visitMs!;
    expect(days.planner.wayMs(0, 0, undefined)).toBe(MINUTE_MS);
    expect(days.planner.wayMs(0, 0, 5 * MINUTE_MS)).toBe(5 * MINUTE_MS);
    expect(days.planner.wayMs(0, 1, 5 * MINUTE_MS)).toBe(0);
    expect(days.planner.wayMs(0, 1, visitMs + 7)).toBe(7);
  });
});

describe('a pad that gave nothing', () => {
  const offMs = (days: Days): number => days.planner.nextTryMs(days.nowMs)! - days.nowMs;
  const docked = (): Days => {
    const days = new Days().work(32, 31);
    days.planner.docked({ ...AWAY, place: 'docked', batteryPercent: 31 }, 0, days.nowMs);
    return days;
  };

  it('is kept off, longer each time, until it gives charge again', () => {
    const days = docked();
    days.planner.noteStall('no-charge', days.nowMs);
    expect([
      days.planner.isBackingOff(0, days.nowMs),
      days.planner.isBackingOff(1, days.nowMs),
    ]).toEqual([true, false]);
    days.planner.noteStall('no-charge', days.nowMs);
    expect(offMs(days)).toBe(2 * MINUTE_MS);
    days.planner.docked({ ...AWAY, place: 'docked', batteryPercent: 30 }, 0, days.nowMs);
    expect(days.planner.noteProof(0)).toBe(false);
    days.look(32, 'charging', 0, true);
    expect(days.planner.noteProof(0)).toBe(true);
    expect(days.planner.nextTryMs(days.nowMs)).toBeNull();
    days.planner.noteStall('no-charge', days.nowMs);
    expect(offMs(days)).toBe(MINUTE_MS);
  });

  it('by the gauge alone is kept off for as long as that took to notice', () => {
    const days = docked();
    days.planner.noteStall('gauge-not-rising', days.nowMs);
    expect(offMs(days)).toBe(10 * MINUTE_MS);
  });
});

describe('a charge that has stopped below the need', () => {
  const purpose = {
    goal: 90,
    needPercent: 87,
    isWanted: true,
    urgentWaits: true,
    isTopUp: false,
    isCalled: false,
    isIdle: false,
    hasOtherPad: false,
  };

  it('gives way to a critical robot, and counts as a stop', () => {
    const days = new Days();
    days.look(74, 'working', 0, null);
    days.planner.docked({ ...AWAY, place: 'docked', batteryPercent: 74 }, 0, days.nowMs);
    for (const percent of [75, 76, 77]) days.look(percent, 'charging', MINUTE_MS, null);
    expect(days.planner.verdict(purpose, days.nowMs)).toBe('stay');
    expect(days.planner.verdict(purpose, days.nowMs + 10 * MINUTE_MS)).toBe('give-way');
    expect(days.estimator.stop?.percent).toBe(77);
  });
});

it.each([
  [null, 'no-charge'],
  ['the battery is too hot', 'charge-paused'],
])('a visit without a reading or a gain (alarm: %s) ends with %s', (alarm, problem) => {
  const days = new Days();
  days.look(22, 'working', 0, null);
  const report = { ...AWAY, place: 'docked', batteryPercent: null, charging: null, alarm } as const;
  days.planner.docked(report, 0, 0);
  days.planner.undocked(30 * MINUTE_MS);
  days.look(20, 'working', 31 * MINUTE_MS, null);
  expect(days.planner.measured).toEqual({ pad: 0, problem });
});

describe('what the battery is used for', () => {
  const docked = { ...AWAY, place: 'docked' as const };

  it('follows from the place and from what the body was told', () => {
    expect(activityOf(AWAY, 'working', 'work')).toBe('working');
    expect(activityOf(AWAY, 'waiting', 'wait')).toBe('resting');
    expect(activityOf(AWAY, 'waiting', 'work')).toBe('working');
    expect(activityOf(AWAY, 'fault', 'stop')).toBeNull();
    expect(activityOf({ ...AWAY, place: 'approaching' }, 'approaching', 'approach')).toBeNull();
    expect(activityOf({ ...AWAY, place: 'leaving' }, 'leaving', 'leave')).toBeNull();
  });

  it('is charging on the pad, measured or not, unless a sensor says that nothing flows', () => {
    const on = (charging: boolean | null) =>
      activityOf({ ...docked, charging }, 'charging', 'approach');
    expect([on(true), on(null), on(false)]).toEqual(['charging', 'charging', null]);
    expect(activityOf({ ...docked, charging: true }, 'fault', 'stop')).toBeNull();
  });
});
