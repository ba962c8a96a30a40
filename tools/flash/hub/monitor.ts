/** The monitor on a board: its options, its bridge, and the links that open its page. */

import { isIP } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { valueAt } from '../../../firmware/config/index.ts';
import { isLoopbackHost } from '../../../firmware/radio/index.ts';
import { parseTokenLine } from '../../../monitor/web/tokens.ts';
import { parseObject } from '../../../src/common/json.ts';
import { plainLines } from '../../../src/common/plain-text.ts';
import type { BridgeStatus } from '../../../src/runtime/member-state.ts';
import { hostAndPort, TOKENS_FILE } from '../../broker/hub-settings.ts';
import { BRIDGE_FILE } from '../../hub/bridge/plan.ts';
import { CERTIFICATE_FILE, fingerprintOf } from '../../hub/monitor-files.ts';
import { qrPicture } from '../../keys/qr.ts';
import { type BoardShell, runAsRoot } from '../../shell/board-shell.ts';
import { FlashError } from '../../shell/flash-error.ts';
import type { PreservedSettings } from '../board/facts.ts';
import { readInstalled } from '../board/installed-board.ts';
import { MEMBER_ENV } from '../etc/etc-files.ts';
import { runBash } from './survey.ts';

/** The options of a newly enabled monitor. A board has no screen, so its page is for the network. */
export const NEW_MONITOR_OPTIONS = '--host 0.0.0.0';
const MONITOR_PORT = 8080;

/** The address at which SSH reached the board, then all of its addresses. */
const ADDRESSES = 'set -- $SSH_CONNECTION; echo $3 $(hostname -I)';

/** An IPv4 address, because many phones cannot resolve `.local` names. Null if there is none. */
export async function networkAddress(shell: BoardShell): Promise<string | null> {
  const addresses = (await shell.run(ADDRESSES)).stdout.match(/\b\d+(\.\d+){3}\b/g) ?? [];
  return addresses.find((address) => !isLoopbackHost(address)) ?? null;
}

function monitorOption(options: string, name: string): string | undefined {
  return [...options.matchAll(new RegExp(`--${name}[= ]+([^\\s"']+)`, 'g'))].at(-1)?.[1];
}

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

/** A file of the monitor, whose service runs in its state directory. Null if it is missing. */
async function readMonitorFile(shell: BoardShell, path: string): Promise<string | null> {
  const script = 'cd "$ROOST_ROOT/var/lib/roost" && cat -- "$1"';
  const { code, stdout } = await runAsRoot(shell, script, { args: [path] });
  return code === 0 ? stdout : null;
}

async function installedMonitor(shell: BoardShell) {
  const variables = (await readInstalled(shell, MEMBER_ENV)) ?? '';
  const options = /^ROOST_MONITOR_OPTIONS=(.*)$/m.exec(variables)?.[1] ?? '';
  const option = (name: string): string | undefined => monitorOption(options, name);
  const given = option('tokens');
  const file =
    (given === undefined ? await readInstalled(shell, TOKENS_FILE) : null) ??
    (await readMonitorFile(shell, given ?? TOKENS_FILE));
  const lines = (file ?? '').split('\n').flatMap((line) => parseTokenLine(line) ?? []);
  const commanding = lines.find(({ access }) => access === undefined);
  return {
    option,
    port: Number(option('http') ?? MONITOR_PORT),
    listens: option('host') ?? '127.0.0.1',
    token: (commanding ?? lines[0])?.token,
    mayCommand: commanding !== undefined,
  };
}

/**
 * The board asks, because the owner's computer may reach it only over SSH. The request comes from
 * the standard input, which keeps its token out of the process list.
 */
const EXCHANGE = 'exec 3<>"/dev/tcp/$0/$1" && cat >&3 && cat <&3';
const BRIDGE_ATTEMPTS = 15;
export const BRIDGE_CONNECTED = 'connected';

