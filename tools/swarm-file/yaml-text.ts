/**
 * Changes the text of a YAML file in place, so that every other character stays as it is. Printing
 * the parsed document would reformat it. The editor checks what these edits mean.
 */
import {
  type Document,
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  type Node,
  type Pair,
  parseDocument,
  type Range,
  stringify,
  type YAMLMap,
} from 'yaml';
import type { Path } from '../../firmware/config/index.ts';

/**
 * Appends `entry` to the list at `path`, in the style of the list's last entry. Returns null if the
 * list is not written at that path but comes from an alias or a merge key.
 */
export function appendEntry(text: string, path: Path, entry: object): string | null {
  const list = nodeAt(documentOf(text), path);
  if (!isSeq(list)) return null;
  const last = list.items.at(-1);
  if (!isNode(last) || !last.range || !list.range) return null;
  const flow = flowText(entry);
  if (list.flow) return appendInFlow(text, last.range[0], last, flow);
  const lines =
    isMap(last) && !last.flow
      ? Object.entries(entry).map(([key, value]) => `${key}: ${flowText(value)}`)
      : [flow];
  const items = lines.map((line, row) => `${row === 0 ? '-' : ' '} ${line}`);
  return appendInBlock(text, list.range[0], last, items);
}

/** Replaces or appends the key at `path`. Returns null if its mapping is not written in the file. */
export function withValue(text: string, path: Path, value: unknown): string | null {
  const document = documentOf(text);
  const mapping = resolved(document, nodeAt(document, path.slice(0, -1)));
  if (!isMap(mapping)) return null;
  const key = String(path.at(-1));
  const pair = pairOf(mapping, key);
  const shown = flowText(value);
  if (pair !== undefined) {
    const node = resolved(document, pair.value);
    if (isScalar(node) && node.value !== null) return spliced(text, node.range!, shown);
    return spliced(text, [rangeOf(pair.key)[1], endOf(text, pair.value).end], `: ${shown}`);
  }
  const last = mapping.items.at(-1);
  if (last === undefined) return spliced(text, mapping.range!, flowText({ [key]: value }));
  const added = `${flowText(key)}: ${shown}`;
  return mapping.flow
    ? appendInFlow(text, rangeOf(last.key)[0], last.value, added)
    : appendInBlock(text, rangeOf(last.key)[0], last.value, [added]);
}

/** Removes the key at `path` with its separator. Changes nothing if it is not written there. */
export function withoutKey(text: string, path: Path): string {
  const mapping = nodeAt(documentOf(text), path.slice(0, -1));
  if (!isMap(mapping)) return text;
  const { items, flow } = mapping;
  const at = items.indexOf(pairOf(mapping, String(path.at(-1)))!);
  if (at < 0) return text;
  const startOf = (index: number): number => rangeOf(items[index]!.key)[0];
  const endAt = (index: number): number => rangeOf(items[index]!.value ?? items[index]!.key)[1];
  if (flow && at > 0) return spliced(text, [endAt(at - 1), endAt(at)], '');
  const from = lineStart(text, startOf(at));
  if (flow || text.slice(from, startOf(at)).trim() !== '')
    return spliced(text, [startOf(at), startOf(at + 1)], '');
  return spliced(text, [from, text.indexOf('\n', endAt(at) - 1) + 1 || text.length], '');
}

/** Where the value at `path` is written, or null. An alias there counts as the value. */
export function spanAt(text: string, path: Path): readonly [from: number, to: number] | null {
  const node = nodeAt(documentOf(text), path);
  return isNode(node) ? [rangeOf(node)[0], contentEnd(node)] : null;
}

export function spliced(text: string, [from, to]: readonly number[], added: string): string {
  return text.slice(0, from) + added + text.slice(to);
}

/** The last item begins at the offset `start`, and ends with the node `last`. */
function appendInFlow(text: string, start: number, last: unknown, flow: string): string {
  const { newline, end, lineEnd } = endOf(text, last);
  const insert = (at: number, added: string) => spliced(text, [at, at], added);
  const before = text.slice(lineStart(text, start), start);
  const after = text.slice(end, lineEnd);
  const isOnOwnLine = before.trim() === '' && /^\s*,?\s*(#.*)?$/.test(after);
  if (!isOnOwnLine) return insert(end, `, ${flow}`);
  if (/^\s*,/.test(after)) return insert(lineEnd, `${newline}${before}${flow},`);
  return `${text.slice(0, end)},${after}${newline}${before}${flow}${text.slice(lineEnd)}`;
}

/** Adds lines after the node `last`, in the column of the offset `start`. */
function appendInBlock(text: string, start: number, last: unknown, lines: string[]): string {
  const { newline, lineEnd } = endOf(text, last);
  const indent = ' '.repeat(start - lineStart(text, start));
  const added = lines.map((line) => newline + indent + line).join('');
  return text.slice(0, lineEnd) + added + text.slice(lineEnd);
}

function endOf(text: string, node: unknown) {
  const newline = /\r\n|\r|\n/.exec(text)?.[0] ?? '\n';
  const end = text.slice(0, contentEnd(node)).trimEnd().length;
  return { newline, end, lineEnd: end + /^[^\r\n]*/.exec(text.slice(end))![0].length };
}

/** A value as YAML on one line. */
export function flowText(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(flowText).join(', ')}]`;
  if (typeof value === 'object' && value !== null) {
    const pairs = Object.entries(value).map(([key, part]) => `${flowText(key)}: ${flowText(part)}`);
    return pairs.length === 0 ? '{}' : `{ ${pairs.join(', ')} }`;
  }
  if (typeof value !== 'string') return JSON.stringify(value);
  const isPlain = /^[\w./][\w./-]*$/.test(value) && stringify(value) === `${value}\n`;
  return isPlain ? value : JSON.stringify(value);
}

/** The parser does not take a lone CR for a line break. Replacing it keeps all offsets. */
export function withLineFeeds(text: string): string {
  return text.replace(/\r(?!\n)/g, '\n');
}

function documentOf(text: string): Document {
  return parseDocument(withLineFeeds(text), { uniqueKeys: false });
}

function nodeAt(document: Document, path: Path): unknown {
  return path.reduce<unknown>((parent, part) => {
    const node = resolved(document, parent);
    if (isSeq(node)) return node.items[Number(part)];
    return isMap(node) ? pairOf(node, String(part))?.value : null;
  }, document.contents);
}

function resolved(document: Document, node: unknown): unknown {
  return isAlias(node) ? node.resolve(document) : node;
}

function pairOf({ items }: YAMLMap, name: string): Pair | undefined {
  return items.find(({ key }) => isScalar(key) && key.source === name);
}

function rangeOf(node: unknown): Range {
  return (node as Node).range!;
}

/** The offset after a node's last value, before any comment that follows it. */
function contentEnd(node: unknown): number {
  if (isMap(node) && !node.flow) {
    const { key, value } = node.items.at(-1)!;
    return contentEnd(value ?? key);
  }
  if (isSeq(node) && !node.flow) return contentEnd(node.items.at(-1));
  return isNode(node) ? (node.range?.[1] ?? 0) : 0;
}

function lineStart(text: string, offset: number): number {
  return Math.max(text.lastIndexOf('\n', offset - 1), text.lastIndexOf('\r', offset - 1)) + 1;
}
