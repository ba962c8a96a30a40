import { describe, expect, test } from 'vitest';
import { Estimator } from '../../../../src/roles/battery/estimator.ts';
import { SAME_LEVEL } from '../../../../src/roles/battery/gauge.ts';
import type { Learned } from '../../../../src/roles/battery/learned.ts';
import { type Activity, meanChargePointMs } from '../../../../src/roles/battery/rates.ts';
import type { BodyCommand, BodyReport, DockState } from '../../../../src/roles/body.ts';
import { SETTLE_MS } from '../../../../src/roles/charging/levels.ts';
import { AWAY } from '../stage.ts';

const MINUTE_MS = 60_000;

class EstimatorRig {
  readonly estimator: Estimator;
  place: DockState = 'away';
  activity: Activity = 'working';
  fault: string | null = null;
  command: BodyCommand['do'] = 'work';
  program: Partial<BodyReport> = {};
  pad = 0;
  nowMs = 0;

  constructor(percent: number | null, learned?: Learned) {
    this.estimator = new Estimator(percent, SETTLE_MS, learned);
  }

  get problem() {
    return this.estimator.gauge.problem;
  }

  /** Shows a reading for so long. Returns the estimated level at the end. */
  read(batteryPercent: number | null, forMs: number): number | null {
    const { estimator, place, fault } = this;
    const endMs = this.nowMs + forMs;
    for (let atMs = this.nowMs; atMs <= endMs; atMs = estimator.dueMs) {
      estimator.read(
        { ...AWAY, ...this.program, place, fault, batteryPercent },
        this.command,
        atMs,
        0,
      );
      estimator.learn(place === 'docked' ? 'charging' : this.activity, this.pad, atMs);
    }
    this.nowMs = endMs;
    return estimator.percent;
  }

  ramp(from: number, to: number, pointMs: number, step = 1): this {
    for (let percent = from; percent !== to;) {
      percent += step * Math.sign(to - from);
      this.read(percent, step * pointMs);
    }
    return this;
  }

  at(place: DockState): this {
    this.place = place;
    return this;
  }
}

describe('readings', () => {
  test.each([33, 53, 63, 100, 0, null])('%s after 58 counts only when it lasts', (odd) => {
    const rig = new EstimatorRig(58);
    expect(rig.read(odd, SETTLE_MS - 1)).toBe(58);
    expect(rig.read(57, MINUTE_MS)).toBe(57);
    expect(rig.problem).toBeNull();
    expect(rig.read(odd === 53 ? 52 : odd, SETTLE_MS)).toBe(odd === 53 ? 52 : odd);
  });

  test('readings that are wrong in alternating directions never count', () => {
    const rig = new EstimatorRig(50);
    for (const odd of [0, 100, 0, 100, null, 0]) expect(rig.read(odd, SETTLE_MS - 1)).toBe(50);
    expect(rig.problem).toBe('gauge-erratic');
    rig.read(50, 11 * MINUTE_MS);
    rig.read(49, 0);
    expect(rig.problem).toBeNull();
  });

  test('noise of three points does not move the level', () => {
    const rig = new EstimatorRig(50);
    const levels = [53, 47, 53, 47, 53, 47, 51, 53, 48].map((reading) => rig.read(reading, 20_000));
    expect(levels.slice(-5)).toEqual([50, 50, 50, 50, 50]);
  });

  test('a gauge is silent only if it once worked and no fault explains it', () => {
    const never = new EstimatorRig(null);
    never.read(null, MINUTE_MS);
    expect(never.problem).toBeNull();
    const rig = new EstimatorRig(50);
    rig.fault = 'no answer';
    expect([rig.read(null, MINUTE_MS), rig.problem]).toEqual([null, null]);
    rig.fault = null;
    rig.read(null, 4 * SETTLE_MS);
    expect(rig.problem).toBe('gauge-silent');
    expect([rig.read(48, 0), rig.problem]).toEqual([48, null]);
    expect(rig.read(null, SETTLE_MS)).toBeNull();
  });

  test('a gauge that returns when the robot stops is bridged from then on, for a limited time', () => {
    const rig = new EstimatorRig(50).at('approaching');
    expect([rig.read(null, 5 * MINUTE_MS), rig.problem]).toEqual([null, null]);
    rig.at('away').read(48, 1000);
    expect(rig.read(null, MINUTE_MS - 1)).toBe(48);
    expect(rig.read(null, 1)).toBeNull();
  });

  test('the first step of a coarse gauge counts as the points that work can have used', () => {
    const rig = new EstimatorRig(90).ramp(90, 40, MINUTE_MS, 10);
    const usedAfter = (minutes: number): number =>
      rig.estimator.usedSince({ percent: 50, atMs: 0 }, minutes * MINUTE_MS);
    expect([0, 4.5, 30].map(usedAfter)).toEqual([0, 4, 10]);
    expect(rig.estimator.usedSince({ percent: 60, atMs: 0 }, 0)).toBe(20);
  });
});

