/**
 * A running member's part in slot allocation among identical robots: it grants slots, and detects
 * that its own disk was copied.
 */

import { type MemberIndex, padOf } from '../../../src/protocol/index.ts';
import { PlaceDriver } from '../../../src/runtime/place-driver.ts';
import type { Alarm, Clock, Random } from '../../../src/runtime/ports.ts';
import type { Aside } from '../../../src/wire/aside.ts';
import type { FrameCodec } from '../../../src/wire/frame.ts';
import { sharedId } from '../../config/shared-id.ts';
import type { SwarmConfig } from '../../config/swarm-config.ts';
import { nodeCrypto } from '../../platform/crypto.ts';
import type { Log } from '../../platform/log.ts';
import { type BookFileOptions, openBookFile } from './book-file.ts';

export interface MemberPlacesOptions extends Pick<BookFileOptions, 'files' | 'timers'> {
  readonly config: SwarmConfig;
  readonly self: MemberIndex;
  readonly log: Log;
  readonly clock: Clock;
  readonly random: Random;
  readonly codec: FrameCodec;
  readonly makeAlarm: (ring: () => void) => Alarm;
  readonly send: (frame: Uint8Array) => void;
  /** Another robot uses the same slot. */
  readonly onTwin: (reason: string) => void;
}

export interface MemberPlaces {
  take(aside: Aside): void;
  close(): Promise<void>;
}

/** Returns null if robots have configured ids, so that no slots are allocated. */
export function openMemberPlaces(options: MemberPlacesOptions): MemberPlaces | null {
  const { config, self, log, random, files, timers } = options;
  if (!config.anonymous) return null;
  const { roster, timing, state } = config;
  const guard = padOf(roster, self);
  const file = { folder: state, id: sharedId(config, self), isRobot: guard === null };
  const { book, store } = openBookFile({ ...file, random, log, files, timers });
  const places = new PlaceDriver(
    { roster, timing, guard },
    book,
    { ...options, store, crypto: nodeCrypto },
    { onCopied: () => options.onTwin('another robot has a copy of its disk') },
  );
  places.start();
  return {
    take: (aside) => places.take(aside),
    async close() {
      places.close();
      await store.close();
    },
  };
}
