/** Reads a YAML file as a plain value that remembers the position of each part in the text. */

import {
  type Document,
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  LineCounter,
  type Node,
} from 'yaml';
import { ConfigError, type Problem } from './config-error.ts';
import { misreadings } from './misreadings.ts';
import { isMapping, type Path, valueAt } from './path.ts';
import { readYaml } from './read-yaml.ts';
import { decodeText } from './text/decode.ts';
import {
  type FileHints as AnyFileWords,
  MAX_SETTINGS_BYTES,
  PLAIN,
  readBytes,
} from './text/read-file.ts';
import type { Cause } from './yaml-causes.ts';

interface Position {
  /** Both are 1-based. */
  readonly line: number;
  readonly column: number;
}

export interface Source {
  /** The path of the file as it was given. */
  readonly shown: string;
  /** The caller may modify it. No object in it appears twice. */
  readonly value: Record<string, unknown>;
  /** Whether `value` is exactly what the file says, with nothing merged or expanded. */
  readonly isWritten: boolean;
  /** Whether the file itself sets `path`. */
  has(path: Path): boolean;
  /** Characters that look like other ones: the likely cause if the file is invalid, and else a warning. */
  readonly suspects: readonly Problem[];
  /** Warnings about a `#` or a comma that probably belongs to a value. */
  readonly misreadings: readonly Problem[];
  /** The value or key at `path` as typed, if it is an unquoted scalar; otherwise null. */
  typedAt(path: Path, options?: { readonly key: boolean }): string | null;
  /** The position of the key or value at `path`, or of its nearest existing parent. */
  positionOf(path: Path, key: boolean): Position;
}

/** The hints for a file that cannot be used at all. */
export interface FileHints extends Omit<AnyFileWords, 'what'> {
  /** The fix for an empty file. */
  readonly empty: string;
}

const SWARM_FILE: FileHints = {
  missing: 'check the path given with -c, or create a swarm file with roost init',
  folder: 'specify the swarm file in it, for example swarm.yaml',
  empty: 'add settings such as swarm: orchard, or create a swarm file with roost init',
};

/** Throws ConfigError if the file cannot be read or is not a YAML mapping. */
export function readSource(path: string, hints: FileHints = SWARM_FILE): Source {
  return readAndParse(path, hints).source;
}

/** The text of a valid YAML file. Throws as `readSource` does. */
export function readSettings(path: string, hints: FileHints = SWARM_FILE): string {
  return readAndParse(path, hints).text;
}

function readAndParse(path: string, hints: FileHints): { text: string; source: Source } {
  const { bytes } = readBytes(path, MAX_SETTINGS_BYTES, { what: PLAIN, ...hints }, path);
  const text = decodeText(bytes);
  return { text, source: parseSource(text, path, hints) };
}

/** Like `readSource`, for a text. `path` only names it in messages. */
export function parseSource(text: string, path: string, hints: FileHints = SWARM_FILE): Source {
  const counter = new LineCounter();
  const positionAt = (offset: number): Position => {
    const { line, col } = counter.linePos(offset);
    return { line: Math.max(1, line), column: Math.max(1, col) };
  };
  const problemAt = ({ offset, what, fix }: Cause): Problem => {
    const { line, column } = positionAt(offset);
    return { where: `${path}:${line}:${column}`, line, column, path: '', what, mend: fix };
  };
  const refuse = (...causes: Cause[]) => new ConfigError(path, causes.map(problemAt));

  counter.addNewLine(0);
  for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', end + 1))
    counter.addNewLine(end + 1);
  const yaml = readYaml(text);
  if (Array.isArray(yaml)) throw refuse(...yaml);
  const { document, value, suspect } = yaml;
  if (!isMapping(value)) {
    const empty = value === null || value === undefined;
    const what = empty ? 'the file is empty' : 'the file must contain a YAML mapping of settings';
    throw refuse(suspect ?? { offset: 0, what, fix: hints.empty });
  }
  const written = structuredClone(value);
  return {
    shown: path,
    value,
    isWritten: !text.includes('<<'),
    has: (at) => valueAt(written, at) !== undefined,
    suspects: suspect === null ? [] : [problemAt(suspect)],
    misreadings: misreadings(document, text).map(problemAt),
    typedAt: (at, options) => typedAt(document, at, options),
    positionOf: (at, key) => positionAt(offsetOf(document, at, key)),
  };
}

/** Follows `path` as far as the nodes exist. */
function offsetOf(document: Document, path: Path, key: boolean): number {
  let node = document.contents as Node | null;
  let offset = startOf(node) ?? 0;
  for (const [index, part] of path.entries()) {
    const at = isAlias(node) ? node.resolve(document) : node;
    let next: unknown = null;
    if (isMap(at)) {
      const pair = at.items.find((item) => nameOf(item.key) === String(part));
      if (pair === undefined) return offset;
      offset = startOf(pair.key) ?? offset;
      if (key && index === path.length - 1) return offset;
      next = pair.value;
    } else if (isSeq(at)) next = at.items[Number(part)];
    if (!isNode(next)) return offset;
    node = next;
    const isEmpty = isScalar(node) && node.range?.[0] === node.range?.[1];
    if (!isEmpty) offset = startOf(node) ?? offset;
  }
  return offset;
}

export function typedAt(document: Document, path: Path, { key = false } = {}): string | null {
  let node: unknown = document.contents;
  for (const [index, part] of path.entries()) {
    const side = key && index === path.length - 1 ? 'key' : 'value';
    const at = isAlias(node) ? node.resolve(document) : node;
    if (isMap(at)) node = at.items.find((item) => nameOf(item.key) === String(part))?.[side];
    else node = isSeq(at) ? at.items[Number(part)] : null;
  }
  return isScalar(node) && node.type === 'PLAIN' ? (node.source ?? null) : null;
}

function startOf(node: unknown): number | undefined {
  return isNode(node) ? node.range?.[0] : undefined;
}

function nameOf(key: unknown): string {
  return String(isScalar(key) ? key.value : key);
}
