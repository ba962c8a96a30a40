/**
 * Reads every file that users write, with a size limit, and reports errors with a position and a
 * fix.
 */

import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { quoted } from '../../platform/shell-word.ts';
import { ConfigError, configError } from '../config-error.ts';
import { homeProblem } from '../path.ts';
import { shownPath } from '../shown-path.ts';
import {
  cleanText,
  describeOddCharacter,
  faultAt,
  oddCharacters,
  type TextFault,
} from './clean-text.ts';

/** How messages describe a file that is missing or is a folder. */
export interface FileHints {
  /** The file's name in a sentence: `the key`. */
  readonly what: string;
  /** The fix if the file does not exist. */
  readonly missing: string;
  /** The fix if the path is a folder. */
  readonly folder: string;
}

/** The `what` of a file that is not a secret. */
export const PLAIN = 'the file';

interface FileContent {
  readonly bytes: Uint8Array;
  /** The file's mode, as for chmod. */
  readonly mode: number;
}

const MEBIBYTE = 1024 * 1024;
/** A swarm file that lists two thousand robots needs a tenth of this. */
export const MAX_SETTINGS_BYTES = 4 * MEBIBYTE;
export const MAX_SECRET_BYTES = 64 * 1024;

/** Reads a file, or the standard input (0). `where` names it in messages. Throws ConfigError. */
export function readBytes(
  path: string | 0,
  maxBytes: number,
  { what, missing, folder }: FileHints,
  where = path === 0 ? 'stdin' : shownPath(path),
): FileContent {
  let descriptor: number | null = null;
  try {
    descriptor = path === 0 ? 0 : openSync(path, 'r');
    const { mode, size } = fstatSync(descriptor);
    const bytes = size > maxBytes ? null : bytesUpTo(descriptor, maxBytes);
    if (bytes !== null) return { bytes, mode };
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT')
      throw configError(where, `${bare(what)} not found`, pathMistake(String(path)) ?? missing);
    if (code === 'EISDIR')
      throw configError(where, 'expected a file, but found a directory', folder);
    if (code === 'EACCES') {
      const name = quoted(where);
      const own = `chmod u+r ${name}`;
      const fix = what === PLAIN ? own : `sudo chown $USER ${name} && chmod 600 ${name}`;
      throw configError(where, `cannot read ${what}: permission denied`, `run: ${fix}`);
    }
    throw configError(where, `cannot read ${what}: ${message}`, 'check the path and the disk');
  } finally {
    if (descriptor) closeSync(descriptor);
  }
  throw configError(
    where,
    `the file exceeds the size limit of ${sizeText(maxBytes)}`,
    'check that you specified the right file',
  );
}

/** Explains a path that is not what it looks like, or returns null. */
function pathMistake(path: string): string | null {
  const home = /(?:^|\/)((?:~|\$HOME|\$\{HOME\})\/.*)/.exec(path)?.[1];
  if (home !== undefined) return homeProblem(home);
  const [odd] = oddCharacters(path);
  if (odd !== undefined) return describeOddCharacter(path[odd]!).join(' in the path: ');
  return /[\u2018-\u201F\u00AB]/.test(path)
    ? 'replace the typographic quotes in the path with straight quotes'
    : null;
}

function bare(what: string): string {
  return what.replace(/^the /, '');
}

function sizeText(bytes: number): string {
  return bytes < MEBIBYTE ? `${bytes / 1024} KB` : `${bytes / MEBIBYTE} MB`;
}

/** Null if there are more bytes than the limit. A pipe's size is unknown until its end. */
function bytesUpTo(descriptor: number, maxBytes: number): Uint8Array | null {
  const chunks: Buffer[] = [];
  let length = 0;
  while (length <= maxBytes) {
    const chunk = Buffer.allocUnsafe(64 * 1024);
    const read = readSync(descriptor, chunk);
    if (read === 0) return Buffer.concat(chunks);
    chunks.push(chunk.subarray(0, read));
    length += read;
  }
  return null;
}

/** The text of a file, with U+FFFD for the letters of an older code page. */
export function readableText(bytes: Uint8Array): string {
  const text = cleanText(bytes);
  return typeof text === 'string' ? text : new TextDecoder().decode(bytes);
}

/**
 * Parses what was read from `where`. Release 0.1.0 took any bytes as UTF-8, which does no harm in a
 * comment, so that reading is tried too. If neither parses, a wrong encoding is reported as the cause.
 */
export function parseBytes<T>(bytes: Uint8Array, where: string, parse: (text: string) => T): T {
  const clean = cleanText(bytes);
  const raw = new TextDecoder().decode(bytes);
  let failure: unknown;
  for (const text of new Set(typeof clean === 'string' ? [clean, raw] : [raw])) {
    try {
      return parse(text);
    } catch (error) {
      failure ??= error;
    }
  }
  throw typeof clean === 'string' ? failure : textError(where, clean);
}

/**
 * Like `parseBytes`, for a short pasted text: an invisible character is also reported as the cause.
 */
export function parsePastedText<T>(
  bytes: Uint8Array,
  where: string,
  parse: (text: string) => T,
): T {
  return parseBytes(bytes, where, (text) => {
    try {
      return parse(text);
    } catch (error) {
      const [odd] = oddCharacters(text);
      if (odd === undefined) throw error;
      throw textError(where, faultAt(text, odd, ...describeOddCharacter(text[odd]!)));
    }
  });
}

/**
 * Decodes a file in which every character matters. Throws a ConfigError that locates invalid bytes.
 */
export function textOf(bytes: Uint8Array, where: string): string {
  const text = cleanText(bytes);
  if (typeof text === 'string') return text;
  throw textError(where, text);
}

function textError(where: string, fault: TextFault): ConfigError {
  const { line, column, what, fix } = fault;
  return new ConfigError(where, [
    { where: `${where}:${line}:${column}`, line, column, path: '', what, mend: fix },
  ]);
}
