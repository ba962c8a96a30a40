/** Real boot loaders on the emulated chip: where it starts, and what they may write. */

import { describe, expect, it, vi } from 'vitest';
import { FLASH_BYTES, flashOf } from '../../../../../../hardware/board/intel-hex.ts';
import { Arduino } from '../../../../../../sim/emulators/board/mcu/arduino.ts';
import { firmwareHex } from '../../../../../../sim/emulators/board/mcu/firmware.ts';
import { Flash } from '../../../../../../sim/emulators/board/mcu/flash.ts';
import { hexOf } from '../../../../../hardware/arduino/hex-of.ts';
import { bootLoaderHex } from '../../../../../support/boot-loader.ts';

// Boot loaders that count while they wait are emulated cycle by cycle.
vi.setConfig({ testTimeout: 90_000 });

const PAGE = 128;
/** Words of the programmer protocol (STK500, version 1), each ended by `END`. */
const END = 0x20;
const SYNC = [0x30, END];
const SIGNATURE = [0x75, END];
const LEAVE = [0x51, END];
const at = (byte: number) => [0x55, (byte >> 1) & 0xff, byte >> 9, END];
const write = (bytes: Uint8Array) => [0x64, 0, bytes.length, 0x46, ...bytes, END];
const READ = [0x74, 0, PAGE, 0x46, END];
const DONE = '1410';
/** Firmata asks for the name of a firmware, which comes in two bytes a letter. */
const WHO = [0xf0, 0x79, 0xf7];
const NAME = Buffer.from('R\0o\0o\0s\0t\0F\0').toString('hex');

class Programmer {
  readonly flash: Flash;
  readonly arduino: Arduino;
  private heard: number[] = [];

  constructor(flash: Flash) {
    this.flash = flash;
    this.arduino = new Arduino({ flash });
    this.arduino.onBytes = (bytes) => this.heard.push(...bytes);
  }

  /** What comes within a time. */
  pass(ms: number): Buffer {
    this.heard = [];
    this.arduino.advance(this.arduino.nowMs + ms);
    return Buffer.from(this.heard);
  }

  reset(): void {
    this.arduino.reset();
    this.pass(300);
  }

  say(bytes: readonly number[], ms = 45): string {
    this.arduino.feed(Uint8Array.from(bytes));
    return this.pass(ms).toString('hex');
  }

  put(bytes: Uint8Array): void {
    for (let page = 0; page < bytes.length; page += PAGE) {
      expect(this.say(at(page), 10)).toBe(DONE);
      expect(this.say(write(bytes.subarray(page, page + PAGE)))).toBe(DONE);
    }
  }
}

const empty = (kind: 'uno' | 'old') =>
  new Programmer(new Flash({ hex: null, bootLoader: bootLoaderHex(kind) }));
const firmware = (name: 'roost' | 'standard') => {
  const image = flashOf(firmwareHex(name));
  const last = image.findLastIndex((byte) => byte !== 0xff);
  return image.subarray(0, Math.ceil((last + 1) / PAGE) * PAGE);
};

describe.each([
  { kind: 'uno', bootByte: 0x7e00 },
  { kind: 'old', bootByte: 0x7800 },
] as const)('the boot loader of kind $kind', ({ kind, bootByte }) => {
  it('responds after a reset, and identifies the chip', () => {
    const programmer = empty(kind);
    programmer.reset();
    expect(programmer.flash.bootByte).toBe(bootByte);
    expect(programmer.say(SYNC)).toBe(DONE);
    expect(programmer.say(SIGNATURE)).toBe('141e950f10');
  });

  it('writes a firmware that runs, and survives a power cut', () => {
    const programmer = empty(kind);
    programmer.reset();
    expect(programmer.say(SYNC)).toBe(DONE);
    programmer.put(firmware('roost'));
    programmer.say(LEAVE);
    programmer.pass(4000);
    expect(programmer.say(WHO)).toContain(NAME);

    const later = new Programmer(programmer.flash);
    later.pass(4000);
    expect(later.say(WHO)).toContain(NAME);
  });

  it('overwrites a firmware, and reads the new one back', () => {
    const programmer = new Programmer(
      new Flash({ hex: firmwareHex('standard'), bootLoader: bootLoaderHex(kind) }),
    );
    programmer.reset();
    expect(programmer.say(SYNC)).toBe(DONE);
    const image = firmware('roost');
    programmer.put(image);
    for (let page = 0; page < image.length; page += PAGE) {
      programmer.say(at(page), 10);
      const wanted = Buffer.from(image.subarray(page, page + PAGE)).toString('hex');
      expect(programmer.say(READ)).toBe(`14${wanted}10`);
    }
    expect(programmer.flash.bytes.subarray(0, image.length)).toEqual(image);
  });

  it('stays in place when the firmware is replaced', () => {
    const bootLoader = bootLoaderHex(kind);
    const flash = new Flash({ hex: firmwareHex('standard'), bootLoader });
    const before = flash.bytes.slice(bootByte);
    flash.write(firmwareHex('roost'));
    expect(flash.bytes.subarray(bootByte)).toEqual(before);
    expect(flash.bytes.subarray(0, bootByte)).toEqual(
      flashOf(firmwareHex('roost')).subarray(0, bootByte),
    );
  });
});

describe('a page', () => {
  /** Words that a program in the boot section executes, and then stays. */
  const program = (words: readonly number[]) => {
    const image = new Uint8Array(FLASH_BYTES).fill(0xff);
    const code = new Uint16Array([...words, 0xcfff]);
    image.set(new Uint8Array(code.buffer), 0x7e00);
    return hexOf(image);
  };
  const LDI = (register: number, value: number) =>
    0xe000 | ((value & 0xf0) << 4) | ((register - 16) << 4) | (value & 0x0f);
  const SPM = 0x95e8;
  const NOP = 0;
  /** SPMCSR from register 16. */
  const OUT = 0xbf07;
  const Z_LOW = 30;
  const Z_HIGH = 31;
  const run = (words: readonly number[]) => {
    const zeros = new Uint8Array(FLASH_BYTES).fill(0xff).fill(0, 0, 2 * PAGE);
    const flash = new Flash({ hex: hexOf(zeros), bootLoader: program(words) });
    new Arduino({ flash }).advance(20);
    return flash.bytes;
  };
  const toFirstPage = [LDI(Z_LOW, 0), LDI(Z_HIGH, 0)];

  it('is erased, and the next one is not', () => {
    const bytes = run([...toFirstPage, LDI(16, 3), OUT, SPM]);
    expect(bytes.subarray(0, PAGE).every((byte) => byte === 0xff)).toBe(true);
    expect(bytes.subarray(PAGE, 2 * PAGE).every((byte) => byte === 0)).toBe(true);
  });

  it('is unchanged if SPM comes too late', () => {
    const bytes = run([...toFirstPage, LDI(16, 3), OUT, NOP, NOP, NOP, NOP, NOP, NOP, SPM]);
    expect(bytes.subarray(0, PAGE).every((byte) => byte === 0)).toBe(true);
  });

  it('keeps its cleared bits if it is written without being erased', () => {
    const bytes = run([...toFirstPage, LDI(16, 5), OUT, SPM]);
    expect(bytes.subarray(0, PAGE).every((byte) => byte === 0)).toBe(true);
  });
});
