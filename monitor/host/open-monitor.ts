/**
 * Opens a monitor with this machine's broker link, history file and clock, for `roost monitor` and the
 * demo.
 */

import { randomUUID } from 'node:crypto';
import { closeSync, mkdirSync, openSync } from 'node:fs';
import { hostname } from 'node:os';
import { dirname, join } from 'node:path';
import type { SwarmConfig } from '../../firmware/config/index.ts';
import { monotonicClock, UserError, version } from '../../firmware/index.ts';
import {
  brokerCredentials,
  MONITOR_USER,
  newProbeTopic,
  openClusterLink,
} from '../../firmware/mqtt/index.ts';
import {
  chargePayloadOf,
  commandSigner,
  OutputClient,
  parseCommand,
  telemetryUrls,
} from '../../firmware/telemetry/index.ts';
import { bracketed, errorMessage } from '../../src/common/format.ts';
import { memberIds } from '../../src/protocol/index.ts';
import type { BridgeStatus } from '../../src/runtime/member-state.ts';
import { History } from '../history/history.ts';
import { ForeignFileError, IN_MEMORY } from '../history/open.ts';
import { Metrics } from '../metrics/metrics.ts';
import { Monitor } from '../server/monitor.ts';
import type { FrameDecoder, MonitorPorts } from '../server/ports.ts';
import type { TlsIdentity } from '../web/https.ts';
import type { PageFiles } from '../web/page-files.ts';
import { startWeb, type Web } from '../web/server.ts';
import type { Tokens } from '../web/tokens.ts';
import { CERTIFICATE_CHECK_MS, certificateCheck } from './certificate-watch.ts';
import { frameDecoder } from './frame-decoder.ts';
import { isHubService } from './hub-role.ts';
import { newFold, retainedTopicsOf } from './new-fold.ts';
import type { OpenedTarget } from './notify-targets.ts';
import { openNotifier } from './open-notifier.ts';
import { pageUrl } from './page-url.ts';
import { defaultReplyTimeout, REPLY_WITHIN_MS } from './reply-timeout.ts';

interface OpenMonitorOptions {
  /** All zones of the swarm. */
  readonly zones: readonly SwarmConfig[];
  readonly host: string;
  readonly port: number;
  /** Host names at which the monitor is reached, besides localhost and IP addresses. */
  readonly names: readonly string[];
  /** The page's address in notifications. Defaults to this machine's. */
  readonly url?: string | undefined;
  /** Path of the history, `:memory:`, or null for none. */
  readonly history: string | null;
  /** Null selects the history's default retention. */
  readonly keepMs: number | null;
  readonly maxBytes: number;
  readonly tokens: Tokens | null;
  /** How to get a token. Any client can read it. */
  readonly tokenHelp?: string;
  /** Whether a reverse proxy may forward requests, so that local ones need a token too. */
  readonly mayBeProxied?: boolean;
  /** Required for a `host` that other computers can reach. */
  readonly tls?: TlsIdentity | null;
  readonly metrics: boolean;
  readonly files: PageFiles;
  /** Enables the notifier, which also logs alarms and publishes the Home Assistant sensor. */
  readonly notifyTargets?: readonly OpenedTarget[];
  readonly log: { info(text: string): void; warn(text: string): void };
}

interface OpenedMonitor {
  readonly monitor: Monitor;
  readonly web: Web;
  /** `http://127.0.0.1:8080/` */
  readonly url: string;
  /** Milliseconds since the monitor last ran a periodic task. */
  idleMs(): number;
  showBridge(bridge: BridgeStatus): void;
  close(): Promise<void>;
}

/** The limit for unsent messages. The state of a large swarm is a quarter of this. */
const BACKLOG_BYTES = 1024 * 1024;

export function defaultHistory({ state }: SwarmConfig): string {
  return join(state, 'monitor-history.sqlite');
}