describe('a gauge that is based on voltage', () => {
  const jump = (rig: EstimatorRig, _: number, to: number) => rig.read(to, SETTLE_MS);
  const ramp = (rig: EstimatorRig, from: number, to: number) => rig.ramp(from, to, 100);

  /** Charges from 30 to 70, which reads 25 higher on the pad. Returns the last estimate there. */
  function visit(rig: EstimatorRig, move: (rig: EstimatorRig, from: number, to: number) => void) {
    rig.at('docked').read(30, 1000);
    move(rig, 30, 55);
    rig.read(55, 30_000);
    const believed = rig.ramp(55, 95, 30_000).estimator.percent;
    move(rig.at('away'), 95, 70);
    expect(rig.estimator.isSettling).toBe(true);
    rig.read(70, MINUTE_MS);
    rig.ramp(70, 30, 2 * MINUTE_MS);
    return believed;
  }

  test.each([jump, ramp])('an offset that comes as a %o is measured, then subtracted', (move) => {
    const rig = new EstimatorRig(30);
    expect(visit(rig, move)).toBe(95);
    expect(Math.abs(visit(rig, move)! - 70)).toBeLessThanOrEqual(1);
    const restarted = new EstimatorRig(30, rig.estimator.learned);
    expect(Math.abs(visit(restarted, move)! - 70)).toBeLessThanOrEqual(1);
  });

  test('a pause of the charger adds nothing, and the count resumes after it', () => {
    const rig = new EstimatorRig(30);
    visit(rig, jump);
    // The first charge has added two points a minute.
    expect(rig.at('docked').read(55, MINUTE_MS + 10_000)).toBe(32);
    expect(rig.read(34, MINUTE_MS)).toBe(32);
    expect(rig.read(34, 12 * MINUTE_MS)).toBeLessThanOrEqual(34);
    expect(rig.read(59, MINUTE_MS + 10_000)).toBe(34);
  });

  test('a reading that recovers between two jobs does not count as a charge', () => {
    const rig = new EstimatorRig(30);
    visit(rig, jump);
    rig.program = { activity: 'busy' };
    rig.read(30, MINUTE_MS);
    rig.program = { activity: 'idle', needPercent: 40 };
    expect(rig.ramp(30, 45, 20_000).estimator.percent).toBeLessThanOrEqual(35);
  });

  test('a reading that settles for minutes after an unproven charge does not count yet', () => {
    const rig = new EstimatorRig(30);
    visit(rig, jump);
    rig.at('docked').read(55, MINUTE_MS);
    rig.ramp(55, 100, MINUTE_MS).program = { activity: 'idle', needPercent: 80 };
    expect(rig.at('away').ramp(100, 70, 20_000).estimator.isSettling).toBe(true);
    expect([rig.read(70, 10 * MINUTE_MS), rig.estimator.isSettling]).toEqual([70, false]);
  });

  describe('with sags and no work curve', () => {
    const POINT_MS = 2.5 * MINUTE_MS;
    const sagging = () =>
      new EstimatorRig(35, { ...new EstimatorRig(35).estimator.learned, offset: 16, sags: 5 });

    /** The charge ends at a reading of 45 under load, and the robot then works down to 35. */
    function cycle(rig: EstimatorRig) {
      rig.at('docked').read(51, MINUTE_MS);
      rig.ramp(51, 61, MINUTE_MS).read(61, 100 * MINUTE_MS);
      rig.at('away').read(45, POINT_MS);
      return rig.ramp(45, 35, POINT_MS);
    }

    test("the filter's fall after a proven charge is not taken for consumption", () => {
      const rig = sagging();
      rig.estimator.estimate.isProven[0] = true;
      expect(cycle(rig).estimator.learned.pointMs.working! / POINT_MS).toBeCloseTo(1, 1);
    });

    test('the result of a charge includes only the work before its best reading', () => {
      const rig = cycle(cycle(sagging()));
      rig.at('docked').read(35, 1000);
      expect(Math.abs(rig.estimator.learned.highest - 45)).toBeLessThanOrEqual(SAME_LEVEL);
    });
  });

  test('a replaced gauge is trusted again', () => {
    const rig = new EstimatorRig(30);
    visit(rig, jump);
    expect(rig.at('docked').ramp(30, 100, 30_000).estimator.percent).toBe(100);
    rig.at('away').ramp(100, 89, 2 * MINUTE_MS);
    expect(rig.estimator.learned.offset).toBe(0);
  });

  test('a lasting recalibration is not treated as an offset', () => {
    const rig = new EstimatorRig(70);
    rig.at('docked').read(100, 10_000);
    rig.at('away').read(100, MINUTE_MS);
    rig.read(80, MINUTE_MS);
    expect(rig.estimator.learned.offset).toBe(0);
  });

  test.each([
    [50, 500],
    [100, 250],
    [10, 66],
    [30, 143],
    [500, 2000],
  ])(
    'a battery that gains a point in %i ms and loses one in %i ms has no offset',
    (upMs, downMs) => {
      const rig = new EstimatorRig(35);
      rig.at('docked').ramp(35, 95, upMs).at('away').ramp(95, 35, downMs);
      rig.command = 'wait';
      rig.read(35, MINUTE_MS);
      expect(rig.estimator.learned.offset).toBe(0);
    },
  );

  test('a fast charge followed by a battery swap is not treated as an offset', () => {
    const rig = new EstimatorRig(30).at('docked').ramp(30, 90, 250);
    expect(rig.at('away').read(32, MINUTE_MS)).toBe(32);
    expect(rig.estimator.learned.offset).toBe(0);
  });
});

