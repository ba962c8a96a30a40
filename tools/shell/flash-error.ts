/** Errors of flashing a board. */

import { addAbortListener } from 'node:events';
import { EXIT, type ExitCode, ExitError } from '../cli/errors.ts';

/**
 * - `refused`: something must be fixed first. The board still runs its previous release.
 * - `unreachable`: the connection failed or broke.
 * - `time-out`: the outcome is not known yet.
 * - `rolled-back`: the member failed its health checks, and the previous release runs again.
 * - `interrupted`: the user pressed Ctrl-C.
 */
type FlashErrorKind = 'refused' | 'unreachable' | 'time-out' | 'rolled-back' | 'interrupted';

const CODES: Readonly<Record<FlashErrorKind, ExitCode>> = {
  refused: EXIT.config,
  unreachable: EXIT.unreachable,
  'time-out': EXIT.timeout,
  'rolled-back': EXIT.timeout,
  interrupted: EXIT.fault,
};

/** The message is ready to show: the problem, its location, the fix, and the board's state. */
export class FlashError extends ExitError {
  override readonly name = 'FlashError';
  readonly kind: FlashErrorKind;
  /** Machine-readable details that accompany the message. */
  readonly details: Readonly<Record<string, unknown>>;

  constructor(
    kind: FlashErrorKind,
    message: string,
    options: ErrorOptions & { readonly details?: Readonly<Record<string, unknown>> } = {},
  ) {
    super(message, CODES[kind], options);
    this.kind = kind;
    this.details = options.details ?? {};
  }
}

export async function unlessInterrupted<T>(
  work: Promise<T>,
  signal: AbortSignal,
  message = (): string => 'interrupted; run the same command again to continue',
): Promise<T> {
  const { promise, reject } = Promise.withResolvers<never>();
  using _listener = addAbortListener(signal, () =>
    reject(new FlashError('interrupted', message())),
  );
  return await Promise.race([work, promise]);
}