/** Throws UserError. An unreachable broker is retried indefinitely. */
export async function openMonitor(options: OpenMonitorOptions): Promise<OpenedMonitor> {
  const { zones, log, host, port } = options;
  for (const warning of options.tokens?.warnings ?? []) log.warn(warning);
  const { swarm } = zones[0]!;
  const url = telemetryUrls(zones);
  const radios = decodersOf(options);
  const history = openHistory(options);
  const members = zones.flatMap(({ zone, roster }) =>
    memberIds(roster).map((id) => [id, zone] as const),
  );
  const isOnHub = isHubService(zones[0]!, process.env);
  const { ingest, fold } = newFold(zones, { isOnHub });
  const checkCertificates = certificateCheck(zones, (first) => fold.setCertificate(first));
  let web: Web | null = null;
  const metrics = options.metrics
    ? new Metrics(swarm, {
        view: () => monitor.view(),
        alarms: () => fold.allAlarms(),
        pages: () => web?.pages() ?? 0,
        usage,
      })
    : null;
  const targets = options.notifyTargets;
  const linkedUrl = (): string | undefined =>
    options.url ?? (web ? pageUrl(host, web.port, options.names) : undefined);
  const notifier =
    targets === undefined
      ? null
      : openNotifier({ zones, targets, isOnHub, log, pageUrl: linkedUrl });
  const replyWithinMs = defaultReplyTimeout(zones);
  let roundMs = performance.now();
  const monitor = new Monitor({
    swarm,
    version,
    history,
    log,
    name: `${hostname()}:${process.pid}`,
    ports: monitorPorts(options, url, checkCertificates, () => {
      roundMs = performance.now();
    }),
    ingest,
    fold,
    radios,
    zones: new Map(members),
    commands: options.tokens !== null,
    replyWithinMs,
    parseCommand,
    signer: commandSigner(zones, (text) => log.warn(text)),
    watcher: metrics,
    notifier,
  });
  const output = new OutputClient(zones, REPLY_WITHIN_MS);
  try {
    web = await startWeb({
      ...options,
      monitor,
      tokenHelp: options.tokenHelp ?? '',
      readCharge: (given) =>
        chargePayloadOf(given, { wallMs: Date.now(), timeZone: zones[0]!.charging.timeZone }),
      mayBeProxied: options.mayBeProxied ?? false,
      tls: options.tls ?? null,
      replyWithinMs,
      metrics: metrics === null ? null : () => metrics.text(),
      output: (member, cursor) => output.read(member, cursor),
      onRefused: (reason) => log.warn(`rejected a request: ${reason}`),
      onFault: (error) => log.warn(`failed to answer a request: ${String(error)}`),
    });
  } catch (error) {
    await Promise.all([monitor.close(), notifier?.close()]);
    throw new UserError(describeListenError(error, host, port), 'unreachable');
  }
  const opened = web;
  const timer = setInterval(checkCertificates, CERTIFICATE_CHECK_MS);
  return {
    monitor,
    web: opened,
    url: pageUrl(host, opened.port, options.names),
    idleMs: () => performance.now() - roundMs,
    showBridge: (bridge) => fold.setMonitor({ bridge }),
    async close() {
      clearInterval(timer);
      await opened.close();
      await Promise.all([output.close(), monitor.close(), notifier?.close()]);
    },
  };
}

/** A decoder for each zone whose frames can be received. Logs once why the others cannot. */
function decodersOf({ zones, log }: OpenMonitorOptions): FrameDecoder[] {
  const deaf = new Map<string, string[]>();
  const decoders = zones.flatMap((config) => {
    const decoder = frameDecoder(config, Date.now);
    if (typeof decoder !== 'string') return [decoder];
    deaf.getOrInsert(decoder, []).push(config.zone);
    return [];
  });
  for (const [why, names] of deaf) {
    const whose = names.length === zones.length ? '' : ` of ${names.join(', ')}`;
    log.info(`the timeline shows no radio messages${whose}: ${why}`);
  }
  return decoders;
}

function openHistory(options: OpenMonitorOptions): History | null {
  const { history: path, keepMs, maxBytes, log, zones } = options;
  if (path === null) return null;
  try {
    if (path !== IN_MEMORY) keepPrivate(path);
    const clock = monotonicClock();
    const corridors = zones.flatMap(({ roster }) => roster.pads.filter(({ corridor }) => corridor));
    return new History({
      path,
      keepMs,
      maxBytes,
      wallMs: Date.now,
      monoMs: () => clock.nowMs(),
      corridors: new Set(corridors.map(({ id }) => id)),
      onWarning: (text) => log.warn(text),
    });
  } catch (error) {
    if (error instanceof ForeignFileError) throw new UserError(error.message, 'config');
    const why = errorMessage(error);
    throw new UserError(
      `cannot open the history at ${path}: ${why}; fix the path, or disable it with --history none`,
      'config',
    );
  }
}

/**
 * The history reveals where each robot was and when, and may be the first file in the state folder.
 */
function keepPrivate(path: string): void {
  try {
    mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
    closeSync(openSync(path, 'a', 0o600));
  } catch {
    // Opening the history reports the error, and handles a full disk.
  }
}

/** `onRound` is called after each periodic task of the monitor. */
function monitorPorts(
  { zones, log }: OpenMonitorOptions,
  url: readonly string[],
  onConnected: () => void,
  onRound: () => void,
): MonitorPorts {
  const config = zones[0]!;
  const credentials = brokerCredentials(config, MONITOR_USER);
  return {
    openLink: (link) =>
      openClusterLink({
        url,
        credentials,
        backlogBytes: BACKLOG_BYTES,
        clientName: 'roost-monitor',
        retainedTopics: retainedTopicsOf(zones),
        probeTopic: newProbeTopic(config.swarm, MONITOR_USER),
        onWarning: (message) => log.warn(message),
        ...link,
        onUp(node) {
          link.onUp(node);
          onConnected();
        },
      }),
    wallMs: Date.now,
    every(periodMs, act) {
      const timer = setInterval(() => {
        act();
        onRound();
      }, periodMs);
      return () => clearInterval(timer);
    },
    after(delayMs, act) {
      const timer = setTimeout(act, delayMs);
      return () => clearTimeout(timer);
    },
    usage,
    newTransaction: randomUUID,
  };
}

function usage() {
  const { user, system } = process.cpuUsage();
  return { cpuMs: (user + system) / 1000, memoryBytes: process.memoryUsage.rss() };
}

function describeListenError(error: unknown, host: string, port: number): string {
  const { code, message } = error as NodeJS.ErrnoException;
  const where = `${bracketed(host)}:${port}`;
  if (code === 'EADDRINUSE')
    return `${where} is already in use: choose another port with --http PORT`;
  if (code === 'EACCES') return `${where} requires root: choose a port above 1023`;
  if (code === 'EADDRNOTAVAIL') return `${host} is not an address of this machine: check --host`;
  return `cannot listen on ${where}: ${message}`;
}
