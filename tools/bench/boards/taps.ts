/**
 * Raw pin values, before any driver filters them. On the bench they reveal contact bounce and
 * disconnected sensors.
 *
 * Taps only listen. Create them before the drivers, which enable the pin reports.
 */

import type { ContactBoard, CurrentBoard, Level, Pin } from '../../../hardware/board/board.ts';
import type { Contact } from '../../../hardware/drivers/contact.ts';
import type { CurrentSensor } from '../../../hardware/drivers/current.ts';
import type { Io } from '../../../hardware/link/io.ts';
import { analogChannel, devicePin } from '../../../hardware/link/pins.ts';
import type { AmpsReading, ContactReading } from './readings.ts';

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
