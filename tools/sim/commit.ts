/** Identifies the commit of this checkout, so that a failure can be repeated on the same code. */
import { execFileSync } from 'node:child_process';

/** A short hash, with `-dirty` for uncommitted changes. Null outside a checkout. */
export function commitOf(folder: string): string | null {
  try {
    // Tags are excluded, because another clone can lack them.
    const describe = ['describe', '--always', '--dirty', '--exclude=*'];
    const text = execFileSync('git', ['-C', folder, ...describe], {
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'ignore'],
    });
    return text.trim();
  } catch {
    return null;
  }
}
