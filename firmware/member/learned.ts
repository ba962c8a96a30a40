/**
 * What a robot learns about its battery (ID.battery), and a member about its links (ID.links). Both can
 * be relearned, so no problem with these files stops the member.
 */

import { statSync } from 'node:fs';
import { errorMessage } from '../../src/common/format.ts';
import { isSimulated, type Learned } from '../../src/roles/index.ts';
import { decodeLearned, encodeLearned } from '../../src/runtime/battery-file.ts';
import { nodeCrypto } from '../platform/crypto.ts';
import { attempt } from '../platform/errors.ts';
import type { Log } from '../platform/log.ts';
import { systemTimers } from '../platform/timer.ts';
import type { LinkMemory } from '../radio/link-watch.ts';
import { type FileStore, type FileStoreOptions, openFileStore } from '../store/file-store.ts';

type Where = Omit<FileStoreOptions, 'onError'>;

export interface BatteryMemory {
  /** Undefined if the file is missing or unusable. */
  readonly learned: Learned | undefined;
  save(learned: Learned): void;
  close(): Promise<void>;
}

/** A valid file has a few kilobytes. */
const MAX_BYTES = 100_000;
/** A robot that docks again and again must not write at each visit. */
const MIN_INTERVAL_MS = 10_000;
/** The sample motors charge a point much faster, so a slower battery is probably real. */
const LOOKS_REAL_POINT_MS = 1000;

/** Only `board: virtual` (`isVirtual`) saves and loads simulated rates. */
export function openBatteryMemory(
  where: Where,
  log: Pick<Log, 'warn'>,
  { isVirtual }: { readonly isVirtual: boolean },
): BatteryMemory {
  const isIntact = (bytes: Uint8Array) => typeof decodeLearned(nodeCrypto, bytes) === 'object';
  const store = openStore({ ...where, kind: 'battery', isIntact }, log);
  const fits = (learned: Learned): boolean => isVirtual || !isSimulated(learned);
  const found = load(store);
  const loaded = typeof found === 'object' && !fits(found) ? 'its rates were simulated' : found;
  if (typeof loaded === 'string')
    log.warn(`${store.path} is ignored, and the robot will relearn its battery: ${loaded}`);
  const { timers = systemTimers } = where;
  let unsaved: Learned | null = null;
  let pause: unknown = null;
  const flush = (): void => {
    pause = unsaved && timers.setTimeout(flush, MIN_INTERVAL_MS);
    if (unsaved) void store.save(encodeLearned(nodeCrypto, unsaved));
    unsaved = null;
  };
  return {
    learned: typeof loaded === 'string' ? undefined : loaded,
    save(learned) {
      if (fits(learned)) unsaved = isVirtual ? { ...learned, simulated: true } : learned;
      else if ((learned.pointMs.charging ?? 0) > LOOKS_REAL_POINT_MS)
        log.warn(
          'the battery rates are not saved, because the motors are marked as simulated; if they are real, remove SIMULATED from the program',
        );
      if (pause === null) flush();
    },
    close() {
      timers.clearTimeout(pause);
      flush();
      timers.clearTimeout(pause);
      return store.close();
    },
  };
}

/** The content, or what is wrong with the file. */
function load(store: FileStore): Learned | string | undefined {
  try {
    const found = statSync(store.path, { throwIfNoEntry: false });
    // Reading a named pipe would block the member forever.
    if (found && (!found.isFile() || found.size > MAX_BYTES)) return 'it is not a battery file';
    const bytes = store.load();
    return bytes ? decodeLearned(nodeCrypto, bytes) : undefined;
  } catch (error) {
    return errorMessage(error);
  }
}

/** The file ID.links has one path per line. A damaged line matches no path. */
export function openLinkMemory(
  where: Where,
  log: Pick<Log, 'warn'>,
): LinkMemory & Pick<FileStore, 'close'> {
  const store = openStore({ ...where, kind: 'links' }, log);
  let saved = Buffer.from(attempt(() => store.load()) ?? []).toString();
  return {
    paths: saved.split('\n'),
    save(paths) {
      const text = paths.map((path) => `${path}\n`).join('');
      if (text !== saved) void store.save(Buffer.from(text));
      saved = text;
    },
    close: () => store.close(),
  };
}

/** A failed save is no error for its caller, because the store reports it and retries. */
function openStore(where: Where, log: Pick<Log, 'warn'>): FileStore {
  const store = openFileStore({ ...where, onError: (text) => text !== null && log.warn(text) });
  return { ...store, save: (bytes) => store.save(bytes).then(undefined, () => {}) };
}
