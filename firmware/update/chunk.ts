/**
 * A chunk of a file sent to a member. Each chunk is signed separately, so a forged or damaged one
 * is dropped on arrival and cannot spoil the rest of a large file.
 *
 * ```
 *   0    order id             8 bytes
 *   8    SHA-256 of the file  32 bytes
 *   40   offset in the file   4 bytes, big-endian
 *   44   signature            64 bytes, over all other fields
 *   108  data                 1 to 32768 bytes
 * ```
 */

import type { KeyObject } from 'node:crypto';
import { SIGNATURE_BYTES, signMessage, verifySignature } from './signature.ts';

export const CHUNK_BYTES = 32 * 1024;
const HEAD_BYTES = 8 + 32 + 4;
const DATA_AT = HEAD_BYTES + SIGNATURE_BYTES;
export const CHUNK_OVERHEAD_BYTES: number = DATA_AT;

interface Chunk {
  /** Order id, in hexadecimal. */
  readonly order: string;
  readonly sha256: string;
  readonly offset: number;
  readonly data: Uint8Array;
}

export function sealChunk({ order, sha256, offset, data }: Chunk, key: KeyObject): Buffer {
  const head = Buffer.alloc(HEAD_BYTES);
  head.write(order, 0, 'hex');
  head.write(sha256, 8, 'hex');
  head.writeUInt32BE(offset, 40);
  return Buffer.concat([head, signMessage('chunk', Buffer.concat([head, data]), key), data]);
}

/** Decodes a payload without verifying its signature. Returns null if the length is invalid. */
export function parseChunk(payload: Uint8Array): Chunk | null {
  if (payload.length <= DATA_AT || payload.length > DATA_AT + CHUNK_BYTES) return null;
  const bytes = Buffer.from(payload.buffer, payload.byteOffset, payload.length);
  return {
    order: bytes.toString('hex', 0, 8),
    sha256: bytes.toString('hex', 8, 40),
    offset: bytes.readUInt32BE(40),
    data: bytes.subarray(DATA_AT),
  };
}

/** `payload` must have been accepted by `parseChunk`. */
export function isChunkSigned(payload: Uint8Array, key: KeyObject): boolean {
  const head = payload.subarray(0, HEAD_BYTES);
  const signature = payload.subarray(HEAD_BYTES, DATA_AT);
  return verifySignature('chunk', Buffer.concat([head, payload.subarray(DATA_AT)]), signature, key);
}

export interface Range {
  readonly sha256: string;
  readonly offset: number;
  readonly bytes: number;
}

/** The `want` message, with which a member requests byte ranges of files, identified by hash. */
interface Want {
  /** Order id. */
  readonly order: string;
  /** Cancels all earlier requests. */
  readonly anew: boolean;
  readonly ranges: readonly Range[];
}

/** The maximum number of bytes in flight to a member. */
export const WINDOW_BYTES = 8 * CHUNK_BYTES;
const MAX_RANGES = 256;
const MAX_WANT_BYTES = 64 * 1024;

export function wantText({ order, anew, ranges }: Want): string {
  const files = ranges.map(({ sha256, offset, bytes }) => [sha256, offset, bytes]);
  return JSON.stringify({ v: 1, order, anew, files });
}

/** Returns null for a malformed payload. The message is unsigned, so it may contain anything. */
export function readWant(payload: Uint8Array): Want | null {
  if (payload.length > MAX_WANT_BYTES) return null;
  try {
    const { v, order, anew, files } = JSON.parse(Buffer.from(payload).toString('utf8'));
    if (v !== 1 || typeof order !== 'string' || !Array.isArray(files)) return null;
    if (files.length > MAX_RANGES) return null;
    const ranges = files.map(([sha256, offset, bytes]) => ({ sha256, offset, bytes }));
    const isValid = ranges.every(
      ({ sha256, offset, bytes }) =>
        typeof sha256 === 'string' && isCount(offset) && isCount(bytes) && bytes <= WINDOW_BYTES,
    );
    return isValid ? { order, anew: anew === true, ranges } : null;
  } catch {
    return null;
  }
}

function isCount(value: unknown): boolean {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}
