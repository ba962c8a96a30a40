/**
 * The swarm keys that a member holds: the sending key, newer keys that are pending until all
 * members have them, and briefly the previous key.
 *
 * A ring is immutable. Key ids and the sending id only increase, which is all that is needed to
 * reconcile two rings after a crash.
 */
import type { MemberIndex } from '../protocol/index.ts';
import { equalBytes, utf8 } from './bytes.ts';
import type { Crypto } from './crypto.ts';

/** The length of a swarm key, a key-encryption key and the master key. */
export const KEY_BYTES = 32;
/** Key id 0 is reserved for frames between the administrator and one member. */
export const FIRST_KEY_ID = 1;
export const LAST_KEY_ID = 255;
export const NAMESPACE_BYTES = 2;
/** Enough for an administrator who abandons a key change twice. */
export const MAX_KEYS = 4;

export interface RingKey {
  readonly id: number;
  /** 32 bytes. */
  readonly key: Uint8Array;
  /** The members that are rejected once this is the sending key. Cumulative, in ascending order. */
  readonly revoked: readonly MemberIndex[];
  /** How long older keys are still accepted after this becomes the sending key. */
  readonly overlapMs: number;
}

export interface KeyRing {
  /** A cheap filter for frames of other swarms. Derived from the first key, and never changed. */
  readonly namespace: Uint8Array;
  /** By ascending id; never empty. */
  readonly keys: readonly RingKey[];
  /** The id of the key used for sending. */
  readonly sendingId: number;
}

/** Derives a swarm's 2-byte namespace from its first key (docs/inside/wire.md, "Frame"). */
export function namespaceOf(
  crypto: Crypto,
  firstKey: Uint8Array,
  swarm: string,
  zone: string,
): Uint8Array {
  return crypto.hkdfSha256(firstKey, utf8(`ns\0${swarm}\0${zone}`), NAMESPACE_BYTES);
}

/** A ring with a single key. */
export function ringOfOne(namespace: Uint8Array, key: Uint8Array, id = FIRST_KEY_ID): KeyRing {
  return { namespace, keys: [{ id, key, revoked: [], overlapMs: 0 }], sendingId: id };
}

/** The key with this id, or null. */
export function keyOf(ring: KeyRing, id: number): RingKey | null {
  return ring.keys.find((key) => key.id === id) ?? null;
}

/** The key used for sending. */
export function sendingKey(ring: KeyRing): RingKey {
  return keyOf(ring, ring.sendingId)!;
}

/** The key with the highest id: the sending key or a pending one. */
export function newestKey(ring: KeyRing): RingKey {
  return ring.keys.at(-1)!;
}

/**
 * Adds a key. A full ring evicts its oldest pending key other than the newest, or else its oldest
 * key.
 */
export function withKey(ring: KeyRing, key: RingKey): KeyRing {
  return bounded({ ...ring, keys: inserted(ring.keys, key) });
}

function inserted(keys: readonly RingKey[], key: RingKey): RingKey[] {
  return [...keys.filter(({ id }) => id !== key.id), key].sort((a, b) => a.id - b.id);
}

function bounded(ring: KeyRing): KeyRing {
  const keys = [...ring.keys];
  while (keys.length > MAX_KEYS) {
    const waiting = keys.findIndex(({ id }) => id > ring.sendingId);
    const oldestIsSpare = waiting < 0 || waiting === keys.length - 1;
    keys.splice(oldestIsSpare ? 0 : waiting, 1);
  }
  return keys.length === ring.keys.length ? ring : { ...ring, keys };
}

/** Makes `id` the sending key. Older keys are still accepted. */
export function switchedTo(ring: KeyRing, id: number): KeyRing {
  return { ...ring, sendingId: id };
}

/** Removes the keys that are older than the sending key. */
export function withoutOlder(ring: KeyRing): KeyRing {
  const keys = ring.keys.filter(({ id }) => id >= ring.sendingId);
  return keys.length === ring.keys.length ? ring : { ...ring, keys };
}

/** Whether both the ids and the key bytes are equal. */
export function isSameKey(a: RingKey, b: RingKey): boolean {
  return a.id === b.id && equalBytes(a.key, b.key);
}

export type Merged =
  | { readonly ring: KeyRing }
  /** `other-swarm`: the namespaces differ. `other-key`: one id has two different keys. */
  | { readonly problem: 'other-swarm' }
  | { readonly problem: 'other-key'; readonly id: number };

/**
 * Merges the configured ring with the stored ring of keys received since. Drops all keys below the
 * higher of the two sending ids, so restoring either ring from a backup cannot revive an old key.
 */
export function mergeRings(given: KeyRing, kept: KeyRing): Merged {
  if (!equalBytes(given.namespace, kept.namespace)) return { problem: 'other-swarm' };
  let keys = given.keys;
  for (const key of kept.keys) {
    const known = keyOf(given, key.id);
    if (known && !isSameKey(known, key)) return { problem: 'other-key', id: key.id };
    if (!known) keys = inserted(keys, key);
  }
  const sendingId = Math.max(given.sendingId, kept.sendingId);
  return { ring: bounded(withoutOlder({ ...given, keys, sendingId })) };
}
