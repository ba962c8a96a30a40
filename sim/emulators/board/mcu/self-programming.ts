/**
 * Lets a boot loader write its own chip's flash (data sheet, chapter 26), which avr8js omits. The
 * boot loader fills a page buffer word by word, erases a page, and writes the buffer to it. Each
 * step is an SPM instruction right after a write to SPMCSR.
 *
 * Erasing and writing take 4 ms. The processor keeps running if the page is in the read-while-write
 * section, and halts otherwise. Reads of a busy section are not blocked. Fuses and the signature
 * row are not emulated, because the Uno's boot loaders have those values built in.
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

/** SPM must follow the write to SPMCSR within this many cycles. */
const WITHIN_CYCLES = 4;
const WORK_CYCLES = (4 * CLOCK_HZ) / 1000;
const PAGE_BYTES = 128;
/** The start of the no-read-while-write section. */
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
    // The hook makes polling the busy flag count as a side effect (idle.ts).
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

  /** Executes the SPM instruction at word `pc`. */
  private store(pc: number): void {
    const { chip, wanted } = this;
    this.wanted = 0;
    if ((wanted & ENABLE) === 0 || chip.cycles > this.untilCycle + 1) return;
    // SPM works only from the boot section.
    if (pc * 2 < this.bootByte) return;
    chip.sideEffects += 1;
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
    const offset = (at % PAGE_BYTES) & ~1;
    // Each word of the buffer can be written only once.
    if (buffer[offset] !== 0xff || buffer[offset + 1] !== 0xff) return;
    buffer[offset] = chip.data[0]!;
    buffer[offset + 1] = chip.data[1]!;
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
