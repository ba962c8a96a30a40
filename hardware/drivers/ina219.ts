/**
 * Reads voltage and current from an INA219 on the board's I2C bus (TI SBOS448). johnny-five has no
 * class for it, so the registers are read through the IO plugin.
 *
 * The current is computed from the shunt voltage. The chip's current register needs a calibration
 * that is lost in a brief power dip, after which it always reads 0 A.
 *
 * Only one request is in flight. Firmata's replies have no id, so after a timeout the driver pauses
 * to avoid matching a late reply to the next request. An absent chip gives an empty reply (Firmata
 * 2.5), a "too few bytes" string with stale data (2.3, 2.4), or no reply.
 */

import type { TimePorts } from '../../src/runtime/ports.ts';
import type { Ina219Board } from '../board/board.ts';
import type { LiveBoard } from '../link/board-link.ts';
import type { Io } from '../link/io.ts';
import type { VoltageSensor, VoltsReading } from './battery-sensor.ts';
import type { CurrentSensor } from './current.ts';

export interface Ina219 extends VoltageSensor, CurrentSensor {}

/** An IO plugin with an I2C bus. */
interface I2cIo extends Io {
  i2cConfig(options: Record<string, never>): unknown;
  i2cWrite(address: number, register: number, bytes: readonly number[]): unknown;
  i2cReadOnce(
    address: number,
    register: number,
    count: number,
    callback: (bytes: readonly number[]) => void,
  ): unknown;
  /** Drops the pending callbacks for this address. */
  i2cStop?(address: number): unknown;
}

const CONFIGURATION = { register: 0x00, bytes: [0x39, 0x9f] } as const;
const SHUNT_VOLTS = 0x01;
const BUS_VOLTS = 0x02;
const SHUNT_STEP_VOLTS = 10e-6;
const BUS_STEP_VOLTS = 4e-3;
/** The lowest bits of the bus register are flags. */
const BUS_FLAG_BITS = 3;

/** Reading both registers takes 84 bytes in total: 7 ms at 57600 baud. */
const READ_EVERY_MS = 100;
/** The reply timeout, about twenty times the usual round trip. */
const ANSWER_MS = 300;
/** The pause after a timeout, so that a late reply finds no pending request. */
const SILENCE_MS = 300;
/** Consecutive failed requests after which the chip counts as absent. */
const MAX_MISSES = 3;
const TOO_FEW = /too few bytes/i;

/** `onReading` is called after each reading, and when the chip disappears. */
export function openIna219(
  { io }: Pick<LiveBoard, 'io'>,
  { address, shuntOhms }: Ina219Board,
  { clock, makeTimer }: TimePorts,
  onReading: () => void,
): Ina219 {
  const bus = io as I2cIo;
  let latest: (VoltsReading & { readonly amps: number }) | null = null;
  let fault: string | null = null;
  let misses = 0;
  /** Incremented for each request, so that replies to older ones are ignored. */
  let requestId = 0;
  let waits = false;

  const timer = makeTimer(() => {
    if (waits) miss();
    else askBoth();
  });

  function ask(register: number, then: (word: number) => void): void {
    requestId += 1;
    const mine = requestId;
    waits = true;
    timer.set(clock.nowMs() + ANSWER_MS);
    bus.i2cReadOnce(address, register, 2, (bytes) => {
      if (mine !== requestId || !waits) return;
      waits = false;
      const [high, low] = bytes;
      if (high === undefined || low === undefined) miss();
      else then((high << 8) | low);
    });
  }

  function askBoth(): void {
    ask(BUS_VOLTS, (busWord) => ask(SHUNT_VOLTS, (shuntWord) => take(busWord, shuntWord)));
  }

  function take(busWord: number, shuntWord: number): void {
    const atMs = clock.nowMs();
    const steps = busWord >> BUS_FLAG_BITS;
    // Two's complement.
    const shuntSteps = shuntWord >= 0x8000 ? shuntWord - 0x10000 : shuntWord;
    misses = 0;
    fault = null;
    latest = {
      volts: steps * BUS_STEP_VOLTS,
      amps: (shuntSteps * SHUNT_STEP_VOLTS) / shuntOhms,
      raw: steps * 0x10000 + shuntWord,
      atMs,
    };
    timer.set(atMs + READ_EVERY_MS);
    onReading();
  }

  function miss(): void {
    waits = false;
    misses += 1;
    bus.i2cStop?.(address);
    timer.set(clock.nowMs() + SILENCE_MS);
    if (misses < MAX_MISSES) return;
    latest = null;
    fault = `no INA219 is responding at address ${hex(address)}; check its wiring and address`;
    // A chip that lost power has also lost its configuration.
    configure();
    onReading();
  }

  function configure(): void {
    bus.i2cWrite(address, CONFIGURATION.register, CONFIGURATION.bytes);
  }

  const onString = (text: string): void => {
    if (waits && TOO_FEW.test(text)) miss();
  };

  if (typeof bus.i2cReadOnce !== 'function') {
    fault = `this board has no I2C bus for the INA219 at address ${hex(address)}`;
  } else {
    bus.on('string', onString);
    bus.i2cConfig({});
    configure();
    askBoth();
  }

  return {
    get fault() {
      return fault;
    },
    volts: () => latest,
    amps: () => latest?.amps ?? null,
    close() {
      requestId += 1;
      waits = false;
      timer.set(null);
      bus.removeListener('string', onString);
    },
  };
}

function hex(address: number): string {
  return `0x${address.toString(16)}`;
}
