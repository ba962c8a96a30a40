/**
 * Over a direct link, members find each other by name. A name in `.local` works only if the board has that
 * hostname and every board speaks mDNS. These are only warnings, because a DNS server or a hosts
 * file may provide the names.
 */

import { isIP } from 'node:net';
import { DERIVED_UDP } from '../../firmware/config/choices.ts';
import { isLoopbackHost } from '../../firmware/radio/index.ts';
import type { BoardShell } from './board-shell.ts';

export interface MemberHost {
  readonly id: string;
  /** The member's host on a direct link, and whether any member has a `.local` name. */
  readonly address: { readonly host: string; readonly usesMdns: boolean } | null;
}

const FOLLOW_SSH = `put the board's address in its ssh setting and use udp: "${DERIVED_UDP}" in radio`;
const SCRIPT = 'uname -n; [ -S /run/avahi-daemon/socket ] || echo avahi-daemon';

/** The hostname that makes a board answer to `name`. Null if `name` is not an mDNS name. */
export function mdnsHostname(name: string | undefined): string | null {
  return /^([^.]+)\.local\.?$/i.exec(name ?? '')?.[1] ?? null;
}

/** Describes why the others would not find the member on a board with this hostname, or is null. */
export function hostnameProblem({ id, address }: MemberHost, actual: string): string | null {
  const wanted = mdnsHostname(address?.host);
  if (wanted === null || wanted.toLowerCase() === actual.split('.')[0]!.toLowerCase()) return null;
  return `other members expect ${id} at ${address!.host}, but its board has the hostname ${actual}`;
}

export async function hostNameWarnings(shell: BoardShell, etc: MemberHost): Promise<string[]> {
  if (!etc.address?.usesMdns) return [];
  const { code, stdout } = await shell.run(SCRIPT, { asRoot: true });
  if (code !== 0) return [];
  const [hostname = '', missing] = stdout.trim().split('\n');
  const problem = hostnameProblem(etc, hostname);
  const rename = shell.manualCommand(
    `sudo hostnamectl set-hostname ${mdnsHostname(etc.address.host)}`,
  );
  const warnings =
    problem === null ? [] : [`${problem}; ${FOLLOW_SSH}, or run ${rename} and reboot the board`];
  if (missing !== undefined)
    warnings.push(
      `${shell.shown} has no working ${missing}, which is required for the .local names in radio; ` +
        `run ${shell.manualCommand('sudo apt install avahi-daemon')}, or use IP addresses`,
    );
  return warnings;
}

/** Beside a hub, a link that has never worked raises no alarm, so a wrong address would go unnoticed. */
export async function addressWarnings(
  shell: BoardShell,
  { id, address }: MemberHost,
): Promise<string[]> {
  if (address === null || mdnsHostname(address.host) !== null || /%/.test(address.host)) return [];
  const { host } = address;
  const lookup = isIP(host) === 0 ? 'timeout 10 getent ahosts "$1" | cut -d " " -f 1' : 'echo "$1"';
  const { stdout } = await shell.run(`echo $(hostname -I); ${lookup}`, {
    args: [host],
    asRoot: true,
  });
  const [own = '', ...found] = stdout.split('\n');
  if (own === '' || found.some((one) => own.split(' ').includes(one) || isLoopbackHost(one)))
    return [];
  return [
    `other members expect ${id} at ${host}, but its board is at ${own.split(' ')[0]}, so it may not charge while the broker is down; ${FOLLOW_SSH}`,
  ];
}
