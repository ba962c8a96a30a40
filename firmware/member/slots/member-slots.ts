/**
 * A running member's part in slot allocation among identical robots: it grants slots, and detects
 * that its own disk was copied.
 */

import { type MemberIndex, padOf } from '../../../src/protocol/index.ts';
import type { Clock, Random, Timer } from '../../../src/runtime/ports.ts';
import { SlotDriver } from '../../../src/runtime/slot-driver.ts';
import type { FrameCodec } from '../../../src/wire/frame.ts';
import type { ServiceFrame } from '../../../src/wire/service-frames.ts';
import { nodeCrypto } from '../../platform/crypto.ts';
import type { Log } from '../../platform/log.ts';
import { sharedId } from '../../settings/shared-id.ts';
import type { SwarmConfig } from '../../settings/swarm-config.ts';
import { type LedgerFileOptions, openLedgerFile } from './ledger-file.ts';

interface MemberSlotsOptions extends Pick<LedgerFileOptions, 'files' | 'timers'> {
  readonly config: SwarmConfig;
  readonly self: MemberIndex;
  readonly log: Log;
  readonly clock: Clock;
  readonly random: Random;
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
