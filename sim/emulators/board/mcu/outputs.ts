/**
 * Reports changes of the chip's output pins: their levels, and the duty cycle of pins driven by a
 * timer. Individual PWM edges are not reported.
 */

import type { Level, Pin } from '../../../../hardware/board/board.ts';
import type { PortBit } from './pins.ts';

export interface Output {
  /** Null if the pin is an input. */
  readonly level: Level | null;
  /** 0 to 1. Always 0 for an input. */
  readonly duty: number;
}

interface OutputListener {
  onPin(pin: Pin, level: Level | null): void;
  onDuty(pin: Pin, duty: number): void;
}

export class Outputs {
  private readonly portBits: readonly (readonly [Pin, PortBit])[];
  private readonly read: (portBit: PortBit) => Output;
  private readonly listener: OutputListener;
  private readonly reported = new Map<Pin, Output>();

  constructor(
    portBits: readonly (readonly [Pin, PortBit])[],
    read: (portBit: PortBit) => Output,
    listener: OutputListener,
  ) {
    this.portBits = portBits;
    this.read = read;
    this.listener = listener;
  }

  /** Rechecks a port, or one of its pins. */
  changed({ port, bit }: { readonly port: string; readonly bit?: number }): void {
    for (const [pin, portBit] of this.portBits) {
      if (portBit.port === port && (bit === undefined || portBit.bit === bit)) {
        this.report(pin, this.read(portBit));
      }
    }
  }

  /** The chip was reset: all pins are inputs. */
  release(): void {
    for (const [pin] of this.portBits) this.report(pin, { level: null, duty: 0 });
  }

  private report(pin: Pin, { level, duty }: Output): void {
    const reported = this.reported.get(pin) ?? { level: null, duty: 0 };
    // During PWM the level is only momentary, so keep the last steady one.
    const flickers = duty > 0 && duty < 1;
    const now = { level: flickers ? reported.level : level, duty };
    this.reported.set(pin, now);
    if (now.level !== reported.level) this.listener.onPin(pin, now.level);
    if (now.duty !== reported.duty) this.listener.onDuty(pin, now.duty);
  }
}