describe('rates', () => {
  /** Until 10 %, if the robot rests from 35 % on. */
  const minutesLeft = ({ estimator }: EstimatorRig, percent: number) =>
    Math.round(
      (estimator.workMs(Math.max(percent, 35), 35)! +
        estimator.restMs(Math.min(percent, 35), 10)!) /
        MINUTE_MS,
    );
  const worker = () => new EstimatorRig(90).ramp(90, 80, MINUTE_MS);

  test('the time left is unknown before the robot has worked', () => {
    const { estimator } = new EstimatorRig(90);
    expect([estimator.workMs(80, 35), estimator.restMs(35, 10)]).toEqual([null, null]);
  });

  test.each([
    [10, 15 + 250],
    [0.5, 40],
  ])('a robot that rests at %d minutes a point has %i minutes left at 50 %%', (minutes, left) => {
    const rig = worker();
    expect(minutesLeft(rig, 50)).toBe(40);
    rig.activity = 'resting';
    expect(minutesLeft(rig.ramp(80, 70, minutes * MINUTE_MS), 50)).toBe(left);
  });

  test('a short rest shows that a robot draws little', () => {
    const rig = worker();
    rig.activity = 'resting';
    rig.read(80, 20 * MINUTE_MS);
    rig.activity = 'working';
    rig.read(80, 0);
    expect(minutesLeft(rig, 30)).toBe(400);
  });

  test('the charge rate is kept by level and by pad', () => {
    const rig = new EstimatorRig(20).at('docked');
    const charge = (slowMs: number) => {
      rig.at('away').read(20, MINUTE_MS);
      rig.at('docked').ramp(20, 80, MINUTE_MS).ramp(80, 90, slowMs);
    };
    charge(4 * MINUTE_MS);
    rig.pad = 1;
    charge(MINUTE_MS);
    const minutes = (pad: number, percent: number) =>
      Math.round(rig.estimator.rates.chargePointMs(pad, percent)! / MINUTE_MS);
    expect([minutes(0, 50), minutes(0, 85), minutes(1, 85)]).toEqual([1, 4, 1]);
  });

  test.each([1, 10])(
    'a battery of three times the size is relearned in three charges, at step %i',
    (step) => {
      const cycle = (rig: EstimatorRig, pointMs: number) =>
        rig
          .at('away')
          .ramp(90, 30, 4 * pointMs, step)
          .at('docked')
          .ramp(30, 90, pointMs, step);
      const rig = cycle(new EstimatorRig(90), MINUTE_MS);
      for (let charges = 0; charges < 3; charges += 1) cycle(rig, 3 * MINUTE_MS);
      const { learned } = rig.estimator;
      expect(rig.estimator.workMs(50, 49)! / (12 * MINUTE_MS)).toBeGreaterThan(0.85);
      expect(meanChargePointMs(learned.pointMs)! / (3 * MINUTE_MS)).toBeGreaterThan(0.85);
    },
  );

  test('a remembered rate is used for forecasts, but not for timeouts', () => {
    const { learned } = worker().at('docked').ramp(80, 95, 10_000).estimator;
    const { estimator } = new EstimatorRig(50, learned);
    expect(Math.round(estimator.workMs(50, 49)!)).toBe(MINUTE_MS);
    expect([estimator.rates.chargePointMs(0, 50), estimator.rates.isMeasured('working')]).toEqual([
      null,
      false,
    ]);
  });

  test('a level above the limit shows that the battery was replaced', () => {
    const rig = new EstimatorRig(75);
    rig.estimator.full.confirmLimit(75);
    expect(rig.at('docked').ramp(75, 78, MINUTE_MS).estimator.limit).toBe(75);
    expect(rig.ramp(78, 79, MINUTE_MS).estimator.limit).toBeNull();
  });
});

