/**
 * Connects a pty to a station of the ether. It polls the baud rate that the program has set, so
 * that bytes sent at the wrong rate are garbled.
 */

import { PortPath } from '../pty/port-path.ts';
import { Pty } from '../pty/pty.ts';
import type { Ether } from './ether.ts';

/** The polling interval while the program writes. */
const REFRESH_MS = 200;
/** The polling interval while the program only reads. After this long, writes wait for a poll. */
const STALE_MS = 2000;
/** The delay of the first poll, because a program sets its rate shortly after opening the port. */
const SET_UP_MS = 50;
/** The limit of bytes waiting for a poll. */
const MAX_WAITING_BYTES = 65_536;

interface PortOptions {
  readonly ether: Ether;
  readonly station: number;
  readonly path: string;
  readonly nowMs: () => number;
  /** Reads a pty's baud rate. Null if it is unknown. */
  readonly speedOf: (device: string) => Promise<number | null>;
  readonly onOpen: (isOpen: boolean) => void;
  readonly onFailure: (reason: string) => void;
}

export class EtherPort {
  private readonly options: PortOptions;
  private readonly portPath: PortPath;
  private readonly pty: Pty;
  /** Bytes from the program that are waiting for a poll. */
  private waiting: Uint8Array[] = [];
  private waitingBytes = 0;
  private isPolling = false;
  private polledMs = Number.NEGATIVE_INFINITY;
  /** Whether a poll followed the first bytes. An earlier one may predate the program's setup. */
  private isSure = false;
  private isOpen = false;
  /** Incremented on each open and close, to discard polls that concern an earlier program. */
  private generation = 0;

  private constructor(options: PortOptions, portPath: PortPath) {
    this.options = options;
    this.portPath = portPath;
    this.pty = new Pty(portPath, {
      onOpen: () => this.onOpen(),
      onClose: () => this.onClose(),
      onBytes: (bytes) => this.onBytes(bytes),
      onFailure: (reason) => {
        options.ether.unplug(options.station);
        options.onFailure(reason);
      },
    });
  }

  /** Claims the path, or rejects with PortError. `plug` creates the port. */
  static async take(options: PortOptions): Promise<EtherPort> {
    return new EtherPort(options, await PortPath.take(options.path, 'radio.serial.path'));
  }

  async plug(): Promise<void> {
    await this.pty.plug();
    this.options.ether.plug(this.options.station);
  }

  async unplug(): Promise<void> {
    this.options.ether.unplug(this.options.station);
    await this.pty.unplug();
  }

  /** Forwards the module's output to the program. */
  write(bytes: Uint8Array): void {
    const ageMs = this.options.nowMs() - this.polledMs;
    if (ageMs > STALE_MS && Number.isFinite(ageMs)) this.pollBaud();
    this.pty.write(bytes);
  }

  /** Removes the port and releases its path. Safe in a process exit handler. */
  destroy(): void {
    this.pty.destroy();
    this.portPath.release();
  }

  private onOpen(): void {
    this.setOpen(true);
    const { generation } = this;
    setTimeout(() => {
      if (this.generation === generation) this.pollBaud();
    }, SET_UP_MS).unref();
  }

  /** Bytes written just before the close are still delivered. */
  private onClose(): void {
    this.pass();
    this.setOpen(false);
    this.options.ether.setHostBaud(this.options.station, null);
  }

  private setOpen(isOpen: boolean): void {
    this.generation += 1;
    this.isOpen = isOpen;
    this.isSure = false;
    this.polledMs = Number.NEGATIVE_INFINITY;
    this.options.onOpen(isOpen);
  }

  private onBytes(bytes: Uint8Array): void {
    const { ether, station, nowMs } = this.options;
    const ageMs = nowMs() - this.polledMs;
    const isKnown = this.isSure && ageMs <= STALE_MS;
    // At a wrong rate, wait for a new poll: the program may just have corrected it.
    if (this.waiting.length === 0 && isKnown && ether.hasRightBaud(station)) {
      ether.onBytesFromHost(station, bytes);
      if (ageMs > REFRESH_MS) this.pollBaud();
      return;
    }
    if (this.waitingBytes + bytes.length > MAX_WAITING_BYTES) return;
    this.waiting.push(bytes);
    this.waitingBytes += bytes.length;
    this.pollBaud();
  }

  private pollBaud(): void {
    const { ether, station, nowMs, speedOf } = this.options;
    const { device } = this.pty;
    // A poll opens the pty, which socat would mistake for a program if none has it open.
    if (this.isPolling || device === null || !this.isOpen) return;
    this.isPolling = true;
    const { generation } = this;
    const isAboutBytes = this.waiting.length > 0;
    void speedOf(device).then((baud) => {
      this.isPolling = false;
      const isSame = this.generation === generation;
      if (isSame) {
        this.polledMs = nowMs();
        this.isSure ||= isAboutBytes;
        ether.setHostBaud(station, baud);
      }
      if (this.waiting.length === 0) return;
      if (isSame && this.isSure) this.pass();
      else this.pollBaud();
    });
  }

  private pass(): void {
    const { ether, station } = this.options;
    this.waitingBytes = 0;
    for (const bytes of this.waiting.splice(0)) ether.onBytesFromHost(station, bytes);
  }
}
