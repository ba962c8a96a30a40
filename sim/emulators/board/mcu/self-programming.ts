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

export function addSelfProgramming(chip: Chip, flash: Flash, bootByte: number): void {
  const buffer = new Uint8Array(PAGE_BYTES).fill(0xff);
  let prepared = 0;
  let untilCycle = -1;
  let busy = false;

  const { data, writeHooks, readHooks } = chip;
  // The hook makes polling the busy flag count as a side effect (idle.ts).
  readHooks[SPMCSR] = () => data[SPMCSR]!;
  writeHooks[SPMCSR] = (value) => {
    if (!busy) prepare(value);
    return true;
  };
  chip.onStore = store;

  function prepare(value: number): void {
    chip.data[SPMCSR] = (chip.data[SPMCSR]! & BUSY_SECTION) | (value & 0x1f);
    prepared = value & 0x1f;
    untilCycle = chip.cycles + WITHIN_CYCLES;
  }

  /** Executes the SPM instruction at word `pc`. */
  function store(pc: number): void {
    const wanted = prepared;
    prepared = 0;
    if ((wanted & ENABLE) === 0 || chip.cycles > untilCycle + 1) return;
    // SPM works only from the boot section.
    if (pc * 2 < bootByte) return;
    chip.sideEffects += 1;
    const at = chip.dataView.getUint16(Z, true) % flash.bytes.length;
    const page = at - (at % PAGE_BYTES);
    if ((wanted & ERASE) !== 0) work(page, () => erase(page));
    else if ((wanted & WRITE) !== 0) work(page, () => write(page));
    else if ((wanted & READ_ENABLE) !== 0) enableReading();
    else if ((wanted & LOCK_BITS) === 0) fill(at);
    if (!busy) chip.data[SPMCSR]! &= ~0x1f;
  }

  function fill(at: number): void {
    const offset = (at % PAGE_BYTES) & ~1;
    // Each word of the buffer can be written only once.
    if (buffer[offset] !== 0xff || buffer[offset + 1] !== 0xff) return;
    buffer[offset] = chip.data[0]!;
    buffer[offset + 1] = chip.data[1]!;
  }

  function erase(page: number): void {
    flash.bytes.fill(0xff, page, page + PAGE_BYTES);
  }

  /** Writing only turns ones into zeros. */
  function write(page: number): void {
    for (let i = 0; i < PAGE_BYTES; i += 1) flash.bytes[page + i]! &= buffer[i]!;
    buffer.fill(0xff);
  }

  function enableReading(): void {
    chip.data[SPMCSR]! &= ~BUSY_SECTION;
    buffer.fill(0xff);
  }

  function work(page: number, act: () => void): void {
    if (page >= NO_READ_BYTE) {
      chip.cycles += WORK_CYCLES;
      act();
      return;
    }
    busy = true;
    chip.data[SPMCSR]! |= BUSY_SECTION;
    chip.addClockEvent(() => {
      busy = false;
      chip.data[SPMCSR]! &= ~0x1f;
      act();
    }, WORK_CYCLES);
  }
}
