/** Encodes and validates what a robot has learned about its battery (checked-file.ts). */

import { between, byName, FLAG, fields, list, maybe, orNull, type Shape } from '../common/shape.ts';
import type { Learned } from '../roles/index.ts';
import type { Crypto } from '../wire/crypto.ts';
import { decodeChecked, encodeChecked, type Format } from './checked-file.ts';

const PERCENT = between(0, 100);
const TIME = between(Number.MIN_VALUE, Number.MAX_SAFE_INTEGER);
const DURATION = between(0, Number.MAX_SAFE_INTEGER);

export const LEARNED: Shape = fields({
  simulated: maybe(FLAG),
  gauge: fields({ changes: list(PERCENT), noise: between(0, 5), isIntermittent: FLAG }),
  offset: orNull(PERCENT),
  highest: PERCENT,
  limit: orNull(PERCENT),
  pointMs: byName(TIME),
  timedMs: maybe(byName(TIME)),
  workCurve: maybe(list(DURATION)),
  chargesSinceTest: maybe(DURATION),
  sags: maybe(PERCENT),
  fastestMs: maybe(TIME),
  tripMs: maybe(DURATION),
  detectsCable: maybe(FLAG),
});

const FORMAT: Format = { name: 'roost-battery', writes: 1, steps: [], shape: LEARNED };

export function encodeLearned(crypto: Crypto, learned: Learned): Uint8Array {
  return encodeChecked(crypto, FORMAT, learned);
}

/** The content, or why the file cannot be used. */
export function decodeLearned(crypto: Crypto, bytes: Uint8Array): Learned | string {
  const checked = decodeChecked(crypto, FORMAT, bytes);
  return checked.state === 'intact' ? (checked.value as Learned) : checked.reason;
}
