import { expect, it } from 'vitest';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { newLedger } from '../../../src/protocol/index.ts';
import { decodeSlotLedger, encodeSlotLedger } from '../../../src/runtime/slots-file.ts';

it('a slots file torn by a power cut is reported as damaged, and never read as empty', () => {
  const book = newLedger(5);
  const bytes = encodeSlotLedger(nodeCrypto, book);
  expect(decodeSlotLedger(nodeCrypto, bytes)).toEqual({ state: 'intact', book });
  for (let length = 0; length < bytes.length - 1; length += 1)
    expect(decodeSlotLedger(nodeCrypto, bytes.slice(0, length)).state, `${length} bytes`).toBe(
      'damaged',
    );
});
