/** Turns the results of a program's measuring functions into reports. */

import type { RobotFields } from '../../hardware/program/messages.ts';
import { STATUS_KEYS } from '../../hardware/program/report-keys.ts';
import type { Clock } from '../../src/runtime/ports.ts';
import { type Conversion, GaugeKind } from './gauge-kind.ts';
import type { Motors, ProgramMotors } from './motors.ts';
import type { Sensor } from './sensors.ts';

export interface ReadingPorts {
  readonly clock: Clock;
  /** The results of `percentOfVolts` since the last reading. */
  readonly voltageLevels: Conversion[];
  report(values: RobotFields): void;
  setProblem(key: 'alarm' | 'fault', source: string, text: string | null): void;
  logError(name: string, error: unknown): string;
  /** Null after a good reading. */
  onGaugeFailure(text: string | null): void;
}

export function gauge(motors: Motors, ports: ReadingPorts): Sensor {
  const detector = new GaugeKind();
  let kind: 'voltage' | null = null;
  const read = async (): Promise<RobotFields> => {
    const battery = (await motors.battery()) ?? null;
    const before = kind;
    const calls = typeof battery === 'number' ? ports.voltageLevels.splice(0) : [];
    const levels = calls.map(({ level }) => level);
    if (typeof battery === 'number') kind = detector.note(battery, levels, ports.clock.nowMs());
    ports.onGaugeFailure(null);
    const volts = kind && calls.at(-1)?.volts;
    return {
      battery,
      ...(kind !== before && { roostGauge: kind }),
      ...(volts && { roostVolts: Number(volts.toFixed(2)) }),
    };
  };
  const { onFailure, ...rest } = sensor('battery', read, { battery: null }, ports);
  return {
    ...rest,
    onFailure(text, isLasting) {
      onFailure(text, isLasting);
      ports.onGaugeFailure(text);
    },
  };
}

export function programSensors(motors: ProgramMotors, ports: ReadingPorts): Sensor[] {
  const pad = async () => ({ pad: (await motors.dockedAt!()) || null });
  const charging = async () => ({ charging: toFlag(await motors.charging!()) });
  return [
    typeof motors.dockedAt === 'function' && sensor('dockedAt', pad, { pad: null }, ports),
    typeof motors.charging === 'function' &&
      sensor('charging', charging, { charging: null }, ports),
    typeof motors.status === 'function' && status(motors, ports),
  ].filter((one) => one !== false);
}

function status(motors: ProgramMotors, ports: ReadingPorts): Sensor {
  let omitted: RobotFields = {};
  const read = async (): Promise<RobotFields> => {
    const given = (await motors.status!()) ?? {};
    const isKnown = (key: string): boolean => STATUS_KEYS.includes(key);
    if (typeof given !== 'object' || !Object.keys(given).every(isKnown))
      throw new TypeError(`return an object with any of the keys ${STATUS_KEYS.join(', ')}`);
    const { fault, alarm, ...values } = given;
    ports.setProblem('fault', 'stated', fault || null);
    ports.setProblem('alarm', 'stated', alarm || null);
    const report = { ...omitted, ...values };
    omitted = Object.fromEntries(Object.keys(values).map((key) => [key, null]));
    return report;
  };
  // A cable or a fault must not be forgotten because one reading has failed.
  return sensor('status', read, {}, ports);
}

function sensor(
  name: string,
  read: () => Promise<RobotFields>,
  unknown: RobotFields,
  ports: ReadingPorts,
): Sensor {
  return {
    async read() {
      ports.report(await read());
      ports.setProblem('alarm', name, null);
    },
    onFailure(text, isLasting) {
      ports.report(unknown);
      // The alarm is delayed, because it parks a robot whose level is unknown.
      if (isLasting) ports.setProblem('alarm', name, text);
    },
    logError: (error) => ports.logError(name, error),
  };
}

function toFlag(value: unknown): boolean | null {
  if (value === null || value === undefined || typeof value === 'boolean') return value ?? null;
  if (typeof value === 'number' && Number.isFinite(value)) return value > 0;
  throw new TypeError(`return true, false, a number or null instead of ${String(value)}`);
}
