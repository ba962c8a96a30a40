/**
 * Decides which of a swarm's retained messages are obsolete.
 *
 * Brokers keep retained messages forever. Until its topics are cleared, a robot that was removed
 * from the swarm file shows as offline on every page and as unavailable in Home Assistant. Other
 * swarms may share the broker, so a topic that is not certainly this swarm's is left alone.
 */

import type { SwarmConfig } from '../../../firmware/config/index.ts';
import {
  availabilityTopic,
  discoveryTopic,
  serialNumber,
  stateTopic,
  vdaOwnerOf,
  vdaRetainedTopics,
  vdaTopics,
} from '../../../firmware/telemetry/index.ts';
import { RETAINED_UPDATE_TOPICS, updateTopic } from '../../../firmware/update/index.ts';
import { allRobots } from '../../../src/protocol/index.ts';

/** A retained message. */
export interface RetainedMessage {
  readonly topic: string;
  readonly payload: Uint8Array;
}

export interface Leftover {
  readonly topic: string;
  /** The member that owned the topic, or null for the hub. */
  readonly member: string | null;
  /** Why it is to be cleared. */
  readonly why: 'not in the swarm file' | 'not asked for' | 'all';
}

export interface Leftovers {
  /** In the order in which they must be cleared. */
  readonly topics: readonly Leftover[];
  /** The owners of these topics that are still `online`. */
  readonly online: readonly string[];
}

const KINDS = ['robots', 'pads'] as const;
type Kind = (typeof KINDS)[number];
type What = 'announcement' | 'feed' | 'own' | 'availability' | 'hub';

interface Found {
  readonly topic: string;
  readonly what: What;
  readonly member: string | null;
  readonly kind: Kind | null;
}

/**
 * Announcements come first, because Home Assistant complains about an entity with an empty state.
 */
const ORDER: readonly What[] = ['announcement', 'feed', 'own', 'availability', 'hub'];

/** A longer message is not an announcement. */
const MAX_ANNOUNCEMENT_BYTES = 256 * 1024;

/**
 * The filters that find the owners of retained messages. Availability topics come first and
 * separately: they are short, and each member has one. With thousands of longer messages, a broker
 * drops some (broker.ts).
 */
export function leftoverFilters({ swarm }: Pick<SwarmConfig, 'swarm'>): string[] {
  const anyone = vdaRetainedTopics('swarm', 'id').map((topic) =>
    topic.replace(serialNumber('swarm', 'id'), '+'),
  );
  return [
    ...KINDS.map((kind) => `roost/${swarm}/${kind}/+/availability`),
    ...[...KINDS, 'hub'].map((part) => `roost/${swarm}/${part}/#`),
    discoveryTopic({ swarm: '', id: '' }).replace('/_/', '/+/'),
    ...anyone,
  ];
}

