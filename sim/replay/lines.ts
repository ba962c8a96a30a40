/** Streams the lines of a trace, which may be larger than memory. */
import { createReadStream } from 'node:fs';
import { TraceError } from './trace-error.ts';

export interface TextLine {
  readonly number: number;
  readonly text: string;
  /** False for a last line without a line break, which may be truncated. */
  readonly ended: boolean;
}

/** Far longer than any record. */
const MAX_LINE_BYTES = 16 * 1024 * 1024;
const LINE_END = 0x0a;
const FROM_TRACE = 'use a file recorded with --trace';

/**
 * Skips trailing empty lines. Throws TraceError for a file that has no line breaks or is not text,
 * and the system's error if it cannot be read.
 */
export async function* linesOf(path: string): AsyncGenerator<TextLine> {
  /** The first of a run of empty lines, held back until it is known not to be trailing. */
  let empty: TextLine | null = null;
  for await (const line of allLinesOf(path)) {
    if (line.text.trim() === '') {
      empty ??= line;
      continue;
    }
    if (empty !== null) yield empty;
    empty = null;
    yield line;
  }
}

async function* allLinesOf(path: string): AsyncGenerator<TextLine> {
  let number = 0;
  let rest: Buffer[] = [];
  let restBytes = 0;
  for await (const chunk of createReadStream(path) as AsyncIterable<Buffer>) {
    let start = 0;
    for (let end = chunk.indexOf(LINE_END); end >= 0; end = chunk.indexOf(LINE_END, start)) {
      number += 1;
      const part = chunk.subarray(start, end);
      yield {
        number,
        text: textOf(rest.length > 0 ? [...rest, part] : [part], number),
        ended: true,
      };
      [rest, restBytes, start] = [[], 0, end + 1];
    }
    rest.push(chunk.subarray(start));
    restBytes += chunk.length - start;
    if (restBytes > MAX_LINE_BYTES)
      throw new TraceError(number + 1, 'line is too long to be a trace record', FROM_TRACE);
  }
  if (restBytes > 0) yield { number: number + 1, text: lastOf(rest), ended: false };
}

/** Decodes leniently, because a truncated line may end within a character. */
function lastOf(parts: readonly Buffer[]): string {
  return Buffer.concat(parts).toString('utf8');
}

const UTF8 = new TextDecoder('utf-8', { fatal: true });

function textOf(parts: readonly Buffer[], number: number): string {
  try {
    return UTF8.decode(parts.length === 1 ? parts[0] : Buffer.concat(parts));
  } catch {
    throw new TraceError(
      number,
      'invalid UTF-8 (the encoding may have changed when the file was copied)',
      'use the original file recorded with --trace',
    );
  }
}
