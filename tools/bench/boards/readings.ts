/**
 * A snapshot of all raw and processed readings of a board on the bench. The panel shows it, and
 * `--json` prints it.
 */

import type { ContactBoard, CurrentBoard, Level, Pin } from '../../../hardware/board/board.ts';
import type { Contact } from '../../../hardware/drivers/contact.ts';
import type { CurrentSensor } from '../../../hardware/drivers/current.ts';
import type { LedPattern } from '../../../hardware/drivers/led-patterns.ts';
import type { DeadManState } from '../../../hardware/link/board-link.ts';
import type { Io } from '../../../hardware/link/io.ts';
import { analogChannel, devicePin } from '../../../hardware/link/pins.ts';

export interface BoardReading {
  readonly up: boolean;
  /** Such as `RoostFirmata 1.0`; null while the board is down. */
  readonly firmware: string | null;
  /** Why the board is down. */
  readonly reason: string | null;
  readonly deadMan: {
    readonly kind: 'firmware' | 'pulse' | 'none';
    /** The firmware's last report; null if there is none. */
    readonly state: DeadManState | null;
  };
}

export interface ContactReading {
  readonly pin: Pin;
  /** The last level, without debouncing. */
  readonly level: Level | null;
  /** Debounced; null until the board has reported it. */
  readonly closed: boolean | null;
  /** Openings since the board came up, including bounces; null if they are not counted. */
  readonly openings: number | null;
}

export interface AmpsReading {
  readonly amps: number | null;
  /** The latest sample of an analog sensor, 0 to 1023; null for other sensors. */
  readonly raw: number | null;
  readonly fault: string | null;
}

interface BatteryBenchReading {
  readonly volts: number | null;
  /** The latest sample of a voltage divider, 0 to 1023; null for other sensors. */
  readonly raw: number | null;
  /** Current into the battery; null without a current sensor. */
  readonly amps: number | null;
  readonly percent: number | null;
  readonly charging: boolean | null;
  /** The sensor's fault, if any. */
  readonly fault: string | null;
}

export interface RobotReadings {
  readonly role: 'robot';
  readonly board: BoardReading;
  readonly battery: BatteryBenchReading;
  readonly dock: ContactReading;
  /** Commanded speeds in percent, negative for backward. */
  readonly motors: { readonly left: number; readonly right: number };
  /** Motor current; null without a current sensor. */
  readonly draw: AmpsReading | null;
  readonly led: LedPattern | null;
}

export interface PadReadings {
  readonly role: 'pad';
  readonly board: BoardReading;
  readonly relay: {
    readonly pin: Pin;
    /** The commanded state. */
    readonly closed: boolean;
    /** Time left until the relay opens. */
    readonly remainingMs: number;
    readonly trouble: 'welded' | 'silent' | null;
  };
  /** The relay's auxiliary contact; null if it has none. */
  readonly feedback: ContactReading | null;
  readonly contact: ContactReading | null;
  readonly current: AmpsReading | null;
  readonly led: LedPattern | null;
}

export type BenchReadings = RobotReadings | PadReadings;

/** True once every sensor has reported, which happens shortly after the board comes up. */
export function isComplete(readings: BenchReadings): boolean {
  const heard = (contact: ContactReading | null): boolean => contact?.closed !== null;
  const hasReported = (sensor: AmpsReading | null): boolean =>
    sensor === null || sensor.amps !== null || sensor.fault !== null;
  if (readings.role === 'pad') {
    return heard(readings.contact) && heard(readings.feedback) && hasReported(readings.current);
  }
  const { battery, dock, draw } = readings;
  return heard(dock) && hasReported(draw) && (battery.percent !== null || battery.fault !== null);
}

/**
 * Raw pin values, before any driver filters them. On the bench they reveal contact bounce and
 * disconnected sensors.
 *
 * Taps only listen. Create them before the drivers, which enable the pin reports.
 */
export class Taps {
  private readonly io: Io;
  private readonly values = new Map<Pin, number>();
  private readonly ends: (() => void)[] = [];

  constructor(io: Io) {
    this.io = io;
  }

  digital(pin: Pin): void {
    this.listen(`digital-read-${devicePin(pin)}`, pin);
  }

  analog(pin: Pin): void {
    this.listen(`analog-read-${analogChannel(pin)}`, pin);
  }

  sample(pin: Pin): number | null {
    return this.values.get(pin) ?? null;
  }

  level(pin: Pin): Level | null {
    const value = this.values.get(pin);
    if (value === undefined) return null;
    return value === 0 ? 'low' : 'high';
  }

  close(): void {
    for (const end of this.ends) end();
  }

  private listen(event: string, pin: Pin): void {
    const hear = (value: number): void => void this.values.set(pin, value);
    this.io.on(event, hear);
    this.ends.push(() => this.io.removeListener(event, hear));
  }
}

type ContactState = Pick<Contact, 'closed'> & { readonly openings: number | null };

export function contactReading(
  { pin }: ContactBoard,
  contact: ContactState | null,
  taps: Taps | null,
): ContactReading {
  return {
    pin,
    level: taps?.level(pin) ?? null,
    closed: contact?.closed ?? null,
    openings: contact?.openings ?? null,
  };
}

export function ampsReading(
  board: CurrentBoard,
  sensor: Pick<CurrentSensor, 'amps' | 'fault'> | null,
  taps: Taps | null,
): AmpsReading {
  return {
    amps: sensor?.amps() ?? null,
    raw: board.kind === 'analog' ? (taps?.sample(board.pin) ?? null) : null,
    fault: sensor?.fault ?? null,
  };
}
