/** Maps each kind of error to its exit code and message, for all commands. */

import { getSystemErrorMessage } from 'node:util';
import {
  BoardError,
  ConfigError,
  journalText,
  StoreError,
  UserError,
  writesToJournal,
} from '../../firmware/index.ts';
import { plainLines } from '../../src/common/plain-text.ts';
import { withInvokedCommand } from './say.ts';

/** The exit codes that scripts rely on. */
export const EXIT = {
  done: 0,
  /** An internal error in Roost. */
  fault: 1,
  usage: 2,
  config: 3,
  /** A broker, port or board cannot be reached. */
  unreachable: 4,
  timeout: 5,
  /** An invariant of the protocol was violated. */
  promise: 6,
  /** The swarm was shut down, so systemd must not restart the member. */
  shutDown: 80,
} as const;

export type ExitCode = (typeof EXIT)[keyof typeof EXIT];

/** Ends the command with the given exit code. The message is shown unchanged. */
export class ExitError extends Error {
  override readonly name: string = 'ExitError';
  readonly exitCode: ExitCode;

  constructor(message: string, exitCode: ExitCode, options?: ErrorOptions) {
    super(message, options);
    this.exitCode = exitCode;
  }
}

export function usageError(message: string): ExitError {
  return new ExitError(message, EXIT.usage);
}

/** System error codes for network failures. */
const UNREACHABLE: ReadonlySet<string> = new Set([
  'ECONNREFUSED',
  'ECONNRESET',
  'EHOSTUNREACH',
  'ENETUNREACH',
  'ENOTFOUND',
  'EAI_AGAIN',
  'ETIMEDOUT',
]);

export function exitCodeOf(error: unknown): ExitCode {
  if (error instanceof ExitError) return error.exitCode;
  if (error instanceof ConfigError || error instanceof StoreError) return EXIT.config;
  if (error instanceof UserError) return EXIT[error.about];
  if (error instanceof BoardError) return EXIT.unreachable;
  if (isCommanderError(error)) return error.exitCode === 0 ? EXIT.done : EXIT.usage;
  const { code, path } = systemError(error);
  if (code !== undefined && UNREACHABLE.has(code)) return EXIT.unreachable;
  return path === undefined ? EXIT.fault : EXIT.config;
}

/** Prints an error and exits with its code. */
export function fail(error: unknown): never {
  const text = messageOf(error);
  if (text !== null) {
    const line = `roost: ${withInvokedCommand(plainLines(text))}\n`;
    process.stderr.write(writesToJournal() ? journalText('error', line) : line);
  }
  if (process.env.ROOST_DEBUG === '1' && error instanceof Error) {
    process.stderr.write(`${error.stack}\n`);
  }
  process.exit(exitCodeOf(error));
}

/** Errors whose messages are written for the user. */
const USER_ERRORS = [ExitError, ConfigError, StoreError, BoardError, UserError];

/** Returns null if the error was already printed. */
function messageOf(error: unknown): string | null {
  if (isCommanderError(error)) return null;
  if (USER_ERRORS.some((own) => error instanceof own)) return (error as Error).message;
  const { errno, path, code, message } = systemError(error);
  if (path !== undefined && errno !== undefined) {
    return `${path}: ${getSystemErrorMessage(errno)} (${code}); check the path and its permissions`;
  }
  if (code !== undefined && UNREACHABLE.has(code)) return message || code;
  return `internal error: ${message ?? String(error)} (set ROOST_DEBUG=1 for a stack trace)`;
}

/** Tests the code, not the class, because a member starts without loading commander. */
function isCommanderError(error: unknown): error is Error & { readonly exitCode: number } {
  const code = error instanceof Error && 'code' in error ? String(error.code) : '';
  return code.startsWith('commander.');
}

function systemError(error: unknown): Partial<NodeJS.ErrnoException> {
  return error instanceof Error ? (error as NodeJS.ErrnoException) : {};
}

/**
 * Ignores a closed pipe (`roost schema | head`), but fails on any other write error, so that
 * truncated output is not mistaken for complete output.
 */
export function guardOutput(): void {
  const onError = (error: NodeJS.ErrnoException) => {
    if (error.code === 'EPIPE') return;
    fail(new ExitError(`cannot write the output: ${error.message}`, EXIT.fault));
  };
  process.stdout.on('error', onError);
  process.stderr.on('error', () => {});
}

/** Ctrl-C, a service manager and a closed terminal all ask a command to stop. */
export function onStopSignal(stop: (signal: NodeJS.Signals) => void): void {
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    process.on(signal, () => stop(signal));
}
