/** What a flashing run needs from its caller. */

import { UserError } from '../../firmware/index.ts';
import { type Answers, type Confirm, unconfirmedText } from '../cli/questions.ts';
import type { BoardShell } from '../shell/board-shell.ts';
import { unlessInterrupted } from '../shell/flash-error.ts';
import type { SwarmFile } from '../swarm-file/swarm-file.ts';

export interface FlashOptions extends SwarmFile, Answers {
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
