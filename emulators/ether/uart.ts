/**
 * One direction of a UART. A pty delivers bytes instantly, so this class adds their time on the
 * wire.
 */
import { uartMs } from '../../src/radio/airtime.ts';
import type { Timeline } from '../../src/radio/timeline.ts';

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

export class Uart {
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
