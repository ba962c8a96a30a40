import { expect, it } from 'vitest';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { newBook } from '../../../src/protocol/index.ts';
import { decodePlaces, encodePlaces } from '../../../src/runtime/places-file.ts';

it('a file of slots that a power cut has torn is damaged, and never read as an empty book', () => {
  const book = newBook(5);
  const bytes = encodePlaces(nodeCrypto, book);
  expect(decodePlaces(nodeCrypto, bytes)).toEqual({ state: 'intact', book });
  for (let length = 0; length < bytes.length - 1; length += 1)
    expect(decodePlaces(nodeCrypto, bytes.slice(0, length)).state, `${length} bytes`).toBe(
      'damaged',
    );
});
