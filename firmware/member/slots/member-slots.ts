/**
 * A running member's part in slot allocation among identical robots: it grants slots, and detects
 * that its own disk was copied.
 */

import {
  type MemberIndex,
  newLedger,
  padOf,
  type SlotLedger,
} from '../../../src/protocol/index.ts';
import type { Clock, Random, Timer } from '../../../src/runtime/ports.ts';
import { SlotDriver } from '../../../src/runtime/slot-driver.ts';
import { decodeSlotLedger } from '../../../src/runtime/slots-file.ts';
import type { FrameCodec } from '../../../src/wire/frame.ts';
import type { ServiceFrame } from '../../../src/wire/service-frames.ts';
import { nodeCrypto } from '../../platform/crypto.ts';
import type { Log } from '../../platform/log.ts';
import { sharedId } from '../../settings/shared-id.ts';
import type { SwarmConfig } from '../../settings/swarm-config.ts';
import { type FileStore, type FileStoreOptions, openFileStore } from '../../store/file-store.ts';
import { laterVersionError } from '../../store/store-error.ts';

interface MemberSlotsOptions
  extends Pick<LedgerFileOptions, 'files' | 'timers' | 'random' | 'log'> {
  readonly config: SwarmConfig;
  readonly self: MemberIndex;
  readonly clock: Clock;
  readonly codec: FrameCodec;
  readonly makeTimer: (fire: () => void) => Timer;
  readonly send: (frame: Uint8Array) => void;
  /** Another robot uses the same slot. */
  readonly onDuplicateIdentity: (reason: string) => void;
}

export interface MemberSlots {
  take(serviceFrame: ServiceFrame): void;
  close(): Promise<void>;
}

/** Returns null if robots have configured ids, so that no slots are allocated. */
export function openMemberSlots(options: MemberSlotsOptions): MemberSlots | null {
  const { config, self, log, random, files, timers } = options;
  if (!config.anonymous) return null;
  const { roster, timing, state } = config;
  const guard = padOf(roster, self);
  const file = { folder: state, id: sharedId(config, self), isRobot: guard === null };
  const { ledger, store } = openLedgerFile({ ...file, random, log, files, timers });
  const slots = new SlotDriver(
    { roster, timing, guard },
    ledger,
    { ...options, store, crypto: nodeCrypto },
    {
      onCopied: () =>
        options.onDuplicateIdentity("another robot is running with a copy of this robot's disk"),
    },
  );
  slots.start();
  return {
    take: (serviceFrame) => slots.take(serviceFrame),
    async close() {
      slots.close();
      await store.close();
    },
  };
}

/** A member's slot assignments: `robot.places` for an identical robot, `p1.places` for a pad. */
interface LedgerFile {
  readonly ledger: SlotLedger;
  readonly store: FileStore;
}

interface LedgerFileOptions extends Pick<FileStoreOptions, 'folder' | 'id' | 'files' | 'timers'> {
  /** Robots have a disk number, and pad controllers do not. */
  readonly isRobot: boolean;
  readonly random: Random;
  readonly log: Log;
}

/** Throws a StoreError if the file cannot be read or is from a later version. */
export function openLedgerFile({ isRobot, random, log, ...where }: LedgerFileOptions): LedgerFile {
  const store = openFileStore({
    ...where,
    kind: 'places',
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
