/**
 * Snapshots and restores one object of the real core, so that a state can be stored as a row of
 * integers and stepped many times.
 *
 * The object consists of layers (class instances), and each of their fields has one position in the
 * row. Steps change few fields, so only the changed ones are interned or restored.
 */
import { cloneValue, isLayer, isLike, type Values } from './values.ts';

/** Fields with immutable values, which states share. Others are deep-compared after each step. */
const SHARED: ReadonlySet<string> = new Set([
  ...['config', 'bounds', 'durable', 'disk', 'before', 'departed', 'pending', 'leader'],
  ...['fence', 'taken', 'heard', 'lastServed', 'queue', 'inside', 'silence'],
]);

/**
 * Fields that do not affect future steps: each step overwrites `now`, `earliestMs` is a cache of
 * the timer table, only roles read `isAdmitted`, and each input sets `quorum`. The numbers of saves matter only
 * after a disk has failed, and their order then follows from what that disk lacks.
 */
const IGNORED: ReadonlySet<string> = new Set([
  ...['config', 'now', 'earliestMs', 'isAdmitted', 'quorum'],
  ...['newestSave', 'grantSave', 'lengthSave', 'identitySave'],
]);

type Fields = Record<string, unknown>;

interface FieldRef {
  readonly layer: Fields;
  readonly name: string;
  /** The field's value is never mutated. */
  readonly isShared: boolean;
}

/** Only roles read the context's counter `news`, but the occupancy record sends its list of that name. */
function isIgnored({ layer, name }: FieldRef): boolean {
  return IGNORED.has(name) || (name === 'news' && typeof layer[name] === 'number');
}

export class Restorable<T extends object> {
  readonly whole: T;
  /** How many leading integers of the row identify a state. */
  readonly width: number;
  readonly #values: Values;
  readonly #fields: readonly FieldRef[];
  /** By field: the value that was last written or seen. */
  readonly #present: unknown[];
  /** By field: the number of that value; -1 if it must be restored. */
  readonly #numbers: Int32Array;
  readonly #state: Int32Array;
  /** A two-way map between the layers and the symbols that stand for them in interned values. */
  readonly #layers = new Map<unknown, unknown>();

  constructor(values: Values, whole: T) {
    this.whole = whole;
    this.#values = values;
    const fields: FieldRef[] = [];
    for (const layer of layersOf(whole)) {
      // The same symbol for the corresponding layer of an identically constructed object.
      const symbol = Symbol.for(`layer ${this.#layers.size}`);
      this.#layers.set(layer, symbol).set(symbol, layer);
      for (const [name, value] of Object.entries(layer))
        if (layersOf(value).length === 0) fields.push({ layer, name, isShared: SHARED.has(name) });
        // References between layers are not part of a state, so a step that changes one throws.
        else Object.defineProperty(layer, name, { writable: false });
    }
    const counts = fields.filter((field) => !isIgnored(field));
    this.width = counts.length;
    this.#fields = [...counts, ...fields.filter(isIgnored)];
    this.#present = fields.map(() => undefined);
    this.#numbers = new Int32Array(fields.length).fill(-1);
    this.#state = new Int32Array(fields.length);
  }

  /** The current state. The array is valid until the next call. */
  state(): Int32Array {
    const state = this.#state;
    const fields = this.#fields;
    const numbers = this.#numbers;
    const present = this.#present;
    for (let at = 0; at < fields.length; at += 1) {
      const { layer, name, isShared } = fields[at]!;
      const value = layer[name];
      const isFixed = isShared || typeof value !== 'object' || value === null;
      let number = numbers[at]!;
      if (
        value !== present[at] ||
        number < 0 ||
        !(isFixed || isLike(value, this.#values.at(number), this.#layers))
      ) {
        number = this.#values.numberOf(value, this.#layers);
        present[at] = value;
        // Another reference to the same object may mutate it later.
        numbers[at] = isFixed ? number : -1;
      }
      state[at] = number;
    }
    return state;
  }

  /** Restores a state of this object, or of another one with the same layers. */
  restore(state: Int32Array): T {
    const numbers = this.#numbers;
    for (let at = 0; at < numbers.length; at += 1) {
      const number = state[at]!;
      if (numbers[at] !== number) this.#put(at, number);
    }
    return this.whole;
  }

  #put(at: number, number: number): void {
    const { layer, name, isShared } = this.#fields[at]!;
    const kept = this.#values.at(number);
    const value = isShared ? kept : cloneValue(kept, this.#layers);
    this.#present[at] = value;
    this.#numbers[at] = number;
    layer[name] = value;
  }
}

function layersOf(value: unknown, found: Fields[] = []): Fields[] {
  if (typeof value !== 'object' || value === null) return found;
  const fields = value as Fields;
  if (found.includes(fields)) return found;
  if (isLayer(value)) found.push(fields);
  for (const part of Object.values(fields)) layersOf(part, found);
  return found;
}
