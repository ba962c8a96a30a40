/** Finds out what the hub's board has and how it can be reached, without changing anything. */

import { isIP, isIPv4 } from 'node:net';
import { HUB_BROKER_FOLDER } from '../../../firmware/mqtt/index.ts';
import { isLoopbackHost } from '../../../firmware/radio/index.ts';
import { BROKER_UNIT } from '../../hub/broker-files.ts';
import {
  type BoardShell,
  type CommandResult,
  type RunOptions,
  runAsRoot,
} from '../../shell/board-shell.ts';

/** Where owners who set up a broker by hand have opened it to anonymous clients. */
export const ANONYMOUS_FILE = '/etc/mosquitto/conf.d/roost.conf';

export interface HubFacts {
  readonly hostname: string;
  /** The board's network addresses. */
  readonly addresses: readonly string[];
  /** What the board resolves each of the surveyed hosts to. */
  readonly resolved: ReadonlyMap<string, readonly string[]>;
  readonly hasMdns: boolean;
  readonly hasMosquitto: boolean;
  /** The installed version, or else the one that apt offers. */
  readonly mosquittoVersion?: string | undefined;
  readonly isBrokerRunning: boolean;
  readonly hasAnonymousFile: boolean;
  /** The TCP ports on which programs other than Roost's broker listen. */
  readonly takenPorts: readonly number[];
  /** The users of Roost's broker, or null if it is not installed. */
  readonly accounts: readonly string[] | null;
  /** The broker's files that were changed or added on the board. */
  readonly edited: readonly string[];
}

/** Roost's archives date every file at the start of 1970, so a later date shows an edit. */
export const LIST_EDITS = `cd "$ROOST_ROOT${HUB_BROKER_FOLDER}" 2>/dev/null || exit 0
find . -type f -newermt @1 | cut -c 3-
installed=$ROOST_ROOT/etc/systemd/system/${BROKER_UNIT}
[ ! -f "$installed" ] || cmp -s ${BROKER_UNIT} "$installed" || echo ${BROKER_UNIT}`;

const SURVEY = `folder=$ROOST_ROOT${HUB_BROKER_FOLDER}
echo hostname $(uname -n)
echo addresses $(hostname -I)
for host; do echo "@$host" $(timeout 10 getent ahosts "$host" | cut -d " " -f 1); done
[ ! -S /run/avahi-daemon/socket ] || echo mdns
[ ! -x /usr/sbin/mosquitto ] || ! id mosquitto >/dev/null || echo mosquitto
if [ -x /usr/sbin/mosquitto ]; then /usr/sbin/mosquitto -h; else LC_ALL=C apt-cache policy mosquitto; fi |
  sed -n -E "s/^(mosquitto version| *Candidate:) /version /p"
[ ! -f "$ROOST_ROOT${ANONYMOUS_FILE}" ] || echo anonymous
echo listening $(cat /proc/net/tcp /proc/net/tcp6 | sed -n "s/.*:\\(....\\) 0*:0000 0A .*/\\1/p")
[ -d "$folder" ] || exit 0
echo edited $(${LIST_EDITS})
echo accounts $(cut -d : -f 1 "$folder/roost.passwd")
! systemctl is-active -q ${BROKER_UNIT} || grep "^listener " "$folder/mosquitto.conf"`;

export async function surveyHub(shell: BoardShell, hosts: readonly string[]): Promise<HubFacts> {
  const { stdout } = await runAsRoot(shell, SURVEY, { args: [...new Set(hosts)] });
  const lines = stdout.split('\n').map((line) => line.split(' '));
  const rows = new Map(lines.map(([key, ...values]) => [key, values]));
  const listening = (rows.get('listening') ?? []).map((port) => Number.parseInt(port, 16));
  return {
    hostname: rows.get('hostname')?.[0]?.split('.')[0] ?? '',
    addresses: rows.get('addresses') ?? [],
    resolved: new Map(hosts.map((host) => [host, rows.get(`@${host}`) ?? []])),
    hasMdns: rows.has('mdns'),
    hasMosquitto: rows.has('mosquitto'),
    mosquittoVersion: rows.get('version')?.[0],
    isBrokerRunning: rows.has('listener'),
    hasAnonymousFile: rows.has('anonymous'),
    takenPorts: listening.filter((port) => port !== Number(rows.get('listener')?.[0])),
    edited: rows.get('edited') ?? [],
    accounts: rows.get('accounts') ?? null,
  };
}

/**
 * The host under which members reach the hub. `written` is the broker's host in the swarm file, and
 * stays if it means this board. `ssh` may be an alias that only the owner's computer knows.
 */
export function brokerHost(facts: HubFacts, written: string | null, ssh: string): string {
  const { hostname, addresses, resolved, hasMdns, accounts } = facts;
  const local = `${hostname}.local`.toLowerCase();
  const isHub = (host: string): boolean => {
    if (isLoopbackHost(host)) return isLoopbackHost(ssh);
    if (host.toLowerCase() === local) return true;
    if (host === ssh && (host.includes('.') || isIP(host) !== 0)) return true;
    // Debian maps a board's hostname to loopback, which does not prove that others can resolve it.
    return resolved.get(host)?.some((address) => addresses.includes(address)) ?? false;
  };
  const isElsewhere = (host: string): boolean =>
    isLoopbackHost(host) ||
    host.endsWith('.local') ||
    (resolved.get(host) ?? []).some((one) => !isLoopbackHost(one));
  // A DNS outage must not move a broker that is in use.
  if (written !== null && (isHub(written) || (accounts !== null && !isElsewhere(written))))
    return written;
  if (isHub(ssh) && !isLoopbackHost(ssh)) return ssh;
  return hasMdns ? local : (addresses.find((address) => isIPv4(address)) ?? ssh);
}

const CONNECT = 'exec 3<>"/dev/tcp/$0/$1"';
/** An MQTT 3.1.1 CONNECT packet without a user, and the CONNACK that accepts it. */
const LOG_IN = `${CONNECT} && printf "\\20\\14\\0\\4MQTT\\4\\2\\0\\74\\0\\0" >&3 && head -c 4 <&3 | od -An -tx1`;
const ACCEPTED = '20 02 00 00';

export function runBash(
  shell: BoardShell,
  script: string,
  host: string,
  port: number,
  options: RunOptions = {},
): Promise<CommandResult> {
  const args = [script, host, String(port)];
  return runAsRoot(shell, 'timeout 8 bash -c "$@"', { ...options, args });
}

export async function acceptsAnonymous(
  shell: BoardShell,
  host: string,
  port: number,
): Promise<boolean> {
  return (await runBash(shell, LOG_IN, host, port)).stdout.trim() === ACCEPTED;
}

/** Whether the board of `shell` can open a TCP connection to the hub. */
export async function canReach(
  shell: BoardShell,
  { host, port }: { readonly host: string; readonly port: number },
  hub: HubFacts,
): Promise<boolean> {
  const lookup = 'timeout 10 getent ahosts "$1" | cut -d " " -f 1';
  const found = (await runAsRoot(shell, lookup, { args: [host] })).stdout.match(/\S+/g) ?? [];
  // Members resolve .local names themselves, even on a board that cannot.
  const byMdns =
    host.toLowerCase() === `${hub.hostname}.local`.toLowerCase() && hub.hasMdns
      ? hub.addresses
      : [];
  for (const address of new Set([...found, ...byMdns]))
    if ((await runBash(shell, CONNECT, address, port)).code === 0) return true;
  return false;
}
