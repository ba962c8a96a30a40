/**
 * Where the files that a swarm file names lie on a board: all of them in one folder, `etc/`, beside the swarm file.
 *
 * What lies below the swarm file's folder keeps its path. What lies elsewhere on the administrator's machine
 * (`../keys/%id.key`, `/home/anna/ca.crt`) moves into `files/`, and the swarm file that goes to the board names it there:
 * the text is changed at that one place and nowhere else.
 */

import { basename, isAbsolute, posix, relative, resolve, sep } from 'node:path';
import { Document, isAlias, isMap, isNode, isSeq, type Node, parseDocument } from 'yaml';
import type { Path } from '../../firmware/config/path.ts';
import { applySettings } from '../../firmware/config/settings.ts';
import { readSettings, readSource } from '../../firmware/config/source.ts';

export interface BoardPath {
  /** As it stands in the swarm file, `%id` in it. */
  readonly written: string;
  /** Below `etc/` on the board, `%id` in it. */
  readonly onBoard: string;
}

/** Names in `etc/` that are not the user's. */
const OWN_NAMES = /^(swarm\.yaml.*|member\.env|files)$/;
/** What neither tar, nor a shell, nor a list of sums could mistake for something else. */
const PLAIN = /^[A-Za-z0-9._%@+-]+(\/[A-Za-z0-9._%@+-]+)*$/;

/** Gives each path of a swarm file its place on the board; two that name one file share it. */
export class BoardPaths {
  private readonly folder: string;
  private readonly places = new Map<string, string>();

  /** `folder`: that of the swarm file. */
  constructor(folder: string) {
    this.folder = folder;
  }

  /** `written`: as the swarm file has it. */
  placeOf(written: string): BoardPath {
    const path = resolve(this.folder, written);
    const known = this.places.get(path);
    const onBoard = known ?? this.newPlace(path, written);
    this.places.set(path, onBoard);
    return { written, onBoard };
  }

  private newPlace(path: string, written: string): string {
    const near = relative(this.folder, path).split(sep).join(posix.sep);
    const isBelow = near !== '' && near !== '..' && !near.startsWith('../');
    const keeps = !isAbsolute(written) && isBelow && PLAIN.test(near);
    if (keeps && !OWN_NAMES.test(near.split('/')[0]!)) return near;
    const own = path.includes('%id') && !basename(path).includes('%id') ? '%id-' : '';
    const name = `${own}${basename(path).replace(/[^A-Za-z0-9._%@+-]/g, '_')}`;
    const taken = new Set(this.places.values());
    for (let number = 1; ; number++) {
      const place = `files/${number === 1 ? '' : `${number}-`}${name}`;
      if (!taken.has(place)) return place;
    }
  }
}

/** A place of the swarm file, and what is to stand there on the board. */
export interface Change {
  readonly path: Path;
  readonly to: unknown;
}

/**
 * The text of a swarm file with some of its values changed; all else stays byte for byte as it is. The settings of
 * `--set` are written into it, and the parts that they are in lose their comments.
 */
export function changedText(
  file: string,
  set: readonly string[],
  changes: readonly Change[],
): string {
  const text = textWith(file, set);
  const document = parseDocument(text);
  const splices = new Map<number, { readonly end: number; readonly to: string }>();
  for (const { path, to } of changes) {
    const node = nodeAt(document, path);
    if (!node?.range) throw new Error(`${file} says nothing at ${path.join('.')}`);
    splices.set(node.range[0], { end: endOf(node), to: JSON.stringify(to) });
  }
  let changed = text;
  for (const [start, { end, to }] of [...splices].sort(([a], [b]) => b - a))
    changed = changed.slice(0, start) + to + changed.slice(end);
  return changed;
}

/** The text of a swarm file that was put together, for one zone of many, and so has no text of its own. */
export function newText(value: unknown, changes: readonly Change[]): string {
  const document = new Document(value, { aliasDuplicateObjects: false });
  for (const { path, to } of changes) document.setIn(path, to);
  return String(document);
}

function textWith(file: string, set: readonly string[]): string {
  const text = readSettings(file);
  if (set.length === 0) return text;
  const { value } = readSource(file);
  const settings = applySettings(value, set);
  const document = parseDocument(text);
  for (const part of new Set(settings.map(({ path }) => String(path[0]))))
    document.set(part, document.createNode(value[part], { aliasDuplicateObjects: false }));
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

/** A mapping by lines ends with its last value: the line end behind that belongs to what follows. */
function endOf(node: Node): number {
  if (!isMap(node) || node.flow) return node.range![1];
  const last = node.items.at(-1)?.value;
  return isNode(last) ? endOf(last) : node.range![1];
}
