/**
 * Which pieces of which files a member asks for, and when: the receiver drives, so a slow one is never flooded, and
 * whoever comes back after a break goes on where it was.
 *
 * A window of bytes is on its way at any time. Each file grows from its beginning to its end; a piece that is lost is
 * noticed because nothing comes any more, and all that is open is then asked for anew. Pure: the time is an argument.
 */

import { CHUNK_BYTES } from './chunk.ts';
import { type Range, WINDOW_BYTES } from './want.ts';

export interface IntakeFile {
  readonly sha256: string;
  readonly bytes: number;
  /** How much of it is there already. */
  readonly have: number;
}

interface Growing {
  readonly sha256: string;
  readonly bytes: number;
  have: number;
  asked: number;
}

export interface IntakeOptions {
  /** Not more than this in a second, so that the radio beside it has room. */
  readonly bytesPerSecond: number;
}

export const USUAL_INTAKE: IntakeOptions = { bytesPerSecond: 512 * 1024 };

const MOST_RANGES = 64;
/** Without a piece for so long, all is asked for anew; longer and longer while nobody answers. */
const FIRST_PATIENCE_MS = 2000;
const LONGEST_PATIENCE_MS = 15_000;

export class Intake {
  private readonly files = new Map<string, Growing>();
  private readonly bytesPerMs: number;
  private heardMs: number;
  private patienceMs = FIRST_PATIENCE_MS;
  private nextAskMs: number;

  constructor(files: readonly IntakeFile[], nowMs: number, options = USUAL_INTAKE) {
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

  /** Of all files together. */
  get haveBytes(): number {
    let sum = 0;
    for (const { have } of this.files.values()) sum += have;
    return sum;
  }

  /** Since when nothing that was asked for has come, as long as something is missing. */
  get silentSinceMs(): number {
    return this.heardMs;
  }

  /** What to ask for now, or null. */
  ask(nowMs: number): { readonly anew: boolean; readonly ranges: readonly Range[] } | null {
    const anew = this.openBytes() > 0 && nowMs - this.heardMs >= this.patienceMs;
    if (anew) {
      for (const file of this.files.values()) file.asked = file.have;
      this.patienceMs = Math.min(this.patienceMs * 2, LONGEST_PATIENCE_MS);
      this.heardMs = nowMs;
    }
    const open = this.openBytes();
    if (nowMs < this.nextAskMs || open > WINDOW_BYTES / 2) return null;
    if (open === 0) this.heardMs = Math.max(this.heardMs, nowMs);
    const ranges = this.nextRanges(WINDOW_BYTES - open);
    if (ranges.length === 0) return null;
    const bytes = ranges.reduce((sum, range) => sum + range.bytes, 0);
    this.nextAskMs = nowMs + bytes / this.bytesPerMs;
    return { anew, ranges };
  }

  /** Whether a piece is the next one of its file. */
  expects(sha256: string, offset: number, length: number): boolean {
    const file = this.files.get(sha256);
    return file !== undefined && offset === file.have && offset + length <= file.bytes;
  }

  /** A piece that was expected is on the disk. */
  took(sha256: string, length: number, nowMs: number): void {
    const file = this.files.get(sha256);
    if (file === undefined) return;
    file.have += length;
    file.asked = Math.max(file.asked, file.have);
    this.heardMs = nowMs;
    this.patienceMs = FIRST_PATIENCE_MS;
  }

  isWhole(sha256: string): boolean {
    const file = this.files.get(sha256);
    return file !== undefined && file.have === file.bytes;
  }

  /** What was there turned out to be wrong: the file begins anew. */
  restart(sha256: string): void {
    const file = this.files.get(sha256);
    if (file !== undefined) {
      file.have = 0;
      file.asked = 0;
    }
  }

  private openBytes(): number {
    let sum = 0;
    for (const { have, asked } of this.files.values()) sum += asked - have;
    return sum;
  }

  private nextRanges(room: number): Range[] {
    const ranges: Range[] = [];
    let left = room;
    for (const file of this.files.values()) {
      if (left <= 0 || ranges.length === MOST_RANGES) break;
      const missing = file.bytes - file.asked;
      if (missing <= 0) continue;
      // Whole pieces, but for the end of a file.
      const bytes = missing <= left ? missing : left - (left % CHUNK_BYTES);
      if (bytes === 0) break;
      ranges.push({ sha256: file.sha256, offset: file.asked, bytes });
      file.asked += bytes;
      left -= bytes;
    }
    return ranges;
  }
}
