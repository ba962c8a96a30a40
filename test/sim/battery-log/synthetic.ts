/** Synthetic logs of a battery that works for 200 minutes and charges in 100. */
import { type BatteryRecording, meanMs } from '../../../sim/world/battery-recording.ts';

export interface Reading {
  readonly seconds: number;
  readonly percent: number;
  /** Of three lithium-ion cells. */
  readonly volts: number;
  readonly isCharging: boolean;
}

export function readings(minutes = 600, stepS = 60): Reading[] {
  return Array.from({ length: Math.floor((60 * minutes) / stepS) + 1 }, (_, at) => {
    const minute = at === 0 ? 0 : ((at * stepS) / 60) % 300 || 300;
    const isCharging = minute > 200;
    const percent = isCharging ? minute - 200 : 100 - minute / 2;
    const cell = 3.4 + 0.0068 * percent - 0.25 * Math.exp(-percent / 5) + (isCharging ? 0.15 : 0);
    return { seconds: at * stepS, percent, volts: 3 * cell, isCharging };
  });
}

export function csv(
  header: string,
  cellsOf: (row: Reading, at: number) => unknown[],
  rows = readings(),
): string {
  return [header, ...rows.map((row, at) => cellsOf(row, at).join(','))].join('\n');
}

export function voltageLog(rows = readings()): string {
  return csv('time,voltage', ({ seconds, volts }) => [seconds, volts.toFixed(3)], rows);
}

/** The larger relative error of the working and charging times. */
export function timeError({ charges, discharges }: BatteryRecording, speed = 1): number {
  const shares = [meanMs(discharges, 100, 0) / 200, meanMs(charges, 0, 100) / 100];
  return Math.max(...shares.map((ms) => Math.abs((speed * ms) / 60_000 - 1)));
}
