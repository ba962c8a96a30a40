/**
 * Checks the release installed on this board (docs/reference/deployment.md) and the running member. The member
 * writes its health to a file, so the check does not need the member's radio.
 */

import { readlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import { attempt } from '../../../firmware/index.ts';
import { ok, type Row, warn } from '../row.ts';
import { textOf } from './files.ts';

interface Installation {
  readonly root: string;
  readonly swarmFile: string;
  readonly state: string;
}

/** The locations on a flashed board. As for the guard, `ROOST_ROOT` moves them in tests. */
export function installation(env: NodeJS.ProcessEnv = process.env): Installation {
  const root = env.ROOST_ROOT || '/';
  return {
    root,
    swarmFile: join(root, 'etc/roost/swarm.yaml'),
    state: join(root, 'var/lib/roost'),
  };
}

/** The member installed on this board, or null. */
export function installedMember(
  root: string,
): { readonly role: string; readonly id: string } | null {
  const { ROOST_ROLE: role, ROOST_ID: id } = pairsOf(textOf(root, 'etc/roost/member.env'));
  return role && id ? { role, id } : null;
}

/** Null if no release is installed. */
export function releaseRow(root: string): Row | null {
  const current = releaseOf(root, 'current');
  if (current === null) return null;
  const previous = releaseOf(root, 'previous');
  const before = previous === null ? 'no previous release' : `previous release: ${previous}`;
  if (textOf(root, 'opt/roost/trial') !== null) {
    const hint = 'wait for the result of the health checks: sudo /opt/roost/guard/slots result';
    return warn('release', `${current} is in its trial period; ${before}`, hint);
  }
  return ok('release', `${current}; ${before}`);
}

export interface RunningMember {
  readonly id: string;
  /** The redundant links that the member has lost: `udp`, `serial`, or a broker's URL. */
  readonly lostLinks: readonly string[];
  readonly health: Readonly<Record<string, string | undefined>>;
}

/** What the member on this board reports about itself. Null if no member is running. */
export function runningMember(root: string): RunningMember | null {
  const health = pairsOf(textOf(root, 'run/roost/health'));
  const { id, pid, lostlinks: lost } = health;
  if (!id || !pid || textOf(root, `proc/${pid}/stat`) === null) return null;
  return { id, lostLinks: lost ? lost.split(',') : [], health };
}

/** Null if no member is running. */
export function runningRow(root: string): Row | null {
  const member = runningMember(root);
  if (member === null) return null;
  const { id, lostLinks } = member;
  const { role = 'member', radio, store, body, stopped } = member.health;
  const who = `${role} ${id} is running`;
  const despite = (problem: string, fix: string): Row =>
    warn('member', `${who}, but ${problem}`, fix);
  if (store === 'trouble')
    return despite(
      'cannot save its state',
      'see the disk and root checks, and read the log: journalctl -u roost-robot -u roost-pad',
    );
  if (stopped)
    return warn(
      'member',
      `this board's service is running without ${stopped}`,
      'read the log with journalctl -u roost-pad, then run: sudo systemctl restart roost-pad',
    );
  if (body === 'lost')
    return despite(
      'its hardware is not responding',
      "check the Arduino's cable or your robot program, and see the ports check",
    );
  if (radio === 'down')
    return despite(
      'its radio is down',
      'see the radio check, and check the broker or the radio module and its port',
    );
  if (radio === 'up')
    return despite(
      'has not heard from any other member',
      'check that other members are running with the same key, zone and channel',
    );
  if (lostLinks.length > 0)
    return despite(`has lost its connection over ${lostLinks.join(', ')}`, 'see the radio checks');
  return ok('member', `${who}; radio, storage and hardware are healthy`);
}

function releaseOf(root: string, name: 'current' | 'previous'): string | null {
  return attempt(() => basename(readlinkSync(join(root, 'opt/roost', name, 'release'))));
}

function pairsOf(text: string | null): Record<string, string | undefined> {
  const lines = (text ?? '').split('\n').map((line) => /^([A-Za-z_]+)=(.*)$/.exec(line));
  return Object.fromEntries(lines.flatMap((match) => (match ? [[match[1]!, match[2]!]] : [])));
}
