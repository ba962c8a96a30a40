/**
 * Strict reading of a body, which is a flat list of unsigned integers and byte strings.
 *
 * Every value is checked for type and range. Any input yields either a message or `Malformed`,
 * which the codec catches.
 */
import { type Fence, NO_FENCE } from '../protocol/index.ts';

export type Field = number | Uint8Array;

/** Thrown for an invalid body. Never escapes src/wire. */
export class Malformed extends Error {}

const MAX_UINT = 0xffffffff;
export const MAX_BOOT = 0xffff;

export class FieldReader {
  private readonly fields: readonly unknown[];
  private position = 0;

  constructor(fields: readonly unknown[]) {
    this.fields = fields;
  }

  get left(): number {
    return this.fields.length - this.position;
  }

  /** An integer in 0..max. */
  uint(max = MAX_UINT): number {
    const value = this.fields[this.position];
    this.position += 1;
    if (typeof value !== 'number' || !Number.isInteger(value) || value < 0 || value > max)
      throw new Malformed();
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
  write(message: M): Field[];
  read(fields: FieldReader, bounds: Bounds, pad: number): M;
}
