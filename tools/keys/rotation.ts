/**
 * Runs a key rotation over a radio. Drives the state machine in roll-over.ts with a timer, and
 * saves the administrator's key file before sending anything that members will persist.
 */

import { randomInt } from 'node:crypto';
import { nodeCrypto, nodeKeyWrap } from '../../firmware/index.ts';
import {
  hasController,
  isRobot,
  type MemberIndex,
  majority,
  memberCount,
  memberId,
  padOf,
  type Roster,
  robotAt,
} from '../../src/protocol/index.ts';
import type { Radio, RadioListener } from '../../src/runtime/ports.ts';
import { FrameCodec } from '../../src/wire/frame.ts';
import { wrapOffer } from '../../src/wire/key-offer.ts';
import { newestKey, switchedTo, withoutOlder } from '../../src/wire/keyring.ts';
import type { Administrator } from './administrator.ts';
import { RollOver } from './roll-over.ts';

export interface RotationOptions {
  readonly administrator: Administrator;
  readonly swarm: string;
  readonly zone: string;
  /** Opens the zone's radio. */
  readonly openRadio: (listener: RadioListener) => Radio;
  /** Must exceed the round trip of a frame and its answer. */
  readonly stepMs: number;
  /** How long to wait for the link. */
  readonly linkTimeoutMs: number;
  /** How long to wait for all answers. */
  readonly timeoutMs: number;
  /** After the timeout, continue without the members that did not answer. */
  readonly goOn: boolean;
  /** Members whose answer is not required. */
  readonly notAwaited: ReadonlySet<MemberIndex>;
  /** Receives progress messages for the user. */
  readonly onProgress: (text: string) => void;
}

export type RotationEnd =
  /** `unconfirmed` members have the key and will switch on hearing a peer. `missing` lack it. */
  | {
      readonly how: 'done';
      readonly keyId: number;
      readonly switched: readonly MemberIndex[];
      readonly unconfirmed: readonly MemberIndex[];
      readonly missing: readonly MemberIndex[];
    }
  /** No switch: these members did not answer. */
  | { readonly how: 'silent'; readonly silent: readonly MemberIndex[] }
  /** No switch: without the silent members, too few robots would remain to elect a leader. */
  | { readonly how: 'too-few'; readonly having: number; readonly silent: readonly MemberIndex[] }
  /** No switch: these members have a different key with this id, or a later key (`newest`). */
  | { readonly how: 'refused'; readonly by: readonly MemberIndex[]; readonly newest: number }
  | { readonly how: 'no-radio'; readonly reason: string };

/** Minimum time to wait for members to confirm the switch. */
const MIN_ROLL_MS = 10_000;
const LONGEST_ROLL_STEPS = 100;

/** Distributes the newest key of the key file and switches to it. Rejects with a StoreError. */
export async function rotate(options: RotationOptions): Promise<RotationEnd> {
  const { administrator } = options;
  const rollOver = prepare(options);
  const radio = await openLink(options, (frame) => {
    if (rollOver.hear(frame)) reportProgress(options, rollOver);
  });
  if (typeof radio === 'string') return { how: 'no-radio', reason: radio };
  const speak = (): void => {
    const frame = rollOver.next();
    if (frame) radio.send(frame);
  };
  try {
    const refusal = await distributeKey(options, rollOver, speak);
    if (refusal) return refusal;
    const { file } = administrator;
    const keyId = newestKey(file.ring).id;
    // Members persist the switch, so the administrator must persist it first.
    await administrator.save({ ...file, ring: switchedTo(file.ring, keyId) });
    options.onProgress(`all required members have key ${keyId}; switching to it`);
    rollOver.roll();
    const rollMs = Math.max(MIN_ROLL_MS, LONGEST_ROLL_STEPS * options.stepMs);
    await every(options.stepMs, rollMs, speak, () => rollOver.phase === 'done');
    await administrator.save({ ...file, ring: withoutOlder(administrator.file.ring) });
    const { having, switched } = rollOver;
    const members = keyRecipients(administrator);
    return {
      how: 'done',
      keyId,
      switched,
      unconfirmed: having.filter((member) => !switched.includes(member)),
      missing: members.filter((member) => !having.includes(member)),
    };
  } finally {
    await radio.close();
  }
}

