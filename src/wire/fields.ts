/**
 * Strict reading of a body, which is a flat list of unsigned integers and byte strings.
 *
 * Every value is checked for type and range. Any input yields either a message or `Malformed`,
 * which the codec catches.
 */
import { type Fence, NO_FENCE } from '../protocol/index.ts';
import { equalBytes } from './bytes.ts';

export type Field = number | Uint8Array;

/** Thrown for an invalid body. Never escapes src/wire. */
export class Malformed extends Error {}

const MAX_UINT = 0xffffffff;
export const MAX_BOOT = 0xffff;

/** CBOR's major types (RFC 8949, section 3.1). */
const [UNSIGNED, BYTE_STRING, ARRAY] = [0, 2, 4];
/** The least values that need 1, 2 and 4 bytes after the initial byte. */
const LEAST = [24, 0x100, 0x10000] as const;

/** Reads canonical CBOR only. A general decoder would need a second pass to rule out the rest. */
function fieldsOf(body: Uint8Array): Field[] {
  let at = 0;
  const argument = (type: number): number => {
    const initial = body[at++];
    if (initial === undefined || initial >> 5 !== type) throw new Malformed();
    const size = (initial & 0x1f) - LEAST[0];
    if (size < 0) return initial & 0x1f;
    if (size >= LEAST.length || at + (1 << size) > body.length) throw new Malformed();
    let value = 0;
    for (const end = at + (1 << size); at < end; at += 1) value = value * 0x100 + body[at]!;
    if (value < LEAST[size]!) throw new Malformed();
    return value;
  };
  const fields: Field[] = [];
  for (let left = argument(ARRAY); left > 0; left -= 1) {
    if (body[at]! >> 5 === UNSIGNED) fields.push(argument(UNSIGNED));
    else {
      const length = argument(BYTE_STRING);
      if (at + length > body.length) throw new Malformed();
      const bytes = new Uint8Array(length);
      for (let to = 0; to < length; to += 1) bytes[to] = body[at++]!;
      fields.push(bytes);
    }
  }
  if (at !== body.length) throw new Malformed();
  return fields;
}

export class FieldReader {
  private readonly fields: readonly Field[];
  private position = 0;

  constructor(body: Uint8Array) {
    this.fields = fieldsOf(body);
  }

  equals(others: readonly Field[]): boolean {
    if (others.length !== this.fields.length) return false;
    return this.fields.every((field, at) => {
      const other = others[at]!;
      if (typeof field === 'number' || typeof other === 'number') return field === other;
      return equalBytes(field, other);
    });
  }

  get left(): number {
    return this.fields.length - this.position;
  }

  /** An integer in 0..max. */
  uint(max = MAX_UINT): number {
    const value = this.fields[this.position];
    this.position += 1;
    if (typeof value !== 'number' || value > max) throw new Malformed();
    return value;
  }

  flag(): boolean {
    return this.uint(1) === 1;
  }

  /** An index below `count`. */
  index(count: number): number {
    return this.uint(count - 1);
  }

  /** An index below `count`, or null: written as the index plus one. */
  indexOrNull(count: number): number | null {
    const value = this.uint(count);
    return value === 0 ? null : value - 1;
  }

  fence(): Fence {
    return { epoch: this.uint(), counter: this.uint() };
  }

  /** An earlier fence of the same token: written as the distance to it, 0 for none. */
  earlier(fence: Fence): Fence | null {
    const distance = this.uint(fence.counter);
    return distance === 0 ? null : { epoch: fence.epoch, counter: fence.counter - distance };
  }

  bytes(): Uint8Array {
    const value = this.fields[this.position];
    this.position += 1;
    if (!(value instanceof Uint8Array)) throw new Malformed();
    return value;
  }

  end(): void {
    if (this.left !== 0) throw new Malformed();
  }
}

export function fenceFields(fence: Fence): Field[] {
  return [fence.epoch, fence.counter];
}

export function earlierField(fence: Fence, earlier: Fence | null): Field {
  return earlier ? fence.counter - earlier.counter : NO_FENCE.counter;
}

export function indexOrNullField(index: number | null): Field {
  return index === null ? 0 : index + 1;
}

/** The limits against which decoded indices are checked. */
export interface Bounds {
  /** The exclusive upper bound of a robot's index. */
  readonly robots: number;
  /** The minimum length of a decoded LN. Omitted trailing entries are filled with zeros. */
  readonly served: number;
  readonly members: number;
  readonly pads: number;
}

/** The codec of one message kind. `write` and `read` are inverses. */
export interface Codec<M> {
  /** The kind's number on the wire, 0..63. Numbers are never reused. */
  readonly number: number;
  write(message: M, bounds: Pick<Bounds, 'pads'>): Field[];
  read(fields: FieldReader, bounds: Bounds, pad: number): M;
}
