/**
 * A timer's count as a function of time: its value at a tick, and the next tick at which it reaches
 * a value. avr8js simulates every tick instead, 250,000 a second per timer, which leaves no idle
 * time to skip.
 */

export interface CountSequence {
  /** The count at tick 0. */
  readonly from: number;
  readonly top: number;
  /** 0xff or 0xffff. */
  readonly max: number;
  /** Counts up and down (phase correct), instead of wrapping to 0. */
  readonly bothWays: boolean;
}

/** A count that starts above `top` first runs to `max`. Returns the ticks until it wraps. */
function leadOf({ from, top, max, bothWays }: CountSequence): number {
  return !bothWays && from > top ? max + 1 - from : 0;
}

export function countAt(sequence: CountSequence, tick: number): number {
  const { from, top, bothWays } = sequence;
  if (bothWays) {
    if (top === 0) return 0;
    const offset = (from + tick) % (2 * top);
    return offset <= top ? offset : 2 * top - offset;
  }
  const lead = leadOf(sequence);
  if (tick < lead) return from + tick;
  return ((lead > 0 ? 0 : from) + tick - lead) % (top + 1);
}

/** The first tick after `tick` at which the count reaches `value`, or Infinity. */
export function nextMatch(sequence: CountSequence, value: number, tick: number): number {
  const { from, top, bothWays } = sequence;
  if (bothWays) {
    if (value > top || top === 0) return Number.POSITIVE_INFINITY;
    const period = 2 * top;
    const up = next(value - from, period, tick);
    const down = next(period - value - from, period, tick);
    return Math.min(up, down);
  }
  const lead = leadOf(sequence);
  const inLead = value - from;
  if (lead > 0 && inLead > tick && inLead < lead) return inLead;
  if (value > top) return Number.POSITIVE_INFINITY;
  const start = lead > 0 ? 0 : from;
  return next(value - start + lead, top + 1, Math.max(tick, lead - 1));
}

/** The first tick after `tick` at which the count overflows: at the bottom, or past its maximum. */
export function nextOverflow(sequence: CountSequence, atTop: boolean, tick: number): number {
  const { from, top, max, bothWays } = sequence;
  if (bothWays) return top === 0 ? Number.POSITIVE_INFINITY : next(-from, 2 * top, tick);
  const lead = leadOf(sequence);
  if (lead > tick) return lead;
  if (top !== max && !atTop) return Number.POSITIVE_INFINITY;
  const start = lead > 0 ? 0 : from;
  return next(-start + lead, top + 1, Math.max(tick, lead));
}

/** The smallest number above `after` that is congruent to `offset` modulo `period`. */
function next(offset: number, period: number, after: number): number {
  return offset + (Math.floor((after - offset) / period) + 1) * period;
}
