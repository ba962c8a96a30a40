/**
 * The file ID.pad, in which a robot's body remembers across restarts whether it may be on a pad.
 *
 * It has one byte: 1 while the robot may be on a pad and 0 once it is clear. A ROS 2 robot also saves
 * 2, 3 and 5, and a program's robot 4 after a person has moved it. A file in any other condition
 * counts as 1, because a wrong 0 would let a second robot onto the pad.
 */

import { lstatSync, statSync } from 'node:fs';
import { isRobot, type MemberIndex, memberId } from '../../src/protocol/index.ts';
import type { Log } from '../platform/log.ts';
import type { Timers } from '../platform/timer.ts';
import { memoryFolder } from '../settings/shared-id.ts';
import type { SwarmConfig } from '../settings/swarm-config.ts';
import { type Disk, keepDamaged } from '../store/disk.ts';
import { type FileStore, openFileStore } from '../store/file-store.ts';

interface PadMemoryFile {
  readonly remembered: Uint8Array | null;
  readonly store: FileStore;
}

/** Null for a pad. Throws a StoreError when the state folder cannot be used. */
export function openPadMemory(
  config: SwarmConfig,
  self: MemberIndex,
  log: Pick<Log, 'info' | 'warn' | 'error'>,
  { disk, timers }: { readonly disk?: Disk; readonly timers?: Timers },
  onError: (message: string | null) => void,
): PadMemoryFile | null {
  if (!isRobot(config.roster, self)) return null;
  let hasFailed = false;
  const waiting = new Set<() => void>();
  const file = openFileStore({
    folder: memoryFolder(config, self),
    id: memberId(config.roster, self),
    kind: 'pad',
    files: disk,
    timers,
    onError(message) {
      hasFailed = message !== null;
      onError(message);
      if (message === null) return log.info("the robot's docking state can be saved again");
      log.error(message);
      for (const resolve of waiting) resolve();
    },
  });
  // An approach waits for its save, but not for a repair: the battery would run empty meanwhile.
  const save = (bytes: Uint8Array): Promise<void> => {
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    file.save(bytes).then(resolve, reject);
    if (hasFailed) resolve();
    waiting.add(resolve);
    return promise.finally(() => waiting.delete(resolve));
  };
  return {
    store: { ...file, save },
    remembered: loadPadFile(file, (message) => log.warn(message)),
  };
}

const HIGHEST_VALUE = 5;

/** The byte, or null if there is no file. Replaces an unusable file, and warns about it. */
export function loadPadFile(store: FileStore, warn: (message: string) => void): Uint8Array | null {
  const entry = lstatSync(store.path, { throwIfNoEntry: false });
  if (entry === undefined) return null;
  const content = readPadFile(store);
  if (typeof content !== 'string') return content;
  // Saving renames a file over the path, which fails for a folder.
  const kept = entry.isDirectory() ? ` (moved to ${keepDamaged(store.path)})` : '';
  warn(`${store.path} ${content}${kept}; assuming that the robot is on a pad until it has left`);
  const onPad = Uint8Array.of(1);
  // The store reports a failed save itself, and retries it.
  store.save(onPad).then(undefined, () => {});
  return onPad;
}

/** The content, or what is wrong with the file. */
function readPadFile(store: FileStore): Uint8Array | string {
  try {
    const found = statSync(store.path);
    // Reading a named pipe would block the member forever.
    if (!found.isFile()) return 'is not a regular file';
    if (found.size === 0) return 'is empty';
    const bytes = found.size === 1 ? store.load() : null;
    return bytes?.length === 1 && bytes[0]! <= HIGHEST_VALUE ? bytes : 'is damaged';
  } catch (error) {
    const { code } = ((error as Error).cause ?? error) as NodeJS.ErrnoException;
    return `cannot be read (${code})`;
  }
}
