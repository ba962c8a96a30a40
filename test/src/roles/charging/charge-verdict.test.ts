/** How far a robot charges: to its level, or less where more is not to be had or others need it more. */
import { describe, expect, it } from 'vitest';
import {
  type ChargeState,
  chargeVerdict,
  stallsAtMs,
  stallTimeoutsMs,
  targetPercent,
} from '../../../../src/roles/charging/charge-verdict.ts';
import { beginVisit, updateVisit, type Visit } from '../../../../src/roles/charging/visit.ts';

const LEVELS = { requestBelow: 35, chargeTo: 90, criticalBelow: 10 };
const MINUTE_MS = 60_000;
/** Two percent a minute. */
const GAIN = 2 / MINUTE_MS;

interface Look {
  readonly atMs: number;
  readonly percent: number | null;
  readonly charging?: boolean | null;
}

function visitOf(...looks: Look[]): Visit {
  const shown = looks.map(({ atMs, percent, charging = null }) => ({
    atMs,
    shown: { batteryPercent: percent, charging },
  }));
  const [first, ...others] = shown;
  return others.reduce(
    (visit, { atMs, shown }) => updateVisit(visit, atMs, shown),
    beginVisit(first!.atMs, first!.shown),
  );
}

const onPad = (visit: Visit, change: Partial<ChargeState> = {}): ChargeState => ({
  percent: visit.maxPercent,
  visit,
  levels: LEVELS,
  gainPerMs: GAIN,
  urgentWaits: false,
  ...change,
});
/** From 30 % to so many. */
const charged = (percent: number, atMs = 0): Visit =>
  visitOf({ atMs, percent: 30 }, { atMs, percent });

describe('a robot stays', () => {
  it('up to the level of the swarm', () => {
    expect(chargeVerdict(onPad(charged(89.9)), 0)).toBe('stay');
    expect(chargeVerdict(onPad(charged(90)), 0)).toBe('full');
    expect(chargeVerdict(onPad(charged(97)), 0)).toBe('full');
  });

  it('though others wait, while none of them is about to run empty', () => {
    expect(chargeVerdict(onPad(charged(80)), 0)).toBe('stay');
  });

  it('without a gauge, until somebody sends it away', () => {
    const visit = visitOf({ atMs: 0, percent: null });
    expect(chargeVerdict(onPad(visit), 1e9)).toBe('stay');
    expect(stallsAtMs(visit, GAIN)).toBe(Number.POSITIVE_INFINITY);
  });
});

describe('another robot that is about to run empty', () => {
  it('is let on the pad when this one has enough', () => {
    expect(chargeVerdict(onPad(charged(63), { urgentWaits: true }), 0)).toBe('give-way');
  });

  it('waits until then', () => {
    expect(chargeVerdict(onPad(charged(62), { urgentWaits: true }), 0)).toBe('stay');
  });
});

describe('a battery that takes no more', () => {
  const visit = charged(86);
  const { flat } = stallTimeoutsMs(GAIN);

  it('is full, whatever its gauge says', () => {
    expect(chargeVerdict(onPad(visit), flat - 1)).toBe('stay');
    expect(chargeVerdict(onPad(visit), flat)).toBe('flat');
  });

  it('is full sooner where a sensor sees the charger end', () => {
    const ended = updateVisit(visit, 1000, { batteryPercent: 86, charging: false });
    const { dry } = stallTimeoutsMs(GAIN);
    expect(chargeVerdict(onPad(ended), 1000 + dry - 1)).toBe('stay');
    expect(chargeVerdict(onPad(ended), 1000 + dry)).toBe('flat');
  });

  it('is full at once where the charger has looked at it, and ended before the gauge moved', () => {
    const topped = visitOf(
      { atMs: 0, percent: 80, charging: true },
      { atMs: 1000, percent: 80, charging: false },
    );
    expect(chargeVerdict(onPad(topped), 1000 + stallTimeoutsMs(GAIN).dry)).toBe('flat');
  });

  it('is not, when it has not got enough to work with: then the charge has paused', () => {
    expect(chargeVerdict(onPad(charged(60)), flat)).toBe('paused');
  });

  it('is not, when the pad has never given anything', () => {
    expect(chargeVerdict(onPad(visitOf({ atMs: 0, percent: 80 })), flat)).toBe('no-charge');
    const touched = visitOf({ atMs: 0, percent: 80 }, { atMs: 10, percent: 81 });
    expect(chargeVerdict(onPad(touched), 10 + flat)).toBe('no-charge');
  });
});

