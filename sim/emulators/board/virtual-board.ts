/**
 * An Arduino whose pins are wired to the world. It can lose power, be reset, hang or be reflashed
 * while world time continues.
 */
import type { Level, Pin } from '../../../hardware/board/board.ts';
import { Arduino } from './mcu/arduino.ts';
import { Flash, type FlashOptions } from './mcu/flash.ts';
import type { World } from './physics/world.ts';
import type { Wiring } from './wiring/wiring.ts';

interface VirtualBoardOptions extends FlashOptions {
  readonly id: string;
  readonly wiring: Wiring;
  readonly world: World;
}

export class VirtualBoard {
  readonly id: string;
  /** Receives the output of the serial port, at most once per `advance`. */
  onBytes: (bytes: Uint8Array) => void = () => {};
  /** Called on every restart except one caused by the watchdog. */
  onStart: () => void = () => {};
  resets = 0;
  private readonly wiring: Wiring;
  private readonly world: World;
  private readonly memory: Flash;
  private arduino: Arduino | null = null;
  /** The world time at which the board's clock was 0. A hang moves it later. */
  private bootMs = 0;
  private hangsSinceMs: number | null = null;
  private output: number[] = [];

  constructor({ id, wiring, world, ...contents }: VirtualBoardOptions) {
    this.id = id;
    this.wiring = wiring;
    this.world = world;
    this.memory = new Flash(contents);
    this.powerOn();
  }

  get hangs(): boolean {
    return this.hangsSinceMs !== null;
  }

  /** Bytes lost since the last start because the firmware did not read them in time. */
  get overruns(): number {
    return this.arduino?.overruns ?? 0;
  }

  powerOn(): void {
    if (this.arduino !== null) return;
    const arduino = new Arduino({ flash: this.memory, devices: this.wiring.devices });
    this.bootMs = this.world.nowMs;
    this.hangsSinceMs = null;
    this.output = [];
    arduino.onBytes = (bytes) => this.output.push(...bytes);
    const onOutput = (_pin: Pin, _state: Level | number | null, atMs: number) => {
      if (arduino === this.arduino) this.applyOutputs(this.bootMs + atMs);
    };
    arduino.onPin = onOutput;
    arduino.onDuty = onOutput;
    this.arduino = arduino;
    this.onStart();
  }

  powerOff(): void {
    this.arduino = null;
    this.output = [];
    this.hangsSinceMs = null;
    this.applyOutputs(this.world.nowMs);
  }

  /** Pulls the reset line, which also ends a hang. */
  reset(): void {
    if (this.arduino === null) return;
    this.resume();
    this.resets += 1;
    this.arduino.reset();
    this.onStart();
  }

  /** Stops the board's clock. Pins keep their levels, and the board does not respond. */
  hang(): void {
    if (this.arduino !== null) this.hangsSinceMs ??= this.world.nowMs;
  }

  resume(): void {
    if (this.hangsSinceMs !== null) this.bootMs += this.world.nowMs - this.hangsSinceMs;
    this.hangsSinceMs = null;
  }

  /** Replaces the firmware, and restarts the board if it has power. */
  flash(hex: string): void {
    this.memory.write(hex);
    if (this.arduino === null) return;
    this.powerOff();
    this.powerOn();
  }

  /** Sends bytes to the serial port. They are lost while the board hangs or has no power. */
  feed(bytes: Uint8Array): void {
    if (!this.hangs) this.arduino?.feed(bytes);
  }

  /** Updates the input pins from the world. */
  sense(): void {
    if (this.arduino !== null && !this.hangs) this.wiring.inputs(this.arduino, this.world.nowMs);
  }

  /** Advances to a world time. */
  advance(toMs: number): void {
    if (!this.hangs) this.arduino?.advance(toMs - this.bootMs);
    if (this.output.length === 0) return;
    this.onBytes(Uint8Array.from(this.output.splice(0)));
  }

  private applyOutputs(atMs: number): void {
    this.world.advance(atMs);
    this.wiring.outputs(this.arduino, this.world.nowMs);
  }
}
