/**
 * The file in which a member keeps its slot assignments: `robot.places` for an identical robot,
 * `p1.places` for a pad.
 */

import { newBook, type PlaceBook } from '../../../src/protocol/index.ts';
import { decodePlaces } from '../../../src/runtime/places-file.ts';
import type { Random } from '../../../src/runtime/ports.ts';
import { nodeCrypto } from '../../platform/crypto.ts';
import type { Log } from '../../platform/log.ts';
import { type FileStore, type FileStoreOptions, openFileStore } from '../../store/file-store.ts';
import { laterVersion } from '../../store/unreadable.ts';

export interface BookFile {
  readonly book: PlaceBook;
  readonly store: FileStore;
}

export interface BookFileOptions extends Pick<FileStoreOptions, 'files' | 'timers'> {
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
export function openBookFile(options: BookFileOptions): BookFile {
  const { folder, id, isRobot, random, log, files, timers } = options;
  const store = openFileStore({
    ...{ folder, id, kind: 'places', files, timers },
    onTrouble: (message) =>
      message === null ? log.info('the book of places can be saved again') : log.error(message),
  });
  return { store, book: loadBook(store, log) ?? newBook(isRobot ? random.uint32() || 1 : 0) };
}

/** Returns null if the file is missing or damaged. A damaged file is renamed for inspection. */
function loadBook(store: FileStore, log: Log): PlaceBook | null {
  const bytes = store.load();
  if (bytes === null) return null;
  const loaded = decodePlaces(nodeCrypto, bytes);
  if (loaded.state === 'intact') return loaded.book;
  if (loaded.state === 'newer') throw laterVersion(store.path, loaded.reason);
  const aside = store.keepDamaged();
  log.error(
    `${store.path} is damaged (${loaded.reason}); it was kept as ${aside}. A robot draws another place now`,
  );
  return null;
}
