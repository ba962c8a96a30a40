/** Why a board was not flashed. */

/**
 * - `refused`: something has to be mended first; the board runs what it ran.
 * - `unreachable`: no way to the board, or none any more.
 * - `time-out`: nobody knows yet how it ends.
 * - `rolled-back`: the member did not get well; the board runs what it ran before.
 * - `interrupted`: somebody pressed Ctrl-C.
 */
export type FlashTrouble = 'refused' | 'unreachable' | 'time-out' | 'rolled-back' | 'interrupted';

/** The message can be shown as it is: what, where, the mend, and in what state the board is. */
export class FlashError extends Error {
  override readonly name = 'FlashError';
  readonly trouble: FlashTrouble;
  /** For programs, beside the message. */
  readonly details: Readonly<Record<string, unknown>>;

  constructor(
    trouble: FlashTrouble,
    message: string,
    options: ErrorOptions & { readonly details?: Readonly<Record<string, unknown>> } = {},
  ) {
    super(message, options);
    this.trouble = trouble;
    this.details = options.details ?? {};
  }
}
