/**
 * Detects and skips idle loops.
 *
 * Firmware mostly polls. If it returns to the same address with identical memory (which on an AVR
 * includes registers and stack) and has caused no side effect, it will repeat that iteration until
 * the next event. All whole iterations before that event are skipped and the rest is executed, so
 * every cycle count stays exact.
 */

/** The processor state that is compared between iterations. */
export interface Looping {
  readonly pc: number;
  readonly cycles: number;
  readonly data: Uint8Array;
  /** Incremented by each interrupt, each event, and each register access with a side effect. */
  readonly touches: number;
}

/** Registers and SRAM of an ATmega328P. */
export const DATA_BYTES = 0x100 + 2048;
/** After this many cycles without a skip, the search for a loop resumes. */
const COLD_CYCLES = 20_000;
/** A candidate address is abandoned after this many backward jumps. The limit doubles each time. */
const FIRST_PATIENCE = 4;
const MAX_PATIENCE = 2048;

class Snapshot {
  private readonly data = new Uint8Array(DATA_BYTES);
  private cycles = 0;
  private touches = -1;

  take({ data, cycles, touches }: Looping): void {
    this.data.set(data);
    this.cycles = cycles;
    this.touches = touches;
  }

  /** The length in cycles of the iteration that ends now, or 0 if the state has changed. */
  round({ data, cycles, touches }: Looping): number {
    if (touches !== this.touches || Buffer.compare(data, this.data) !== 0) return 0;
    return cycles - this.cycles;
  }

  /** Moves the start of the next iteration past the skipped ones. */
  moveTo(cycles: number): void {
    this.cycles = cycles;
  }
}

/** The idle-loop detector for one program, from one reset to the next. */
export class Idle {
  /** The address at which a loop was last found, or -1. */
  place = -1;
  /** From this cycle on, every backward jump is checked, because the known loop has become rare. */
  coldFromCycle = 0;
  private readonly snapshot = new Snapshot();
  /** The candidate address for another loop. */
  private triedPlace = -1;
  private readonly tried = new Snapshot();
  private triedFor = 0;
  private patience = FIRST_PATIENCE;

  /** The number of cycles that can be skipped now. */
  skippable(at: Looping, beforeCycle: number): number {
    if (at.pc !== this.place) {
      this.look(at);
      return 0;
    }
    const round = this.snapshot.round(at);
    if (round === 0) {
      this.snapshot.take(at);
      return 0;
    }
    const rounds = Math.max(0, Math.floor((beforeCycle - at.cycles - 1) / round));
    const cycles = rounds * round;
    this.snapshot.moveTo(at.cycles + cycles);
    this.coldFromCycle = at.cycles + cycles + COLD_CYCLES;
    return cycles;
  }

  /** Brent's cycle detection: watch one address for a while, then another for twice as long. */
  private look(at: Looping): void {
    if (at.pc === this.triedPlace && this.tried.round(at) > 0) {
      this.place = at.pc;
      this.snapshot.take(at);
      this.coldFromCycle = at.cycles + COLD_CYCLES;
      this.patience = FIRST_PATIENCE;
      return;
    }
    this.triedFor += 1;
    if (this.triedFor < this.patience && this.triedPlace >= 0) return;
    this.tried.take(at);
    this.triedPlace = at.pc;
    this.triedFor = 0;
    this.patience = this.patience >= MAX_PATIENCE ? FIRST_PATIENCE : this.patience * 2;
  }
}
