/** Explains how to reach the monitor that a board serves. */

import { isLoopbackHost } from '../../../firmware/radio/index.ts';
import { bracketed } from '../../../src/runtime/format.ts';
import type { BoardShell } from '../shell/board-shell.ts';

/** The options of a newly enabled monitor. A board has no screen, so its page is for the network. */
export const NEW_MONITOR_OPTIONS = '--host 0.0.0.0';
export const MONITOR_PORT = 8080;

/** The address at which SSH reached the board, then all of its addresses. */
const ADDRESSES = 'set -- $SSH_CONNECTION; echo $3 $(hostname -I)';
const HOW =
  'ROOST_MONITOR_OPTIONS in /etc/roost/member.env on the board, then run sudo systemctl restart roost-monitor';

/** An IPv4 address, because many phones cannot resolve `.local` names. Null if there is none. */
export async function networkAddress(shell: BoardShell): Promise<string | null> {
  const addresses = (await shell.run(ADDRESSES)).stdout.match(/\b\d+(\.\d+){3}\b/g) ?? [];
  return addresses.find((address) => !isLoopbackHost(address)) ?? null;
}

export function monitorOption(options: string, name: string): string | undefined {
  return [...options.matchAll(new RegExp(`--${name}[= ]+([^\\s"']+)`, 'g'))].at(-1)?.[1];
}

/** `options` is the board's ROOST_MONITOR_OPTIONS. */
export function monitorLines(address: string | null, options: string): string[] {
  const option = (name: string): string | undefined => monitorOption(options, name);
  const listens = option('host') ?? '127.0.0.1';
  const isLocal = isLoopbackHost(listens);
  const isAny = isLocal || ['0.0.0.0', '::'].includes(listens);
  const host = isAny ? (address ?? 'BOARD-IP-ADDRESS') : listens;
  const url = `http://${bracketed(host)}:${option('http') ?? MONITOR_PORT}`;
  return [
    isLocal
      ? `the monitor accepts connections only from the board itself. To open it at ${url}, add ${NEW_MONITOR_OPTIONS} to ${HOW}`
      : `the monitor is at ${url}; anyone on this network can view it`,
    ...(option('tokens') === undefined
      ? [
          'the page is read-only. To enable commands, create a token on the board:',
          `  echo "$USER $(openssl rand -hex 24)" | sudo -u roost sh -c 'umask 077; tee -a /var/lib/roost/tokens'`,
          `  Add --tokens /var/lib/roost/tokens to ${HOW}`,
        ]
      : []),
    'to send commands, click Read-only on the page and enter your token',
  ];
}
