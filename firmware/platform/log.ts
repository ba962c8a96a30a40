/**
 * The log on stderr: short lines on a terminal, lines with a priority in the systemd journal, and
 * JSON everywhere else.
 *
 * Lines are written synchronously and without worker threads, because the last lines before a crash
 * matter most and a board has little memory.
 */

import { fstatSync, writeSync } from 'node:fs';
import { plainLines } from '../../src/common/plain-text.ts';
import { attempt } from './errors.ts';

export interface Log {
  debug(message: string): void;
  info(message: string): void;
  warn(message: string): void;
  error(message: string): void;
}

/** In order of severity. `trace` and `silent` are only thresholds: no message has these levels. */
export const LOG_LEVELS = ['trace', 'debug', 'info', 'warn', 'error', 'silent'] as const;
export type LogLevel = (typeof LOG_LEVELS)[number];

interface LogOptions {
  /** The member id to include in every line. */
  readonly member?: string;
  /** The systemd unit is another member's, so the journal needs the id too. */
  readonly sharesUnit?: boolean | undefined;
  /** The minimum level to write. Defaults to `info`. */
  readonly level?: LogLevel;
  /** Short lines instead of JSON. The default depends on whether stderr is a terminal. */
  readonly pretty?: boolean;
  /** The journal format. The default depends on whether stderr goes to the journal. */
  readonly journal?: boolean;
  /** Defaults to stderr. */
  readonly write?: (line: string) => void;
}

type Form = (level: LogLevel, member: string | undefined, message: string) => string;

export function createLog(options: LogOptions = {}): Log {
  const { member, level: minLevel = 'info', write = writeToStderr } = options;
  const pretty = options.pretty ?? process.stderr.isTTY === true;
  const journal = options.journal ?? (options.pretty === undefined && writesToJournal());
  const form: Form = journal ? journalLine : pretty ? prettyLine : jsonLine;
  const prefix = journal && options.sharesUnit ? `${member}: ` : '';
  const at = (level: LogLevel) =>
    LOG_LEVELS.indexOf(level) < LOG_LEVELS.indexOf(minLevel)
      ? () => {}
      : (message: string) => write(form(level, member, prefix + message));
  return { debug: at('debug'), info: at('info'), warn: at('warn'), error: at('error') };
}

const jsonLine: Form = (level, member, msg) =>
  `${JSON.stringify({ level, time: new Date().toISOString(), member, msg })}\n`;

/** `12:03:04.567 r1 warn  the disk is full`: local time. */
const prettyLine: Form = (level, member, message) => {
  const now = new Date();
  const pad = (value: number, digits: number) => String(value).padStart(digits, '0');
  const clock = [now.getHours(), now.getMinutes(), now.getSeconds()].map((n) => pad(n, 2));
  const time = `${clock.join(':')}.${pad(now.getMilliseconds(), 3)}`;
  const who = member === undefined ? [] : [member];
  return `${[time, ...who, level.padEnd(5), oneMessage(message)].join(' ')}\n`;
};

/** `<4>the disk is full`: the journal adds time and unit. */
const journalLine: Form = (level, _member, message) => journalText(level, oneMessage(message));

/** A message may contain remote input, which must not forge log lines or control the terminal. */
function oneMessage(message: string): string {
  return plainLines(message.trimEnd()).replaceAll('\n', '\n    ');
}

/** A closed or full pipe must not stop a robot. */
function writeToStderr(line: string): void {
  attempt(() => writeSync(2, line));
}

/** The syslog priority of each level. With it, `journalctl -p err` shows only errors. */
const PRIORITIES: Readonly<Record<string, number>> = {
  error: 3,
  warn: 4,
  info: 6,
  debug: 7,
  trace: 7,
};

/**
 * Whether stderr goes to the journal. systemd names its stream as `DEVICE:INODE`. The stream is
 * compared because a child with a redirected stderr still inherits the variable.
 */
export function writesToJournal(
  stream: string | undefined = process.env.JOURNAL_STREAM,
  stat: (descriptor: number) => { dev: number; ino: number } = fstatSync,
): boolean {
  if (stream === undefined) return false;
  // This fails if stderr is closed.
  const found = attempt(() => stat(2));
  return found !== null && stream === `${found.dev}:${found.ino}`;
}

/** Prefixes every line with the priority of the log level. The result ends with a line feed. */
export function journalText(level: string, text: string): string {
  const mark = `<${PRIORITIES[level] ?? PRIORITIES.info}>`;
  return `${text
    .trimEnd()
    .split('\n')
    .map((line) => `${mark}${line}\n`)
    .join('')}`;
}
