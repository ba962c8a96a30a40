/** Streams, parses and validates the lines of a trace, which may be larger than memory. */
import { createReadStream } from 'node:fs';
import { isObject } from '../../src/common/json.ts';
import type { TraceRecord } from '../../src/runtime/trace.ts';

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
  // Decoded leniently, because a truncated line may end within a character.
  if (restBytes > 0)
    yield { number: number + 1, text: Buffer.concat(rest).toString(), ended: false };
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

/** An error in a trace that prevents its replay: the location, the problem and a fix. */
export class TraceError extends Error {
  override readonly name = 'TraceError';
  /** Counted from 1; null where the trace as a whole is meant. */
  readonly line: number | null;

  constructor(line: number | null, what: string, fix: string) {
    super(`${what}; ${fix}`);
    this.line = line;
  }
}

/** A record with its line number. */
export interface Line {
  readonly number: number;
  readonly record: TraceRecord;
}

const VERSION = 1;

/** Throws TraceError if the text is not a trace record. */
export function readLine(text: string, number: number): Line {
  const value = parsed(text, number);
  if (!isObject(value))
    throw new TraceError(
      number,
      `not a trace record: ${shown(text)}`,
      'use a file recorded with --trace, or remove this line',
    );
  if (typeof value.v === 'number' && value.v !== VERSION)
    throw new TraceError(
      number,
      `unsupported trace version ${value.v} (expected version ${VERSION})`,
      'replay it with the version of Roost that recorded it',
    );
  for (const [field, type] of FIELDS)
    if (typeof value[field] !== type)
      throw new TraceError(
        number,
        `not a trace record: '${field}' ${value[field] === undefined ? 'is missing' : `must be a ${type}`}`,
        'use a file recorded with --trace, or remove this line',
      );
  return { number, record: value as unknown as TraceRecord };
}

const FIELDS = [
  ['v', 'number'],
  ['t', 'number'],
  ['mono', 'number'],
  ['from', 'string'],
  ['boot', 'number'],
  ['seq', 'number'],
  ['event', 'string'],
] as const;

function parsed(text: string, number: number): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new TraceError(
      number,
      `invalid JSON: ${shown(text)}`,
      `the line may be truncated or corrupted, so replay only the lines before it (head -n ${number - 1})`,
    );
  }
}

const SHOWN_CHARACTERS = 60;

/** The start of a text, without terminal control characters. */
function shown(text: string): string {
  if (text === '') return 'empty line';
  const printable = text.replaceAll(/[^\x20-\x7e]/g, '?');
  return printable.length > SHOWN_CHARACTERS
    ? `${printable.slice(0, SHOWN_CHARACTERS)}...`
    : printable;
}