describe('a pad that gives nothing', () => {
  const { dry, flat } = stallTimeoutsMs(GAIN);

  it('is told by the sensor in the time of two percent, by the gauge in that of five', () => {
    expect([dry, flat]).toEqual([MINUTE_MS, 2.5 * MINUTE_MS]);
    const measured = visitOf({ atMs: 0, percent: 30, charging: false });
    expect(stallsAtMs(measured, GAIN)).toBe(dry);
    expect(chargeVerdict(onPad(measured), dry)).toBe('no-charge');
    const blind = visitOf({ atMs: 0, percent: 30 });
    expect(stallsAtMs(blind, GAIN)).toBe(flat);
    expect(chargeVerdict(onPad(blind), flat)).toBe('no-charge');
  });

  it('is told within a minute or ten before the robot knows what pads give', () => {
    expect(stallTimeoutsMs(null)).toEqual({ dry: MINUTE_MS, flat: 10 * MINUTE_MS });
    expect(stallTimeoutsMs(0)).toEqual(stallTimeoutsMs(null));
  });

  it('has five seconds for its relay, however fast batteries fill, and an hour, however slowly', () => {
    expect(stallTimeoutsMs(1)).toEqual({ dry: 5000, flat: 5000 });
    expect(stallTimeoutsMs(1e-9)).toEqual({ dry: 3_600_000, flat: 3_600_000 });
  });

  it('is not blamed when it stops in the middle of a visit', () => {
    const cut = visitOf(
      { atMs: 0, percent: 30, charging: true },
      { atMs: MINUTE_MS, percent: 40, charging: true },
      { atMs: 2 * MINUTE_MS, percent: 42, charging: false },
    );
    expect(chargeVerdict(onPad(cut), 2 * MINUTE_MS + dry)).toBe('paused');
  });

  it('has not failed while the gauge rises, though the sensor sees too little', () => {
    const trickle = visitOf(
      { atMs: 0, percent: 30, charging: false },
      { atMs: dry - 1, percent: 31, charging: false },
    );
    expect(chargeVerdict(onPad(trickle), dry + 1)).toBe('stay');
    expect(stallsAtMs(trickle, GAIN)).toBe(2 * dry - 1);
  });

  it('has not failed when the charge comes back', () => {
    const back = visitOf(
      { atMs: 0, percent: 30, charging: false },
      { atMs: dry - 1, percent: 30, charging: true },
    );
    expect(chargeVerdict(onPad(back), dry + 1)).toBe('stay');
  });

  it('is told apart from a gauge that stands still while charge flows', () => {
    const stuck = visitOf({ atMs: 0, percent: 30, charging: true });
    expect(chargeVerdict(onPad(stuck), flat - 1)).toBe('stay');
    expect(chargeVerdict(onPad(stuck), flat)).toBe('no-gain');
  });
});

describe('a visit', () => {
  it('counts from its highest: a gauge that falls back has not gained again', () => {
    const visit = visitOf(
      { atMs: 0, percent: 30 },
      { atMs: 10, percent: 33 },
      { atMs: 20, percent: 31 },
      { atMs: 30, percent: 33 },
    );
    expect([visit.maxPercent, visit.gainedAtMs]).toEqual([33, 10]);
  });

  it('counts from where its gauge first spoke', () => {
    const visit = visitOf({ atMs: 0, percent: null }, { atMs: 10, percent: 50 });
    expect([visit.firstPercent, visit.maxPercent, visit.gainedAtMs]).toEqual([50, 50, 10]);
  });
});

it('the more robots wait, the less each charges, and never less than enough', () => {
  const levels = { requestBelow: 30, chargeTo: 90, criticalBelow: 10 };
  const goals = [0, 1, 2, 3, 4, 5, 50].map((waiting) => targetPercent(levels, waiting));
  expect(goals).toEqual([90, 90, 82.5, 75, 67.5, 60, 60]);
});
