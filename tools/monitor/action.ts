/** `roost monitor`: runs the monitor and serves its page until the process is stopped. */

import { hostname } from 'node:os';
import { loadZones, type SwarmConfig } from '../../firmware/config/index.ts';
import { createLog, type LogLevel } from '../../firmware/index.ts';
import { isLoopbackHost } from '../../firmware/radio/index.ts';
import { startMonitorService } from '../../firmware/service/index.ts';
import { IN_MEMORY } from '../../monitor/history/open.ts';
import { openTargets } from '../../monitor/host/notify-targets.ts';
import { defaultHistory, openMonitor } from '../../monitor/host/open-monitor.ts';
import type { SwarmView } from '../../monitor/view/view.ts';
import { mainBroker, usesHub } from '../broker/hub-settings.ts';
import { EXIT, onStopSignal, usageError } from '../cli/errors.ts';
import type { SwarmOptions } from '../cli/shared-options.ts';
import { startBridge } from '../hub/bridge/relay.ts';
import { fingerprintOf } from '../hub/monitor-files.ts';
import { withReportedNumbers } from '../members/ask-swarm.ts';
import { openCertificate } from './certificate.ts';
import { sendTest, targetsOfOptions } from './notify.ts';
import { openPageFiles } from './page-files.ts';
import { openTokens } from './tokens.ts';

interface MonitorCommand extends SwarmOptions {
  readonly http: number;
  readonly host: string;
  readonly name: readonly string[];
  readonly url?: string | undefined;
  /** A path, or `none`. */
  readonly history?: string | undefined;
  readonly keepMs: number | null;
  readonly maxMb: number;
  readonly tokens?: string | undefined;
  readonly tlsCert?: string | undefined;
  readonly tlsKey?: string | undefined;
  readonly metrics?: boolean | undefined;
  readonly notify: readonly string[];
  readonly notifyCommand: readonly string[];
  readonly notifyFormat?: readonly string[] | undefined;
  readonly notifyTest?: boolean | undefined;
  readonly logLevel: LogLevel;
}

export async function run(command: MonitorCommand): Promise<void> {
  const extraTargets = targetsOfOptions(
    command.notify,
    command.notifyCommand,
    command.notifyFormat,
  );
  const url = command.url === undefined ? undefined : parsePageUrl(command.url);
  const zones = loadZones(command.config, { set: command.set });
  const notifyTargets = openTargets(zones, extraTargets);
  if (command.notifyTest) return sendTest(zones[0]!, notifyTargets);
  const ended = Promise.withResolvers<void>();
  onStopSignal(() => ended.resolve());
  // The parent process has exited.
  process.on('disconnect', () => ended.resolve());
  const config = zones[0]!;
  const log = createLog({ level: command.logLevel });
  const givenNames = [...command.name, ...(url ? [url.hostname] : [])];
  const names = [...ownNames(config), ...givenNames];
  const isOnNetwork = !isLoopbackHost(command.host);
  const mayBeProxied = givenNames.length > 0;
  const { tokens, tokenHelp, mode } = openTokens(
    config,
    command.tokens,
    isOnNetwork || mayBeProxied,
  );
  const tls = await openCertificate(config, { ...command, names, isOnNetwork }, log);
  const opened = await openMonitor({
    zones: await withReportedNumbers(zones, command.config, { set: command.set }),
    host: command.host,
    port: command.http,
    names,
    url: url?.href,
    history: historyOf(command.history, defaultHistory(zones[0]!)),
    keepMs: command.keepMs,
    maxBytes: command.maxMb * 1024 * 1024,
    tokens,
    tokenHelp,
    mayBeProxied,
    tls,
    metrics: command.metrics === true,
    files: await openPageFiles(),
    notifyTargets,
    log,
  });
  process.stderr.write(`monitor: ${opened.url} (${mode})\n`);
  if (tls) process.stderr.write(`certificate: SHA-256 ${fingerprintOf(tls.cert)}\n`);
  const bridge = startBridge(config, log, opened.showBridge);
  const service = startMonitorService({
    status: () => `${opened.url} (${mode}); ${brokerState(opened.monitor.broker)}`,
    idleMs: opened.idleMs,
    log,
  });
  await ended.promise;
  service.stopping();
  await opened.close();
  await bridge?.close();
  process.exit(EXIT.done);
}

/** Drops a login, query and fragment, because the owner may paste a link that has the token. */
function parsePageUrl(text: string): URL {
  const url = URL.parse(text);
  if (url?.protocol === 'http:' || url?.protocol === 'https:')
    return new URL(url.origin + url.pathname);
  throw usageError('--url must be the address of the page, such as https://roost.example.org/');
}

/** No other site can control these names, so they are safe from DNS rebinding. */
function ownNames(config: SwarmConfig): string[] {
  const local = `${hostname().split('.')[0]}.local`;
  return [hostname(), local, ...(usesHub(config) ? [mainBroker(config)!.host] : [])];
}

export function brokerState({ up, reason }: Pick<SwarmView['broker'], 'up' | 'reason'>): string {
  return up ? 'connected to the broker' : `not connected to the broker: ${reason ?? 'connecting'}`;
}

/** The path of the history file, or null for `none`. */
function historyOf(asked: string | undefined, usual: string): string | null {
  if (asked === IN_MEMORY || asked === '') {
    throw usageError('--history must be a file path or none');
  }
  return asked === 'none' ? null : (asked ?? usual);
}
