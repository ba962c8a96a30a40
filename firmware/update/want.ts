/** The `want` message: a member requests byte ranges of files, identified by hash. */

import { CHUNK_BYTES } from './chunk.ts';

export interface Range {
  readonly sha256: string;
  readonly offset: number;
  readonly bytes: number;
}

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
