/**
 * Messages of textbook algorithms as frames: as long as Roost's own would be, with the same header, a CBOR array for a body, and room
 * for the tag, so that bytes and air time can be compared.
 *
 * The tag stays empty: the air tells who got a frame unharmed (air/transmission.ts), and nobody forges here.
 */
import { Decoder, Encoder } from 'cbor-x';
import { endToEndMs, type RadioProfile } from '../../../src/radio/profile.ts';
import { HEADER_BYTES, headerOf, TAG_BYTES } from '../../../src/wire/frame.ts';
import { packMembers } from '../../../src/wire/packing.ts';

export interface Letter {
  readonly from: number;
  /** Counts the lives of the sender. */
  readonly boot: number;
  /** Counts its frames in this life. */
  readonly sequence: number;
  /** One station, a bit for each of several, or null for every robot. */
  readonly address: number | Uint8Array | null;
  /** A number for the kind of the message. */
  readonly kind: number;
  readonly parts: readonly unknown[];
}

/** A frame names its sender in one byte. */
export const MOST_ROBOTS = 250;

/** The time of an ordinary frame, from its sender to everybody. */
export function frameMsOn(radio: RadioProfile): number {
  return endToEndMs(radio, 40);
}

const encoder = new Encoder({ useRecords: false, tagUint8Array: false });
const decoder = new Decoder({ useRecords: false, mapsAsObjects: false });

export function frameOf({ from, boot, sequence, address, kind, parts }: Letter): Uint8Array {
  const body = encoder.encode([address, ...parts]);
  const frame = new Uint8Array(HEADER_BYTES + body.length + TAG_BYTES);
  frame.set([kind, 0, 0, 0, 0, from, boot >> 8, boot, sequence >> 16, sequence >> 8, sequence]);
  frame.set(body, HEADER_BYTES);
  return frame;
}

export function letterOf(frame: Uint8Array): Letter {
  const { source, boot, sequence } = headerOf(frame)!;
  const body = frame.subarray(HEADER_BYTES, frame.length - TAG_BYTES);
  const [address, ...parts] = decoder.decode(body) as [Letter['address'], ...unknown[]];
  return { from: source, boot, sequence, address, kind: frame[0]!, parts };
}

/** `robots`: how many there are; the pad comes after them. */
export function addressOf(from: number, to: readonly number[], robots: number): Letter['address'] {
  if (to.length === 1) return to[0]!;
  const others = from < robots ? robots - 1 : robots;
  return to.length === others ? null : packMembers(to);
}

export function isFor({ address, from }: Letter, station: number, robots: number): boolean {
  if (address === null) return station !== from && station < robots;
  if (typeof address === 'number') return station === address;
  return ((address[station >> 3] ?? 0) >> (station & 7)) % 2 === 1;
}
