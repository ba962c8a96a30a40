/** Reads the guards of a zone as written, which may be invalid. */

import { GUARD_NAMES, type PadEntry } from '../../src/protocol/index.ts';
import { DEFAULT_GUARD } from './defaults.ts';
import { valueAt } from './path.ts';

/** A corridor has nothing to switch, so the robots guard it by default. */
export function writtenGuard(entry: unknown, kind = 'pads'): Pick<PadEntry, 'guard'> {
  const written = GUARD_NAMES.find((name) => name === valueAt(entry, ['guard']));
  return { guard: written ?? (kind === 'corridors' ? 'robots' : DEFAULT_GUARD) };
}
