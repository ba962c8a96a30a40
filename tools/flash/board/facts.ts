/** Facts gathered from a board before flashing, and the preflight checks on them. */

import { commandFor } from '../../../firmware/index.ts';
import type { Manifest } from '../../../firmware/update/index.ts';
import { formatBytes, formatDuration } from '../../../src/common/format.ts';
import type { BoardShell } from '../../shell/board-shell.ts';
import { FlashError } from '../../shell/flash-error.ts';

export interface PreservedSettings {
  /** The board also runs the monitor. */
  readonly monitor: boolean;
  /** Settings that the user added to member.env. */
  readonly settings: Readonly<Record<string, string>>;
}

/** The output of `slots facts`. Values that the board does not report are null. */
export interface Facts {
  /** Debian architecture name, such as `arm64`. */
  readonly arch: string;
  readonly init: string;
  readonly freeKib: number | null;
  /** Wall clock, milliseconds since 1970. */
  readonly clockMs: number | null;
  readonly isReadOnly: boolean;
  /** The system's user groups; empty if not reported. */
  readonly groups: readonly string[];
  readonly current: { readonly deployment: number; readonly release: string } | null;
  readonly previous: { readonly deployment: number; readonly release: string | null } | null;
  /** The deployment that is still on trial. */
  readonly trial: number | null;
  /** The role and id of the installed member. */
  readonly role: string | null;
  readonly id: string | null;
  /** The unwired pads that the board runs besides that member. */
  readonly pads: readonly string[];
  /** Digest of the installed configuration (etc-files.ts). */
  readonly digest: string | null;
  /** Digest of its part that needs a restart. Null if the guard cannot apply the rest without one. */
  readonly fixedDigest: string | null;
  /** The installed program's version (program-files.ts), and its number of files. */
  readonly program: { readonly version: string; readonly files: number } | null;
  /** The running member can replace its program without a restart. */
  readonly takesEdits: boolean;
  /** Board-local settings, which flashing preserves. */
  readonly kept: PreservedSettings;
  /** The running member's health: `radio`, `store`, `body`, `pid`, ... Empty if none is running. */
  readonly health: Readonly<Record<string, string>>;
  /** All reported values, unparsed. */
  readonly raw: Readonly<Record<string, string>>;
}

const HEALTH = 'health_';

/** Parses `key=value` lines in any order. Unknown keys remain available in `raw`. */
export function parseFacts(text: string): Facts {
  const raw: Record<string, string> = {};
  for (const line of text.split('\n')) {
    const at = line.indexOf('=');
    if (at > 0) raw[line.slice(0, at)] = line.slice(at + 1).trim();
  }
  const word = (key: string): string | null => raw[key] || null;
  const number = (key: string): number | null => {
    const value = Number(raw[key] || Number.NaN);
    return Number.isFinite(value) ? value : null;
  };
  const deployment = number('current');
  const release = word('current_release');
  const before = number('previous');
  const clock = number('clock');
  const program = word('program');
  const health = Object.entries(raw).filter(([key]) => key.startsWith(HEALTH));
  return {
    arch: raw.arch ?? '',
    init: raw.init ?? '',
    freeKib: number('free_kib'),
    clockMs: clock === null ? null : clock * 1000,
    isReadOnly: raw.readonly_root === 'yes' || raw.readonly_root === '1',
    groups: (raw.groups ?? '').split(/[\s,]+/).filter((group) => group !== ''),
    current: deployment === null || release === null ? null : { deployment, release },
    previous: before === null ? null : { deployment: before, release: word('previous_release') },
    trial: number('trial'),
    role: word('role'),
    id: word('id'),
    pads: word('pads')?.split(',') ?? [],
    digest: word('configuration'),
    fixedDigest: word('fixed'),
    program: program === null ? null : { version: program, files: number('program_files') ?? 0 },
    takesEdits: raw.edits === 'yes',
    kept: {
      monitor: raw.monitor === 'yes',
      settings: {
        ...(raw.options ? { ROOST_OPTIONS: raw.options } : {}),
        ...(raw.monitor_options ? { ROOST_MONITOR_OPTIONS: raw.monitor_options } : {}),
      },
    },
    health: Object.fromEntries(health.map(([key, value]) => [key.slice(HEALTH.length), value])),
    raw,
  };
}

export function isRunning(health: Facts['health']): boolean {
  return health.pid !== undefined;
}

export function isConnected({ radio }: Facts['health']): boolean {
  return radio === 'up' || radio === 'joined';
}

export function isHealthy(health: Facts['health']): boolean {
  return health.store === 'ok' && health.body === 'ok' && isConnected(health);
}

/** The settings that `id` inherits. Those of another member's board are dropped. */
export function keptFor(facts: Facts, id: string): PreservedSettings {
  return facts.id === id || facts.pads.includes(id) ? facts.kept : { monitor: false, settings: {} };
}

