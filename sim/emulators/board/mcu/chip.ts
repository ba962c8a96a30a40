/**
 * The processor. avr8js executes the instructions, and this class adds sleep, an event queue and
 * idle-loop skipping (idle.ts).
 *
 * Time is counted in 16 MHz cycles. All peripherals (timers, serial port, I2C, watchdog) schedule
 * their work in the queue, so between two events only the program changes any state.
 */

import { avrInstruction, CPU } from 'avr8js';
import { DATA_BYTES, type IdleDetector } from './idle.ts';

export const CLOCK_HZ = 16_000_000;

const SLEEP = 0x9588;
const SPM = 0x95e8;
const SEI = 0x9478;
const RETI = 0x9518;
const SMCR = 0x53;
const SLEEP_ENABLE = 1;
const SREG = 0x5f;
const INTERRUPTS = 0x80;

export type Interrupt = Parameters<CPU['setInterruptFlag']>[0];

interface ClockEvent {
  readonly atCycle: number;
  readonly act: () => void;
}

interface ChipOptions {
  readonly program: Uint16Array;
  /** The word address of the first instruction. */
  readonly startWord?: number;
  /** The idle-loop detector. Null executes every cycle. */
  readonly idle: IdleDetector | null;
}

export class Chip extends CPU {
  /** Counts side effects that are not visible in memory (idle.ts). */
  sideEffects = 0;
  /** Set to make `run` return immediately, when the chip is about to be reset. */
  stopped = false;
  /** The chip executes no instructions and takes no interrupts. Peripherals keep running. */
  stuck = false;
  /** Called when the instruction at word `pc` writes program memory (self-programming.ts). */
  onStore: (pc: number) => void = () => {};
  /** Cycles skipped in idle loops or in sleep. */
  skippedCycles = 0;
  private readonly idle: IdleDetector | null;
  /**
   * Sorted with the next event last. The queue of avr8js loses events that reschedule themselves.
   */
  private readonly queue: ClockEvent[] = [];
  private dueCycle = Number.POSITIVE_INFINITY;
  private asleep = false;

  constructor({ program, startWord = 0, idle }: ChipOptions) {
    // avr8js adds the 0x100 bytes of registers.
    super(program, DATA_BYTES - 0x100);
    this.pc = startWord;
    this.idle = idle;
  }

  override addClockEvent(act: () => void, inCycles: number): () => void {
    const atCycle = this.cycles + Math.max(1, inCycles);
    let index = this.queue.length;
    // Events due in the same cycle run in the order in which they were added.
    while (index > 0 && this.queue[index - 1]!.atCycle <= atCycle) index -= 1;
    this.queue.splice(index, 0, { atCycle, act });
    this.dueCycle = this.queue.at(-1)!.atCycle;
    return act;
  }

  override clearClockEvent(act: () => void): boolean {
    const index = this.queue.findIndex((due) => due.act === act);
    if (index < 0) return false;
    this.queue.splice(index, 1);
    this.dueCycle = this.queue.at(-1)?.atCycle ?? Number.POSITIVE_INFINITY;
    return true;
  }

  /**
   * Makes every installed hook count as a side effect, except no-op writes to `plain` addresses.
   */
  watchHooks(plain: ReadonlySet<number>): void {
    for (const [address, hook] of Object.entries(this.writeHooks)) {
      const isPlain = plain.has(Number(address));
      this.writeHooks[Number(address)] = (value, oldValue, at, mask) => {
        if (!isPlain || value !== oldValue) this.sideEffects += 1;
        return hook(value, oldValue, at, mask);
      };
    }
    for (const [address, hook] of Object.entries(this.readHooks)) {
      this.readHooks[Number(address)] = (at) => {
        this.sideEffects += 1;
        return hook(at);
      };
    }
  }

  /** Executes until a cycle. The last instruction may end slightly later. */
  run(untilCycle: number): void {
    const { idle, progMem } = this;
    while (this.cycles < untilCycle && !this.stopped) {
      const { pc } = this;
      let opcode = SLEEP;
      if (this.asleep || this.stuck) this.doze(untilCycle);
      else {
        opcode = progMem[pc]!;
        avrInstruction(this);
        if (opcode === SLEEP && (this.data[SMCR]! & SLEEP_ENABLE) !== 0) this.asleep = true;
        else if (opcode === SPM) this.onStore(pc);
      }
      if (this.cycles >= this.dueCycle) this.runDueEvents();
      // SEI and RETI delay interrupts by one instruction, so "sei; sleep" cannot miss its wake-up.
      if (this.nextInterrupt >= 0 && opcode !== SEI && opcode !== RETI) this.interrupt();
      else if (idle !== null && !this.asleep && !this.stuck && this.mayBeIdle(idle, pc)) {
        this.skip(idle.skippable(this, Math.min(this.dueCycle, untilCycle)));
      }
    }
  }

  private mayBeIdle(idle: IdleDetector, before: number): boolean {
    return this.pc === idle.loopPc || (this.pc <= before && this.cycles > idle.coldFromCycle);
  }

  private doze(untilCycle: number): void {
    // A pin that changed between two runs has raised its interrupt without an event.
    const wakes = this.nextInterrupt >= 0 && !this.stuck;
    if (this.idle === null || wakes) this.cycles += 1;
    else this.skip(Math.max(1, Math.min(this.dueCycle, untilCycle) - this.cycles));
  }

  private skip(cycles: number): void {
    this.cycles += cycles;
    this.skippedCycles += cycles;
  }

  private runDueEvents(): void {
    this.sideEffects += 1;
    while (this.dueCycle <= this.cycles && !this.stopped) {
      const { act } = this.queue.pop()!;
      this.dueCycle = this.queue.at(-1)?.atCycle ?? Number.POSITIVE_INFINITY;
      act();
    }
  }

  private interrupt(): void {
    if ((this.data[SREG]! & INTERRUPTS) === 0 || this.stuck) return;
    this.sideEffects += 1;
    this.asleep = false;
    // The queue of avr8js is empty, so this only enters the interrupt handler.
    this.tick();
  }
}
