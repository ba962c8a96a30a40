/** Opens the notifier of `roost monitor` with this machine's clocks, state folder and broker. */

import { randomUUID } from 'node:crypto';
import type { SwarmConfig } from '../../firmware/config/index.ts';
import { monotonicClock, version } from '../../firmware/index.ts';
import { brokerCredentials, MONITOR_USER, openClusterLink } from '../../firmware/mqtt/index.ts';
import { telemetryUrls } from '../../firmware/telemetry/index.ts';
import { Notifier } from '../notify/notifier.ts';
import type { NotifierPort } from '../server/ports.ts';
import { openLifeSigns } from './life-signs.ts';
import { foldOptions } from './new-fold.ts';
import { notifierFile } from './notifier-file.ts';
import type { OpenedTarget } from './notify-targets.ts';
import { openProblemSensor, type ProblemSensor } from './problem-sensor.ts';

interface OpenNotifierOptions {
  readonly zones: readonly SwarmConfig[];
  readonly targets: readonly OpenedTarget[];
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
