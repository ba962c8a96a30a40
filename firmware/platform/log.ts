/**
 * Messages for people, on stderr: short lines on a terminal, words with their level in the journal of systemd, JSON
 * everywhere else.
 *
 * Lines are written before the call returns, and without worker threads: the last words
 * before a crash are the ones that matter, and a board has little memory.
 */

import { writeSync } from 'node:fs';
import { plainLines } from '../../src/runtime/plain-text.ts';
import { journalText, writesToJournal } from './journal.ts';

/** What the rest of the firmware asks of a log. */
export interface Log {
  debug(message: string): void;
  info(message: string): void;
  warn(message: string): void;
  error(message: string): void;
}

/** From the least to the gravest; no message is of the first or of the last. */
export const LOG_LEVELS = ['trace', 'debug', 'info', 'warn', 'error', 'silent'] as const;
export type LogLevel = (typeof LOG_LEVELS)[number];

export interface LogOptions {
  /** Stands on every line. */
  readonly member?: string;
  /** What is less grave is not written; 'info' unless given. */
  readonly level?: LogLevel;
  /** Short lines for people, or JSON; by default what suits stderr. */
  readonly pretty?: boolean;
  /** Lines for the journal of systemd; by default when stderr goes there. */
  readonly journal?: boolean;
  /** stderr unless given. */
  readonly write?: (line: string) => void;
}

type Form = (level: LogLevel, member: string | undefined, message: string) => string;

export function createLog(options: LogOptions = {}): Log {
  const { member, level: least = 'info', write = writeToStderr } = options;
  const pretty = options.pretty ?? process.stderr.isTTY === true;
  const journal = options.journal ?? (options.pretty === undefined && writesToJournal());
  const form: Form = journal ? journalLine : pretty ? prettyLine : jsonLine;
  const at = (level: LogLevel) =>
    LOG_LEVELS.indexOf(level) < LOG_LEVELS.indexOf(least)
      ? () => {}
      : (message: string) => write(form(level, member, message));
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

/** `<4>the disk is full`: time and unit are the journal's. */
const journalLine: Form = (level, _member, message) => journalText(level, oneMessage(message));

/** What others said may be in it: no line of it looks like another message, and none does things to a terminal. */
function oneMessage(message: string): string {
  return plainLines(message.trimEnd()).replaceAll('\n', '\n    ');
}

function writeToStderr(line: string): void {
  try {
    writeSync(2, line);
  } catch {
    // Nobody reads it, or a pipe is full: no reason for a robot to stop.
  }
}
