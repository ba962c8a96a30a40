/** Opens the notifier of `roost monitor` with this machine's clocks, state folder and broker. */

import { createHash, randomUUID } from 'node:crypto';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { SwarmConfig } from '../../firmware/config/index.ts';
import { monotonicClock, version } from '../../firmware/index.ts';
import { brokerCredentials, MONITOR_USER, openClusterLink } from '../../firmware/mqtt/index.ts';
import { writeAtomically } from '../../firmware/store/index.ts';
import { telemetryUrls } from '../../firmware/telemetry/index.ts';
import { errorMessage } from '../../src/common/format.ts';
import { DeadMansSwitch, type SwitchState } from '../notify/dead-mans-switch.ts';
import { hubNotices } from '../notify/hub-notices.ts';
import { Notifier, type NotifierState } from '../notify/notifier.ts';
import type { NtfyTopic } from '../notify/ntfy.ts';
import { pinger } from '../notify/pinger.ts';
import type { NotifierPort } from '../server/ports.ts';
import { hubOutageEffect } from './hub-role.ts';
import { foldOptions } from './new-fold.ts';
import type { OpenedTarget } from './notify-targets.ts';
import { openProblemSensor, type ProblemSensor } from './problem-sensor.ts';

interface OpenNotifierOptions {
  readonly zones: readonly SwarmConfig[];
  readonly targets: readonly OpenedTarget[];
  /** A monitor on another computer may be switched off at any time. */
  readonly isOnHub: boolean;
  readonly log: { info(text: string): void; warn(text: string): void };
  pageUrl(): string | undefined;
}

interface OpenedNotifier extends NotifierPort {
  close(): Promise<void>;
}

const BACKLOG_BYTES = 64 * 1024;
/** A broker that refuses the sensor's topics may close every new connection. */
const LOG_EVERY_MS = 3_600_000;

export function openNotifier(options: OpenNotifierOptions): OpenedNotifier {
  const { zones, log } = options;
  const targets = options.targets.filter(({ pingedBy }) => pingedBy === undefined);
  const clock = monotonicClock();
  const sensor = zones.some(({ telemetry }) => telemetry?.homeAssistant)
    ? openSensor(options)
    : null;
  const notifier = new Notifier({
    swarm: zones[0]!.swarm,
    targets,
    log,
    wallMs: Date.now,
    newId: randomUUID,
    ...(targets.length > 0 || sensor !== null
      ? notifierFile(zones, targets, (text) => log.warn(text))
      : { saved: null, save() {} }),
    listed: foldOptions(zones, Date.now()).expected.map(({ id }) => id),
    pageUrl: options.pageUrl,
    nowMs: () => clock.nowMs(),
    onActive: (groups) => sensor?.show(groups),
  });
  if (targets.length > 0) log.info(`notifying ${targets.map(({ label }) => label).join(', ')}`);
  const lifeSigns = openLifeSigns({ ...options, notifier, nowMs: () => clock.nowMs() });
  return {
    onStopAccepted: (id) => notifier.onStopAccepted(id),
    update(alarms, view) {
      notifier.update(alarms, view);
      for (const sign of lifeSigns) void sign.tick(notifier.isSwarmStopped);
    },
    async close() {
      notifier.close();
      await Promise.all([sensor?.close(), ...lifeSigns.map((sign) => sign.close())]);
    },
  };
}

function openSensor({ zones, log }: OpenNotifierOptions): ProblemSensor {
  const url = telemetryUrls(zones);
  const credentials = brokerCredentials(zones[0]!, MONITOR_USER);
  let loggedMs = Number.NEGATIVE_INFINITY;
  return openProblemSensor({
    swarm: zones[0]!.swarm,
    version,
    openLink: (link) =>
      openClusterLink({
        url,
        credentials,
        backlogBytes: BACKLOG_BYTES,
        clientName: 'roost-problem',
        ...link,
      }),
    onDown(reason) {
      if (performance.now() - loggedMs < LOG_EVERY_MS) return;
      loggedMs = performance.now();
      log.info(`the Home Assistant problem sensor is unavailable: ${reason}`);
    },
  });
}

interface LifeSignOptions extends Omit<OpenNotifierOptions, 'pageUrl'> {
  readonly notifier: Pick<Notifier, 'sendTo'>;
  /** A monotonic clock. */
  nowMs(): number;
}

export interface LifeSign {
  /** Call once a second, also without a broker, whose loss has its own alarm. Never rejects. */
  tick(isSwarmStopped: boolean): Promise<void>;
  close(): Promise<void>;
}

