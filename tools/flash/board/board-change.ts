/** Compares what a board runs with what it should run. */

import type { Etc } from '../etc/etc-files.ts';
import type { Separation } from '../etc/network.ts';
import { type Facts, isHealthy, isRunning } from './facts.ts';

/** As a plan, and as a result. */
const CHANGE_TEXTS = {
  install: ['install Roost', 'installed Roost VERSION'],
  key: ['install the new key', 'installed the new key'],
  link: ['move to the new broker or link', 'moved to the new broker or link'],
  release: ['update the firmware', 'updated to Roost VERSION'],
  program: ['update the program', 'updated the program'],
  configuration: ['update the configuration', 'updated the configuration'],
  settings: [
    'apply levels, schedule and names without a restart',
    'applied the levels, schedule and names without a restart',
  ],
  start: ['start (it is stopped)', 'started'],
  restart: ['restart (it is unhealthy)', 'restarted'],
} as const;

export type BoardChange = keyof typeof CHANGE_TEXTS;

/** What identifies a configuration and its program. */
export interface EtcVersions extends Pick<Etc, 'id' | 'digest' | 'fixedDigest'> {
  readonly program: { readonly version: string | null };
}

/** Empty if the board is up to date. `settings` never comes with a change that needs a restart. */
export function boardChanges(
  facts: Facts,
  etc: EtcVersions,
  release: string,
  moves: readonly Separation[] = [],
): BoardChange[] {
  const { current, health } = facts;
  if (current === null || facts.id !== etc.id) return ['install'];
  const changes: BoardChange[] = [...moves];
  if (current.release !== release) changes.push('release');
  if (etc.program.version !== (facts.program?.version ?? null)) changes.push('program');
  if (!hasConfiguration(facts, etc) && moves.length === 0) {
    const isLive = health.settings !== undefined && facts.fixedDigest === etc.fixedDigest;
    changes.push(
      isLive && changes.length === 0 && isHealthy(health) ? 'settings' : 'configuration',
    );
  }
  if (!isRunning(health)) changes.push('start');
  else if (changes.length === 0 && !isHealthy(health)) changes.push('restart');
  return changes;
}

/** The installed files are not enough, because settings from MQTT may override them. */
export function hasConfiguration({ digest, health }: Facts, etc: Pick<Etc, 'digest'>): boolean {
  return digest === etc.digest && (health.settings ?? digest) === digest;
}

/** One line for each group of boards with the same changes. */
export function planLines(changes: ReadonlyMap<string, readonly BoardChange[]>): string[] {
  const textOf = (id: string): string =>
    changes
      .get(id)!
      .map((change) => CHANGE_TEXTS[change][0])
      .join(', ') || 'up to date';
  return [...Map.groupBy(changes.keys(), textOf)].map(
    ([text, ids]) => `${ids.join(', ')}: ${text}`,
  );
}

/** `changes` is null for a board that needed none, and empty if damaged files were replaced. */
export function resultText(changes: readonly BoardChange[] | null, version: string): string {
  if (changes === null) return 'up to date';
  const texts = changes.map((change) => CHANGE_TEXTS[change][1].replace('VERSION', () => version));
  return texts.join(', ') || 'restored its files';
}
