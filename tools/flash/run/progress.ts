/** Adds to a FlashError of `--all` which boards of the zone are done. Other errors pass unchanged. */

import { FlashError } from '../../shell/flash-error.ts';
import type { FlashOptions } from '../context.ts';

interface Progress {
  readonly ids: readonly string[];
  readonly done?: readonly string[];
  /** The members that get a new link or key. */
  readonly moving?: readonly string[];
}

export function withUnavailable(error: unknown, id: string, ids: readonly string[]): unknown {
  const text = `No boards were flashed, because ${id} is not available. Fix the problem, or skip it with --without ${id}.`;
  return extended(error, text, { done: [], notDone: ids });
}

export function withProgress(
  error: unknown,
  { all, dryRun }: Pick<FlashOptions, 'all' | 'dryRun'>,
  { ids, done = [], moving = [] }: Progress,
): unknown {
  if (!all) return error;
  const notDone = ids.filter((id) => !done.includes(id));
  const behind = moving.filter((id) => !done.includes(id));
  const parts = [
    `Completed: ${done.join(', ') || 'none'}. Remaining: ${notDone.join(', ') || 'none'}.`,
    dryRun ? '' : ' Run the same command again to continue; it skips boards that are up to date.',
    behind.length > 0 && behind.length < moving.length
      ? `\nThe swarm is split, and some robots cannot charge: the previous link or key is still on ${behind.join(', ')}. To undo the change, restore the swarm file and key before you run the command.`
      : '',
  ];
  return extended(error, parts.join(''), { done, notDone });
}

function extended(error: unknown, text: string, details: FlashError['details']): unknown {
  if (!(error instanceof FlashError)) return error;
  return new FlashError(error.kind, `${error.message}\n${text}`, { cause: error, details });
}
