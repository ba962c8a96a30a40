/**
 * Converts between resting voltage and state of charge.
 *
 * A lithium-ion discharge curve is flat in the middle and steep near both ends, so a linear model
 * would show a battery at 20 % as nearly half full. This curve lies between those of the common
 * cathodes (NMC below, cobalt oxide above), scaled to the two voltages in the board file. Cells
 * that charge to 4.1 or 4.2 V are within about ten points of it. LiFePO4 is flatter still, and
 * needs a current sensor.
 */

/** The resting voltages to which the curve is scaled. */
interface CurveEnds {
  readonly emptyVolts: number;
  readonly fullVolts: number;
}

interface CurvePoint {
  readonly percent: number;
  /** The fraction of the range from `emptyVolts` to `fullVolts`. */
  readonly share: number;
}

const CURVE: readonly CurvePoint[] = [
  { percent: 0, share: 0 },
  { percent: 5, share: 0.24 },
  { percent: 10, share: 0.33 },
  { percent: 20, share: 0.43 },
  { percent: 30, share: 0.49 },
  { percent: 40, share: 0.54 },
  { percent: 50, share: 0.6 },
  { percent: 60, share: 0.67 },
  { percent: 70, share: 0.75 },
  { percent: 80, share: 0.83 },
  { percent: 90, share: 0.91 },
  { percent: 100, share: 1 },
];

/** The state of charge, 0..100, for a resting voltage. */
export function percentOfVolts(volts: number, ends: CurveEnds): number {
  const share = (volts - ends.emptyVolts) / (ends.fullVolts - ends.emptyVolts);
  return between(share, 'share', 'percent');
}

/** The resting voltage for a state of charge. */
export function voltsOfPercent(percent: number, ends: CurveEnds): number {
  const share = between(percent, 'percent', 'share');
  return ends.emptyVolts + share * (ends.fullVolts - ends.emptyVolts);
}

function between(value: number, from: keyof CurvePoint, to: keyof CurvePoint): number {
  const first = CURVE[0]!;
  const last = CURVE[CURVE.length - 1]!;
  if (value <= first[from]) return first[to];
  if (value >= last[from]) return last[to];
  const above = CURVE.findIndex((point) => point[from] >= value);
  const high = CURVE[above]!;
  const low = CURVE[above - 1]!;
  const part = (value - low[from]) / (high[from] - low[from]);
  return low[to] + part * (high[to] - low[to]);
}
