/**
 * HMAC, HKDF and AES Key Wrap, using Node's OpenSSL.
 *
 * A frame has about forty bytes, so the cost of its tag is dominated by calls and allocations, not
 * by hashing. Two one-shot hashes over precomputed blocks (RFC 2104) take half the time of
 * createHmac. Long inputs use createHmac.
 */

import crypto, {
  createCipheriv,
  createDecipheriv,
  createHash,
  createHmac,
  hkdfSync,
} from 'node:crypto';
import type { Crypto, KeyWrap } from '../../src/wire/crypto.ts';

/** A binary string. The library also runs on Node.js before 20.12, which lacks the faster `hash`. */
const sha256: (data: Uint8Array) => string =
  'hash' in crypto
    ? (data) => crypto.hash('sha256', data, 'binary')
    : (data) => createHash('sha256').update(data).digest('binary');

const BLOCK_BYTES = 64;
const DIGEST_BYTES = 32;
/** Fits the durable state in the largest zone, which is saved once per newly known member. */
const SHORT_BYTES = 8192;

interface Pads {
  /** Key xor ipad. */
  readonly inner: Uint8Array;
  /** Key xor opad, and room for the inner digest. */
  readonly outer: Buffer;
}

const padsByKey = new WeakMap<Uint8Array, Pads>();
const scratch = Buffer.alloc(BLOCK_BYTES + SHORT_BYTES);
/** Cached views of the scratch buffer, by length, for frame-sized inputs. */
const prefixes: Buffer[] = [];
const MAX_CACHED_PREFIX = 512;
const NO_SALT = new Uint8Array(0);

/** Precomputed blocks are cached per key array, so a key's bytes must not change. */
export const nodeCrypto: Crypto = { hmacSha256, hkdfSha256 };

function hmacSha256(key: Uint8Array, ...parts: readonly Uint8Array[]): Uint8Array {
  let bytes = 0;
  for (const part of parts) bytes += part.length;
  if (bytes > SHORT_BYTES) {
    const hmac = createHmac('sha256', key);
    for (const part of parts) hmac.update(part);
    return hmac.digest();
  }
  let pads = padsByKey.get(key);
  if (pads === undefined) {
    pads = padsOf(key);
    padsByKey.set(key, pads);
  }
  scratch.set(pads.inner);
  let end = BLOCK_BYTES;
  for (const part of parts) {
    scratch.set(part, end);
    end += part.length;
  }
  writeDigest(sha256(scratchPrefix(end)), pads.outer, BLOCK_BYTES);
  const digest = new Uint8Array(DIGEST_BYTES);
  writeDigest(sha256(pads.outer), digest, 0);
  return digest;
}

function scratchPrefix(end: number): Buffer {
  if (end >= MAX_CACHED_PREFIX) return scratch.subarray(0, end);
  prefixes[end] ??= scratch.subarray(0, end);
  return prefixes[end];
}

/** A binary string has one character per byte, and is cheaper than a new buffer. */
function writeDigest(digest: string, to: Uint8Array, at: number): void {
  for (let byte = 0; byte < DIGEST_BYTES; byte += 1) to[at + byte] = digest.charCodeAt(byte);
}

function padsOf(key: Uint8Array): Pads {
  const block = new Uint8Array(BLOCK_BYTES);
  block.set(key.length > BLOCK_BYTES ? Buffer.from(sha256(key), 'binary') : key);
  const outer = Buffer.alloc(BLOCK_BYTES + DIGEST_BYTES);
  outer.set(block.map((byte) => byte ^ 0x5c));
  return { inner: block.map((byte) => byte ^ 0x36), outer };
}

function hkdfSha256(key: Uint8Array, info: Uint8Array, lengthBytes: number): Uint8Array {
  return new Uint8Array(hkdfSync('sha256', key, NO_SALT, info, lengthBytes));
}

const WRAPPING = 'id-aes256-wrap';
/** The initial value of RFC 3394, section 2.2.3.1, which reveals a wrong key or tampering. */
const INITIAL = Buffer.from('a6a6a6a6a6a6a6a6', 'hex');

/** The minimum of two 8-byte blocks, plus the block that wrapping adds. */
const SHORTEST_WRAPPED_BYTES = 24;

export const nodeKeyWrap: KeyWrap = {
  wrap(keyEncryptionKey, plain) {
    const cipher = createCipheriv(WRAPPING, keyEncryptionKey, INITIAL);
    return Uint8Array.from(Buffer.concat([cipher.update(plain), cipher.final()]));
  },
  unwrap(keyEncryptionKey, wrapped) {
    // OpenSSL returns empty output for empty input instead of failing.
    if (wrapped.length < SHORTEST_WRAPPED_BYTES) return null;
    try {
      const decipher = createDecipheriv(WRAPPING, keyEncryptionKey, INITIAL);
      return Uint8Array.from(Buffer.concat([decipher.update(wrapped), decipher.final()]));
    } catch {
      return null; // OpenSSL throws for a wrong key, tampering, or an invalid length.
    }
  },
};
