/** What a flashing run needs from its caller. */

import { commandFor, UserError } from '../../firmware/index.ts';
import { usageError } from '../cli/errors.ts';
import { type Answers, type Confirm, unconfirmedText } from '../cli/questions.ts';
import type { BoardShell } from '../shell/board-shell.ts';
import { unlessInterrupted } from '../shell/flash-error.ts';
import type { SwarmFile } from '../swarm-file/swarm-file.ts';

/** action.ts selects the flashing method from these options. */
export interface FlashOptions extends SwarmFile, Answers {
  /** May be missing with --all or --arduino. */
  readonly id?: string | undefined;
  /** `%id` stands for the member's ID. */
  readonly ssh?: string | undefined;
  /** A package from `roost build` (.deb or .tar.gz). By default one is built. */
  readonly image?: string | undefined;
  readonly all?: boolean | undefined;
  /** With --all: ids to skip. */
  readonly without?: readonly string[] | undefined;
  readonly dryRun?: boolean | undefined;
  readonly rollback?: boolean | undefined;
  readonly status?: boolean | undefined;
  readonly waitMs: number;
  readonly monitor?: boolean | undefined;
  /** A file that must not be deployed with a program. */
  readonly wifiPasswordFile?: string | undefined;
  /** Overwrites unknown firmware, or a board or card that belongs to another member. */
  readonly force?: boolean | undefined;
  /** The boards that get `guard: controller` instead of `hub` (adoption.ts). */
  readonly oldGuard?: readonly string[] | undefined;
  /** Like `ssh`, these four each select a method. */
  readonly sd?: string | undefined;
  readonly ota?: boolean | undefined;
  readonly arduino?: string | undefined;
  readonly here?: boolean | undefined;
  readonly uninstall?: boolean | undefined;
  readonly logs?: boolean | undefined;
  readonly verbose?: boolean | undefined;
  readonly json?: boolean | undefined;
  /** Options for --sd. */
  readonly host?: string | undefined;
  readonly user?: string | undefined;
  readonly sshKey?: string | undefined;
  readonly wifi?: string | undefined;
  readonly country?: string | undefined;
  readonly os?: 'auto' | 'trixie' | 'bookworm';
  /** Options for --ota. */
  readonly releaseKey?: string | undefined;
  readonly downgrade?: boolean | undefined;
  readonly abort?: boolean | undefined;
  /** Option for --arduino. */
  readonly firmware?: string | undefined;
}

export interface FlashReporter {
  log(line: string): void;
  warn(line: string): void;
  /** A step that the owner needs to see only on request, or if the board then fails. */
  detail(line: string): void;
  /** The result of one board. */
  done(line: string): void;
  onBytes(sent: number, total: number): void;
}

export interface FlashRun {
  readonly options: FlashOptions;
  readonly reporter: FlashReporter;
  readonly confirm: Confirm;
  readonly signal: AbortSignal;
}

/** A run that reaches its boards through a shell. */
export interface ShellRun extends FlashRun {
  /** May ask for a password. Rejects with a FlashError. */
  readonly open: (id: string, file: SwarmFile) => Promise<BoardShell>;
  /** Gives the running zone a key that `removed` do not get. */
  readonly rotateKey: (
    removed: readonly string[],
    options: SwarmFile & { readonly without: readonly string[] },
  ) => Promise<void>;
}

/** Asks before the first change. Rejects with a UserError unless the owner confirms. */
export async function confirmOrCancel(
  { confirm, signal }: FlashRun,
  statement: string,
): Promise<void> {
  if (!(await unlessInterrupted(confirm({ statement }), signal)))
    throw new UserError(`${unconfirmedText({ statement })}. Nothing was changed`, 'config');
}

/** Checks the options for a single board, and returns the member's id. */
export function idOf({ id, all, status, rollback, dryRun }: FlashOptions): string {
  const modes = [status && '--status', rollback && '--rollback', dryRun && '--dry-run'].filter(
    Boolean,
  );
  if (modes.length > 1)
    throw usageError(`${modes.join(' and ')} cannot be used together; choose one`);
  if (all)
    throw usageError('--all requires an SSH address for every board; use --ssh user@%id.local');
  if (id !== undefined) return id;
  throw usageError(`a member ID is required: ${commandFor('flash', 'ID')}`);
}
