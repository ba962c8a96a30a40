/**
 * Reads every file that users write, with a size limit, and reports errors with a position and a
 * fix.
 */

import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { quoted, shownPath } from '../../platform/command-line.ts';
import { ConfigError, configError } from '../config-error.ts';
import { homeProblem } from '../path.ts';
import { decodeText, describeOddCharacter, oddCharacters } from './decode.ts';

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
  readonly bytes: Buffer;
  /** The file's mode, as for chmod. */
  readonly mode: number;
}

const MEBIBYTE = 1024 * 1024;
/** Enough for 2,500 robots, with 100 bytes each. */
export const MAX_SETTINGS_BYTES = 256 * 1024;
/** A system's bundle of all public CAs has about 250 KB. */
export const MAX_CERTIFICATES_BYTES = 4 * MEBIBYTE;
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
function bytesUpTo(descriptor: number, maxBytes: number): Buffer | null {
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

/** Parses a short pasted text. If that fails, any invisible character is reported as the cause. */
export function parsePastedText<T>(
  bytes: Uint8Array,
  where: string,
  parse: (text: string) => T,
): T {
  const text = decodeText(bytes);
  try {
    return parse(text);
  } catch (error) {
    const [odd] = oddCharacters(text);
    throw odd === undefined ? error : oddCharacterError(where, text, odd);
  }
}

/** Decodes a file in which every character matters. Throws a ConfigError that locates invalid bytes. */
export function textOf(bytes: Uint8Array, where: string): string {
  const text = decodeText(bytes);
  const lost = text.search(/[\0\uFFFD]/);
  if (lost >= 0) throw oddCharacterError(where, text, lost);
  return text;
}

/** It does not quote the text, which may be a password. */
function oddCharacterError(where: string, text: string, index: number): ConfigError {
  const before = text.slice(0, index).split('\n');
  const [line, column] = [before.length, before.at(-1)!.length + 1];
  const [what, mend] = describeOddCharacter(text[index]!);
  return new ConfigError(where, [
    { where: `${where}:${line}:${column}`, line, column, path: '', what, mend },
  ]);
}
