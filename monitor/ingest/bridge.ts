/** Reads the state of the bridge from the view that the hub's monitor publishes. */
import { parseObject } from '../../src/common/json.ts';
import type { BridgeStatus } from '../../src/runtime/member-state.ts';
import * as read from './fields.ts';

/** A monitor publishes at most a quarter of this. */
const MAX_BYTES = 1024 * 1024;

const view = read.fields<{ readonly hub?: { readonly bridge?: BridgeStatus } }>({
  hub: read.fields({
    bridge: read.fields<BridgeStatus>({ up: read.flag, reason: read.orNull(read.text) }, [
      'up',
      'reason',
    ]),
  }),
});

/** Undefined if the view is invalid, or has no bridge. */
export function readBridge(payload: Uint8Array): BridgeStatus | undefined {
  if (payload.length > MAX_BYTES) return undefined;
  return view(parseObject(Buffer.from(payload).toString()))?.hub?.bridge;
}
