/** The lease report travels in a WELCOME as one more answer, which older releases read and ignore. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Message } from '../../../src/protocol/index.ts';
import { decodeBody, encodeBody } from '../../../src/wire/codec.ts';

const BOUNDS = { robots: 5, served: 5, members: 17, pads: 12 };
const answers = [{ to: 5, nonce: 7, boot: 3, otherDisk: true }];

test('every lease report round-trips', async () => {
  const pads = fc.subarray([...Array(BOUNDS.pads).keys()]);
  const report = fc.record({ version: fc.nat(4095), pads }, { noNullPrototype: true });
  await fc.assert(
    fc.property(report, (leases) => {
      const welcome: Message = { kind: 'welcome', answers, leases };
      expect(decodeBody('welcome', encodeBody(welcome, BOUNDS), 0, BOUNDS)).toEqual(welcome);
    }),
  );
});

test('a lease report is encoded like an answer to an unused nonce', () => {
  const asAnswer = { to: 0, nonce: 0xc1ea0002, boot: 0b101, otherDisk: false };
  const bytes = [
    ...encodeBody({ kind: 'welcome', answers, leases: { version: 2, pads: [0, 2] } }, BOUNDS),
  ];
  expect(bytes).toEqual([
    ...encodeBody({ kind: 'welcome', answers: [...answers, asAnswer] }, BOUNDS),
  ]);
});

test('a lease report with an out-of-range pad is malformed', () => {
  const asAnswer = { to: 0, nonce: 0xc1ea0000, boot: 1 << 12, otherDisk: false };
  const body = encodeBody({ kind: 'welcome', answers: [...answers, asAnswer] }, BOUNDS);
  expect(decodeBody('welcome', body, 0, BOUNDS)).toBeNull();
});
