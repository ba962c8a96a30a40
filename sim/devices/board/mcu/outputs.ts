/**
 * Reports changes of the chip's output pins: their levels, and the duty cycle of pins driven by a
 * timer. Individual PWM edges are not reported.
 */

import type { Level, Pin } from '../../../../hardware/board/board.ts';
import type { Place } from './pins.ts';

export interface Output {
  /** Null if the pin is an input. */
  readonly level: Level | null;
  /** 0 to 1. Always 0 for an input. */
  readonly duty: number;
}

export interface OutputListener {
  onPin(pin: Pin, level: Level | null): void;
  onDuty(pin: Pin, duty: number): void;
}

export class Outputs {
  private readonly places: readonly (readonly [Pin, Place])[];
  private readonly look: (place: Place) => Output;
  private readonly listener: OutputListener;
  private readonly told = new Map<Pin, Output>();

  constructor(
    places: readonly (readonly [Pin, Place])[],
    look: (place: Place) => Output,
    listener: OutputListener,
  ) {
    this.places = places;
    this.look = look;
    this.listener = listener;
  }

  /** Rechecks a port, or one of its pins. */
  changed({ port, bit }: { readonly port: string; readonly bit?: number }): void {
    for (const [pin, place] of this.places) {
      if (place.port === port && (bit === undefined || place.bit === bit)) {
        this.tell(pin, this.look(place));
      }
    }
  }

  /** The chip was reset: all pins are inputs. */
  release(): void {
    for (const [pin] of this.places) this.tell(pin, { level: null, duty: 0 });
  }

  private tell(pin: Pin, { level, duty }: Output): void {
    const told = this.told.get(pin) ?? { level: null, duty: 0 };
    // During PWM the level is only momentary, so keep the last steady one.
    const flickers = duty > 0 && duty < 1;
    const now = { level: flickers ? told.level : level, duty };
    this.told.set(pin, now);
    if (now.level !== told.level) this.listener.onPin(pin, now.level);
    if (now.duty !== told.duty) this.listener.onDuty(pin, now.duty);
  }
}
