/**
 * Checks the release installed on this board (docs/run/board.md) and the running member. The member
 * writes its health to a file, so the check does not need the member's radio.
 */

import { readlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import { ok, type Row, warn } from '../row.ts';
import { textOf } from './files.ts';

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
  const before = previous === null ? 'none before it' : `before it ${previous}`;
  if (textOf(root, 'opt/roost/trial') !== null) {
    const hint = 'wait for its end: sudo /opt/roost/guard/slots result';
    return warn('release', `${current} is on trial; ${before}`, hint);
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
  const { role = 'member', radio, store, body } = member.health;
  const who = `${role} ${id} runs`;
  if (store === 'trouble')
    return warn(
      'member',
      `${who}, and cannot save its state`,
      'see the rows disk and root, and its log: journalctl -u roost-robot -u roost-pad',
    );
  if (body === 'lost')
    return warn(
      'member',
      `${who}, and its board does not answer`,
      'see the cable of the Arduino, and the row ports',
    );
  if (radio === 'down')
    return warn(
      'member',
      `${who}, without a radio`,
      'see the row radio: the broker, or the module and its port',
    );
  if (radio === 'up')
    return warn(
      'member',
      `${who}, and hears nobody`,
      'are others on, with the same key, zone and channel?',
    );
  if (lostLinks.length > 0)
    return warn('member', `${who}, and has lost ${lostLinks.join(', ')}`, 'see the radio rows');
  return ok('member', `${who}, hears the others, can save its state, and its board answers`);
}

function releaseOf(root: string, name: 'current' | 'previous'): string | null {
  try {
    return basename(readlinkSync(join(root, 'opt/roost', name, 'release').replace(/\/+$/, '')));
  } catch {
    return null; // not installed
  }
}

function pairsOf(text: string | null): Record<string, string | undefined> {
  const lines = (text ?? '').split('\n').map((line) => /^([A-Za-z_]+)=(.*)$/.exec(line));
  return Object.fromEntries(lines.flatMap((match) => (match ? [[match[1]!, match[2]!]] : [])));
}
