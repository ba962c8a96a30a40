/**
 * A key ring as one line of text, for key files, a member's state folder, QR codes and pipes.
 *
 * ```
 * roost-key-1 swarm=orchard zone=main member=r3 namespace=5f0a kek=... sending=2 key=2,...,3000,4.5 sum=...
 * ```
 *
 * A single line can be scanned or copied, named fields can be inspected, and the checksum detects a
 * truncated line. `key` holds the id, 32 bytes, the overlap in milliseconds, and the roster indices
 * of revoked members. Bytes are in base64url.
 */

import { NAME_PATTERN } from '../../src/protocol/index.ts';
import {
  FIRST_KEY_ID,
  KEY_BYTES,
  type KeyRing,
  keyOf,
  LAST_KEY_ID,
  MAX_KEYS,
  NAMESPACE_BYTES,
  type RingKey,
} from '../../src/wire/keyring.ts';
import { nodeCrypto } from '../platform/crypto.ts';

export const KEY_TEXT_START = 'roost-key-';
const VERSION = 1;
const MAGIC = `${KEY_TEXT_START}${VERSION}`;
const SUM_BYTES = 8;
const MAX_OVERLAP_MS = 0xffffffff;
const MAX_MEMBERS = 255;

interface Readmission {
  /** The number of readmissions so far. Each gives the member a new key-encryption key. */
  readonly times: number;
  /** The newest key id at the last readmission. The member is accepted under later keys. */
  readonly afterKey: number;
}

export interface KeyFile {
  readonly swarm: string;
  readonly zone: string;
  /** The member that owns this file, or null for the administrator's file. */
  readonly member: string | null;
  /** The key-encryption key of that member: 32 bytes. */
  readonly kek: Uint8Array | null;
  readonly ring: KeyRing;
  /** Only in the administrator's file: the members that were readmitted after revocation, by id. */
  readonly readmitted: ReadonlyMap<string, Readmission>;
}

/** One line, without a line end. */
export function formatKeyFile(file: KeyFile): string {
  const { swarm, zone, member, kek, ring, readmitted } = file;
  const fields = [MAGIC, `swarm=${swarm}`, `zone=${zone}`];
  if (member !== null) fields.push(`member=${member}`);
  fields.push(`namespace=${Buffer.from(ring.namespace).toString('hex')}`);
  if (kek !== null) fields.push(`kek=${base64(kek)}`);
  for (const [id, { times, afterKey }] of readmitted)
    fields.push(`readmitted=${id},${times},${afterKey}`);
  fields.push(`sending=${ring.sendingId}`);
  for (const { id, key, overlapMs, revoked } of ring.keys)
    fields.push(`key=${id},${base64(key)},${overlapMs},${revoked.join('.')}`);
  const text = fields.join(' ');
  return withSum(MAGIC, text);
}

/** A line of a later version cannot be parsed any further, because any field may have changed. */
export function isOfLaterVersion(line: string): boolean {
  const version = /^roost-key-([1-9]\d{0,5}) /.exec(line.trim())?.[1];
  return version !== undefined && Number(version) > VERSION;
}

/** Returns the key file, or a short description of the error. */
export function parseKeyFile(line: string): KeyFile | string {
  const text = line.trim();
  if (isOfLaterVersion(text)) return 'unsupported key format from a newer version of Roost';
  if (!text.startsWith(`${MAGIC} `)) return 'not a Roost key file';
  const sumAt = text.lastIndexOf(SUM);
  if (sumAt < 0) return 'the content is truncated';
  const covered = text.slice(0, sumAt);
  if (text !== withSum(MAGIC, covered)) return 'checksum mismatch';
  const file = readFields(covered.split(' ').slice(1));
  return file ?? 'the checksum matches, but the content is invalid';
}

function readFields(fields: readonly string[]): KeyFile | null {
  const single = new Map<string, string>();
  const keys: RingKey[] = [];
  const readmitted = new Map<string, Readmission>();
  for (const field of fields) {
    const at = field.indexOf('=');
    const [name, value] = [field.slice(0, Math.max(0, at)), field.slice(at + 1)];
    if (name === 'key') {
      const key = readKey(value);
      if (key === null || (keys.at(-1)?.id ?? 0) >= key.id) return null;
      keys.push(key);
    } else if (name === 'readmitted') {
      const match = /^([A-Za-z0-9_-]{1,32}),(\d{1,6}),(\d{1,3})$/.exec(value);
      if (!match) return null;
      readmitted.set(match[1]!, { times: Number(match[2]), afterKey: Number(match[3]) });
    } else if (single.has(name)) return null;
    else single.set(name, value);
  }
  const swarm = single.get('swarm') ?? '';
  const zone = single.get('zone') ?? '';
  const member = single.get('member') ?? null;
  const namespace = Buffer.from(single.get('namespace') ?? '', 'hex');
  const kekText = single.get('kek');
  const kek = kekText === undefined ? null : bytesOf(kekText);
  const ring: KeyRing = {
    namespace: Uint8Array.from(namespace),
    keys,
    sendingId: Number(single.get('sending')),
  };
  const isValid =
    [swarm, zone, member ?? 'none'].every((name) => NAME_PATTERN.test(name)) &&
    namespace.length === NAMESPACE_BYTES &&
    (kekText === undefined || kek !== null) &&
    keys.length <= MAX_KEYS &&
    keyOf(ring, ring.sendingId) !== null;
  return isValid ? { swarm, zone, member, kek, ring, readmitted } : null;
}

function readKey(text: string): RingKey | null {
  const match = /^(\d{1,3}),([A-Za-z0-9_-]{43}),(\d{1,10}),((?:\d{1,3}(?:\.\d{1,3})*)?)$/.exec(
    text,
  );
  if (!match) return null;
  const [id, key, overlapMs] = [Number(match[1]), bytesOf(match[2]!), Number(match[3])];
  const revoked = match[4] === '' ? [] : match[4]!.split('.').map(Number);
  const isValid =
    id >= FIRST_KEY_ID &&
    id <= LAST_KEY_ID &&
    overlapMs <= MAX_OVERLAP_MS &&
    revoked.every((member, at) => member < MAX_MEMBERS && member > (revoked[at - 1] ?? -1));
  return key !== null && isValid ? { id, key, overlapMs, revoked } : null;
}

function base64(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('base64url');
}

/** 32 bytes, or null. */
function bytesOf(text: string): Uint8Array | null {
  const bytes = Uint8Array.from(Buffer.from(text, 'base64url'));
  return bytes.length === KEY_BYTES && base64(bytes) === text ? bytes : null;
}

const SUM = ' sum=';

/** Appends the checksum. It only detects accidents, since its key is public. */
export function withSum(magic: string, text: string): string {
  const sum = nodeCrypto.hmacSha256(Buffer.from(magic), Buffer.from(text));
  return `${text}${SUM}${base64(sum.subarray(0, SUM_BYTES))}`;
}
