/** Opens the regular requests by which an outside service notices that the monitor has failed. */

import { randomUUID } from 'node:crypto';
import type { SwarmConfig } from '../../firmware/config/index.ts';
import { DeadMansSwitch } from '../notify/dead-mans-switch.ts';
import { HubNotices } from '../notify/hub-notices.ts';
import type { Notifier } from '../notify/notifier.ts';
import type { NtfyTopic } from '../notify/ntfy.ts';
import { Pinger } from '../notify/pinger.ts';
import { hubOutageEffect } from './hub-role.ts';
import { hashOf, switchFile } from './notifier-file.ts';
import type { OpenedTarget } from './notify-targets.ts';

interface LifeSignOptions {
  readonly zones: readonly SwarmConfig[];
  readonly targets: readonly OpenedTarget[];
  /** A monitor on another computer may be switched off at any time. */
  readonly isOnHub: boolean;
  readonly notifier: Pick<Notifier, 'sendTo'>;
  readonly log: { info(text: string): void; warn(text: string): void };
  /** A monotonic clock. */
  nowMs(): number;
}

export interface LifeSign {
  /** Call once a second, also without a broker, whose loss has its own alarm. Never rejects. */
  tick(isSwarmStopped: boolean): Promise<void>;
  close(): Promise<void>;
}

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
    ...pinged.map((target) => new Pinger(target, options)),
    ...[...topics.values()].map(([target]) => openSwitch(target!, target!.ntfy!, options)),
  ];
}

function openSwitch(target: OpenedTarget, topic: NtfyTopic, options: LifeSignOptions): LifeSign {
  const { zones, targets, notifier, log, nowMs } = options;
  const config = zones[0]!;
  const { swarm } = config;
  const hub = config.hub!;
  const effect = hubOutageEffect(zones);
  const notices = new HubNotices({ swarm, hub, effect, wallMs: Date.now, newId: randomUUID });
  return new DeadMansSwitch({
    ...switchFile(config, topic, (text) => log.warn(text)),
    topic,
    label: target.label,
    id: `roost-${hashOf([swarm, hub]).slice(0, 12)}`,
    log,
    nowMs,
    message: (delayMs) => notices.offline(delayMs),
    onBack: () => notifier.sendTo(target, notices.back()),
    onRejected(reason) {
      const isCovered = targets.some(({ pingedBy }) => pingedBy !== undefined);
      if (!isCovered) notifier.sendTo(target, notices.unmonitored(reason));
    },
  });
}
