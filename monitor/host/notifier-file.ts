/** Keeps the notifier's state in the state folder, so that it survives a restart of the monitor. */

import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { SwarmConfig } from '../../firmware/config/index.ts';
import { writeAtomically } from '../../firmware/store/index.ts';
import { errorMessage } from '../../src/runtime/format.ts';
import type { NotifierOptions, NotifierState } from '../notify/notifier.ts';
import type { OpenedTarget } from './notify-targets.ts';

const VERSION = 1;

/**
 * The file's name depends on the zones and targets. Two monitors can thus share a state folder, and
 * a new target is told about the alarms that are active.
 */
export function notifierFile(
  zones: readonly SwarmConfig[],
  targets: readonly OpenedTarget[],
  warn: (text: string) => void,
): Pick<NotifierOptions, 'saved' | 'save'> {
  const { swarm, state: folder } = zones[0]!;
  const scope = [swarm, zones.map(({ zone }) => zone), targets.map(({ secretId }) => secretId)];
  const path = join(folder, `monitor-notify-${hashOf(scope).slice(0, 6)}.json`);
  let hasFailed = false;
  return {
    saved: load(path, warn),
    save(state) {
      try {
        write(path, state);
        hasFailed = false;
      } catch (error) {
        const effect = 'a restart of the monitor may repeat or lose notifications';
        if (!hasFailed) warn(`cannot write ${path}: ${errorMessage(error)}; ${effect}`);
        hasFailed = true;
      }
    },
  };
}

function write(path: string, state: NotifierState): void {
  const { reported, stops, removed = [], outboxes } = state;
  const isDelivered = outboxes.every(({ queue, lost }) => queue.length + lost === 0);
  if (isDelivered && reported.length + stops.length + removed.length === 0) {
    rmSync(path, { force: true });
    return;
  }
  mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
  writeAtomically(path, JSON.stringify({ v: VERSION, sha256: hashOf(state), state }), 0o600);
}

function load(path: string, warn: (text: string) => void): NotifierState | null {
  try {
    const { v, sha256, state } = JSON.parse(readFileSync(path, 'utf8'));
    if (v === VERSION && sha256 === hashOf(state)) return state;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') return null;
  }
  warn(`cannot read ${path}; notifications for active alarms will be sent again`);
  return null;
}

function hashOf(value: unknown): string {
  return createHash('sha256').update(JSON.stringify(value)).digest('hex');
}
