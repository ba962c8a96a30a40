/**
 * Adds a robot, a pad, an address or a setting to the text of a swarm file. The new entry is
 * inserted as text, so every other character stays as it is.
 */
import { isAlias, isMap, isNode, isScalar, isSeq, parseDocument, stringify } from 'yaml';
import type { Path } from '../../firmware/config/index.ts';

/**
 * Appends `entry` to the list at `path`, in the style of the list's last entry. Returns null if the
 * list is not written at that path but comes from an alias or a merge key.
 */
export function appendEntry(text: string, path: readonly string[], entry: object): string | null {
  const list = nodeAt(text, path);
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

/** Appends `key: value` to the mapping at `path`. Returns null like `appendEntry`. */
export function appendPair(text: string, path: Path, key: string, value: unknown): string | null {
  return appendTo(text, nodeAt(text, path), key, value);
}

function appendTo(text: string, mapping: unknown, key: string, value: unknown): string | null {
  const last = isMap(mapping) ? mapping.items.at(-1) : undefined;
  if (!isMap(mapping) || !isNode(last?.key) || !last.key.range) return null;
  const pair = `${flowText(key)}: ${flowText(value)}`;
  return mapping.flow
    ? appendInFlow(text, last.key.range[0], last.value, pair)
    : appendInBlock(text, last.key.range[0], last.value, [pair]);
}

/** Replaces a top-level setting, or appends it. */
export function withSetting(text: string, key: string, value: unknown): string {
  const root = nodeAt(text, []);
  const pairs = isMap(root) ? root.items : [];
  const pair = pairs.find((one) => isScalar(one.key) && one.key.value === key);
  if (!isNode(pair?.key)) return appendPair(text, [], key, value) ?? text;
  const { end } = endOf(text, pair.value);
  return `${text.slice(0, pair.key.range![1])}: ${flowText(value)}${text.slice(end)}`;
}

/**
 * Sets numbers in the mapping at `path`, which is created if necessary. An alias leads to its anchor,
 * so the change applies to everything that shares it. Returns null if the path cannot be edited.
 */
export function withNumbers<Key extends string>(
  text: string,
  path: Path,
  numbers: Readonly<Record<Key, number>>,
): string | null {
  let edited: string | null = text;
  for (const [key, value] of Object.entries<number>(numbers))
    edited &&= withValue(edited, [...path, key], value);
  return edited;
}

/** Like `withNumbers`, for one value that replaces a scalar or is new. */
export function withValue(text: string, path: Path, value: unknown): string | null {
  const node = nodeAt(text, path, { followsAliases: true });
  if (isScalar(node))
    return text.slice(0, node.range![0]) + flowText(value) + text.slice(node.range![1]);
  const [parent, key] = [path.slice(0, -1), String(path.at(-1))];
  const mapping = nodeAt(text, parent, { followsAliases: true });
  if (!isMap(mapping)) return parent.length > 0 ? withValue(text, parent, { [key]: value }) : null;
  if (mapping.items.length > 0) return appendTo(text, mapping, key, value);
  return (
    text.slice(0, mapping.range![0]) + flowText({ [key]: value }) + text.slice(mapping.range![1])
  );
}

/** The last item begins at the offset `start`, and ends with the node `last`. */
function appendInFlow(text: string, start: number, last: unknown, flow: string): string {
  const { newline, end, lineEnd } = endOf(text, last);
  const insert = (at: number, added: string) => text.slice(0, at) + added + text.slice(at);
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

function nodeAt(text: string, path: Path, { followsAliases = false } = {}): unknown {
  // The parser does not take a lone CR for a line break. Replacing it keeps all offsets.
  const normalized = text.replace(/\r(?!\n)/g, '\n');
  const document = parseDocument(normalized, { uniqueKeys: false });
  let node: unknown = document.contents;
  for (const part of path) {
    if (isSeq(node) && typeof part === 'number') node = node.items[part];
    else if (!isMap(node)) return null;
    else node = node.items.find(({ key }) => isScalar(key) && key.source === part)?.value;
    if (followsAliases && isAlias(node)) node = node.resolve(document);
  }
  return node;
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
