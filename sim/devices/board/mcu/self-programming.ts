/**
 * How a boot loader writes the flash of the chip that it runs on (data sheet, chapter 26), which avr8js leaves out:
 * it fills a buffer of one page word by word, erases a page, writes the buffer to it, each by the instruction SPM
 * right after a word in SPMCSR.
 *
 * Erasing and writing take 4 ms. Meanwhile a boot loader goes on when the page is in the part that may be read while
 * it is written, and stands still otherwise. What it would read there meanwhile is not kept from it; fuses and
 * signature row, which are read by way of SPMCSR as well, are not there: boot loaders of the Uno know what they are.
 */
import { type Chip, CLOCK_HZ } from './chip.ts';
import type { Flash } from './flash.ts';

const SPMCSR = 0x57;
/** Bits of SPMCSR. */
const BUSY_SECTION = 0x40;
const READ_ENABLE = 0x10;
const LOCK_BITS = 0x08;
const WRITE = 0x04;
const ERASE = 0x02;
const ENABLE = 0x01;

/** SPM counts so soon after the word in SPMCSR. */
const WITHIN_CYCLES = 4;
const WORK_CYCLES = (4 * CLOCK_HZ) / 1000;
export const PAGE_BYTES = 128;
/** From here on the processor waits while a page is written. */
const NO_READ_BYTE = 0x7000;
const Z = 30;

export class SelfProgramming {
  private readonly chip: Chip;
  private readonly flash: Flash;
  private readonly bootByte: number;
  private readonly buffer = new Uint8Array(PAGE_BYTES).fill(0xff);
  private wanted = 0;
  private untilCycle = -1;
  private busy = false;

  constructor(chip: Chip, flash: Flash, bootByte: number) {
    this.chip = chip;
    this.flash = flash;
    this.bootByte = bootByte;
    const { data, writeHooks, readHooks } = chip;
    // Whether it is busy is more than memory: idle.ts has to know that somebody looks.
    readHooks[SPMCSR] = () => data[SPMCSR]!;
    writeHooks[SPMCSR] = (value) => {
      if (!this.busy) this.prepare(value);
      return true;
    };
    chip.onStore = (pc) => this.store(pc);
  }

  private prepare(value: number): void {
    const { chip } = this;
    chip.data[SPMCSR] = (chip.data[SPMCSR]! & BUSY_SECTION) | (value & 0x1f);
    this.wanted = value & 0x1f;
    this.untilCycle = chip.cycles + WITHIN_CYCLES;
  }

  /** The instruction SPM at this word. */
  private store(pc: number): void {
    const { chip, wanted } = this;
    this.wanted = 0;
    if ((wanted & ENABLE) === 0 || chip.cycles > this.untilCycle + 1) return;
    // Only a boot loader may.
    if (pc * 2 < this.bootByte) return;
    chip.touches += 1;
    const at = chip.dataView.getUint16(Z, true) % this.flash.bytes.length;
    const page = at - (at % PAGE_BYTES);
    if ((wanted & ERASE) !== 0) this.work(page, () => this.erase(page));
    else if ((wanted & WRITE) !== 0) this.work(page, () => this.write(page));
    else if ((wanted & READ_ENABLE) !== 0) this.enableReading();
    else if ((wanted & LOCK_BITS) === 0) this.fill(at);
    if (!this.busy) chip.data[SPMCSR]! &= ~0x1f;
  }

  private fill(at: number): void {
    const { chip, buffer } = this;
    const place = (at % PAGE_BYTES) & ~1;
    // A word of the buffer is written once.
    if (buffer[place] !== 0xff || buffer[place + 1] !== 0xff) return;
    buffer[place] = chip.data[0]!;
    buffer[place + 1] = chip.data[1]!;
  }

  private erase(page: number): void {
    this.flash.bytes.fill(0xff, page, page + PAGE_BYTES);
  }

  /** Writing only turns ones into zeros. */
  private write(page: number): void {
    for (let i = 0; i < PAGE_BYTES; i += 1) this.flash.bytes[page + i]! &= this.buffer[i]!;
    this.buffer.fill(0xff);
  }

  private enableReading(): void {
    this.chip.data[SPMCSR]! &= ~BUSY_SECTION;
    this.buffer.fill(0xff);
  }

  private work(page: number, act: () => void): void {
    const { chip } = this;
    if (page >= NO_READ_BYTE) {
      chip.cycles += WORK_CYCLES;
      act();
      return;
    }
    this.busy = true;
    chip.data[SPMCSR]! |= BUSY_SECTION;
    chip.addClockEvent(() => {
      this.busy = false;
      chip.data[SPMCSR]! &= ~0x1f;
      act();
    }, WORK_CYCLES);
  }
}