/** The exact topics that these members usually retain. Skips ids that contain a wildcard. */
export function usualTopics({ swarm }: Pick<SwarmConfig, 'swarm'>, leftovers: Leftovers): string[] {
  const ids = new Set(leftovers.topics.map(({ member }) => member));
  return [...ids].flatMap((id) => {
    if (id === null || /[+#]/.test(id)) return [];
    const own = KINDS.flatMap((kind) => [
      availabilityTopic({ swarm, kind, id }),
      stateTopic({ swarm, kind, id }),
      ...RETAINED_UPDATE_TOPICS.map((topic) => updateTopic({ swarm, kind, id }, topic)),
    ]);
    return [...own, discoveryTopic({ swarm, id }), ...vdaRetainedTopics(swarm, id)];
  });
}

/** With `all`, includes the topics of current members and of the hub. */
export function leftoversOf(
  config: Pick<SwarmConfig, 'swarm' | 'roster' | 'telemetry'>,
  kept: readonly RetainedMessage[],
  all: boolean,
): Leftovers {
  const found = kept.flatMap((one) => {
    const mine = classify(config.swarm, one);
    return mine === null ? [] : [mine];
  });
  const topics = found
    .map((one) => ({ one, why: whyOf(config, one, all) }))
    .filter(({ why }) => why !== null)
    .sort((a, b) => ORDER.indexOf(a.one.what) - ORDER.indexOf(b.one.what))
    .map(({ one: { topic, member }, why }): Leftover => ({ topic, member, why: why! }));
  return { topics, online: onlineAmong(topics, kept) };
}

function whyOf(
  { swarm, roster, telemetry }: Pick<SwarmConfig, 'swarm' | 'roster' | 'telemetry'>,
  { topic, what, member, kind }: Found,
  all: boolean,
): Leftover['why'] | null {
  if (all) return 'all';
  if (member === null) return null;
  const controllers = roster.pads.filter(({ guard }) => guard === 'controller');
  const ids = {
    robots: allRobots(roster).map(({ id }) => id),
    pads: controllers.map(({ id }) => id),
  };
  const isMember = kind !== null && ids[kind].includes(member);
  if (!isMember) return 'not in the swarm file';
  const version = telemetry?.vda5050 ?? null;
  const isUnasked =
    (what === 'announcement' && !telemetry?.homeAssistant) ||
    (what === 'feed' && (!version || vdaTopics(version, swarm, member).connection !== topic));
  return isUnasked ? 'not asked for' : null;
}

/** The members that are online although their availability is about to be cleared. */
function onlineAmong(topics: readonly Leftover[], kept: readonly RetainedMessage[]): string[] {
  const leaving = new Map(topics.map(({ topic, member }) => [topic, member]));
  return kept.flatMap(({ topic, payload }) => {
    const member = topic.endsWith('/availability') ? leaving.get(topic) : null;
    return member && Buffer.from(payload).toString() === 'online' ? [member] : [];
  });
}

/** Null for a topic that does not belong to this swarm. */
function classify(swarm: string, { topic, payload }: RetainedMessage): Found | null {
  const [root, of, ...parts] = topic.split('/');
  if (root === 'roost') return of === swarm ? ownTopic(topic, parts) : null;
  if (root === 'homeassistant') return announcement(swarm, topic, payload);
  const owner = vdaOwnerOf(topic);
  if (owner?.swarm !== swarm) return null;
  return { topic, what: 'feed', member: owner.id, kind: 'robots' };
}

function ownTopic(topic: string, [part, id, ...rest]: readonly string[]): Found | null {
  if (part === 'hub') return { topic, what: 'hub', member: null, kind: null };
  if ((part !== 'robots' && part !== 'pads') || id === undefined) return null;
  const what = rest.length === 1 && rest[0] === 'availability' ? 'availability' : 'own';
  return { topic, what, member: id, kind: part };
}

/**
 * The topic is ambiguous: `a_b_c` may be c of the swarm a_b, or b_c of the swarm a. The state topic
 * in the payload identifies the owner.
 */
function announcement(swarm: string, topic: string, payload: Uint8Array): Found | null {
  const read = stateTopicIn(payload);
  const [root, of, kind, id] = read?.split('/') ?? [];
  if (root !== 'roost' || of !== swarm || id === undefined) return null;
  if (kind !== 'robots' && kind !== 'pads') return null;
  if (discoveryTopic({ swarm, id }) !== topic) return null;
  return { topic, what: 'announcement', member: id, kind };
}

/** The first state topic in an announcement. */
function stateTopicIn(payload: Uint8Array): string | null {
  if (payload.length > MAX_ANNOUNCEMENT_BYTES) return null;
  try {
    const { components } = JSON.parse(Buffer.from(payload).toString()) as {
      components?: Record<string, { state_topic?: unknown }>;
    };
    const topics = Object.values(components ?? {}).map((component) => component.state_topic);
    const first = topics.find((one) => one !== undefined);
    return typeof first === 'string' ? first : null;
  } catch {
    return null;
  }
}
