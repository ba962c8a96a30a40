/**
 * The file in which a member keeps its slot assignments: `robot.places` for an identical robot,
 * `p1.places` for a pad.
 */

import { newLedger, type SlotLedger } from '../../../src/protocol/index.ts';
import type { Random } from '../../../src/runtime/ports.ts';
import { decodeSlotLedger } from '../../../src/runtime/slots-file.ts';
import { nodeCrypto } from '../../platform/crypto.ts';
import type { Log } from '../../platform/log.ts';
import { type FileStore, type FileStoreOptions, openFileStore } from '../../store/file-store.ts';
import { laterVersionError } from '../../store/unreadable.ts';

interface LedgerFile {
  readonly ledger: SlotLedger;
  readonly store: FileStore;
}

export interface LedgerFileOptions extends Pick<FileStoreOptions, 'files' | 'timers'> {
  /** The folder for durable state. */
  readonly folder: string;
  /** The base name of the file. */
  readonly id: string;
  /** Robots have a disk number, and pad controllers do not. */
  readonly isRobot: boolean;
  readonly random: Random;
  readonly log: Log;
}

/** Throws a StoreError if the file cannot be read or is from a later version. */
export function openLedgerFile(options: LedgerFileOptions): LedgerFile {
  const { folder, id, isRobot, random, log, files, timers } = options;
  const store = openFileStore({
    folder,
    id,
    kind: 'places',
    files,
    timers,
    onError: (message) =>
      message === null ? log.info('the slot assignments can be saved again') : log.error(message),
  });
  return { store, ledger: loadLedger(store, log) ?? newLedger(isRobot ? random.uint32() || 1 : 0) };
}

/** Returns null if the file is missing or damaged. A damaged file is renamed for inspection. */
function loadLedger(store: FileStore, log: Log): SlotLedger | null {
  const bytes = store.load();
  if (bytes === null) return null;
  const loaded = decodeSlotLedger(nodeCrypto, bytes);
  if (loaded.state === 'intact') return loaded.book;
  if (loaded.state === 'newer') throw laterVersionError(store.path, loaded.reason);
  const keptPath = store.keepDamaged();
  log.error(
    `${store.path} is damaged (${loaded.reason}) and was saved as ${keptPath}. If this member is a robot, it will request a new slot`,
  );
  return null;
}
