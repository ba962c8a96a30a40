/**
 * A validated configuration, stored next to its swarm file. It lets a member start without the YAML
 * parser and the schema, which would take more than a third of its start-up time.
 *
 * The file records the hash of every input file and the release that compiled it. If a file, the
 * release or a --set differs, the member ignores it and loads the swarm file. It contains no
 * secrets beyond those in the swarm file: keys and passwords stay in their own files.
 */

import { createHash } from 'node:crypto';
import { lstatSync, readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseJson } from '../../src/common/json.ts';
import { attempt } from '../platform/errors.ts';
import type { BoardConfig, SwarmConfig } from '../settings/swarm-config.ts';

export function compiledPath(swarmFile: string): string {
  return `${swarmFile}.compiled.json`;
}

export interface HashedFile {
  /** Absolute. */
  readonly path: string;
  /** Hexadecimal, lower case. */
  readonly sha256: string;
}

/** What must match, besides the input files, for a compiled configuration to be used. */
export interface CompiledScope {
  /** ID of the release that will use it. */
  readonly release: string;
  /** The values of --set. */
  readonly set: readonly string[];
}

/** The configuration in a form that JSON can hold. */
type Stored = Omit<SwarmConfig, 'boards'> & { readonly boards: readonly [string, BoardConfig][] };

interface CompiledFile extends CompiledScope {
  readonly schemaVersion: 1;
  readonly files: readonly HashedFile[];
  /** The hash of `config` as JSON, which detects a torn write. */
  readonly sha256: string;
  readonly config: Stored;
}

/** More than the largest possible swarm needs. */
const MAX_BYTES = 4 * 1024 * 1024;

/**
 * `config` must be loaded with an empty environment. `files` are the swarm file and its board
 * files.
 */
export function compiledText(
  config: SwarmConfig,
  files: readonly HashedFile[],
  { release, set }: CompiledScope,
): string {
  const stored: Stored = { ...config, boards: [...config.boards] };
  const sha256 = hashOf(JSON.stringify(stored));
  const file: CompiledFile = { schemaVersion: 1, release, set, files, sha256, config: stored };
  return `${JSON.stringify(file)}\n`;
}

/**
 * Returns the compiled configuration of the swarm file at `path`, the reason why it cannot be used,
 * or null if there is none. ROOST_STATE and ROOST_KEY in `env` apply as they do to a swarm file.
 */
export function readCompiled(
  path: string,
  { release, set }: CompiledScope,
  env: NodeJS.ProcessEnv,
): SwarmConfig | string | null {
  const text = textOf(compiledPath(path));
  // For a symbolic link, relative paths depend on which files exist now (locations.ts).
  if (text === null || lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink()) return null;
  const file = parsed(text);
  if (file === null) return 'this cached configuration is damaged';
  if (file.release !== release)
    return `this cached configuration was created by release ${file.release}`;
  if (file.set.join('\n') !== set.join('\n'))
    return 'this cached configuration was created with different --set options';
  if (file.config.file !== resolve(path))
    return `this cached configuration was created for ${file.config.file}`;
  const changed = file.files.find((one) => hashOfFile(one.path) !== one.sha256);
  if (changed !== undefined)
    return `this cached configuration is out of date, because ${changed.path} has changed`;
  const { boards, key, state } = file.config;
  return frozen({
    ...file.config,
    key: env.ROOST_KEY ? { env: 'ROOST_KEY' } : key,
    state: env.ROOST_STATE ? resolve(env.ROOST_STATE) : state,
    boards: new Map(boards),
  });
}

/** The hash of a file's content; null when it can't be read. */
export function hashOfFile(path: string): string | null {
  return attempt(() => hashOf(readFileSync(path)));
}

function hashOf(content: string | Uint8Array): string {
  return createHash('sha256').update(content).digest('hex');
}

function textOf(path: string): string | null {
  try {
    return statSync(path).size > MAX_BYTES ? '' : readFileSync(path, 'utf8');
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ENOENT' ? null : '';
  }
}

function parsed(text: string): CompiledFile | null {
  const file = parseJson(text) as CompiledFile | null | undefined;
  if (file?.schemaVersion !== 1 || file.config === undefined) return null;
  const isWhole = hashOf(JSON.stringify(file.config)) === file.sha256;
  return isWhole && Array.isArray(file.set) && Array.isArray(file.files) ? file : null;
}

/** Freezes deeply. A Map cannot be frozen, but its type prevents changes, and its values are frozen. */
export function frozen<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value;
  const parts = value instanceof Map ? value.values() : Object.values(value);
  for (const part of parts) frozen(part);
  return Object.freeze(value);
}
