/**
 * Writes the member's health to a small file, so that a new firmware can be checked without a
 * broker. The guard rolls back firmware that does not become healthy (docs/reference/services.md).
 *
 * Each line is `KEY=VALUE`, for shell scripts. The file is replaced atomically but not flushed,
 * because it is in /run and describes only this process.
 */

import { chmodSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { attempt } from '../platform/errors.ts';

export interface ServiceHealth {
  readonly pid: number;
  /** The name of the release in `/opt/roost/releases`, or the version in a checkout. */
  readonly release: string;
  readonly role: 'robot' | 'pad';
  readonly id: string;
  /** When the member started, in seconds since 1970. */
  readonly since: number;
  /** `down`: no link. `joined`: a peer was heard since the link came up or was last checked. */
  readonly radio: 'down' | 'up' | 'joined';
  /** `starting`: the first save has not ended. `trouble`: the last save failed. */
  readonly store: 'starting' | 'ok' | 'trouble';
  /** `lost`: the board does not answer. */
  readonly body: 'ok' | 'lost';
  /** How often the board or program failed while the member ran, which polling can miss. */
  readonly losses?: number;
  /** The names of the lost links, separated by commas, if the member has several links. */
  readonly lostLinks?: string;
  /** Likewise for the links that are down without an alarm. */
  readonly blockedLinks?: string;
  /** The members of this process that are not running, separated by commas. */
  readonly stopped?: string;
  /** The digest of the configuration whose levels, schedule and names apply, or `mqtt`. */
  readonly settings?: string | undefined;
  /** The deployment whose program runs, if the member can replace it without a restart. */
  readonly deployment?: number | undefined;
}

export interface HealthFile {
  /** Writes the file if its content has changed. */
  write(health: ServiceHealth): void;
  /** Removes the file, because the member has stopped. */
  close(): void;
}

/** `onError` is called once if the file cannot be written. */
export function openHealthFile(path: string, onError: (message: string) => void): HealthFile {
  const draft = `${path}.new`;
  // If this fails, a reader can tell from the process id that the file is stale.
  const remove = (): void => void attempt(() => rmSync(path, { force: true }));
  remove(); // Left over from a crash.
  let written = '';
  let isReported = false;
  return {
    write(health) {
      const text = healthText(health);
      if (text === written) return;
      try {
        writeFileSync(draft, text);
        // Other users must be able to read the file, which the unit's umask would prevent.
        chmodSync(draft, 0o644);
        renameSync(draft, path);
        written = text;
      } catch (error) {
        if (isReported) return;
        isReported = true;
        onError(`cannot write the health file ${path}: ${(error as Error).message}`);
      }
    },
    close: remove,
  };
}

/** In the order of the file. The second list appears only where it has a value. */
const KEYS = ['pid', 'release', 'role', 'id', 'since', 'radio', 'store', 'body'] as const;
const OPTIONAL_KEYS = [
  'losses',
  'settings',
  'deployment',
  'stopped',
  'lostLinks',
  'blockedLinks',
] as const;

function healthText(health: ServiceHealth): string {
  const keys = [...KEYS, ...OPTIONAL_KEYS.filter((key) => health[key])];
  // Released guards forward only keys in lower case.
  return keys.map((key) => `${key.toLowerCase()}=${health[key]}\n`).join('');
}
