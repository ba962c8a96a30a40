/** Devices on the pins and the bus of an emulated Arduino, modeled from their data sheets. */

import type { Level, Pin } from '../../../hardware/board/board.ts';
import type { Arduino, I2cDevice } from '../../../sim/emulators/board/mcu/arduino.ts';

const CYCLE_MS = 1 / 16_000;

/** It keeps its outputs until they are written again, whatever happens to the Arduino. */
export class Pca9685 implements I2cDevice {
  private readonly registers = new Uint8Array(256);

  write([first, ...bytes]: Uint8Array): void {
    const increments = (this.registers[0]! & 0x20) !== 0;
    for (const [index, byte] of bytes.entries())
      this.registers[first! + (increments ? index : 0)] = byte;
  }

  read(): Uint8Array {
    return new Uint8Array(1);
  }

  duty(channel: number): number {
    const view = new DataView(this.registers.buffer, 6 + 4 * channel);
    const [on, off] = [view.getUint16(0, true), view.getUint16(2, true)];
    return off & 0x1000 ? 0 : on & 0x1000 ? 1 : (off - on) / 4096;
  }
}

/** Measures the complete pulses on each pin. A reset ends a pulse by releasing its pin. */
export class PulseMeter {
  /** The widths of all pulses so far, in microseconds. */
  readonly widths = new Map<Pin, number[]>();
  private readonly arduino: Arduino;
  private readonly roseAtMs = new Map<Pin, number>();

  constructor(arduino: Arduino) {
    this.arduino = arduino;
    const levels = new Map<Pin, Level | null>();
    listen(arduino, (pin, level, atMs) => {
      if (level === 'high') this.roseAtMs.set(pin, atMs);
      // A released pin that is driven low again has no falling edge.
      else if (level === 'low' && levels.get(pin) === 'high')
        this.widths.getOrInsert(pin, []).push(1000 * (atMs - this.roseAtMs.get(pin)!));
      levels.set(pin, level);
    });
  }

  /** The latest width, or 0 once the pulses have ended. */
  widthUs(pin: Pin): number {
    const isPulsing = this.arduino.nowMs - (this.roseAtMs.get(pin) ?? -1000) < 50;
    return isPulsing ? (this.widths.get(pin)?.at(-1) ?? 0) : 0;
  }
}

/** An HC-SR04 whose trigger and echo share a pin. It splits `advance` at the edges of its echo. */
export function attachSonar(arduino: Arduino, pin: Pin, echoUs: () => number): void {
  const edges: { atMs: number; level: Level }[] = [];
  let roseAtMs = 0;
  listen(arduino, (changed, level, atMs) => {
    if (changed !== pin) return;
    if (level === 'high') roseAtMs = atMs;
    if (level !== 'low' || atMs - roseAtMs < 0.01) return;
    edges.push(
      { atMs: atMs + 0.5, level: 'high' },
      { atMs: atMs + 0.5 + echoUs() / 1000, level: 'low' },
    );
  });
  const advance = arduino.advance.bind(arduino);
  arduino.advance = (toMs) => {
    while (arduino.nowMs < toMs - CYCLE_MS) {
      advance(Math.min(toMs, arduino.nowMs + 0.4, edges[0]?.atMs ?? toMs));
      if (edges[0] && edges[0].atMs <= arduino.nowMs + CYCLE_MS)
        arduino.drive(pin, edges.shift()!.level);
    }
  };
}

function listen(arduino: Arduino, listener: Arduino['onPin']): void {
  const { onPin } = arduino;
  arduino.onPin = (...change) => {
    onPin(...change);
    listener(...change);
  };
}
