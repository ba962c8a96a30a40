import * as fc from 'fast-check';

/** Any Unicode character. The unit `binary` of fast-check takes seconds to prepare in each worker. */
export const anyCharacter: fc.Arbitrary<string> = fc
  .oneof(fc.nat(0xff), fc.nat(0xffff), fc.nat(0x10ffff))
  .map((code) => String.fromCodePoint(code).toWellFormed());
