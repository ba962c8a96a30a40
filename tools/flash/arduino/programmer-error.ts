/**
 * An Arduino can't be flashed. The message says what is wrong, where, and the mend. `refused`: the board or the
 * firmware is not one for the other, and nothing was written; `unreachable`: the board, or no longer.
 */
export class ProgrammerError extends Error {
  override readonly name = 'ProgrammerError';
  readonly trouble: 'refused' | 'unreachable';

  constructor(trouble: ProgrammerError['trouble'], message: string) {
    super(message);
    this.trouble = trouble;
  }
}
