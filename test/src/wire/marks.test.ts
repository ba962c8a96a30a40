/** The expected values are those of docs/inside/wire.md. */
import { decode, Encoder } from 'cbor-x';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Message } from '../../../src/protocol/index.ts';
import { decodeBody, encodeBody } from '../../../src/wire/codec.ts';
import { BOUNDS, uint } from './arbitraries.ts';

const ENTER = { kind: 'enter', pad: 0, fence: { epoch: 5, counter: 9 }, released: null } as const;
const answers = [{ to: 1, nonce: 7, boot: 3, otherDisk: false }];

function fieldsOf(message: Message, bounds = BOUNDS): unknown[] {
  const fields: unknown[] = decode(encodeBody(message, bounds));
  return fields.map((field) => (field instanceof Uint8Array ? [...field] : field));
}

test.each<[Message, unknown[]]>([
  [{ ...ENTER, attempt: 3, isDocked: true }, [5, 9, 2 ** 30 + 3, 0]],
  [{ ...ENTER, attempt: 3, isDocked: true, use: 'top-up' }, [5, 9, 2 ** 30 + 2 ** 28 + 3, 0]],
  [{ ...ENTER, attempt: 3, use: 'standby' }, [5, 9, 2 ** 29 + 3, 0]],
  [{ kind: 'present', pads: [0], isGuess: true }, [[1, 0b1000]]],
  [{ kind: 'present', pads: [1], isInFront: true }, [[2, 0b100]]],
  [{ kind: 'present', pads: [0], isRemembered: true }, [[1, 0b10]]],
  [{ kind: 'have', version: 2, agreed: 0, proposal: 77 }, [2, 2 ** 31 + 77]],
  [
    { kind: 'welcome', answers, leases: { version: 2, pads: [], isGuess: true } },
    [1, 7, 3, 0, 0, 0xc1ea0002, 2 ** 11, 0],
  ],
])('%j has the fields that older releases read', (message, fields) => {
  expect(fieldsOf(message)).toEqual(fields);
  expect(decodeBody(message.kind, encodeBody(message, BOUNDS), 0, BOUNDS)).toEqual(message);
});

test.each([9, 10, 11, 12])('a zone of %i pads keeps its marks and its last pads apart', (pads) => {
  const bounds = { ...BOUNDS, pads };
  for (const marks of [
    {},
    { isGuess: true },
    { isInFront: true },
    { isRemembered: true },
    { isGuess: true, isInFront: true },
  ]) {
    const message = { kind: 'present', pads: [pads - 2, pads - 1], ...marks } as Message;
    expect(decodeBody('present', encodeBody(message, bounds), 0, bounds)).toEqual(message);
  }
});

test('the lease report of a zone with twelve pads has no bit beyond them', () => {
  const leases = { version: 0, pads: [11], isGuess: true } as const;
  expect(fieldsOf({ kind: 'welcome', answers, leases }, { ...BOUNDS, pads: 12 }).at(-2)).toBe(
    2 ** 11,
  );
});

test('every attempt number is accepted, and is encoded again unchanged', async () => {
  const encoder = new Encoder();
  await fc.assert(
    fc.property(uint(), (packed) => {
      const enter = decodeBody('enter', encoder.encode([5, 9, packed, 0]), 0, BOUNDS);
      expect(fieldsOf(enter as Message)).toEqual([5, 9, packed, 0]);
    }),
  );
});
