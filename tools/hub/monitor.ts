/** The monitor on the hub: its options, its bridge, and the links that open its page with working buttons. */

import { isIP } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { valueAt } from '../../firmware/config/index.ts';
import { isLoopbackHost } from '../../firmware/radio/index.ts';
import { parseObject } from '../../src/runtime/json.ts';
import type { BridgeStatus } from '../../src/runtime/member-state.ts';
import { plainLines } from '../../src/runtime/plain-text.ts';
import { hostAndPort, TOKENS_FILE } from '../broker/hub-settings.ts';
import type { PreservedSettings } from '../flash/board/facts.ts';
import { readInstalled } from '../flash/board/installed-board.ts';
import {
  MONITOR_PORT,
  monitorOption,
  NEW_MONITOR_OPTIONS,
  networkAddress,
} from '../flash/board/monitor-address.ts';
import { MEMBER_ENV } from '../flash/etc/etc-files.ts';
import { FlashError } from '../flash/flash-error.ts';
import type { BoardShell } from '../flash/shell/board-shell.ts';
import { qrPicture } from '../keys/qr.ts';
import { BRIDGE_FILE } from './bridge/plan.ts';
import { runAsRoot, runBash } from './survey.ts';

/** Options that the owner has set on the board are kept, so a private monitor stays private. */
export function hubMonitor(
  { monitor, settings }: PreservedSettings = { monitor: false, settings: {} },
  takenPorts: readonly number[] = [],
): PreservedSettings {
  let options = settings.ROOST_MONITOR_OPTIONS ?? '';
  if (!monitor && monitorOption(options, 'host') === undefined)
    options += ` ${NEW_MONITOR_OPTIONS}`;
  let port = MONITOR_PORT;
  while (!monitor && takenPorts.includes(port)) port += 1;
  if (port !== MONITOR_PORT && monitorOption(options, 'http') === undefined)
    options += ` --http ${port}`;
  return { monitor: true, settings: { ...settings, ROOST_MONITOR_OPTIONS: options.trim() } };
}

/** Waits until the monitor runs. Rejects with a FlashError. */
export async function startMonitor(shell: BoardShell): Promise<void> {
  if ((await runAsRoot(shell, 'systemctl start roost-monitor.service')).code !== 0) {
    const log = await runAsRoot(shell, 'journalctl -t roost-monitor -n 1 -o cat');
    throw new FlashError(
      'time-out',
      `${shell.shown}: the monitor does not start, so there is no page and no notification (${log.stdout.trim()}); ` +
        `check its log: ${shell.manualCommand('sudo journalctl -u roost-monitor -n 50')}`,
    );
  }
}

const WILDCARDS = ['0.0.0.0', '::'];

async function installedMonitor(shell: BoardShell) {
  const variables = (await readInstalled(shell, MEMBER_ENV)) ?? '';
  const options = /^ROOST_MONITOR_OPTIONS=(.*)$/m.exec(variables)?.[1] ?? '';
  const port = Number(monitorOption(options, 'http') ?? MONITOR_PORT);
  return { options, port, listens: monitorOption(options, 'host') ?? '127.0.0.1' };
}

/** The board asks, because the owner's computer may reach it only over SSH. */
const GET_STATE = `exec 3<>"/dev/tcp/$0/$1" && printf "GET /api/state HTTP/1.0\\r\\nHost: localhost\\r\\n\\r\\n" >&3 && cat <&3`;
const BRIDGE_ATTEMPTS = 15;
export const BRIDGE_CONNECTED = 'connected';

/** `BRIDGE_CONNECTED`, why the bridge is down, or null if the board has none. */
export async function bridgeStatus(shell: BoardShell): Promise<string | null> {
  if ((await readInstalled(shell, BRIDGE_FILE)) === null) return null;
  const { port, listens } = await installedMonitor(shell);
  const host = WILDCARDS.includes(listens) ? '127.0.0.1' : listens;
  // A monitor that has just started needs a moment for its first attempt.
  for (let attempt = 0; attempt < BRIDGE_ATTEMPTS; attempt++) {
    const { stdout } = await runBash(shell, GET_STATE, host, port);
    const view = parseObject(stdout.split('\r\n\r\n')[1] ?? '');
    if (view === null) return 'the monitor is not running';
    const bridge = valueAt(view, ['hub', 'bridge']) as BridgeStatus | undefined;
    if (bridge?.up) return BRIDGE_CONNECTED;
    if (bridge?.reason) return plainLines(bridge.reason);
    await sleep(1000);
  }
  return 'the other broker has not answered yet';
}

/** The last link has an IP address if the board has one. */
export async function monitorLinks(shell: BoardShell, known: string | null): Promise<string[]> {
  const name = known ?? (await networkAddress(shell)) ?? 'localhost';
  const { options, port, listens } = await installedMonitor(shell);
  const tokens = await readInstalled(shell, monitorOption(options, 'tokens') ?? TOKENS_FILE);
  const token = /^\s*[^#\s]\S*[ \t]+(\S+)/m.exec(tokens ?? '')?.[1];
  const fragment = token === undefined ? '' : `#token=${encodeURIComponent(token)}`;
  const address = isIP(name) !== 0 || isLoopbackHost(name) ? name : await networkAddress(shell);
  const hosts = WILDCARDS.includes(listens) ? [name, address ?? name] : [listens];
  return [...new Set(hosts)].map((host) => `http://${hostAndPort(host, port)}/${fragment}`);
}

/** The QR code has the IP address, because many phones cannot resolve `.local` names. */
export function linksText(links: readonly string[]): string {
  return [
    qrPicture(links.at(-1)!).text,
    'Scan the code, or open a link to watch and command the robots. Share them only with operators.',
    ...links.map((link) => `  ${link}`),
  ].join('\n');
}
