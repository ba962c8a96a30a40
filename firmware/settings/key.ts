/**
 * Loads and writes keys. A key comes from a file or an environment variable, in one of two forms.
 *
 * The plain form is the 32 bytes of a swarm's first key. The other form is a key file
 * (key-text.ts), which `roost join` creates for a member and `roost rotate` for the administrator.
 * Either form lets its holder impersonate any member, so a file that other users can access is
 * refused.
 */

import { isUtf8 } from 'node:buffer';
import { randomBytes } from 'node:crypto';
import {
  closeSync,
  existsSync,
  fsyncSync,
  openSync,
  readdirSync,
  statSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { KEY_BYTES, namespaceOf, ringOfOne, sendingKey } from '../../src/wire/keyring.ts';
import { quoted, shownPath } from '../platform/command-line.ts';
import { nodeCrypto } from '../platform/crypto.ts';
import { attempt } from '../platform/errors.ts';
import { flushFolder } from '../store/disk.ts';
import { configError } from './config-error.ts';
import { KEY_TEXT_START, type KeyFile, parseKeyFile } from './key-text.ts';
import { boardOf, type KeyConfig, type SwarmConfig } from './swarm-config.ts';
import { decodeText, oddCharacters } from './text/decode.ts';
import { type FileHints, MAX_SECRET_BYTES, readBytes } from './text/read-file.ts';

const HEX = /^[0-9a-f]{64}$/i;
/** 32 bytes in base64 or its variant for URLs, with or without the padding. */
const BASE64 = /^[A-Za-z0-9+/_-]{42}[AEIMQUYcgkosw048]=?$/;
/** Replaces `%id` in the key's path for a process that is not a member. */
export const ADMINISTRATOR_ID = 'swarm';

/** The 32 bytes of the swarm's first key, or a key file. */
type KeyMaterial = Uint8Array | KeyFile;

/** The 32 bytes of the current sending key. Throws ConfigError. */
export function loadKey(
  config: { readonly key: KeyConfig },
  env: NodeJS.ProcessEnv = process.env,
): Uint8Array {
  const { material } = loadKeyMaterial(config, env, ADMINISTRATOR_ID);
  return material instanceof Uint8Array ? material : sendingKey(material.ring).key;
}

/** The key in its stored form, and its source for messages. `id` replaces `%id` in its path. */
function loadKeyMaterial(
  config: Pick<SwarmConfig, 'key' | 'hostedPads'>,
  env: NodeJS.ProcessEnv,
  id: string,
): { readonly material: KeyMaterial; readonly where: string } {
  if ('env' in config.key) {
    const where = `environment variable ${config.key.env}`;
    return { material: keyOfVariable(config.key.env, env, where), where };
  }
  const path = ownKeyPath(config, config.key.file, id);
  return { material: keyOfFile(path), where: shownPath(path) };
}

/** The path of a member's key file. */
export function keyPath(file: string, id: string): string {
  return file.replaceAll('%id', id);
}

/** A key file without `%id` belongs to the board's own member, so a hosted pad's lies beside it. */
export function hostedKeyPath(file: string, id: string): string {
  return file.includes('%id') ? keyPath(file, id) : join(dirname(file), `${id}.${basename(file)}`);
}

/** The file that this member reads. A hosted pad without a key of its own uses the swarm's. */
function ownKeyPath(config: Pick<SwarmConfig, 'hostedPads'>, file: string, id: string): string {
  const hosted = hostedKeyPath(file, id);
  return boardOf(config, id) !== id && existsSync(hosted) ? hosted : keyPath(file, id);
}

function keyOfVariable(name: string, env: NodeJS.ProcessEnv, where: string): KeyMaterial {
  const text = withoutWrapping(env[name] ?? '');
  if (text === '') {
    const fix = `set it to the swarm key, or for a new swarm run: export ${name}=$(roost keygen -)`;
    throw configError(where, 'no key is set', fix);
  }
  const fix = 'use 32 bytes in base64 or as 64 hex digits, which is what "roost keygen -" prints';
  return keyInText(text, where, `not a valid key (${text.length} characters)`, fix);
}

function keyOfFile(path: string): KeyMaterial {
  const where = shownPath(path);
  const bytes = readSecret(path, {
    what: 'the key',
    missing: `copy it from another member, or for a new swarm run: roost keygen ${quoted(where)}`,
    folder: 'set key.file to the path of the key file',
  });
  if (bytes.length === KEY_BYTES && (!isTyped(bytes) || isPassphrase(bytes)))
    return usable(Uint8Array.from(bytes), where);
  const fault =
    bytes.length === 0
      ? 'the file is empty'
      : `not a valid key (${bytes.length} bytes, expected 64 hex digits)`;
  const fix = `copy the file from another member again, or for a new swarm delete it and run: roost keygen ${quoted(where)}`;
  return keyInText(secretText(bytes), where, fault, fix);
}

/** `fault` and `fix` make up the error if the text contains no key at all. */
function keyInText(text: string, where: string, fault: string, fix: string): KeyMaterial {
  if (text.startsWith(KEY_TEXT_START)) return requireKeyFile(text, where);
  const encoding = HEX.test(text) ? 'hex' : BASE64.test(text) && 'base64';
  if (encoding) return usable(Uint8Array.from(Buffer.from(text, encoding)), where);
  // The key may be complete, but have something else next to it.
  const key = /(?<![0-9a-f])[0-9a-f]{64}(?![0-9a-f])/i.exec(text);
  if (key === null) throw configError(where, fault, fix);
  const what = `unexpected text ${key.index > 0 ? 'before' : 'after'} the 64 hex digits of the key`;
  throw configError(where, what, 'remove everything except the digits');
}

/** 32 typed characters, which are used as the key's bytes. 32 hex digits are half a key instead. */
export function isPassphrase(bytes: Uint8Array): boolean {
  if (bytes.length !== KEY_BYTES || !isTyped(bytes)) return false;
  return !/^[0-9a-f]+$/i.test(Buffer.from(bytes).toString('latin1').trim());
}

/** The text of a key, a key file or a master key, without what copying has added. */
export function secretText(bytes: Uint8Array): string {
  return withoutWrapping(decodeText(bytes));
}

/** Removes quotes, line breaks and invisible characters. No secret has any, so nothing is lost. */
function withoutWrapping(text: string): string {
  // Only the version that wrote it knows where a later format has spaces.
  if (/^\s*roost-(?:key|master)-(?!1\s)\d+ /.test(text)) return text.trim();
  const joined = text
    .replace(/[\s\p{Cc}\p{Cf}\uFFFD]/gu, '')
    .replace(/^["'`\u2018\u201C](.*)["'`\u2019\u201D]$/, '$1');
  // The spaces between the words of a key file or a master key are put back; the checksum verifies that.
  return joined
    .replace(/^(roost-master-1)(?=[\w-]{43}(?:sum=|$))/, '$1 ')
    .replace(/(?:swarm|zone|member|namespace|kek|readmitted|sending|key|sum)=(?!$)/g, ' $&');
}

/**
 * Random bytes are practically never readable, so readable ones are a typed password. Ignores byte
 * order marks and zeros from editors.
 */
function isTyped(bytes: Uint8Array): boolean {
  const letters = Buffer.from(bytes.filter((byte) => byte !== 0 && byte < 0xfe));
  const isText = isUtf8(letters) && oddCharacters(letters.toString('utf8')).length === 0;
  return isText && letters.length >= KEY_BYTES / 2 - 1;
}

/** Parses a key file that was read from `where`. Throws ConfigError. */
export function requireKeyFile(text: string, where: string): KeyFile {
  const file = parseKeyFile(text);
  if (typeof file !== 'string') return file;
  throw configError(where, `invalid key file: ${file}`, 'create a new one with roost join');
}

/** Reads a file that only its owner may access. Throws ConfigError. */
export function readSecret(
  path: string,
  hints: FileHints,
  maxBytes = MAX_SECRET_BYTES,
): Uint8Array {
  const where = shownPath(path);
  const { bytes, mode } = readBytes(path, maxBytes, hints);
  if (!isExposed(mode)) return bytes;
  const octal = (mode & 0o777).toString(8).padStart(4, '0');
  throw configError(
    where,
    `${hints.what} is accessible to other users (mode ${octal})`,
    `run: ${chmodCommand(path)}`,
  );
}

/** A disk that lost its content reads as zeros. */
function usable(key: Uint8Array, where: string): Uint8Array {
  if (key.some((byte) => byte !== key[0])) return key;
  const what = 'invalid key: all of its bytes are the same';
  throw configError(where, what, 'generate a key with roost keygen');
}

/** A new key in the plain form: 64 hex digits and a line break. */
export function newKeyText(): string {
  return `${randomBytes(KEY_BYTES).toString('hex')}\n`;
}

/**
 * Writes a new key that only its owner may read, and flushes it to disk. Throws the system's error,
 * such as EEXIST if the file exists.
 */
export function writeNewKey(path: string): void {
  writeNewSecret(path, newKeyText());
}

/** Like `writeNewKey`, for any text. */
export function writeNewSecret(path: string, text: string): void {
  const descriptor = openSync(path, 'wx', 0o600);
  try {
    writeFileSync(descriptor, text);
    fsyncSync(descriptor);
  } catch (error) {
    unlinkSync(path); // Do not leave a partial key behind.
    throw error;
  } finally {
    closeSync(descriptor);
  }
  flushFolder(dirname(path));
}

const SECRET_NAME = /\.(key|master|password|passwd|tokens)$|^notify\.url$/;
/** Where Roost and its manual put secrets, relative to the swarm file. */
const FOLDERS = ['.', 'keys', 'broker', 'broker/passwords'];

/** A restored backup has usually lost the modes of all its secrets, so one command must fix them all. */
function isExposed(mode: number): boolean {
  // Windows uses access control lists, and reports the same mode for all files.
  return (mode & 0o077) !== 0 && process.platform !== 'win32';
}

/** The command that protects `path`, and the other secrets in its swarm's folder. */
function chmodCommand(path: string): string {
  const root = ['.', '..', '../..']
    .map((up) => resolve(dirname(path), up))
    .find((folder) =>
      ['swarm.yaml', 'swarm.schema.json'].some((name) => existsSync(join(folder, name))),
    );
  // Most swarms lack some of these folders.
  const others = root
    ? FOLDERS.flatMap((name) => attempt(() => exposedIn(join(root, name))) ?? [])
    : [];
  const words = [path, ...others].map((one) => quoted(shownPath(one)));
  return `chmod 600 ${[...new Set(words)].join(' ')}`;
}

function exposedIn(folder: string): string[] {
  return readdirSync(folder)
    .filter((name) => SECRET_NAME.test(name))
    .map((name) => join(folder, name))
    .filter((path) => {
      const stats = statSync(path, { throwIfNoEntry: false });
      return stats?.isFile() && stats.size <= MAX_SECRET_BYTES && isExposed(stats.mode);
    });
}

/** The part of the configuration that determines the keys. */
export type KeyScope = Pick<SwarmConfig, 'key' | 'swarm' | 'zone' | 'hostedPads'>;

/** Loads the key file of `id`, in either form. Throws a ConfigError for another swarm or zone. */
export function loadKeyFile(
  config: KeyScope,
  id: string = ADMINISTRATOR_ID,
  env: NodeJS.ProcessEnv = process.env,
): KeyFile {
  const { material, where } = loadKeyMaterial(config, env, id);
  const { swarm, zone } = config;
  if (material instanceof Uint8Array) {
    const ring = ringOfOne(namespaceOf(nodeCrypto, material, swarm, zone), material);
    return { swarm, zone, member: null, kek: null, ring, readmitted: new Map() };
  }
  checkScope(material, config, where);
  return material;
}

/** Throws ConfigError when a key file is for another swarm or zone. */
export function checkScope(
  file: KeyFile,
  { swarm, zone }: { readonly swarm: string; readonly zone: string },
  where: string,
): void {
  if (file.swarm === swarm && file.zone === zone) return;
  throw configError(
    where,
    `this key is for swarm ${file.swarm}, zone ${file.zone}, but the swarm file is for swarm ${swarm}, zone ${zone}`,
    'use the key file for this zone; each zone has a separate key',
  );
}

/** The name of the file in which a member keeps received keys. */
export function keptKeysName(id: string): string {
  return `${id}.keys`;
}
