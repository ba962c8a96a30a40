/** A pad's body on the GPIO plugin, with a relay that follows its coil after some milliseconds, and a contact. */

import type { PadBoard } from '../../../hardware/board/board.ts';
import { openGpio } from '../../../hardware/link/gpio.ts';
import { openPadBody } from '../../../hardware/pad-body.ts';
import { PAD_PI } from '../pad/boards.ts';
import { openOn, type PadStage, PadWorld } from '../pad/stage.ts';
import { openGpioWorld } from './open-world.ts';
import type { GpioWorld } from './world.ts';
import { clockOf } from './world.ts';

export const RELAY = 17;
export const PULSE = 23;
const FEEDBACK = 27;
const CONTACT = 22;

export interface GpioPad extends PadStage {
  readonly gpio: GpioWorld;
  /** Each level that the pulsed pin was given, with its time. */
  readonly pulses: readonly { readonly level: string | null; readonly atMs: number }[];
}

/** `prepare` sees the world before the body does. */
export async function openGpioPad(
  board: PadBoard = PAD_PI,
  prepare: (gpio: GpioWorld) => void = () => {},
): Promise<GpioPad> {
  const gpio = await openGpioWorld();
  const time = clockOf(gpio);
  const world = new PadWorld(time, gpio, { relay: RELAY, feedback: FEEDBACK, contact: CONTACT });
  const pulses: { level: string | null; atMs: number }[] = [];
  gpio.onPin = (pin, level) => {
    if (pin === PULSE) pulses.push({ level, atMs: time.nowMs() });
    else world.look();
  };
  world.settle();
  prepare(gpio);
  const stage = await openOn(time, world, (ports) =>
    openPadBody({ kind: 'gpio' }, board, {
      ...ports,
      openGpio: () => openGpio(ports, async () => gpio.binding),
    }),
  );
  return { ...stage, gpio, pulses };
}
