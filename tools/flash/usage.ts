/** Rejects options of `roost flash` that cannot be combined. */

import { commandFor } from '../../firmware/index.ts';
import { usageError } from '../cli/errors.ts';
import type { FlashCommand } from './command.ts';

/** Checks the options for a single board, and returns the member's id. */
export function idOf({ id, all, status, rollback, dryRun }: FlashCommand): string {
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

export function checkAllOptions({ id, status, rollback, monitor }: FlashCommand): void {
  if (id !== undefined)
    throw usageError(`--all cannot be used with a member ID; remove either ${id} or --all`);
  if (status || rollback)
    throw usageError(
      `--${status ? 'status' : 'rollback'} cannot be used with --all; use ${commandFor('flash', 'ID', status ? '--status' : '--rollback')}`,
    );
  if (monitor)
    throw usageError(
      `--monitor cannot be used with --all; enable it on one board with ${commandFor('flash', 'ID', '--monitor')}`,
    );
}
