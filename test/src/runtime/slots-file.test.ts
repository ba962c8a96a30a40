import { expect, it } from 'vitest';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { newLedger } from '../../../src/protocol/index.ts';
import { decodeSlotLedger, encodeSlotLedger } from '../../../src/runtime/slots-file.ts';

it('a file of slots that a power cut has torn is damaged, and never read as an empty book', () => {
  const book = newLedger(5);
  const bytes = encodeSlotLedger(nodeCrypto, book);
  expect(decodeSlotLedger(nodeCrypto, bytes)).toEqual({ state: 'intact', book });
  for (let length = 0; length < bytes.length - 1; length += 1)
    expect(decodeSlotLedger(nodeCrypto, bytes.slice(0, length)).state, `${length} bytes`).toBe(
      'damaged',
    );
});
