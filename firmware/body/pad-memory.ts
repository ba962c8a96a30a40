/** The file in which a robot's body remembers across restarts whether it may be on a pad. */

import { isRobot, type MemberIndex, memberId } from '../../src/protocol/index.ts';
import type { Log } from '../platform/log.ts';
import type { Timers } from '../platform/timer.ts';
import { memoryFolder } from '../settings/shared-id.ts';
import type { SwarmConfig } from '../settings/swarm-config.ts';
import type { Disk } from '../store/disk.ts';
import { type FileStore, openFileStore } from '../store/file-store.ts';
import { loadPadFile } from '../store/pad-file.ts';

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
