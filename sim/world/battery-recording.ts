/** A real battery, as a log has shown it. The simulator plays it from the current true level. */
import { sum } from '../../src/common/sum.ts';

/** `level` is the true charge and `reading` what the gauge showed, both in percent. */
export type RecordedSample = readonly [seconds: number, level: number, reading: number];

/**
 * Each part starts at second 0, and its level runs monotonically between 0 and 100. A reading may lie
 * outside that range. There is at least one part of each kind.
 */
export interface BatteryRecording {
  readonly charges: readonly (readonly RecordedSample[])[];
  readonly discharges: readonly (readonly RecordedSample[])[];
  /** The readings come from a voltage, which settles over minutes after a change of load. */
  readonly followsVoltage: boolean;
}

export type RecordedPart = readonly RecordedSample[];

/** Extends a part at its mean rate, so that it covers every level. Its times may become negative. */
export function completed(part: RecordedPart): RecordedPart {
  const [first, last] = [part[0]!, part.at(-1)!];
  const beyond = (end: RecordedSample, level: number): RecordedPart => {
    const share = (level - end[1]) / (last[1] - first[1]);
    const along = (column: 0 | 2): number => end[column] + share * (last[column] - first[column]);
    return share === 0 ? [] : [[along(0), level, along(2)]];
  };
  const start = last[1] > first[1] ? 0 : 100;
  return [...beyond(first, start), ...part, ...beyond(last, 100 - start)];
}

/** When a completed part first reaches a level. */
export function secondAt(part: RecordedPart, level: number): number {
  const direction = part[0]![1] === 0 ? 1 : -1;
  const index = part.findIndex((sample) => direction * (sample[1] - level) >= 0);
  const [from, to] = [part[index - 1], part[index]!];
  return from ? to[0] - ((to[1] - level) / (to[1] - from[1])) * (to[0] - from[0]) : to[0];
}

/** The mean time that these parts take from one level to another. */
export function meanMs(parts: readonly RecordedPart[], from: number, to: number): number {
  const seconds = parts.map(completed).map((part) => secondAt(part, to) - secondAt(part, from));
  return (1000 * sum(seconds)) / parts.length;
}

/** Chargers deliver their full current up to this level. */
const BULK_PERCENT = 50;

/** The `Battery` that plays a recording at its recorded pace. */
export function recordedBattery(recording: BatteryRecording) {
  const workMs = Math.ceil(meanMs(recording.discharges, 100, 0));
  const chargeMs = Math.ceil((meanMs(recording.charges, 0, BULK_PERCENT) * 100) / BULK_PERCENT);
  return { recording, workMs, chargeMs };
}
