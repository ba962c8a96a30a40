/** Encodes and validates a member's durable state as a checked file (checked-file.ts). */

import {
  between,
  byIndex,
  DURATION,
  either,
  fields,
  list,
  maybe,
  oneOf,
  orNull,
  Shape,
  such,
  TEXT,
  WHOLE,
} from '../common/shape.ts';
import { type Durable, REQUEST_RESULTS, REQUEST_STAGES } from '../protocol/index.ts';
import type { Crypto } from '../wire/crypto.ts';
import { decodeChecked, encodeChecked, type Format, type Unreadable } from './checked-file.ts';
import type { Store } from './ports.ts';

const FENCE = fields({ epoch: WHOLE, counter: WHOLE });
const DOCKING = fields({
  robot: WHOLE,
  boot: WHOLE,
  fence: FENCE,
  hasLeft: oneOf(true, false),
  isWoken: maybe(oneOf(true)),
});
const REMOVAL = fields({
  id: WHOLE,
  robot: WHOLE,
  left: WHOLE,
  boot: WHOLE,
  fence: FENCE,
  sequence: orNull(WHOLE),
});
const TIME = such('not a number', Number.isFinite);
const REQUEST = fields({
  transaction: orNull(TEXT),
  to: orNull(between(0, 100)),
  untilMs: orNull(TIME),
  isScheduled: maybe(oneOf(true)),
  status: oneOf(...REQUEST_STAGES, ...REQUEST_RESULTS),
  atMs: TIME,
  cause: maybe(TEXT),
  battery: maybe(orNull(WHOLE)),
});

/** The fields of each kind of roster change (src/protocol/changes.ts). */
const CHANGES: Readonly<Record<string, Shape>> = {
  add: fields({ place: WHOLE, id: TEXT, rank: WHOLE, disk: WHOLE }),
  replace: fields({ place: WHOLE, disk: WHOLE }),
  remove: fields({ place: WHOLE }),
  rank: fields({ place: WHOLE, rank: WHOLE }),
};
const KIND_OF_CHANGE = fields({ do: oneOf(...Object.keys(CHANGES)) });
const MADE_CHANGE = fields({
  epoch: WHOLE,
  change: new Shape((value) =>
    KIND_OF_CHANGE.map((kind) => CHANGES[kind.do]!.check(value)).check(value),
  ),
});

export const DURABLE: Shape = fields({
  boot: WHOLE,
  disk: WHOLE,
  standing: oneOf('joining', 'member', 'outsider'),
  epoch: WHOLE,
  votedFor: orNull(WHOLE),
  acceptors: byIndex(
    fields({
      ceiling: FENCE,
      leaseMs: DURATION,
      docked: maybe(fields({ robot: WHOLE, boot: WHOLE, fence: FENCE, savedInBoot: WHOLE })),
      foreign: maybe(oneOf(true)),
      floorEpoch: WHOLE,
      atRest: maybe(oneOf(true)),
    }),
  ),
  peers: byIndex(
    fields({
      boot: WHOLE,
      disk: WHOLE,
      bootDisk: WHOLE,
      otherBoot: WHOLE,
      hello: maybe(fields({ boot: WHOLE, nonce: WHOLE })),
    }),
  ),
  changes: maybe(list(MADE_CHANGE)),
  agreed: maybe(MADE_CHANGE),
  closures: maybe(fields({ at: FENCE, guests: byIndex(either(list(WHOLE), oneOf('who-waits'))) })),
  notes: maybe(
    fields({
      savedInBoot: WHOLE,
      held: maybe(oneOf(true)),
      disabled: maybe(oneOf(true)),
      movedOnHold: maybe(oneOf(true)),
      parked: maybe(oneOf(true)),
      mayBeDocked: maybe(oneOf(true)),
      dockCrashes: maybe(WHOLE),
      requests: maybe(list(REQUEST)),
      dockings: maybe(byIndex(DOCKING)),
      otherDockings: maybe(byIndex(list(DOCKING))),
      strays: maybe(byIndex(list(DOCKING))),
      lastDocked: maybe(byIndex(byIndex(fields({ boot: WHOLE, fence: FENCE })))),
      mandates: maybe(byIndex(orNull(WHOLE))),
      removals: maybe(list(REMOVAL)),
      stay: maybe(fields({ boot: WHOLE, turn: maybe(fields({ pad: WHOLE, fence: FENCE })) })),
      refuted: maybe(list(WHOLE)),
      accepted: maybe(list(WHOLE)),
      charge: maybe(
        fields({
          pad: WHOLE,
          fence: FENCE,
          attempt: WHOLE,
          stoppedAtMs: DURATION,
          leaveAtMs: DURATION,
          admittedAtMs: maybe(DURATION),
          isTopUp: oneOf(true, false),
          isCommanded: oneOf(true, false),
          batteryPercent: orNull(WHOLE),
        }),
      ),
    }),
  ),
  listed: maybe(
    list(
      fields({
        id: TEXT,
        added: maybe(oneOf(true)),
        kind: maybe(oneOf('robot', 'visitor', 'pad', 'corridor')),
        rank: maybe(WHOLE),
        guard: maybe(oneOf('controller', 'robots')),
        assumed: maybe(oneOf(true)),
        unlistedAt: maybe(WHOLE),
      }),
    ),
  ),
});

const FORMAT: Format = { name: 'roost-state', writes: 1, steps: [], shape: DURABLE };

type LoadedDurable = { readonly state: 'intact'; readonly durable: Durable } | Unreadable;

export function encodeDurable(crypto: Crypto, durable: Durable): Uint8Array {
  return encodeChecked(crypto, FORMAT, durable);
}

export function decodeDurable(crypto: Crypto, bytes: Uint8Array): LoadedDurable {
  const checked = decodeChecked(crypto, FORMAT, bytes);
  return checked.state === 'intact'
    ? { state: 'intact', durable: checked.value as Durable }
    : checked;
}

export function isIntactState(crypto: Crypto, bytes: Uint8Array): boolean {
  return decodeDurable(crypto, bytes).state === 'intact';
}

/** Like `Store`, but takes the state instead of its bytes. */
export interface StateStore {
  save(durable: Durable): PromiseLike<void>;
}

/** Adapts a `Store` by encoding each state in the file format. */
export function stateStore(store: Store, crypto: Crypto): StateStore {
  return { save: (durable) => store.save(encodeDurable(crypto, durable)) };
}
