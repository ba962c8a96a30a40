/**
 * Key rotation in a running member. Feeds the administrator's messages into the pure `Rekey` step,
 * and applies its outputs to the disk, the codec, the radio and the log.
 */

import type { MemberIndex } from '../../src/protocol/index.ts';
import type { Clock, Timer } from '../../src/runtime/ports.ts';
import type { KeyWrap } from '../../src/wire/crypto.ts';
import { unwrapOffer } from '../../src/wire/key-offer.ts';
import type { KeyRing } from '../../src/wire/keyring.ts';
import type { KeyWatch } from '../../src/wire/link.ts';
import { type KeyNews, Rekey, type RekeyInput, type RekeyOutput } from '../../src/wire/rekey.ts';
import type { Keyed, ServiceFrame } from '../../src/wire/service-frames.ts';
import type { Log } from '../platform/log.ts';
import { keptKeysName } from '../settings/key.ts';
import { formatKeyFile } from '../settings/key-text.ts';
import { type Disk, systemDisk } from '../store/disk.ts';
import { replaceFile } from '../store/replace-file.ts';
import { describeFileError } from '../store/store-error.ts';

interface MemberKeysOptions {
  readonly self: MemberIndex;
  readonly id: string;
  readonly swarm: string;
  readonly zone: string;
  /** Folder for durable state. */
  readonly folder: string;
  /** The initial key ring, and the key-encryption key if the member has one. */
  readonly ring: KeyRing;
  readonly kek: Uint8Array | null;
  readonly wrap: KeyWrap;
  /** The member's frame codec, which adopts each new ring. */
  readonly codec: { adopt(ring: KeyRing): void };
  readonly clock: Clock;
  readonly makeTimer: (fire: () => void) => Timer;
  /**
   * Minimum time between answers to offers of a known key. It must be shorter than the
   * administrator's pause between offers.
   */
  readonly answerEveryMs: number;
  readonly log: Pick<Log, 'info' | 'warn' | 'error'>;
  /** Sends an answer over the radio. */
  readonly answer: (keyed: Keyed) => void;
  /** Repeats the administrator's announcement that this key is now used for sending. */
  readonly roll: (keyId: number) => void;
  /** Overrides for the system's file operations. */
  readonly files?: Partial<Disk>;
}

export interface MemberKeys {
  /** The member's link reports the key id of each frame here. */
  readonly watch: KeyWatch;
  /** The keys that the member accepts now. */
  readonly ring: () => KeyRing;
  /** Handles a service frame. Frames that are not about keys are ignored. */
  take(serviceFrame: ServiceFrame): void;
  /** Waits for a save in progress. */
  close(): Promise<void>;
}

export function openMemberKeys(options: MemberKeysOptions): MemberKeys {
  const { self, folder, kek, wrap, codec, clock, log } = options;
  const disk = { ...systemDisk, ...options.files };
  const rekey = new Rekey(self, options.ring, options.answerEveryMs);
  let saving: Promise<void> = Promise.resolve();
  let { ring } = options;
  let closed = false;
  let heardLast: number | null = null;

  const step = (input: RekeyInput): void => {
    if (closed) return;
    for (const output of rekey.step(input, clock.nowMs())) carryOut(output);
    timer.set(rekey.nextDeadlineMs());
  };
  const timer = options.makeTimer(() => step({ type: 'tick' }));

  const carryOut = (output: RekeyOutput): void => {
    switch (output.do) {
      case 'save':
        saving = save(options, disk, output.ring).then((ok) => step({ type: 'saved', ok }));
        break;
      case 'adopt':
        heardLast = null;
        ring = output.ring;
        codec.adopt(ring);
        break;
      case 'answer':
        options.answer(output.answer);
        break;
      case 'roll':
        log.warn(`keys: some members are not using key ${output.keyId} yet; asking them to switch`);
        options.roll(output.keyId);
        break;
      case 'tell':
        logKeyEvent(log, output.news);
        break;
    }
  };

  disk.prepareFolder(folder);
  return {
    watch: {
      onKey: (keyId) => {
        // This runs for every frame, and only a change of key matters.
        if (keyId === heardLast) return;
        heardLast = keyId;
        step({ type: 'heard', keyId });
      },
      onUnknownKey: (keyId) => step({ type: 'unknown', keyId }),
    },
    ring: () => ring,
    take(serviceFrame) {
      if (serviceFrame.kind !== 'key' || kek === null || serviceFrame.to !== self) return;
      const key = unwrapOffer(wrap, kek, serviceFrame.wrapped);
      if (key) step({ type: 'offer', ticket: serviceFrame.ticket, key });
    },
    async close() {
      closed = true;
      timer.set(null);
      await saving;
    },
  };
}

/** Returns false if the ring could not be saved. */
async function save(options: MemberKeysOptions, disk: Disk, ring: KeyRing): Promise<boolean> {
  const { id, swarm, zone, folder, log } = options;
  const withoutKek = { member: id, kek: null, readmitted: new Map() };
  const text = `${formatKeyFile({ swarm, zone, ring, ...withoutKek })}\n`;
  const name = keptKeysName(id);
  try {
    await replaceFile(folder, name, Buffer.from(text), disk);
    return true;
  } catch (error) {
    log.error(describeFileError('save', `${folder}/${name}`, error));
    return false;
  }
}

function logKeyEvent(log: MemberKeysOptions['log'], news: KeyNews): void {
  const { keyId } = news;
  switch (news.what) {
    case 'got':
      log.info(`keys: received key ${keyId}; waiting until all members have it`);
      break;
    case 'switched':
      log.info(`keys: switched to key ${keyId}`);
      break;
    case 'alone':
      log.info(`keys: keys older than key ${keyId} are no longer accepted`);
      break;
    case 'left-behind':
      log.error(
        `keys: other members use key ${keyId}, which this member never received, so it cannot ` +
          "communicate with them; run roost rotate --again on the administrator's computer, or issue " +
          'a new key file (see docs/run/keys.md). This is expected if this member was revoked',
      );
      break;
    case 'refused':
      log.error(`keys: rejected key ${keyId} from the administrator: ${REFUSALS[news.reason]}`);
      break;
  }
}

const REFUSALS = {
  older: 'this member already uses a newer key',
  'other-key': 'this member has a different key with the same ID',
  'self-revoked': 'it would revoke this member',
} as const;
