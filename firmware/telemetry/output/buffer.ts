/** Keeps the newest output of a member's program, in memory only. */

import { randomBytes } from 'node:crypto';
import { stripVTControlCharacters } from 'node:util';
import type { Clock } from '../../../src/runtime/ports.ts';
import type { OutputKind } from '../../../src/runtime/software.ts';

/** A reader's position. Line numbers restart with each buffer, which `stream` identifies. */
export interface OutputCursor {
  readonly stream: string;
  readonly after: number;
}

export interface OutputPage extends OutputCursor {
  readonly lines: readonly NumberedLine[];
  /** The number of the newest line. */
  readonly last: number;
}

interface NumberedLine {
  readonly number: number;
  /** An age needs no correct clock on the board. */
  readonly ageMs: number;
  readonly kind: OutputKind;
  readonly text: string;
}

interface KeptLine extends Omit<NumberedLine, 'ageMs'> {
  readonly atMs: number;
}

/** For prints, and again for the other lines, so that prints cannot push a traceback out. */
export const LIMITS = { lines: 500, characters: 64 * 1024 } as const;
const MAX_LINE_CHARACTERS = 4000;

export class OutputBuffer {
  private readonly clock: Clock;
  private readonly stream = randomBytes(4).toString('hex');
  private readonly prints = { lines: [] as KeptLine[], characters: 0 };
  private readonly others = { lines: [] as KeptLine[], characters: 0 };
  private count = 0;

  constructor(clock: Clock) {
    this.clock = clock;
  }

  /** Keeps a line as a terminal would show it, but without colors. */
  add(written: string, kind: OutputKind): void {
    const line = stripVTControlCharacters(written.slice(written.lastIndexOf('\r') + 1));
    const kept = kind === 'print' ? this.prints : this.others;
    const text =
      line.length > MAX_LINE_CHARACTERS ? `${line.slice(0, MAX_LINE_CHARACTERS)}...` : line;
    this.count += 1;
    kept.lines.push({ number: this.count, atMs: this.clock.nowMs(), kind, text });
    kept.characters += text.length;
    while (kept.lines.length > LIMITS.lines || kept.characters > LIMITS.characters)
      kept.characters -= kept.lines.shift()!.text.length;
  }

  /** The lines after the cursor, up to a total size, but at least one. */
  read(cursor: OutputCursor, maxBytes: number): OutputPage {
    const { stream, prints, others, clock } = this;
    const from = cursor.stream === stream ? cursor.after : 0;
    const unread = [...prints.lines, ...others.lines].filter(({ number }) => number > from);
    const lines: NumberedLine[] = [];
    let bytes = 0;
    for (const { atMs, ...kept } of unread.sort((a, b) => a.number - b.number)) {
      const line = { ...kept, ageMs: Math.round(clock.nowMs() - atMs) };
      bytes += Buffer.byteLength(JSON.stringify(line));
      if (bytes > maxBytes && lines.length > 0) break;
      lines.push(line);
    }
    return { stream, after: lines.at(-1)?.number ?? from, last: this.count, lines };
  }
}
