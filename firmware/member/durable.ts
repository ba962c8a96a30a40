/**
 * Loads the durable state that a member starts with, or creates a fresh one.
 *
 * A damaged file counts as a lost disk (S5): the member continues as one that has forgotten its
 * votes and leases. The file is renamed, not overwritten, so that it can be inspected. A file from
 * a later version is not damaged, and the member refuses to start.
 */

import { type Durable, freshDurable } from '../../src/protocol/index.ts';
import { decodeDurable } from '../../src/runtime/durable-file.ts';
import type { Random } from '../../src/runtime/ports.ts';
import { nodeCrypto } from '../platform/crypto.ts';
import type { FileStore } from '../store/file-store.ts';
import { laterVersionError, StoreError } from '../store/store-error.ts';

interface StartState {
  readonly durable: Durable;
  /** A warning for the operator, or null. */
  readonly warning: string | null;
}

/** Throws a StoreError if the file cannot be read or is from a later version. */
export function loadDurable(store: FileStore, id: string, random: Random): StartState {
  const { path } = store;
  const bytes = store.load();
  const fresh = freshDurable(random.uint32() || 1);
  if (bytes === null) return { durable: fresh, warning: null };
  const loaded = decodeDurable(nodeCrypto, bytes);
  if (loaded.state === 'intact') {
    if (loaded.durable.boot < MAX_BOOT) return { durable: loaded.durable, warning: null };
    throw new StoreError(
      `${path}: ${id} has reached the limit of ${MAX_BOOT} starts; ` +
        'give it a new ID, or give the swarm a new key and new state',
    );
  }
  if (loaded.state === 'newer') throw laterVersionError(path, loaded.reason);
  const keptPath = store.keepDamaged();
  return {
    durable: { ...fresh, standing: 'outsider' },
    warning:
      `${path} is damaged (${loaded.reason}) and was saved as ${keptPath}. ` +
      `${id} is starting as a non-voting member: it has lost its state, so it can charge ` +
      'but cannot vote or admit robots',
  };
}

/** Frames carry the boot number in 16 bits. */
const MAX_BOOT = 0xffff;
