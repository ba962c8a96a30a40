/** Changes an owner's YAML file. Its comments and layout stay, and a refused edit changes nothing. */

import { isUtf8 } from 'node:buffer';
import { randomUUID } from 'node:crypto';
import { accessSync, constants, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import {
  configError,
  loadZones,
  type Path,
  parseSource,
  type SwarmConfig,
  valueAt,
} from '../../firmware/config/index.ts';
import { ConfigError, unlessInvalid } from '../../firmware/index.ts';
import { writeAtomically } from '../../firmware/store/index.ts';
import { appendEntry, withLineFeeds, withoutKey, withValue } from './yaml-text.ts';

const BOM = '\uFEFF';

type Settings = Record<string, unknown>;

/** Each edit returns false, and has no effect, if an anchor, an alias or a merge key prevents it. */
export class Editor {
  /** As the owner named it. */
  readonly path: string;
  /** Some editors recognize UTF-8 only by the byte order mark. */
  private readonly mark: string;
  private body: string;
  private value: Settings;

  /** Throws a ConfigError if the text is invalid. */
  constructor(path: string, text: string = readEditable(path)) {
    this.path = path;
    this.mark = text.startsWith(BOM) ? BOM : '';
    this.body = text.slice(this.mark.length);
    this.value = parseSource(withLineFeeds(this.body), path).value;
  }

  get text(): string {
    return this.mark + this.body;
  }

  get(at: Path): unknown {
    return valueAt(this.value, at);
  }

  /** The path of a zone's own setting, or else of the one that all zones share. */
  pathIn(zone: string, key: string): Path {
    return this.get(['zones', zone, key]) === undefined ? [key] : ['zones', zone, key];
  }

  append(list: Path, entry: object): boolean {
    const edited = appendEntry(this.body, list, entry);
    return this.adopt(edited, (value) => (valueAt(value, list) as unknown[]).push(entry));
  }

  set(at: Path, value: unknown): boolean {
    return this.adopt(withValue(this.body, at, value), (all) => {
      parentOf(all, at)[at.at(-1)!] = value;
    });
  }

  remove(paths: readonly Path[]): boolean {
    return this.adopt(paths.reduce(withoutKey, this.body), (all) => {
      for (const at of paths) delete parentOf(all, at)[at.at(-1)!];
    });
  }

  /** Unlike `set`, this creates missing mappings, and also changes whatever shares an anchor. */
  setShared(at: Path, value: unknown): boolean {
    const edited = withValue(this.body, at, value);
    if (edited !== null || at.length < 2) return this.adopt(edited, null);
    // A new mapping hides the one that a merge key supplies, so it repeats that one's settings.
    const parent = at.slice(0, -1);
    return this.setShared(parent, { ...(this.get(parent) as Settings), [at.at(-1)!]: value });
  }

  /** The zones of the edited swarm file. Throws a ConfigError if `addition` has made it invalid. */
  validate({ file }: SwarmConfig, addition: string): readonly SwarmConfig[] {
    // Beside the original, relative paths lead to the same files.
    const draft = `${file}.${randomUUID().slice(0, 8)}.next`;
    try {
      writeFileSync(draft, this.text, { mode: 0o600 });
      return loadZones(draft).map((zone) => ({ ...zone, file }));
    } catch (error) {
      if (!(error instanceof ConfigError)) throw unwritable(this.path, error);
      const where = `${this.path} is unchanged, because it would be invalid with ${addition}`;
      throw new ConfigError(
        this.path,
        error.problems.map((problem) => ({ ...problem, where, line: null, column: null })),
      );
    } finally {
      rmSync(draft, { force: true });
    }
  }

  /** Throws a ConfigError. */
  save(): void {
    try {
      // Renaming would replace a read-only file.
      accessSync(this.path, constants.W_OK);
      writeAtomically(this.path, this.text);
    } catch (error) {
      throw unwritable(this.path, error);
    }
  }

  /** Takes the text if it is valid, and differs in meaning by exactly the `intended` change. */
  private adopt(body: string | null, intended: ((value: Settings) => void) | null): boolean {
    if (body === null) return false;
    // An alias, for example, may have lost its anchor.
    const value = unlessInvalid(() => parseSource(withLineFeeds(body), this.path).value);
    if (value === null) return false;
    const expected = structuredClone(this.value);
    intended?.(expected);
    if (intended && !isDeepStrictEqual(value, expected)) return false;
    this.body = body;
    this.value = value;
    return true;
  }
}

function parentOf(settings: Settings, at: Path): Settings {
  return valueAt(settings, at.slice(0, -1)) as Settings;
}

function readEditable(path: string): string {
  const bytes = statSync(path).isFile() ? readFileSync(path) : null;
  if (bytes !== null && isUtf8(bytes)) return bytes.toString('utf8');
  throw configError(
    path,
    'cannot edit the swarm file, because it is not a regular UTF-8 file',
    'save it as UTF-8, then repeat this command',
  );
}

function unwritable(path: string, error: unknown): unknown {
  const { code } = error as NodeJS.ErrnoException;
  if (code === undefined) return error;
  const hint = 'check the permissions of the file and its directory, and the free disk space';
  return configError(path, `cannot write the file (${code}), so it is unchanged`, hint);
}
