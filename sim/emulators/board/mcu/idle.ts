/**
 * Detects and skips idle loops.
 *
 * Firmware mostly polls. If it returns to the same address with identical memory (which on an AVR
 * includes registers and stack) and has caused no side effect, it will repeat that iteration until
 * the next event. All whole iterations before that event are skipped and the rest is executed, so
 * every cycle count stays exact.
 */

/** The processor state that is compared between iterations. */
interface LoopState {
  readonly pc: number;
  readonly cycles: number;
  readonly data: Uint8Array;
  /** Incremented by each interrupt, each event, and each register access with a side effect. */
  readonly sideEffects: number;
}

/** Registers and SRAM of an ATmega328P. */
export const DATA_BYTES = 0x100 + 2048;
/** After this many cycles without a skip, the search for a loop resumes. */
const COLD_CYCLES = 20_000;
/** A candidate address is abandoned after this many backward jumps. The limit doubles each time. */
const FIRST_JUMP_LIMIT = 4;
const MAX_JUMP_LIMIT = 2048;

class Snapshot {
  private readonly data = new Uint8Array(DATA_BYTES);
  /** The start of the next iteration. */
  cycles = 0;
  private sideEffects = -1;

  take({ data, cycles, sideEffects }: LoopState): void {
    this.data.set(data);
    this.cycles = cycles;
    this.sideEffects = sideEffects;
  }

  /** The length in cycles of the iteration that ends now, or 0 if the state has changed. */
  round({ data, cycles, sideEffects }: LoopState): number {
    if (sideEffects !== this.sideEffects || Buffer.compare(data, this.data) !== 0) return 0;
    return cycles - this.cycles;
  }
}

/** The idle-loop detector for one program, from one reset to the next. */
export class IdleDetector {
  /** The address at which a loop was last found, or -1. */
  loopPc = -1;
  /** From this cycle on, every backward jump is checked, because the known loop has become rare. */
  coldFromCycle = 0;
  private readonly snapshot = new Snapshot();
  /** The candidate address for another loop. */
  private candidatePc = -1;
  private readonly tried = new Snapshot();
  private triedFor = 0;
  private jumpLimit = FIRST_JUMP_LIMIT;

  /** The number of cycles that can be skipped now. */
  skippable(at: LoopState, beforeCycle: number): number {
    if (at.pc !== this.loopPc) {
      this.searchLoop(at);
      return 0;
    }
    const round = this.snapshot.round(at);
    if (round === 0) {
      this.snapshot.take(at);
      return 0;
    }
    const rounds = Math.max(0, Math.floor((beforeCycle - at.cycles - 1) / round));
    const cycles = rounds * round;
    this.snapshot.cycles = at.cycles + cycles;
    this.coldFromCycle = at.cycles + cycles + COLD_CYCLES;
    return cycles;
  }

  /** Brent's cycle detection: watch one address for a while, then another for twice as long. */
  private searchLoop(at: LoopState): void {
    if (at.pc === this.candidatePc && this.tried.round(at) > 0) {
      this.loopPc = at.pc;
      this.snapshot.take(at);
      this.coldFromCycle = at.cycles + COLD_CYCLES;
      this.jumpLimit = FIRST_JUMP_LIMIT;
      return;
    }
    this.triedFor += 1;
    if (this.triedFor < this.jumpLimit && this.candidatePc >= 0) return;
    this.tried.take(at);
    this.candidatePc = at.pc;
    this.triedFor = 0;
    this.jumpLimit = this.jumpLimit >= MAX_JUMP_LIMIT ? FIRST_JUMP_LIMIT : this.jumpLimit * 2;
  }
}