/** `BRIDGE_CONNECTED`, why the bridge is down, or null if the board has none. */
export async function bridgeStatus(shell: BoardShell): Promise<string | null> {
  if ((await readInstalled(shell, BRIDGE_FILE)) === null) return null;
  const { port, listens, token } = await installedMonitor(shell);
  const login = token === undefined ? '' : `Authorization: Bearer ${token}\r\n`;
  const input = `GET /api/state HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n${login}\r\n`;
  const host = WILDCARDS.includes(listens) ? '127.0.0.1' : listens;
  // A monitor that has just started needs a moment for its first attempt.
  for (let attempt = 0; attempt < BRIDGE_ATTEMPTS; attempt++) {
    const { stdout } = await runBash(shell, EXCHANGE, host, port, { input: Buffer.from(input) });
    const view = parseObject(stdout.split('\r\n\r\n')[1] ?? '');
    if (view === null) return 'the monitor is not running';
    const bridge = valueAt(view, ['hub', 'bridge']) as BridgeStatus | undefined;
    if (bridge?.up) return BRIDGE_CONNECTED;
    if (bridge?.reason) return plainLines(bridge.reason);
    await sleep(1000);
  }
  return 'the other broker has not answered yet';
}

export interface MonitorPage {
  /** The last one has an IP address if the board has one. */
  readonly links: readonly string[];
  /** Of the certificate at those links. Null if they have none, or lead to a proxy. */
  readonly fingerprint: string | null;
  readonly mayCommand: boolean;
  /** Whether no other computer can reach the page, not even through a proxy. */
  readonly isLocal: boolean;
}

export async function monitorPage(shell: BoardShell, known: string | null): Promise<MonitorPage> {
  const name = known ?? (await networkAddress(shell)) ?? 'localhost';
  const { option, port, listens, token, mayCommand } = await installedMonitor(shell);
  const fragment = token === undefined ? '' : `#token=${encodeURIComponent(token)}`;
  const isLocal = isLoopbackHost(listens);
  const certificate = option('tls-cert') ?? CERTIFICATE_FILE;
  const fingerprint = isLocal
    ? null
    : fingerprintOf((await readMonitorFile(shell, certificate)) ?? '');
  // Notifications link to --url, and a browser keeps its token for one address.
  const url = URL.parse(option('url') ?? '');
  if (url?.protocol === 'https:') {
    const links = [url.origin + url.pathname + fragment];
    const isDirect = Number(url.port || 443) === port;
    return { links, fingerprint: isDirect ? fingerprint : null, mayCommand, isLocal: false };
  }
  const address = isIP(name) !== 0 || isLoopbackHost(name) ? name : await networkAddress(shell);
  const hosts = WILDCARDS.includes(listens) ? [name, address ?? name] : [listens];
  const links = [...new Set(hosts)].map(
    (host) => `${isLocal ? 'http' : 'https'}://${hostAndPort(host, port)}/${fragment}`,
  );
  return { links, fingerprint, mayCommand, isLocal: isLocal && option('name') === undefined };
}

/** The QR code has the IP address, because many phones cannot resolve `.local` names. */
export function pageText(page: MonitorPage): string {
  const use = page.mayCommand
    ? 'watch and command the robots. Share them only with operators'
    : 'watch the robots';
  return [
    qrPicture(page.links.at(-1)!).text,
    `Scan the code, or open a link to ${use}.`,
    ...pageLines(page),
  ].join('\n');
}

/** The links, and what the owner must know to use them. */
export function pageLines({ links, fingerprint, mayCommand, isLocal }: MonitorPage): string[] {
  const add = (option: string): string =>
    `add ${option} to ROOST_MONITOR_OPTIONS in /etc/roost/member.env on the board, then run sudo systemctl restart roost-monitor`;
  const lines = links.map((link) => `  ${link}`);
  if (fingerprint !== null)
    lines.push(
      "If the browser does not trust the monitor's certificate, continue only if it has this SHA-256 fingerprint:",
      `  ${fingerprint}`,
    );
  if (isLocal)
    lines.push(
      `Only the board itself can connect. For other computers, ${add(NEW_MONITOR_OPTIONS)}`,
    );
  if (!mayCommand)
    lines.push(
      'The page is read-only. To enable commands, create a token on the board:',
      `  echo "$USER $(openssl rand -hex 24)" | sudo -u roost sh -c 'umask 077; tee -a /var/lib/roost/${TOKENS_FILE}'`,
      `  Then ${add(`--tokens /var/lib/roost/${TOKENS_FILE}`)}`,
    );
  return lines;
}
