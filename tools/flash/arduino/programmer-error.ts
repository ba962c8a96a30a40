/**
 * An Arduino could not be flashed. The message gives the problem, its location and the fix.
 *
 * - `refused`: the board and the firmware do not match, and nothing was written.
 * - `unreachable`: the board did not answer, or stopped answering.
 */
export class ProgrammerError extends Error {
  override readonly name = 'ProgrammerError';
  readonly kind: 'refused' | 'unreachable';

  constructor(kind: ProgrammerError['kind'], message: string) {
    super(message);
    this.kind = kind;
  }
}
