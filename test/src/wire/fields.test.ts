import { Encoder } from 'cbor-x';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { FieldReader, Malformed } from '../../../src/wire/fields.ts';

const encoder = new Encoder({ useRecords: false, tagUint8Array: false });
const field = fc.oneof(
  fc.constantFrom(0, 23, 24, 0xff, 0x100, 0xffff, 0x10000, 0xffffffff),
  fc.nat(),
  fc.uint8Array({ maxLength: 300, size: 'max' }),
);

test('the reader accepts the fields that cbor-x writes, but not a part of them', async () => {
  const fields = fc.array(field, { maxLength: 30, size: 'max' });
  const property = fc.property(fields, fc.nat(), (written, cut) => {
    const body = encoder.encode(written);
    expect(new FieldReader(body).equals(written)).toBe(true);
    expect(new FieldReader(body).equals([...written.slice(0, -1), -1])).toBe(false);
    expect(() => new FieldReader(body.subarray(0, cut % body.length))).toThrow(Malformed);
  });
  await fc.assert(property, { seed: 1 });
});

test.each(['811817', '811900ff', '811a0000ffff', '980105', '81580105', '8120'])(
  'the reader rejects %s, which is negative or longer than necessary',
  (hex) => {
    expect(() => new FieldReader(Buffer.from(hex, 'hex'))).toThrow(Malformed);
  },
);
