/**
 * One station of the ether: a module and the UART to its computer. Bytes travel in both directions
 * at the UART's speed.
 */

import { uartMs } from '../../../src/radio/airtime.ts';
import type { SharedProfile } from '../../../src/radio/profile.ts';
import type { Timeline } from '../../../src/radio/timeline.ts';
import type { ModulePorts, RadioModule } from './module.ts';

/** The size of the computer's serial driver buffers. */
const HOST_ROOM_BYTES = 16_384;

interface StationOptions extends Omit<ModulePorts, 'hostSilentAtMs'> {
  readonly profile: SharedProfile;
  readonly makeModule: (ports: ModulePorts) => RadioModule;
  readonly onOverrun: (bytes: number) => void;
}

export class Station {
  readonly module: RadioModule;
  /** Whether the module is connected and powered. */
  isPlugged = false;
  /** The baud rate that the computer has set. Null means unknown, and is treated as correct. */
  hostBaud: number | null = null;
  private readonly fromHost: Uart;
  private readonly towardsHost: Uart;

  constructor(options: StationOptions) {
    const { timeline, profile, makeModule, toHost, transmit, retuned, onOverrun } = options;
    const baud = () => this.module.baud;
    this.fromHost = new Uart({
      timeline,
      baud: () => this.hostBaud ?? this.module.baud,
      roomBytes: HOST_ROOM_BYTES,
      onBytes: (bytes) => this.module.onHostBytes(bytes),
      onOverrun,
    });
    const roomBytes = profile.uart.bufferBytes;
    this.towardsHost = new Uart({ timeline, baud, roomBytes, onBytes: toHost, onOverrun });
    this.module = makeModule({
      timeline,
      toHost: (bytes) => {
        const { hostBaud } = this;
        this.towardsHost.push(hostBaud === null ? bytes : readAtSpeed(bytes, baud(), hostBaud));
      },
      transmit: (packet) => {
        if (this.isPlugged) transmit(packet);
      },
      retuned,
      hostSilentAtMs: () => this.fromHost.silentAtMs,
    });
  }

  onBytesFromHost(bytes: Uint8Array): void {
    const { hostBaud, module } = this;
    if (!this.isPlugged) return;
    this.fromHost.push(hostBaud === null ? bytes : readAtSpeed(bytes, hostBaud, module.baud));
  }

  plug(): void {
    if (this.isPlugged) return;
    this.isPlugged = true;
    this.module.powerOn();
  }

  unplug(): void {
    this.isPlugged = false;
    this.hostBaud = null;
    this.fromHost.reset();
    this.towardsHost.reset();
  }
}

/** Bytes are delivered in chunks, because a real receiver sees the first bytes early too. */
const PIECE_BYTES = 32;

interface UartOptions {
  readonly timeline: Timeline;
  /** The baud rate. It is read for each chunk, because a module may change it. */
  readonly baud: () => number;
  /** The buffer size. Excess bytes are lost as an overrun. */
  readonly roomBytes: number;
  readonly onBytes: (bytes: Uint8Array) => void;
  readonly onOverrun: (bytes: number) => void;
}

/**
 * One direction of a UART. A pty delivers bytes instantly, so this class adds their time on the
 * wire.
 */
class Uart {
  /** When the last pushed byte will have arrived. */
  silentAtMs = Number.NEGATIVE_INFINITY;
  private readonly options: UartOptions;
  private waitingBytes = 0;
  /** Incremented on each reset, to discard the bytes that were in transit. */
  private generation = 0;

  constructor(options: UartOptions) {
    this.options = options;
  }

  push(bytes: Uint8Array): void {
    const { roomBytes, onOverrun } = this.options;
    const taken = bytes.subarray(0, Math.max(0, roomBytes - this.waitingBytes));
    if (taken.length < bytes.length) onOverrun(bytes.length - taken.length);
    for (let at = 0; at < taken.length; at += PIECE_BYTES) {
      this.pushPiece(taken.slice(at, at + PIECE_BYTES));
    }
  }

  /** Discards all bytes in transit, as when the cable is pulled. */
  reset(): void {
    this.generation += 1;
    this.waitingBytes = 0;
    this.silentAtMs = Number.NEGATIVE_INFINITY;
  }

  private pushPiece(piece: Uint8Array): void {
    const { timeline, baud, onBytes } = this.options;
    const { generation } = this;
    this.waitingBytes += piece.length;
    this.silentAtMs = Math.max(timeline.nowMs, this.silentAtMs) + uartMs(baud(), piece.length);
    timeline.at(this.silentAtMs, () => {
      if (this.generation !== generation) return;
      this.waitingBytes -= piece.length;
      onBytes(piece);
    });
  }
}

/** A start bit (low), eight data bits from the lowest, a stop bit (high): 8N1. */
const BITS = 10;

/** The relative mismatch that a receiver tolerates. Real UARTs at 8N1 tolerate about 4 %. */
const TOLERANCE = 0.03;

/**
 * Models a baud rate mismatch. The sender's line levels are sampled at the receiver's rate, which
 * yields realistic and deterministic garbage.
 * What a receiver at `toBaud` reads when `bytes` are sent back to back at `fromBaud`.
 */
export function readAtSpeed(bytes: Uint8Array, fromBaud: number, toBaud: number): Uint8Array {
  if (!(fromBaud > 0 && toBaud > 0))
    throw new RangeError(`baud rates must be positive, but are ${fromBaud} and ${toBaud}`);
  if (Math.abs(fromBaud / toBaud - 1) <= TOLERANCE) return bytes;
  const ratio = fromBaud / toBaud;
  const end = bytes.length * BITS;
  const read: number[] = [];
  let at = 0;
  for (;;) {
    at = nextFall(bytes, at);
    if (at >= end) return Uint8Array.from(read);
    // Bits are sampled at their centre. A start bit that has ended by then is a glitch.
    if (levelAt(bytes, at + ratio / 2)) {
      at = Math.floor(at) + 1;
      continue;
    }
    let value = 0;
    for (let bit = 0; bit < 8; bit += 1) {
      if (levelAt(bytes, at + ratio * (bit + 1.5))) value |= 1 << bit;
    }
    read.push(value);
    at += ratio * (BITS - 0.5);
  }
}

/**
 * The next position, in sender bits, at which the line is low: `from` or the start of a later bit.
 */
function nextFall(bytes: Uint8Array, from: number): number {
  const end = bytes.length * BITS;
  if (from >= end || !levelAt(bytes, from)) return from;
  let bit = Math.floor(from) + 1;
  while (bit < end && levelAt(bytes, bit)) bit += 1;
  return bit;
}

/** Whether the line is high at a position; it rests high after the last byte. */
function levelAt(bytes: Uint8Array, position: number): boolean {
  const bit = Math.floor(position);
  const byte = bytes[Math.floor(bit / BITS)];
  if (byte === undefined) return true;
  const bitIndex = bit % BITS;
  if (bitIndex === 0) return false;
  return bitIndex === BITS - 1 || ((byte >> (bitIndex - 1)) & 1) === 1;
}
