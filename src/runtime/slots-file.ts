/** Encodes and validates the slot ledger as a checked file (checked-file.ts). */

import { byIndex, FLAG, fields, orNull, WHOLE } from '../common/shape.ts';
import type { SlotLedger } from '../protocol/index.ts';
import type { Crypto } from '../wire/crypto.ts';
import { decodeChecked, encodeChecked, type Format, type Unreadable } from './checked-file.ts';

const FORMAT: Format = {
  name: 'roost-places',
  writes: 1,
  steps: [],
  shape: fields({
    disk: WHOLE,
    turn: WHOLE,
    place: orNull(WHOLE),
    settled: FLAG,
    given: byIndex(fields({ disk: WHOLE, turn: WHOLE, place: WHOLE, settled: FLAG })),
  }),
};

type LoadedSlotLedger = { readonly state: 'intact'; readonly book: SlotLedger } | Unreadable;

export function encodeSlotLedger(crypto: Crypto, ledger: SlotLedger): Uint8Array {
  return encodeChecked(crypto, FORMAT, ledger);
}

export function decodeSlotLedger(crypto: Crypto, bytes: Uint8Array): LoadedSlotLedger {
  const checked = decodeChecked(crypto, FORMAT, bytes);
  return checked.state === 'intact'
    ? { state: 'intact', book: checked.value as SlotLedger }
    : checked;
}