test('a jump on the pad that partly falls back teaches the offset', () => {
  const rig = new EstimatorRig(30).at('docked');
  for (const level of [60, 90]) rig.read(level, 3 * SETTLE_MS);
  rig.at('away').read(80, MINUTE_MS);
  expect(rig.estimator.learned.offset).toBe(10);
});

test('the time to charge follows the samples of a running charge', () => {
  const rig = new EstimatorRig(20).at('docked').ramp(20, 80, MINUTE_MS);
  const minutes = (from: number) =>
    Math.round(rig.estimator.chargeMs(0, from, from + 1)! / MINUTE_MS);
  expect([70, 85].map(minutes)).toEqual([1, 1]);
  rig.ramp(80, 98, 4 * MINUTE_MS);
  expect([70, 85].map(minutes)).toEqual([1, 4]);
});

describe('a charge that the gauge did not show', () => {
  const plannedMs = ({ estimator }: EstimatorRig): number => estimator.estimate.chargeMs(0, 30, 90);

  /** Stays for the time planned for `goal`. Returns whether the pad has worked. */
  function charge(rig: EstimatorRig, { from = 30, to = 90, goal = 90 }) {
    const { estimate, review } = rig.estimator;
    rig.read(from, MINUTE_MS);
    rig.at('docked').read(null, SETTLE_MS + estimate.chargeMs(0, from, goal));
    rig.at('away').read(to, MINUTE_MS);
    return review.takeResult()?.hasWorked;
  }

  test('sets a limit when it stops at one level twice, until a charge exceeds that', () => {
    const rig = new EstimatorRig(30);
    const limits = [80, 79, 90].map((to) => {
      charge(rig, { to });
      return rig.estimator.limit;
    });
    expect(limits).toEqual([null, 80, null]);
  });

  test('sets no limit when two short charges end at one level by chance', () => {
    const { estimate, full } = new EstimatorRig(30).estimator;
    const flags = { hasStopped: false, hasPlateau: false, isRising: false };
    for (const [from, minutes] of [
      [48, 12],
      [42, 24],
    ] as const) {
      const ms = minutes * MINUTE_MS;
      const cycle = { from, to: 60, expected: 90, ms, climbMs: ms, isTimed: true, isSettled: true };
      estimate.learn(0, { ...cycle, ...flags }, 0);
    }
    expect([full.stop?.percent, full.limit]).toEqual([60, null]);
  });

  test('blames the pad for no gain, unless the battery may be full', () => {
    expect(charge(new EstimatorRig(30), { to: 30 })).toBe(false);
    expect(charge(new EstimatorRig(80), { from: 80, to: 80 })).toBeNull();
  });

  test.each([
    ['grows after a small gain, but less than in proportion', 40, 90, 2, 6],
    ['stays if the battery reached its goal', 90, 90, 0.99, 1.01],
    ['shrinks after an overshoot', 100, 70, 0.3, 0.8],
  ])('teaches a time that %s', (_, to, goal, min, max) => {
    const rig = new EstimatorRig(30);
    const beforeMs = plannedMs(rig);
    expect(charge(rig, { to, goal })).toBe(true);
    expect(plannedMs(rig) / beforeMs).toBeGreaterThan(min);
    expect(plannedMs(rig) / beforeMs).toBeLessThan(max);
  });

  test('at most doubles a time that has proved right', () => {
    const rig = new EstimatorRig(30);
    const beforeMs = plannedMs(rig);
    for (const to of [90, 90, 40]) charge(rig, { to });
    expect(plannedMs(rig) / beforeMs).toBeCloseTo(2, 1);
  });
});

