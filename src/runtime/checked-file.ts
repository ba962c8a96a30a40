/**
 * The format of durable files: one line with a version and a checksum, then one line of JSON. The
 * file is readable by a person, and a torn write is detected (docs/protocol.md, "Safety argument").
 *
 * A board may roll back to the previous release, which must be able to read this release's files. A
 * release that introduces a format version therefore reads it but keeps writing the old one. The
 * next release writes the new version (docs/inside/code.md).
 */

import { Mismatch, type Shape } from '../common/shape.ts';
import { characters, utf8 } from '../wire/bytes.ts';
import type { Crypto } from '../wire/crypto.ts';

/** One kind of file. Code only sees values that are migrated to the newest version. */
export interface Format {
  /** The name in the first line, such as `roost-state`. */
  readonly name: string;
  /** The version that is written. */
  readonly writes: number;
  /** Migrations from version 1 to 2, 2 to 3, and so on. Optional fields need no new version. */
  readonly steps: readonly Step[];
  readonly shape: Shape;
}

export interface Step {
  up(value: never): object;
  down(value: never): object;
}

type Checked = { readonly state: 'intact'; readonly value: unknown } | Unreadable;

/** `reason` is a message for the operator. */
export type Unreadable =
  /** The file is torn or corrupt, so the promises or grants in it are lost. */
  | { readonly state: 'damaged'; readonly reason: string }
  /** The file was written by a later release. It is presumably intact, but cannot be read. */
  | { readonly state: 'newer'; readonly reason: string };

/** The JSON must be ASCII. */
export function encodeChecked(crypto: Crypto, format: Format, value: object): Uint8Array {
  const { name, writes, steps } = format;
  const written = steps
    .slice(writes - 1)
    .reduceRight((newer, step) => step.down(newer as never), value);
  const json = utf8(`${JSON.stringify(written)}\n`);
  const magic = `${name} ${writes}`;
  const head = utf8(`${magic} ${checksumOf(crypto, magic, json.subarray(0, -1))}\n`);
  const bytes = new Uint8Array(head.length + json.length);
  bytes.set(head);
  bytes.set(json, head.length);
  return bytes;
}

export function decodeChecked(crypto: Crypto, format: Format, bytes: Uint8Array): Checked {
  const { name, steps, shape } = format;
  const [head, json, end, more] = characters(bytes).split('\n');
  if (!head?.startsWith(`${name} `)) return damaged('the header is missing or invalid');
  const version = Number(/^[1-9]\d{0,5}(?= )/.exec(head.slice(name.length + 1))?.[0] ?? 0);
  if (version === 0) return damaged('the format version is invalid');
  const newest = steps.length + 1;
  // Check this first: a later version may have changed everything else.
  if (version > newest)
    return {
      state: 'newer',
      reason: `format version ${version}; this release supports up to ${newest}`,
    };
  if (json === undefined || end === undefined) return damaged('the file is truncated');
  if (end !== '' || more !== undefined) return damaged('unexpected data follows the state');
  const magic = `${name} ${version}`;
  if (head !== `${magic} ${checksumOf(crypto, magic, utf8(json))}`)
    return damaged('checksum mismatch');
  try {
    const value = steps
      .slice(version - 1)
      .reduce((older, step) => step.up(older as never), JSON.parse(json));
    const checked = shape.check(value);
    // The value is kept whole, so that a rollback does not lose the fields of a later release.
    return checked instanceof Mismatch ? invalidContent(checked.text) : { state: 'intact', value };
  } catch {
    return invalidContent('the content cannot be parsed');
  }
}

/** A valid checksum rules out disk damage. A person or a faulty release wrote this content. */
function invalidContent(what: string): Checked {
  return damaged(`the checksum is valid, but ${what}`);
}

/** Checksum keys by magic line. Reusing the array lets the crypto port reuse its prepared key. */
const keys = new Map<string, Uint8Array>();

function checksumOf(crypto: Crypto, magic: string, json: Uint8Array): string {
  return crypto.hmacSha256(keys.getOrInsertComputed(magic, utf8), json).toHex();
}

function damaged(reason: string): Checked {
  return { state: 'damaged', reason };
}