/** Opens the regular requests by which an outside service notices that the monitor has failed. */
export function openLifeSigns(options: LifeSignOptions): LifeSign[] {
  const { targets, isOnHub, log } = options;
  const pinged = targets.filter(
    ({ pingedBy }) => pingedBy === 'any' || (pingedBy === 'hub' && isOnHub),
  );
  if (pinged.length > 0) log.info(`pinging ${pinged.map(({ label }) => label).join(', ')}`);
  // Several targets may differ only in their query.
  const topics = Map.groupBy(
    targets.filter(({ ntfy }) => ntfy && isOnHub),
    ({ ntfy }) => ntfy!.secretId,
  );
  return [
    ...pinged.map((target) => pinger(target, options)),
    ...[...topics.values()].map(([target]) => openSwitch(target!, target!.ntfy!, options)),
  ];
}

function openSwitch(target: OpenedTarget, topic: NtfyTopic, options: LifeSignOptions): LifeSign {
  const { zones, targets, notifier, log, nowMs } = options;
  const config = zones[0]!;
  const { swarm } = config;
  const hub = config.hub!;
  const notices = hubNotices(swarm, hub, hubOutageEffect(zones));
  return new DeadMansSwitch({
    ...switchFile(config, topic, (text) => log.warn(text)),
    topic,
    label: target.label,
    id: `roost-${hashOf([swarm, hub]).slice(0, 12)}`,
    log,
    nowMs,
    message: notices.offline,
    onBack: () => notifier.sendTo(target, notices.back()),
    onRejected(reason) {
      const isCovered = targets.some(({ pingedBy }) => pingedBy !== undefined);
      if (!isCovered) notifier.sendTo(target, notices.unmonitored(reason));
    },
  });
}

// Keeps the notifier's state in the state folder, so that it survives a restart of the monitor.

const VERSION = 1;

interface StateFile<State> {
  readonly saved: State | null;
  save(state: State): void;
}

interface FileOptions<State> {
  warn(text: string): void;
  /** What happens if the file is unreadable. */
  readonly ifLost: string;
  /** Such a state needs no file. */
  isEmpty?(state: State): boolean;
}

/**
 * The file's name depends on the zones and targets. Two monitors can thus share a state folder, and
 * a new target is told about the alarms that are active.
 */
function notifierFile(
  zones: readonly SwarmConfig[],
  targets: readonly OpenedTarget[],
  warn: (text: string) => void,
): StateFile<NotifierState> {
  const { swarm, state: folder } = zones[0]!;
  const scope = [swarm, zones.map(({ zone }) => zone), targets.map(({ secretId }) => secretId)];
  return stateFile(join(folder, `monitor-notify-${hashOf(scope).slice(0, 6)}.json`), {
    warn,
    ifLost: 'notifications for active alarms will be sent again',
    isEmpty: ({ reported, stops, removed = [], outboxes }) =>
      outboxes.every(({ queue, lost }) => queue.length + lost === 0) &&
      reported.length + stops.length + removed.length === 0,
  });
}

/** Each topic has its own file, which outlasts a change of the other targets. */
function switchFile(
  { swarm, hub, state: folder }: SwarmConfig,
  { secretId }: NtfyTopic,
  warn: (text: string) => void,
): StateFile<SwitchState> {
  const name = `monitor-ntfy-${hashOf([swarm, hub, secretId]).slice(0, 6)}.json`;
  return stateFile(join(folder, name), { warn, ifLost: "the hub's return may not be notified" });
}

function stateFile<State>(path: string, options: FileOptions<State>): StateFile<State> {
  let hasFailed = false;
  return {
    saved: load(path, options),
    save(state) {
      try {
        if (options.isEmpty?.(state)) rmSync(path, { force: true });
        else write(path, state);
        hasFailed = false;
      } catch (error) {
        const effect = 'a restart of the monitor may repeat or lose notifications';
        if (!hasFailed) options.warn(`cannot write ${path}: ${errorMessage(error)}; ${effect}`);
        hasFailed = true;
      }
    },
  };
}

function write(path: string, state: unknown): void {
  mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
  writeAtomically(path, JSON.stringify({ v: VERSION, sha256: hashOf(state), state }), 0o600);
}

function load<State>(path: string, { warn, ifLost }: FileOptions<State>): State | null {
  try {
    const { v, sha256, state } = JSON.parse(readFileSync(path, 'utf8'));
    if (v === VERSION && sha256 === hashOf(state)) return state;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') return null;
  }
  warn(`cannot read ${path}; ${ifLost}`);
  return null;
}

function hashOf(value: unknown): string {
  return createHash('sha256').update(JSON.stringify(value)).digest('hex');
}
