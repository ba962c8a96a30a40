/**
 * Maps the files that a swarm file names to paths on a board, all under `etc/` with the swarm file.
 *
 * Files under the swarm file's folder keep their relative paths. Files elsewhere on the
 * administrator's machine (`../keys/%id.key`, `/home/anna/ca.crt`) move to `files/`. The board's
 * copy of the swarm file is edited at those values only.
 */

import { basename, isAbsolute, posix, relative, resolve, sep } from 'node:path';
import { Document, parseDocument, stringify } from 'yaml';
import {
  applySettings,
  batteryPaths,
  type Path,
  startsWith,
  valueAt,
} from '../../../firmware/config/index.ts';
import { Editor } from '../../swarm-file/editor.ts';
import { type SwarmFile, textOf, writtenSettings } from '../../swarm-file/swarm-file.ts';
import { spanAt, spliced } from '../../swarm-file/yaml-text.ts';

/** Names in `etc/` that Roost reserves. */
const OWN_NAMES = /^(swarm\.yaml.*|member\.env|members\.lock|files)$/;
/** Paths that are safe in tar, in a shell and in a checksum list. */
const PLAIN = /^[A-Za-z0-9._%@+-]+(\/[A-Za-z0-9._%@+-]+)*$/;

/**
 * Assigns each path in a swarm file its path relative to `etc/`. Paths to the same file share one,
 * and both may contain `%id`. `folder` is the swarm file's folder.
 */
export function boardPathsIn(folder: string): (written: string) => string {
  const assigned = new Map<string, string>();
  return (written) =>
    assigned.getOrInsertComputed(resolve(folder, written), (path) => {
      const near = relative(folder, path).split(sep).join(posix.sep);
      const isBelow = near !== '' && near !== '..' && !near.startsWith('../');
      const keeps = !isAbsolute(written) && isBelow && PLAIN.test(near);
      if (keeps && !OWN_NAMES.test(near.split('/')[0]!)) return near;
      const own = path.includes('%id') && !basename(path).includes('%id') ? '%id-' : '';
      const name = `${own}${basename(path).replace(/[^A-Za-z0-9._%@+-]/g, '_')}`;
      const taken = new Set(assigned.values());
      for (let number = 1; ; number++) {
        const candidate = `files/${number === 1 ? '' : `${number}-`}${name}`;
        if (!taken.has(candidate)) return candidate;
      }
    });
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
  const splices = new Map<number, { readonly end: number; readonly to: string }>();
  for (const { path, to } of changes) {
    if (to === undefined) continue;
    const span = spanAt(text, path);
    if (span === null) throw new Error(`${file.config}: setting ${path.join('.')} not found`);
    splices.set(span[0], { end: span[1], to: JSON.stringify(to) });
  }
  return [...splices]
    .sort(([a], [b]) => b - a)
    .reduce((changed, [start, { end, to }]) => spliced(changed, [start, end], to), text);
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

/** A board's copy omits `battery`, whose changes would restart the member. It gets measured values only. */
export function withoutBatteries(zone: Record<string, unknown>): Record<string, unknown> {
  const copy = structuredClone(zone);
  for (const path of batteryPaths(zone))
    delete (valueAt(copy, path.slice(0, -1)) as typeof zone).battery;
  return copy;
}

/** Keeps every other byte, so that adding the setting to a deployed file changes no board. */
function textWithoutBatteries(text: string, zone: Record<string, unknown>): string {
  if (batteryPaths(zone).length === 0) return text;
  const editor = new Editor('', text);
  if (editor.remove(batteryPaths(zone))) return editor.text;
  return stringify(withoutBatteries(zone), { aliasDuplicateObjects: false });
}
