/**
 * The header of each message: sender, time, and a sequence number per topic that reveals losses.
 */

import { MANUFACTURER } from './topics.ts';

interface Header {
  readonly headerId: number;
  /** UTC, with milliseconds. */
  readonly timestamp: string;
  readonly version: string;
  readonly manufacturer: string;
  readonly serialNumber: string;
}

/** The standard's uint32. */
const HEADER_IDS = 2 ** 32;

interface HeaderOptions {
  readonly version: string;
  readonly serialNumber: string;
  readonly wallMs: () => number;
}

/** Returns a function that builds the header of the next message on one topic. */
export function headerSource({ version, serialNumber, wallMs }: HeaderOptions): () => Header {
  let next = 0;
  return () => {
    const headerId = next;
    next = (next + 1) % HEADER_IDS;
    const timestamp = new Date(wallMs()).toISOString();
    return { headerId, timestamp, version, manufacturer: MANUFACTURER, serialNumber };
  };
}