test('a rest without a change of the reading bounds the resting draw', () => {
  const estimator = new Estimator(31, 3000);
  const bounds = [0, 60_000, 600_000].map((nowMs) => {
    estimator.learn('resting', null, nowMs);
    return estimator.restMs(31, 30);
  });
  expect(bounds).toEqual([null, null, 600_000]);
});

test.each([0, 1, 100])('the point below a voltage reading of %i takes some work', (level) => {
  const { learned } = new Estimator(level, SETTLE_MS);
  const voltage = { ...learned, offset: 20, pointMs: { working: MINUTE_MS } };
  expect(new Estimator(level, SETTLE_MS, voltage).workMs(level, level - 1)).toBeGreaterThan(0);
});

describe('a stated battery', () => {
  const stated = () =>
    new Estimator(50, SETTLE_MS, undefined, { gauge: 'voltage', chargeMs: 100 * MINUTE_MS });
  const minutesFor50 = (estimator: Estimator) =>
    Math.round(estimator.chargeMs(0, 0, 50)! / MINUTE_MS / 10) * 10;

  test('outlasts what the robot forgets', () => {
    const estimator = stated();
    estimator.forget();
    expect([estimator.followsVoltage, minutesFor50(estimator)]).toEqual([true, 50]);
  });

  test('applies only after the sample motors are gone', () => {
    const estimator = stated();
    estimator.read({ ...AWAY, isSimulated: true }, 'work', 0, 0);
    expect([estimator.followsVoltage, estimator.chargeMs(0, 0, 50)]).toEqual([false, null]);
    estimator.forget();
    expect([estimator.followsVoltage, minutesFor50(estimator)]).toEqual([true, 50]);
  });
});

test('the work curve learns nothing from the fall within a load peak', () => {
  const { curve } = new Estimator(60, SETTLE_MS);
  for (const [from, to, ms] of [
    [58, 55, 1000],
    [55, 30, 500_000],
    [45, 44, 1000],
    [25, 20, 40_000],
  ] as const)
    curve.note(from, to, ms);
  curve.endDischarge();
  expect(curve.meanMs).toBeNull();
});

test('the sag when work resumes after a long rest is not learned as consumption', () => {
  const rig = new EstimatorRig(42);
  [rig.command, rig.activity] = ['wait', 'resting'];
  rig.read(42, 7 * MINUTE_MS);
  [rig.command, rig.activity] = ['work', 'working'];
  rig.ramp(42, 30, 500).at('docked').read(30, 0);
  expect(rig.estimator.curve.meanMs).toBeNull();
});
