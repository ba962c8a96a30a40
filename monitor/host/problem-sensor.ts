/**
 * Publishes the swarm-wide problem sensor for Home Assistant.
 *
 * The sensor has its own broker connection, for its last will, and because a broker may close the
 * connection of a client whose access list lacks these topics. The monitor must not depend on them.
 */

import type { ClusterLink } from '../../firmware/mqtt/index.ts';
import {
  homeAssistantAnnouncer,
  PROBLEM_REFRESH_MS,
  problemSensorDiscovery,
  problemSensorTopics,
} from '../../firmware/telemetry/index.ts';
import { bySeverity, oneLine } from '../notify/notification.ts';
import type { MonitorLinkOptions } from '../server/ports.ts';
import type { AlarmGroup } from '../view/alarm-groups.ts';
import type { AlarmView } from '../view/view.ts';

/** A push notification holds 4 KB in all. */
const MAX_MESSAGE_CHARACTERS = 2000;
const SEPARATOR = '; ';

interface ProblemSensorOptions {
  readonly swarm: string;
  readonly version: string;
  openLink(options: MonitorLinkOptions): ClusterLink;
  /** Called when the connection fails. */
  onDown(reason: string): void;
}

export interface ProblemSensor {
  show(groups: readonly AlarmGroup[]): void;
  close(): Promise<void>;
}

export function openProblemSensor(options: ProblemSensorOptions): ProblemSensor {
  const { swarm, version, openLink, onDown } = options;
  const topics = problemSensorTopics(swarm);
  const discovery = problemSensorDiscovery(swarm, version);
  const announcer = homeAssistantAnnouncer({ discovery, random: Math.random });
  let state = stateText([]);
  const publish = (): void => {
    link.assure(topics.state, state);
    // Repeated, because the last will of an earlier connection can arrive late.
    link.assure(topics.availability, 'online');
  };
  const link = openLink({
    topics: announcer.topics,
    will: { topic: topics.availability, payload: 'offline' },
    onUp() {
      announcer.onUp((topic, payload) => link.assure(topic, payload));
      publish();
    },
    onDown,
    onMessage: (topic, payload, retained) => announcer.onMessage(topic, payload, retained),
  });
  const timer = setInterval(publish, PROBLEM_REFRESH_MS);
  return {
    show(groups) {
      state = stateText(groups);
      publish();
    },
    async close() {
      clearInterval(timer);
      announcer.close();
      link.assure(topics.availability, 'offline');
      await link.close();
    },
  };
}

function stateText(groups: readonly AlarmGroup[]): string {
  // Whenever this can be published, a lost broker is already back.
  const causes = bySeverity(groups).filter(({ cause }) => cause.kind !== 'broker-down');
  const first = causes[0]?.cause;
  return JSON.stringify({
    v: 1,
    problem: first !== undefined,
    severity: first?.severity ?? null,
    code: first?.code ?? null,
    count: causes.length,
    message: messageOf(causes.map(({ cause }) => cause)),
  });
}

/** Names every alarm. Only if their texts do not fit, the later ones get just a code and a subject. */
function messageOf(alarms: readonly AlarmView[]): string {
  const texts = alarms.map(
    ({ code, member, pad, zone }) => `${member ?? pad ?? zone ?? 'swarm'}: ${code}`,
  );
  let length = texts.join(SEPARATOR).length;
  for (const [index, alarm] of alarms.entries()) {
    const text = oneLine(alarm.text);
    length += text.length - texts[index]!.length;
    if (index > 0 && length > MAX_MESSAGE_CHARACTERS) break;
    texts[index] = text;
  }
  const message = texts.join(SEPARATOR);
  return message.length > MAX_MESSAGE_CHARACTERS
    ? `${message.slice(0, MAX_MESSAGE_CHARACTERS)}...`
    : message;
}
