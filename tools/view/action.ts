/** `roost view TRACE...`: writes a page that shows recorded traces in the viewer. */

import { readdirSync, statSync, writeFileSync } from 'node:fs';
import { basename, join, relative, resolve } from 'node:path';
import { InvalidArgumentError } from 'commander';
import { linesOf, readLine, TraceError } from '../../sim/replay/index.ts';
import { isVirtual, renderTrace, TraceReader } from '../../sim/report/index.ts';
import { parseTime } from '../../src/common/duration.ts';
import { plural } from '../../src/common/format.ts';
import type { TraceRecord } from '../../src/runtime/trace.ts';
import { EXIT, ExitError, usageError } from '../cli/errors.ts';
import { say, warn } from '../cli/say.ts';
import { parseSince } from '../logs/since.ts';

interface Options {
  readonly traces: readonly string[];
  readonly at?: string;
  readonly out?: string;
}

const FROM_TRACE = 'use a file from --trace, or export a range with events from the monitor';

export async function run({ traces, at, out }: Options): Promise<void> {
  const files = [...new Set(traces.flatMap(filesIn))];
  const page = out ?? relative('.', `${resolve(traces[0]!)}.html`);
  if (files.some((file) => resolve(file) === resolve(page)))
    throw usageError(`--out ${page} would overwrite a trace; choose another file`);
  const first = await firstRecordOf(files);
  const atMs = at === undefined ? null : momentOf(at, first);
  const reader = new TraceReader(atMs);
  const notes: string[] = [];
  for (const file of files) {
    const skipped: number[] = [];
    reader.beginFile();
    for await (const record of recordsOf(file, skipped)) reader.add(record);
    if (skipped.length > 0)
      notes.push(
        `skipped ${plural(skipped.length, 'damaged line')} of ${file}, beginning with line ${skipped[0]}`,
      );
  }
  const { input, extent, clockNote } = reader.end();
  if (atMs !== null && (atMs < extent.fromMs - MINUTE_MS || atMs > extent.toMs + MINUTE_MS))
    throw usageError(`--at ${at} is outside the trace; use a time from ${extent.text}`);
  if (clockNote !== null) notes.push(clockNote);
  for (const note of notes) warn(note);
  writeFileSync(page, renderTrace(input, traces.map((path) => basename(path)).join(', '), notes));
  say(`wrote ${page}; open it in a browser`);
}

function filesIn(path: string): string[] {
  const stats = statSync(path);
  if (stats.isFile()) return [path];
  if (!stats.isDirectory())
    throw usageError(`${path} is not a regular file; save the trace to a file first`);
  const names = readdirSync(path).filter((name) => name.endsWith('.ndjson'));
  return names.sort().map((name) => join(path, name));
}

/** A power cut damages lines, so a file is refused only if it begins with two of them. */
async function* recordsOf(file: string, skipped: number[] = []): AsyncGenerator<TraceRecord> {
  try {
    for await (const { text, number } of linesOf(file)) {
      try {
        yield readLine(text, number).record;
      } catch (error) {
        if (!(error instanceof TraceError)) throw error;
        if (skipped.push(number) === 2 && number === 2)
          throw new TraceError(1, 'not a trace that this release can read', FROM_TRACE);
      }
    }
  } catch (error) {
    if (!(error instanceof TraceError)) throw error;
    throw new ExitError(`${file}:${error.line}: ${error.message}`, EXIT.config, { cause: error });
  }
}

async function firstRecordOf(files: readonly string[]): Promise<TraceRecord> {
  const firsts: TraceRecord[] = [];
  for (const file of files)
    for await (const record of recordsOf(file)) {
      firsts.push(record);
      break;
    }
  const [first] = firsts.sort((a, b) => a.t - b.t);
  if (!first)
    throw new ExitError(
      `no records found in ${files.join(', ') || 'the directory'}; ${FROM_TRACE}`,
      EXIT.config,
    );
  if (firsts.length > 1 && isVirtual(first))
    throw usageError('a simulated trace is a whole run; specify only one file');
  return first;
}

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;

function momentOf(at: string, first: TraceRecord): number {
  const sinceStartMs = at.includes(':') ? null : parseTime(at);
  if (sinceStartMs !== null) return sinceStartMs + (isVirtual(first) ? 0 : first.t);
  // A time of day without a date means its first occurrence in the trace.
  const latestMs = first.t + DAY_MS - MINUTE_MS;
  try {
    if (!isVirtual(first))
      return parseSince(at, /^[\d:.]+$/.test(at) ? latestMs : Math.max(Date.now(), latestMs));
  } catch (error) {
    if (!(error instanceof InvalidArgumentError)) throw error;
  }
  const clock = isVirtual(first) ? '' : ', or a time such as 14:05 or "2026-03-04 14:05"';
  throw usageError(
    `--at ${at} is not a moment of this trace; use the time since its start, such as 90s or 2h30m${clock}`,
  );
}
