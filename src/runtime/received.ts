/**
 * Derives a reader's types from the sender's. An older sender omits fields, a newer one has more
 * keywords, and a hostile one sends anything.
 */

/**
 * Stands for any keyword that this release does not know, however it is really spelled. Unlike
 * `string`, it does not match a misspelled literal.
 */
export type OtherWord = `?${string}`;

/** A received keyword, such as a phase or an event's name. */
export type Word<Known extends string> = Known | OtherWord;

/** Lets text from outside pass as any `Word`. Only the code that parses a message needs this. */
export function receivedWord(text: string): OtherWord {
  return text as OtherWord;
}

/** A validated document from any release. Every field may be missing. */
export type Received<Sent> = Sent extends string
  ? Word<Sent>
  : Sent extends boolean
    ? boolean
    : Sent extends readonly unknown[]
      ? { readonly [Index in keyof Sent]: Received<Sent[Index]> }
      : string extends keyof Sent
        ? Readonly<Sent>
        : { readonly [Key in keyof Sent]?: Received<Exclude<Sent[Key], undefined>> };

/** A document before validation: the sender's keys, with any values. */
export type Unchecked<Sent> = { readonly [Key in keyof Sent]?: unknown };

/** Replaces each `Word` with `string`, as the library's users know it. */
export type WithOpenWords<Document> = Document extends OtherWord
  ? string
  : { [Key in keyof Document]: WithOpenWords<Document[Key]> };

export type WordTable<Known extends string, Value> = Readonly<Partial<Record<Known, Value>>>;

/** Undefined for a word without a row, even for one such as `constructor`. */
export function rowOf<Known extends string, Value>(
  table: WordTable<Known, Value>,
  word: string,
): Value | undefined {
  return Object.hasOwn(table, word) ? table[word as Known] : undefined;
}