/** Keep the wording equal to `health_text` in the guard's `slots`. */
const HEALTH_WORDS: Readonly<Record<string, string>> = {
  'radio=joined': 'radio joined',
  'radio=up': 'radio connected (no peers)',
  'radio=down': 'radio disconnected',
  'store=ok': 'storage OK',
  'store=starting': 'storage starting',
  'store=trouble': 'storage failing',
  'body=ok': 'hardware OK',
  'body=lost': 'hardware or program not responding',
};

/** Describes a member's health, such as `radio joined, storage OK, hardware OK`. */
export function healthText(health: Facts['health']): string {
  if (Object.keys(health).length === 0) return 'not running';
  const { radio, store = 'unknown', body = 'unknown' } = health;
  return [
    radioText(radio),
    HEALTH_WORDS[`store=${store}`] ?? `storage ${store}`,
    health.stopped
      ? `${health.stopped} not running`
      : (HEALTH_WORDS[`body=${body}`] ?? `hardware ${body}`),
  ].join(', ');
}

export function radioText(radio = 'unknown'): string {
  return HEALTH_WORDS[`radio=${radio}`] ?? `radio ${radio}`;
}

/** Throws a FlashError if the board runs another member than `id`. */
export function requireBoardOf(id: string, shell: BoardShell, facts: Facts): void {
  if (facts.id !== null && facts.id !== id)
    throw new FlashError(
      'refused',
      `${shell.shown}: this board is ${facts.id}, not ${id}; check the address`,
    );
}

export interface PreflightOptions {
  readonly shell: Pick<BoardShell, 'shown' | 'manualCommand'>;
  readonly id: string;
  readonly nowMs: number;
  /** Continue even if the board runs a different member. */
  readonly force: boolean;
}

const MAX_CLOCK_SKEW_MS = 60_000;

export function isClockBehind({ clockMs }: Pick<Facts, 'clockMs'>, nowMs: number): boolean {
  return clockMs !== null && nowMs - clockMs > MAX_CLOCK_SKEW_MS;
}

/** The checks that apply to any release. Throws a FlashError for the first one that fails. */
export function checkFacts(facts: Facts, demands: PreflightOptions): void {
  const { shell, id, nowMs, force } = demands;
  const refuse = (what: string): never => refuseBoard(shell, what);
  if (facts.init !== 'systemd')
    refuse(
      `Roost requires systemd, but the init system is ${facts.init || 'unknown'}; ` +
        'install Raspberry Pi OS or Debian',
    );
  if (facts.isReadOnly)
    refuse(
      'the root file system is read-only; disable the overlay (raspi-config > Performance ' +
        'Options > Overlay File System), or check dmesg for SD card errors',
    );
  if (facts.id !== null && facts.id !== id && !force)
    refuse(
      `this board is ${facts.id}, not ${id}; check the address, or use --force to replace ${facts.id} with ${id} (make sure that ` +
        `no other board runs ${id})`,
    );
  const offMs = facts.clockMs === null ? 0 : facts.clockMs - nowMs;
  // Flashing advances a clock that is behind (board-clock.ts).
  if (offMs > MAX_CLOCK_SKEW_MS) {
    const hand = shell.manualCommand(`sudo date -u -s @${Math.round(nowMs / 1000)}`);
    refuse(
      `the board's clock is ${formatDuration(offMs)} ahead of this machine's, which affects certificate checks and ` +
        `trace timestamps; set it with ${hand}, or enable time synchronization with timedatectl set-ntp true`,
    );
  }
  if (facts.trial !== null)
    refuse(
      `the health check of deployment ${facts.trial} is still running; wait until it finishes (see ${commandFor('flash', id, '--status')})`,
    );
}

/** Throws a FlashError if the release is for another architecture or there is too little space. */
export function checkFit(
  facts: Facts,
  shell: Pick<BoardShell, 'shown'>,
  manifest: Pick<Manifest, 'arch'>,
  bytesNeeded: number,
): void {
  if (manifest.arch !== facts.arch)
    refuseBoard(
      shell,
      `the package is built for ${manifest.arch}, but the board's architecture is ${facts.arch || 'unknown'}${
        facts.arch === 'armhf' ? ' (32-bit; install a 64-bit operating system)' : ''
      }; build a matching package with roost build --arch ${facts.arch === 'amd64' ? 'amd64' : 'arm64'}, or omit --image`,
    );
  const freeBytes = (facts.freeKib ?? Number.POSITIVE_INFINITY) * 1024;
  if (freeBytes < bytesNeeded)
    refuseBoard(
      shell,
      `not enough disk space (${formatBytes(bytesNeeded)} required, ${formatBytes(freeBytes)} free); free some space ` +
        '(sudo apt-get clean, sudo journalctl --vacuum-size=50M)',
    );
}

function refuseBoard({ shown }: Pick<BoardShell, 'shown'>, what: string): never {
  throw new FlashError('refused', `${shown}: ${what}. Nothing was changed on the board`);
}
