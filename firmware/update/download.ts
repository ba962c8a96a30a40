/**
 * Decides which ranges of which files a member requests, and when. The receiver drives the
 * transfer, so a slow one is never flooded and an interrupted one resumes where it stopped.
 *
 * At most one window of bytes is in flight, and each file is received in order. A lost chunk shows
 * as a timeout, after which all outstanding ranges are requested again. Pure: time is an argument.
 */

import { CHUNK_BYTES, type Range, WINDOW_BYTES } from './chunk.ts';

interface DownloadFile {
  readonly sha256: string;
  readonly bytes: number;
  /** Bytes already on disk. */
  readonly have: number;
}

interface FileProgress {
  readonly sha256: string;
  readonly bytes: number;
  have: number;
  asked: number;
}

export interface DownloadOptions {
  /** Rate limit, which leaves bandwidth for the member's radio. */
  readonly bytesPerSecond: number;
}

const DEFAULT_DOWNLOAD_OPTIONS: DownloadOptions = { bytesPerSecond: 512 * 1024 };

const MAX_RANGES = 64;
/** A request with this many ranges is smaller than a member's state. */
const MIN_RANGES = 8;
/** Time without a chunk before all outstanding ranges are requested again. Doubles each time. */
const INITIAL_TIMEOUT_MS = 2000;
const MAX_TIMEOUT_MS = 15_000;

export class Download {
  private readonly files = new Map<string, FileProgress>();
  private readonly bytesPerMs: number;
  private heardMs: number;
  private timeoutMs = INITIAL_TIMEOUT_MS;
  private nextAskMs: number;
  private maxRanges = MAX_RANGES;

  constructor(files: readonly DownloadFile[], nowMs: number, options = DEFAULT_DOWNLOAD_OPTIONS) {
    for (const { sha256, bytes, have } of files) {
      this.files.set(sha256, { sha256, bytes, have, asked: have });
    }
    this.bytesPerMs = options.bytesPerSecond / 1000;
    this.heardMs = nowMs;
    this.nextAskMs = nowMs;
  }

  get isDone(): boolean {
    for (const { have, bytes } of this.files.values()) if (have < bytes) return false;
    return true;
  }

  /** Bytes received, summed over all files. */
  get haveBytes(): number {
    let sum = 0;
    for (const { have } of this.files.values()) sum += have;
    return sum;
  }

  /** The next request, or null if none is due. */
  nextRequest(nowMs: number): { readonly anew: boolean; readonly ranges: readonly Range[] } | null {
    const anew = this.inFlightBytes() > 0 && nowMs - this.heardMs >= this.timeoutMs;
    if (anew) {
      for (const file of this.files.values()) file.asked = file.have;
      this.timeoutMs = Math.min(this.timeoutMs * 2, MAX_TIMEOUT_MS);
      this.heardMs = nowMs;
      // The request itself may have exceeded the broker's packet size limit.
      this.maxRanges = Math.max(MIN_RANGES, this.maxRanges / 2);
    }
    const open = this.inFlightBytes();
    if (nowMs < this.nextAskMs || open > WINDOW_BYTES / 2) return null;
    if (open === 0) this.heardMs = Math.max(this.heardMs, nowMs);
    const ranges = this.nextRanges(WINDOW_BYTES - open);
    if (ranges.length === 0) return null;
    const bytes = ranges.reduce((sum, range) => sum + range.bytes, 0);
    this.nextAskMs = nowMs + bytes / this.bytesPerMs;
    return { anew, ranges };
  }

  /** Whether a chunk is the next one of its file. */
  expects(sha256: string, offset: number, length: number): boolean {
    const file = this.files.get(sha256);
    return file !== undefined && offset === file.have && offset + length <= file.bytes;
  }

  /** Records that an expected chunk has been written to disk. */
  recordChunk(sha256: string, length: number, nowMs: number): void {
    const file = this.files.get(sha256);
    if (file === undefined) return;
    file.have += length;
    file.asked = Math.max(file.asked, file.have);
    this.heardMs = nowMs;
    this.timeoutMs = INITIAL_TIMEOUT_MS;
  }

  isWhole(sha256: string): boolean {
    const file = this.files.get(sha256);
    return file !== undefined && file.have === file.bytes;
  }

  /** Restarts a file whose content failed verification. */
  restart(sha256: string): void {
    const file = this.files.get(sha256);
    if (file !== undefined) {
      file.have = 0;
      file.asked = 0;
    }
  }

  private inFlightBytes(): number {
    let sum = 0;
    for (const { have, asked } of this.files.values()) sum += asked - have;
    return sum;
  }

  private nextRanges(room: number): Range[] {
    const ranges: Range[] = [];
    let left = room;
    for (const file of this.files.values()) {
      if (left <= 0 || ranges.length === this.maxRanges) break;
      const missing = file.bytes - file.asked;
      if (missing <= 0) continue;
      // Request whole chunks, except at the end of a file.
      const bytes = missing <= left ? missing : left - (left % CHUNK_BYTES);
      if (bytes === 0) break;
      ranges.push({ sha256: file.sha256, offset: file.asked, bytes });
      file.asked += bytes;
      left -= bytes;
    }
    return ranges;
  }
}
