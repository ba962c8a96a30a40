/** The address and the options of the monitor that a board serves. */

import { isLoopbackHost } from '../../../firmware/radio/index.ts';
import type { BoardShell } from '../../shell/board-shell.ts';

/** The options of a newly enabled monitor. A board has no screen, so its page is for the network. */
export const NEW_MONITOR_OPTIONS = '--host 0.0.0.0';
export const MONITOR_PORT = 8080;

/** The address at which SSH reached the board, then all of its addresses. */
const ADDRESSES = 'set -- $SSH_CONNECTION; echo $3 $(hostname -I)';

/** An IPv4 address, because many phones cannot resolve `.local` names. Null if there is none. */
export async function networkAddress(shell: BoardShell): Promise<string | null> {
  const addresses = (await shell.run(ADDRESSES)).stdout.match(/\b\d+(\.\d+){3}\b/g) ?? [];
  return addresses.find((address) => !isLoopbackHost(address)) ?? null;
}

export function monitorOption(options: string, name: string): string | undefined {
  return [...options.matchAll(new RegExp(`--${name}[= ]+([^\\s"']+)`, 'g'))].at(-1)?.[1];
}
