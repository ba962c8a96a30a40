/**
 * The transport that firmata-io sees during one session.
 *
 * firmata-io never releases its port, and stale references may write to it much later. So each
 * session has its own line. Once the line is cut, nothing is received and writes are discarded.
 */

import { EventEmitter } from 'node:events';
import { errorMessage } from '../../src/common/format.ts';
import { FIRMATA, Frames } from './frames.ts';

export class Line extends EventEmitter {
  /** Receives each complete message before firmata-io. An exception counts as a line error. */
  onMessage: (message: Uint8Array) => void = () => {};
  /** Called when handling a message has thrown. */
  onError: (reason: string) => void = () => {};
  private readonly put: (bytes: Uint8Array) => void;
  private readonly frames: Frames;
  private isCut = false;

  constructor(put: (bytes: Uint8Array) => void) {
    super();
    this.put = put;
    this.frames = new Frames((message) => this.pass(message));
  }

  get garbageBytes(): number {
    return this.frames.garbageBytes;
  }

  /** Processes bytes from the port. */
  take(bytes: Uint8Array): void {
    if (!this.isCut) this.frames.take(bytes);
  }

  /** Called by firmata-io. */
  write(bytes: Uint8Array, done?: () => void): void {
    if (!this.isCut) this.put(bytes);
    done?.();
  }

  sysex(message: readonly number[]): void {
    this.write(Uint8Array.of(FIRMATA.startSysex, ...message, FIRMATA.endSysex));
  }

  cut(): void {
    this.isCut = true;
    this.removeAllListeners();
  }

  private pass(message: Uint8Array): void {
    if (this.isCut) return;
    try {
      this.onMessage(message);
      if (!this.isCut) this.emit('data', message);
    } catch (error) {
      this.onError(errorMessage(error));
    }
  }
}
