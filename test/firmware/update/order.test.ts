// An order is accepted only if it is exactly as signed and valid. Otherwise the reason is given.

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { readWant } from '../../../firmware/update/chunk.ts';
import {
  type Order,
  readOrder,
  type SignedText,
  signOrder,
} from '../../../firmware/update/order.ts';
import { readProgress } from '../../../firmware/update/progress.ts';
import { publicKeyOf } from '../../../firmware/update/signature.ts';
import { readSums, sizesByHash } from '../../../firmware/update/sums.ts';
import { KEY, PUBLIC_KEY } from './stage.ts';

const key = publicKeyOf(PUBLIC_KEY);
const sums = 'ab'.repeat(32);
const ORDER: Order = {
  schemaVersion: 1,
  swarm: 'orchard',
  member: 'r1',
  release: '0.2.0-abababababab',
  version: '0.2.0',
  arch: 'arm64',
  sums,
  sumsBytes: 200,
  sizes: [1, 2],
  serial: 5,
  expires: 10,
  downgrade: false,
};
const read = (text: string) => readOrder(Buffer.from(text), key);

describe('an order', () => {
  test('is accepted exactly as it was signed', () => {
    const order = signOrder(ORDER, KEY);
    expect(read(order.text)).toEqual(order);
  });

  test('is rejected if any bit is changed', async () => {
    const bytes = Buffer.from(signOrder(ORDER, KEY).text);
    const malformed = readOrder(Buffer.from('x'), key);
    const forged = readOrder(
      Buffer.from(signOrder(ORDER, KEY).text.replace('orchard', 'orchars')),
      key,
    );
    expect([malformed, forged]).toMatchInlineSnapshot(`
      [
        "the request is malformed",
        "the request is not signed with the release key that this member trusts",
      ]
    `);
    await fc.assert(
      fc.property(fc.nat(bytes.length - 1), fc.nat(7), (at, bit) => {
        const changed = Buffer.from(bytes);
        changed[at]! ^= 1 << bit;
        const order = readOrder(changed, key);
        // The last base64 character of the signature has unused bits.
        if (typeof order === 'object') expect((order as SignedText<Order>).value).toEqual(ORDER);
        else expect([malformed, forged]).toContain(order);
      }),
      { numRuns: 300 },
    );
  });

  test.each<[what: string, change: object]>([
    ['of a later version', { schemaVersion: 2 }],
    ['with a key that nobody knows', { more: 1 }],
    ['for a member of no name', { member: '../x' }],
    ['of a version that leads elsewhere', { version: '../1', release: '../1-abababababab' }],
    ['whose release is not its own', { release: '0.2.0-cdcdcdcdcdcd' }],
    ['with a size below nothing', { sizes: [-1] }],
    ['without sizes', { sizes: 'all' }],
    ['without an end', { sizes: [400_000_000, 400_000_000] }],
    ['with too many files', { sizes: Array(4001).fill(1) }],
  ])('%s', (_what, change) => {
    expect(read(signOrder({ ...ORDER, ...change } as Order, KEY).text)).toMatchSnapshot();
  });
});

describe('a list', () => {
  const hash = 'cd'.repeat(32);
  const list = (...lines: string[]) =>
    readSums(Buffer.from(lines.map((line) => `${line}\n`).join('')));

  test('is parsed into hashes and paths', () => {
    expect(list(`${hash}  bin/node`, `${sums}  lib/a.b-c_d.js`)).toEqual([
      { sha256: hash, path: 'bin/node' },
      { sha256: sums, path: 'lib/a.b-c_d.js' },
    ]);
  });

  test.each([
    `${hash}  ../x`,
    `${hash}  a/../x`,
    `${hash}  /etc/passwd`,
    `${hash}  a//b`,
    `${hash}  a/.hidden`,
    `${hash}  a b`,
    `${hash}  SHA256SUMS`,
    `${hash} *a`,
    `${hash.toUpperCase()}  a`,
    `${hash}  `,
    '',
  ])('not with a line like %j', (line) => {
    expect(list(line)).toMatchSnapshot();
  });

  test('is rejected if it has a duplicate path or is truncated', () => {
    expect(list(`${hash}  a`, `${sums}  a`)).toMatchInlineSnapshot(
      `"line 2 must contain a SHA-256 hash and a unique relative path"`,
    );
    expect(readSums(Buffer.from(`${hash}  a`))).toMatchInlineSnapshot(
      `"the last line does not end with a newline"`,
    );
  });

  test('is rejected if the sizes do not match its files', () => {
    const files = [
      { sha256: hash, path: 'a' },
      { sha256: hash, path: 'b' },
    ];
    expect(sizesByHash(files, [3, 3])).toEqual(new Map([[hash, 3]]));
    expect(sizesByHash(files, [3, 4])).toBeNull();
    expect(sizesByHash(files, [3])).toBeNull();
  });
});

test('parsing never throws on anything that an impostor publishes as a member', async () => {
  await fc.assert(
    fc.property(fc.oneof(fc.uint8Array({ maxLength: 300 }), jsonBytes()), (bytes) => {
      expect([null, 'object']).toContain(readWant(bytes) === null ? null : 'object');
      expect([null, 'object']).toContain(readProgress(bytes) === null ? null : 'object');
      expect(typeof readOrder(bytes, key)).toBe('string');
    }),
    { numRuns: 1000 },
  );
});

function jsonBytes() {
  const keys = fc.constantFrom('v', 'order', 'files', 'anew', 'phase', 'bytes', '__proto__');
  return fc
    .dictionary(keys, fc.oneof(fc.constant(1), fc.jsonValue({ maxDepth: 2 })))
    .map((value) => Buffer.from(JSON.stringify(value)));
}
