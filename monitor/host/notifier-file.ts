/** Keeps the notifier's state in the state folder, so that it survives a restart of the monitor. */

import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { SwarmConfig } from '../../firmware/config/index.ts';
import { writeAtomically } from '../../firmware/store/index.ts';
import { errorMessage } from '../../src/common/format.ts';
import type { SwitchState } from '../notify/dead-mans-switch.ts';
import type { NotifierState } from '../notify/notifier.ts';
import type { NtfyTopic } from '../notify/ntfy.ts';
import type { OpenedTarget } from './notify-targets.ts';

const VERSION = 1;

interface StateFile<State> {
  readonly saved: State | null;
  save(state: State): void;
}

interface FileOptions<State> {
  warn(text: string): void;
  /** What happens if the file is unreadable. */
  readonly ifLost: string;
  /** Such a state needs no file. */
  isEmpty?(state: State): boolean;
}

/**
 * The file's name depends on the zones and targets. Two monitors can thus share a state folder, and
 * a new target is told about the alarms that are active.
 */
export function notifierFile(
  zones: readonly SwarmConfig[],
  targets: readonly OpenedTarget[],
  warn: (text: string) => void,
): StateFile<NotifierState> {
  const { swarm, state: folder } = zones[0]!;
  const scope = [swarm, zones.map(({ zone }) => zone), targets.map(({ secretId }) => secretId)];
  return stateFile(join(folder, `monitor-notify-${hashOf(scope).slice(0, 6)}.json`), {
    warn,
    ifLost: 'notifications for active alarms will be sent again',
    isEmpty: ({ reported, stops, removed = [], outboxes }) =>
      outboxes.every(({ queue, lost }) => queue.length + lost === 0) &&
      reported.length + stops.length + removed.length === 0,
  });
}

/** Each topic has its own file, which outlasts a change of the other targets. */
export function switchFile(
  { swarm, hub, state: folder }: SwarmConfig,
  { secretId }: NtfyTopic,
  warn: (text: string) => void,
): StateFile<SwitchState> {
  const name = `monitor-ntfy-${hashOf([swarm, hub, secretId]).slice(0, 6)}.json`;
  return stateFile(join(folder, name), { warn, ifLost: "the hub's return may not be notified" });
}

function stateFile<State>(path: string, options: FileOptions<State>): StateFile<State> {
  let hasFailed = false;
  return {
    saved: load(path, options),
    save(state) {
      try {
        if (options.isEmpty?.(state)) rmSync(path, { force: true });
        else write(path, state);
        hasFailed = false;
      } catch (error) {
        const effect = 'a restart of the monitor may repeat or lose notifications';
        if (!hasFailed) options.warn(`cannot write ${path}: ${errorMessage(error)}; ${effect}`);
        hasFailed = true;
      }
    },
  };
}

function write(path: string, state: unknown): void {
  mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
  writeAtomically(path, JSON.stringify({ v: VERSION, sha256: hashOf(state), state }), 0o600);
}

function load<State>(path: string, { warn, ifLost }: FileOptions<State>): State | null {
  try {
    const { v, sha256, state } = JSON.parse(readFileSync(path, 'utf8'));
    if (v === VERSION && sha256 === hashOf(state)) return state;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') return null;
  }
  warn(`cannot read ${path}; ${ifLost}`);
  return null;
}

export function hashOf(value: unknown): string {
  return createHash('sha256').update(JSON.stringify(value)).digest('hex');
}
