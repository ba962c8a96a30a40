/**
 * Maps the files that a swarm file names to paths on a board, all under `etc/` with the swarm file.
 *
 * Files under the swarm file's folder keep their relative paths. Files elsewhere on the
 * administrator's machine (`../keys/%id.key`, `/home/anna/ca.crt`) move to `files/`. The board's
 * copy of the swarm file is edited at those values only.
 */

import { basename, isAbsolute, posix, relative, resolve, sep } from 'node:path';
import { Document, isAlias, isMap, isNode, isSeq, type Node, parseDocument } from 'yaml';
import {
  applySettings,
  batteryPaths,
  type Path,
  startsWith,
} from '../../../firmware/config/index.ts';
import { type SwarmFile, textOf, writtenSettings } from '../../swarm-file/swarm-file.ts';
import { textWithoutBatteries, withoutBatteries } from './without-batteries.ts';

interface BoardPath {
  /** As written in the swarm file. May contain `%id`. */
  readonly written: string;
  /** Relative to `etc/` on the board. May contain `%id`. */
  readonly onBoard: string;
}

/** Names in `etc/` that Roost reserves. */
const OWN_NAMES = /^(swarm\.yaml.*|member\.env|members\.lock|files)$/;
/** Paths that are safe in tar, in a shell and in a checksum list. */
const PLAIN = /^[A-Za-z0-9._%@+-]+(\/[A-Za-z0-9._%@+-]+)*$/;

/** Assigns each path in a swarm file its board path. Paths to the same file share one. */
export class BoardPaths {
  private readonly folder: string;
  private readonly assigned = new Map<string, string>();

  /** `folder` is the swarm file's folder. */
  constructor(folder: string) {
    this.folder = folder;
  }

  /** `written` is the path as it appears in the swarm file. */
  boardPathOf(written: string): BoardPath {
    const path = resolve(this.folder, written);
    const known = this.assigned.get(path);
    const onBoard = known ?? this.allocatePath(path, written);
    this.assigned.set(path, onBoard);
    return { written, onBoard };
  }

  private allocatePath(path: string, written: string): string {
    const near = relative(this.folder, path).split(sep).join(posix.sep);
    const isBelow = near !== '' && near !== '..' && !near.startsWith('../');
    const keeps = !isAbsolute(written) && isBelow && PLAIN.test(near);
    if (keeps && !OWN_NAMES.test(near.split('/')[0]!)) return near;
    const own = path.includes('%id') && !basename(path).includes('%id') ? '%id-' : '';
    const name = `${own}${basename(path).replace(/[^A-Za-z0-9._%@+-]/g, '_')}`;
    const taken = new Set(this.assigned.values());
    for (let number = 1; ; number++) {
      const candidate = `files/${number === 1 ? '' : `${number}-`}${name}`;
      if (!taken.has(candidate)) return candidate;
    }
  }
}

/** A setting in the swarm file, and its value on the board. */
export interface Change {
  readonly path: Path;
  /** Undefined removes it. With a source text, only a top-level setting can be removed. */
  readonly to: unknown;
}

/**
 * Returns the swarm file's text with some values replaced, without `battery`, and otherwise
 * byte-identical. `--set` overrides are also written in, and their sections lose their comments.
 */
export function changedText(file: SwarmFile, changes: readonly Change[]): string {
  const removed = changes.filter(({ to }) => to === undefined);
  const text = textWith(file, removed);
  const document = parseDocument(text);
  const splices = new Map<number, { readonly end: number; readonly to: string }>();
  for (const { path, to } of changes) {
    if (to === undefined) continue;
    const node = nodeAt(document, path);
    if (!node?.range) throw new Error(`${file.config}: setting ${path.join('.')} not found`);
    splices.set(node.range[0], { end: endOf(node), to: JSON.stringify(to) });
  }
  let changed = text;
  for (const [start, { end, to }] of [...splices].sort(([a], [b]) => b - a))
    changed = changed.slice(0, start) + to + changed.slice(end);
  return changed;
}

/** Serializes a swarm file that has no source text, such as one zone of a multi-zone file. */
export function newText(value: unknown, changes: readonly Change[]): string {
  const document = new Document(value, { aliasDuplicateObjects: false });
  for (const { path, to } of changes) {
    if (to === undefined) document.deleteIn(path);
    else document.setIn(path, to);
  }
  return String(document);
}

function textWith(file: SwarmFile, removed: readonly Change[]): string {
  const written = writtenSettings(file);
  const text = textWithoutBatteries(textOf(file), written);
  const applied = applySettings(written, file.set);
  const batteries = batteryPaths(written);
  const settings = applied.filter(({ path }) => !batteries.some((one) => startsWith(path, one)));
  if (settings.length + removed.length === 0) return text;
  const value = withoutBatteries(written);
  const document = parseDocument(text);
  for (const part of new Set(settings.map(({ path }) => String(path[0]))))
    document.set(part, document.createNode(value[part], { aliasDuplicateObjects: false }));
  for (const { path } of removed) document.deleteIn(path);
  return String(document);
}

function nodeAt(document: Document, path: Path): Node | null {
  let node: unknown = document.contents;
  for (const part of path) {
    const at = isAlias(node) ? node.resolve(document) : node;
    if (isMap(at)) node = at.items.find(({ key }) => String(key) === String(part))?.value;
    else if (isSeq(at)) node = at.items[Number(part)];
    else return null;
  }
  return isNode(node) ? node : null;
}

/** A block mapping ends with its last value. The newline after it belongs to what follows. */
function endOf(node: Node): number {
  if (!isMap(node) || node.flow) return node.range![1];
  const last = node.items.at(-1)?.value;
  return isNode(last) ? endOf(last) : node.range![1];
}