/** Distributes the key. Returns null if the switch may proceed, else the rotation's result. */
async function distributeKey(
  options: RotationOptions,
  rollOver: RollOver,
  speak: () => void,
): Promise<RotationEnd | null> {
  const refused = () =>
    [...rollOver.refusing].filter(([member]) => !options.notAwaited.has(member));
  await every(
    options.stepMs,
    options.timeoutMs,
    speak,
    () => rollOver.isHandedOut || refused().length > 0,
  );
  const by = refused();
  if (by.length > 0) {
    const newest = Math.max(...by.map(([, { newest: id }]) => id));
    return { how: 'refused', by: by.map(([member]) => member), newest };
  }
  const { silent, having, isHandedOut } = rollOver;
  if (having.length === 0 || (!isHandedOut && !options.goOn)) return { how: 'silent', silent };
  const { roster } = options.administrator;
  const robots = having.filter((member) => isRobot(roster, member)).length;
  const enough =
    isHandedOut || robots >= majority(roster.robots.filter(({ unlisted }) => !unlisted).length);
  return enough ? null : { how: 'too-few', having: robots, silent };
}

/** All members that can hold a key and are not revoked. */
export function keyRecipients({ file, roster }: Administrator): MemberIndex[] {
  const { revoked } = newestKey(file.ring);
  const all = Array.from({ length: memberCount(roster) }, (_, member) => member);
  return all.filter((member) => !revoked.includes(member) && hasProcess(roster, member));
}

/** A robot-guarded pad has no process that could hold a key, and neither has a deleted line. */
function hasProcess(roster: Roster, member: MemberIndex): boolean {
  const pad = padOf(roster, member);
  if (pad === null) return !robotAt(roster, member)!.unlisted;
  return hasController(roster.pads[pad]!) && !roster.pads[pad]!.unlisted;
}

function prepare(options: RotationOptions): RollOver {
  const { administrator, swarm, zone, notAwaited } = options;
  const { file, roster } = administrator;
  const key = newestKey(file.ring);
  const kek = (member: MemberIndex) => administrator.kekOf(member);
  const codec = new FrameCodec({
    crypto: nodeCrypto,
    ring: file.ring,
    kekOf: kek,
    swarm,
    zone,
    roster,
  });
  const offers = new Map(
    keyRecipients(administrator).map((member) => [
      member,
      wrapOffer(nodeKeyWrap, kek(member), key),
    ]),
  );
  return new RollOver({ codec, keyId: key.id, offers, notAwaited, ticket: randomInt(2 ** 32) });
}

/** Resolves to the radio once its link is up, or to the reason why it did not come up. */
async function openLink(
  options: RotationOptions,
  onFrame: (frame: Uint8Array) => void,
): Promise<Radio | string> {
  let reason = 'timed out waiting for the link';
  const up = Promise.withResolvers<boolean>();
  const radio = options.openRadio({
    onFrame,
    onDrop: () => {},
    onLink(isUp, why) {
      if (isUp) up.resolve(true);
      else {
        reason = why;
        options.onProgress(`radio: ${why}`);
      }
    },
  });
  const timeout = setTimeout(() => up.resolve(false), options.linkTimeoutMs);
  const isUp = await up.promise;
  clearTimeout(timeout);
  if (isUp) return radio;
  await radio.close();
  return reason;
}

/** Calls `act` immediately and then every `stepMs`, until `isOver` or until `forMs` has passed. */
function every(
  stepMs: number,
  forMs: number,
  act: () => void,
  isOver: () => boolean,
): Promise<void> {
  return new Promise((resolve) => {
    let leftMs = forMs;
    const timer = setInterval(() => {
      leftMs -= stepMs;
      if (isOver() || leftMs < 0) {
        clearInterval(timer);
        resolve();
      } else act();
    }, stepMs);
    act();
  });
}

function reportProgress({ administrator, onProgress }: RotationOptions, rollOver: RollOver): void {
  const ids = (members: readonly MemberIndex[]): string => idsOf(administrator.roster, members);
  const missing = rollOver.silent;
  if (rollOver.phase === 'handing-out')
    onProgress(
      missing.length === 0
        ? `key received by ${ids(rollOver.having)}`
        : `key received by ${ids(rollOver.having) || 'no members'}; waiting for ${ids(missing)}`,
    );
  else onProgress(`switched to the new key: ${ids(rollOver.switched) || 'none yet'}`);
}

export function idsOf(roster: Roster, members: readonly MemberIndex[]): string {
  return members.map((member) => memberId(roster, member)).join(', ');
}
