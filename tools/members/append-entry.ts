/**
 * Appends a robot or pad to the text of a swarm file. The new entry is inserted as text, so every
 * existing character stays as it is.
 */
import { isMap, isNode, isScalar, isSeq, parseDocument, stringify, type YAMLSeq } from 'yaml';

/**
 * Appends `entry` to the list at `path`, in the style of the list's last entry. Returns null if the
 * list is not written at that path but comes from an alias or a merge key.
 */
export function appendEntry(text: string, path: readonly string[], entry: object): string | null {
  const list = listAt(text, path);
  const last = list?.items.at(-1);
  if (!list || !isNode(last) || !last.range || !list.range) return null;
  const newline = /\r\n|\r|\n/.exec(text)?.[0] ?? '\n';
  const insert = (at: number, added: string) => text.slice(0, at) + added + text.slice(at);
  const [start] = last.range;
  const end = text.slice(0, contentEnd(last)).trimEnd().length;
  const lineEnd = end + /^[^\r\n]*/.exec(text.slice(end))![0].length;
  const flow = flowText(entry);
  if (list.flow) {
    const before = text.slice(lineStart(text, start), start);
    const after = text.slice(end, lineEnd);
    const isOnOwnLine = before.trim() === '' && /^\s*,?\s*(#.*)?$/.test(after);
    if (!isOnOwnLine) return insert(end, `, ${flow}`);
    if (/^\s*,/.test(after)) return insert(lineEnd, `${newline}${before}${flow},`);
    return `${text.slice(0, end)},${after}${newline}${before}${flow}${text.slice(lineEnd)}`;
  }
  const indent = ' '.repeat(list.range[0] - lineStart(text, list.range[0]));
  const lines =
    isMap(last) && !last.flow
      ? Object.entries(entry).map(([key, value]) => `${key}: ${flowText(value)}`)
      : [flow];
  const added = lines.map((line, row) => `${newline}${indent}${row === 0 ? '-' : ' '} ${line}`);
  return insert(lineEnd, added.join(''));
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

function listAt(text: string, path: readonly string[]): YAMLSeq | null {
  // The parser does not take a lone CR for a line break. Replacing it keeps all offsets.
  const normalized = text.replace(/\r(?!\n)/g, '\n');
  let node: unknown = parseDocument(normalized, { uniqueKeys: false }).contents;
  for (const part of path) {
    if (!isMap(node)) return null;
    node = node.items.find(({ key }) => isScalar(key) && key.source === part)?.value;
  }
  return isSeq(node) ? node : null;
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
