import { ringOfOne } from '../../src/wire/keyring.ts';

const RING = ringOfOne(new Uint8Array(2), new Uint8Array(32).fill(1));

/** What telemetry needs to check signatures, for tests that send none. */
export const ONE_KEY = { ring: () => RING, nowMs: () => 0 };
