/**
 * Errors in response to refused messages. VDA 5050 has no replies, so they are listed in the state
 * until a supported request arrives.
 */

import { systemTimers } from '../../platform/timer.ts';
import type { Dialect, ErrorName } from './dialect.ts';
import type { InstantAction } from './instant-actions.ts';

interface ErrorReference {
  readonly referenceKey: string;
  readonly referenceValue: string;
}

export function referencesOf(values: Readonly<Record<string, string>>): ErrorReference[] {
  return Object.entries(values).map(([referenceKey, referenceValue]) => ({
    referenceKey,
    referenceValue,
  }));
}

/** An error as a state carries it, in both versions. */
export interface VdaError {
  readonly errorType: string;
  readonly errorLevel: string;
  readonly errorDescription: string;
  readonly errorHint?: string;
  readonly errorReferences?: readonly ErrorReference[];
}

/** A longer list would bury the newest error. */
const MAX_ERRORS = 8;
const MAX_DESCRIPTION_CHARACTERS = 500;

export class MessageErrors {
  private readonly dialect: Dialect;
  private errors: VdaError[] = [];

  constructor(dialect: Dialect) {
    this.dialect = dialect;
  }

  get all(): readonly VdaError[] {
    return this.errors;
  }

  /** Adds a warning, since the robot can continue. Drops the oldest error if there are too many. */
  add(name: ErrorName, description: string, references: Readonly<Record<string, string>>): void {
    const error: VdaError = {
      errorType: this.dialect.errors[name],
      errorLevel: 'WARNING',
      errorDescription: description.slice(0, MAX_DESCRIPTION_CHARACTERS).toWellFormed(),
      errorReferences: referencesOf(references),
    };
    const text = JSON.stringify(error);
    // A repeated error is listed once, as the newest.
    this.errors = this.errors.filter((other) => JSON.stringify(other) !== text);
    this.errors.push(error);
    if (this.errors.length > MAX_ERRORS) this.errors.shift();
  }

  /** Adds the error of an instant action. Fleet tools match it to the action by these references. */
  addForAction(name: ErrorName, description: string, action: InstantAction): void {
    const { actionId, actionType } = action;
    this.add(name, description, { topic: 'instantActions', actionId, actionType });
  }

  /** Call when a supported request arrives. */
  clear(): void {
    this.errors = [];
  }
}

/**
 * Logs refused messages with a rate limit: the first one immediately and later ones as a count, so
 * that invalid messages cannot flood the log.
 */
export function refusalLog(
  warn: (message: string) => void,
  quietMs: number,
  timers = systemTimers,
) {
  let quiet: unknown = null;
  let suppressed = 0;
  const write = (message: string): void => {
    warn(message);
    suppressed = 0;
    quiet = timers.setTimeout(onQuietEnd, quietMs, { unref: true });
  };
  const onQuietEnd = (): void => {
    quiet = null;
    if (suppressed > 0) write(`${suppressed} more rejected since the last warning`);
  };
  return {
    note(problem: string): void {
      if (quiet === null) write(problem);
      else suppressed += 1;
    },
    close(): void {
      if (quiet !== null) timers.clearTimeout(quiet);
    },
  };
}
