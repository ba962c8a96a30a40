/**
 * Encodes textbook messages as frames of the same size as Roost's: the same header, a CBOR array as
 * the body, and room for the tag. Bytes and airtime are therefore comparable.
 *
 * The tag stays empty, because the simulated air reports corruption (sim/air/transmission.ts) and
 * nothing here forges frames.
 */
import { Decoder, Encoder } from 'cbor-x';
import { endToEndMs, type RadioProfile } from '../../../src/radio/profile.ts';
import { HEADER_BYTES, headerOf, TAG_BYTES } from '../../../src/wire/frame.ts';
import { packMembers } from '../../../src/wire/packing.ts';

export interface DecodedFrame {
  readonly from: number;
  /** The sender's incarnation. */
  readonly boot: number;
  /** The frame's number within that incarnation. */
  readonly sequence: number;
  /** One station, a bit set of several, or null for all robots. */
  readonly address: number | Uint8Array | null;
  /** The message kind's number. */
  readonly kind: number;
  readonly parts: readonly unknown[];
}

/** A frame names its sender in one byte. */
export const MAX_BASELINE_ROBOTS = 250;

/** The end-to-end time of a typical frame. */
export function frameMsOn(radio: RadioProfile): number {
  return endToEndMs(radio, 40);
}

const encoder = new Encoder({ useRecords: false, tagUint8Array: false });
const decoder = new Decoder({ useRecords: false, mapsAsObjects: false });

export function encodeFrame({
  from,
  boot,
  sequence,
  address,
  kind,
  parts,
}: DecodedFrame): Uint8Array {
  const body = encoder.encode([address, ...parts]);
  const frame = new Uint8Array(HEADER_BYTES + body.length + TAG_BYTES);
  frame.set([kind, 0, 0, 0, 0, from, boot >> 8, boot, sequence >> 16, sequence >> 8, sequence]);
  frame.set(body, HEADER_BYTES);
  return frame;
}

export function decodeFrame(frame: Uint8Array): DecodedFrame {
  const { source, boot, sequence } = headerOf(frame)!;
  const body = frame.subarray(HEADER_BYTES, frame.length - TAG_BYTES);
  const [address, ...parts] = decoder.decode(body) as [DecodedFrame['address'], ...unknown[]];
  return { from: source, boot, sequence, address, kind: frame[0]!, parts };
}

/** `robots` is the number of robots, which is also the pad's station number. */
export function addressOf(
  from: number,
  to: readonly number[],
  robots: number,
): DecodedFrame['address'] {
  if (to.length === 1) return to[0]!;
  const others = from < robots ? robots - 1 : robots;
  return to.length === others ? null : packMembers(to);
}

export function isFor({ address, from }: DecodedFrame, station: number, robots: number): boolean {
  if (address === null) return station !== from && station < robots;
  if (typeof address === 'number') return station === address;
  return ((address[station >> 3] ?? 0) >> (station & 7)) % 2 === 1;
}
