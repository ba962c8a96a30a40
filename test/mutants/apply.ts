/**
 * Applies a mutant for the lifetime of a process. The source is changed in memory as it is loaded,
 * so the process must not have loaded the file before.
 */
import { registerHooks } from 'node:module';
import { fileURLToPath } from 'node:url';
import type { Mutant } from './mutant.ts';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));

/**
 * Registers a load hook that applies the mutant. Importing the file then throws unless it contains
 * `find` exactly once.
 */
export function register(mutant: Mutant): void {
  registerHooks({
    load(url, context, nextLoad) {
      const loaded = nextLoad(url, context);
      const file = url.startsWith('file:') ? fileURLToPath(url) : '';
      const isMutated = file === ROOT + mutant.file;
      if (!isMutated && !file.startsWith(`${ROOT}src/`)) return loaded;
      const source = isMutated ? mutated(mutant, String(loaded.source)) : String(loaded.source);
      // An assertion would stop the run early, and hide whether the checks notice the mutant.
      return { ...loaded, source: source.replace('if (!holds)', 'if (false)') };
    },
  });
}

/** The source with the mutant's change. */
export function mutated(mutant: Mutant, source: string): string {
  const parts = source.split(mutant.find);
  if (parts.length !== 2)
    throw new Error(
      `mutant ${mutant.name}: ${mutant.file} has ${parts.length - 1} times, not once: ${mutant.find}`,
    );
  return parts.join(mutant.replace);
}
