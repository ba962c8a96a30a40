/**
 * A board with a boot loader and a firmware that both answer at once, and can fail at any point. What real boot loaders
 * do is seen in test/system/boards/flash-arduino.test.ts.
 */

import { EventEmitter } from 'node:events';
import { FLASH_BYTES } from '../../../../hardware/board/intel-hex.ts';
import type { BoardPort } from '../../../../tools/flash/arduino/port.ts';
import { PAGE_BYTES } from '../../../../tools/flash/arduino/stk500-client.ts';

export interface FakeBoardOptions {
  /** Of the boot loader; null: it has none. */
  readonly baud?: number | null;
  readonly signature?: readonly number[];
  /** What its firmware says it is, by what is in its flash; null: it speaks no Firmata. */
  readonly says?: (flash: Uint8Array) => string | null;
  readonly flash?: Uint8Array;
  /** It stops answering at so many pages written. */
  readonly diesAtPage?: number;
  /** The cable is pulled then. */
  readonly unpluggedAtPage?: number;
  /** This byte never takes what is written to it. */
  readonly badByte?: number;
  /** The port that is opened as this one, counted from 1, is an old one that has yet to go. */
  readonly hangsUpAtOpening?: number;
  /** It answers as many calls late: their answers come a little after that to the next. */
  readonly lateAnswers?: number;
}

const OK = [0x14, 0x10];
const END = 0x20;
const LENGTHS: Readonly<Record<number, number>> = {
  48: 2, // sync
  80: 2, // enter
  81: 2, // leave
  85: 4, // address
  116: 5, // read
  117: 2, // signature
};
const WRITE = 0x64;
const LATE_MS = 15;

export class FakeBoard {
  readonly flash: Uint8Array;
  /** Bauds at which the port was opened, in order. */
  readonly openings: number[] = [];
  pagesWritten = 0;
  private readonly options: FakeBoardOptions;
  private port: FakePort | null = null;
  private late: number[] = [];
  private lateLeft: number;
  private address = 0;

  constructor(options: FakeBoardOptions = {}) {
    this.options = options;
    this.flash = options.flash ?? new Uint8Array(FLASH_BYTES).fill(0xff);
    this.lateLeft = options.lateAnswers ?? 0;
  }

  /** As OpenBoardPort; to be bound. */
  readonly open = async (path: string, baud: number): Promise<BoardPort> => {
    if (this.port?.isOpen) throw new Error(`${path} was opened while it was open`);
    this.openings.push(baud);
    const { baud: own = 115_200 } = this.options;
    let held: number[] = [];
    const port = new FakePort((bytes) => {
      held.push(...bytes);
      // The firmware is asked at 57600 baud, and by its first byte.
      if (held[0] === 0xf9) {
        held = [];
        this.sendIdentity();
      } else if (baud !== own) held = [];
      else held = this.obey(held);
    });
    this.port = port;
    if (this.openings.length === this.options.hangsUpAtOpening) setImmediate(() => port.unplug());
    return port;
  };

  get isOpen(): boolean {
    return this.port?.isOpen ?? false;
  }

  private sendIdentity(): void {
    const name = this.options.says?.(this.flash) ?? null;
    if (name === null) return;
    const letters = [...name].flatMap((letter) => [letter.charCodeAt(0), 0]);
    this.say([0xf9, 2, 6, 0xf0, 0x79, 1, 0, ...letters, 0xf7]);
  }

  /** Carries out whole commands; returns what is left. */
  private obey(bytes: number[]): number[] {
    const length = bytes[0] === WRITE ? 4 + (bytes[2] ?? 0) + 1 : LENGTHS[bytes[0] ?? 0];
    if (length === undefined) return [];
    if (bytes.length < length) return bytes;
    const command = bytes.slice(0, length);
    if (command.at(-1) === END) this.carryOut(command);
    return this.obey(bytes.slice(length));
  }

  private carryOut(command: readonly number[]): void {
    const [verb, low = 0, high = 0] = command;
    const { signature = [0x1e, 0x95, 0x0f] } = this.options;
    switch (verb) {
      case 0x55:
        this.address = 2 * (low | (high << 8));
        this.say(OK);
        break;
      case WRITE:
        this.write(command.slice(4, -1));
        break;
      case 0x74:
        this.say([0x14, ...this.flash.subarray(this.address, this.address + PAGE_BYTES), 0x10]);
        break;
      case 0x75:
        this.say([0x14, ...signature, 0x10]);
        break;
      default:
        this.say(OK);
    }
  }

  private write(page: readonly number[]): void {
    const { diesAtPage, unpluggedAtPage, badByte } = this.options;
    if (this.pagesWritten === unpluggedAtPage) {
      this.port?.unplug();
      return;
    }
    if (this.pagesWritten === diesAtPage) return;
    this.pagesWritten += 1;
    this.flash.set(page, this.address);
    if (badByte !== undefined) this.flash[badByte] = this.flash[badByte]! ^ 0x80;
    this.say(OK);
  }

  private say(bytes: readonly number[]): void {
    if (this.lateLeft > 0) {
      this.lateLeft -= 1;
      this.late.push(...bytes);
      return;
    }
    const { late } = this;
    this.late = [];
    setImmediate(() => this.port?.say(bytes));
    if (late.length > 0) setTimeout(() => this.port?.say(late), LATE_MS);
  }
}

class FakePort extends EventEmitter implements BoardPort {
  isOpen = true;
  private readonly take: (bytes: Uint8Array) => void;

  constructor(take: (bytes: Uint8Array) => void) {
    super();
    this.take = take;
  }

  write(bytes: Uint8Array, done?: (error?: Error | null) => void): void {
    if (this.isOpen) this.take(bytes);
    // A real port says so later than the board may answer.
    setTimeout(() => done?.(null), 2);
  }

  async reset(): Promise<void> {}

  close(done?: (error?: Error | null) => void): void {
    this.isOpen = false;
    this.emit('close', null);
    done?.(null);
  }

  say(bytes: readonly number[]): void {
    if (this.isOpen) this.emit('data', Buffer.from(bytes));
  }

  unplug(): void {
    this.isOpen = false;
    this.emit('close', new Error('the port has hung up'));
  }
}
