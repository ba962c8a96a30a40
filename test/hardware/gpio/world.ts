/** The outside of a Raspberry Pi's pins: tests drive inputs and observe outputs through it. */

import type { Level } from '../../../hardware/board/board.ts';
import type { GpioBinding } from '../../../hardware/gpio/binding.ts';
import { FakeClock, passIo } from '../../support/clock.ts';

export interface GpioWorld {
  readonly binding: GpioBinding;
  /** Called at each change of what an output puts out; null: it is no output any more. */
  onPin: (pin: number, level: Level | null) => void;
  /** Pins that this process holds. */
  readonly open: number[];
  /** null: nothing drives the pin, and its pull decides. Whatever was wrong with it is mended. */
  drive(pin: number, level: Level | null): void;
  /** Resolves when the program has heard of the last edge of every pin. */
  arrived(): Promise<void>;
  /** From now on the program hears of no edge. */
  loseEdges(): void;
  /** Another process holds the pin. */
  occupy(pin: number): void;
  breakReads(pin: number): void;
  /** What is put out; null where nothing is. Kept when the pin is given back, as Raspberry Pi OS does. */
  level(pin: number): Level | null;
  /** Nothing of it is left for the next test. */
  dispose(): void;
}

/** The edges of a preloaded chip come through a thread in real time, so the clock waits for them. */
export function clockOf(world: GpioWorld): FakeClock {
  return new FakeClock(() =>
    passIo()
      .then(() => world.arrived())
      .then(passIo),
  );
}
