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
  numberingTopic,
  problemSensorTopics,
  serialNumber,
  stateTopic,
  vdaOwnerOf,
  vdaRetainedTopics,
  vdaTopics,
} from '../../../firmware/telemetry/index.ts';
import { RETAINED_UPDATE_TOPICS, updateTopic } from '../../../firmware/update/index.ts';
import {
  hasController,
  listedPads,
  listedRobots,
  NAME_PATTERN,
} from '../../../src/protocol/index.ts';

/** A retained message. */
export interface RetainedMessage {
  readonly topic: string;
  readonly payload: Uint8Array;
}

export interface Leftover {
  readonly topic: string;
  /** The member that owned the topic, or null for the monitor. */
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

type Swarm = Pick<SwarmConfig, 'swarm' | 'roster' | 'telemetry'>;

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

/** The exact topics that these former members may have left. Skips ids that contain a wildcard. */
export function usualTopics(config: Swarm, ids: Iterable<string | null>): string[] {
  return [...new Set(ids)].flatMap((id) => {
    if (id === null || /[+#]/.test(id)) return [];
    const own = KINDS.flatMap((kind) => ownTopics(config, kind, id));
    return [...own, ...integrationTopics(config, 'robots', id)];
  });
}

/**
 * The exact topics of the swarm file's members and of the monitor that may have to be cleared, for a
 * broker that lists nothing by wildcard.
 */
export function knownTopics(config: Swarm, all: boolean): string[] {
  const hub = `roost/${config.swarm}/hub`;
  const ids = membersOf(config);
  const ofMembers = KINDS.flatMap((kind) =>
    ids[kind].flatMap((id) => [
      ...integrationTopics(config, kind, id),
      ...(all ? [...ownTopics(config, kind, id), `${hub}/looked/${id}`] : []),
    ]),
  );
  const sensor = Object.values(problemSensorTopics(config.swarm));
  return [`${hub}/state`, `${hub}/health`, ...sensor, ...ofMembers];
}

/** The members that a monitor's retained view lists, but the swarm file does not. */
export function formerMembersIn(config: Swarm, kept: readonly RetainedMessage[]): string[] {
  const state = kept.find(({ topic }) => topic === `roost/${config.swarm}/hub/state`);
  const ids = membersOf(config);
  try {
    const view = JSON.parse(Buffer.from(state?.payload ?? []).toString()) as Record<Kind, object>;
    const listed = KINDS.flatMap((kind) => Object.keys(view[kind]));
    const current = new Set([...ids.robots, ...listedPads(config.roster).map(({ id }) => id)]);
    return listed.filter((id) => NAME_PATTERN.test(id) && !current.has(id));
  } catch {
    return [];
  }
}

function ownTopics({ swarm }: Swarm, kind: Kind, id: string): string[] {
  const owner = { swarm, kind, id };
  const updates = RETAINED_UPDATE_TOPICS.map((topic) => updateTopic(owner, topic));
  return [availabilityTopic(owner), stateTopic(owner), numberingTopic(owner), ...updates];
}

function integrationTopics({ swarm, telemetry }: Swarm, kind: Kind, id: string): string[] {
  const feeds =
    kind === 'robots' ? vdaRetainedTopics(swarm, id, telemetry?.vda5050SerialNumber) : [];
  return [discoveryTopic({ swarm, id }), ...feeds];
}

function membersOf({ roster }: Swarm): Record<Kind, string[]> {
  return {
    robots: listedRobots(roster).map(({ id }) => id),
    pads: listedPads(roster)
      .filter(hasController)
      .map(({ id }) => id),
  };
}

/** With `all`, includes the topics of current members and of the monitor. */
export function leftoversOf(
  config: Swarm,
  kept: readonly RetainedMessage[],
  { all }: { readonly all: boolean },
): Leftovers {
  const ids = membersOf(config);
  const own = kept.flatMap((one) => classify(config.swarm, one) ?? []);
  const topics = [...own, ...customFeeds(config, kept, own)]
    .map((one) => ({ one, why: all ? ('all' as const) : whyOf(config, ids, one) }))
    .filter(({ why }) => why !== null)
    .sort((a, b) => ORDER.indexOf(a.one.what) - ORDER.indexOf(b.one.what))
    .map(({ one: { topic, member }, why }): Leftover => ({ topic, member, why: why! }));
  return { topics, online: onlineAmong(topics, kept) };
}

/** A custom serial number need not name the swarm, so only those of its known robots are claimed. */
function customFeeds(
  config: Swarm,
  kept: readonly RetainedMessage[],
  own: readonly Found[],
): Found[] {
  const found = own.flatMap(({ kind, member }) => (kind === 'robots' && member ? [member] : []));
  const unclaimed = new Set(kept.map(({ topic }) => topic));
  for (const { topic } of own) unclaimed.delete(topic);
  return [...new Set([...membersOf(config).robots, ...found])].flatMap((id) =>
    vdaRetainedTopics(config.swarm, id, config.telemetry?.vda5050SerialNumber)
      .filter((topic) => unclaimed.has(topic))
      .map((topic): Found => ({ topic, what: 'feed', member: id, kind: 'robots' })),
  );
}

function whyOf(
  { swarm, telemetry }: Swarm,
  ids: Record<Kind, string[]>,
  { topic, what, member, kind }: Found,
): Leftover['why'] | null {
  if (member === null) {
    const isSensor = Object.values(problemSensorTopics(swarm)).includes(topic);
    return isSensor && !telemetry?.homeAssistant ? 'not asked for' : null;
  }
  if (kind === null || !ids[kind].includes(member)) return 'not in the swarm file';
  const { vda5050: version, vda5050SerialNumber: serial } = telemetry ?? {};
  const isUnasked =
    (what === 'announcement' && !telemetry?.homeAssistant) ||
    (what === 'feed' &&
      (!version || vdaTopics(version, swarm, member, serial).connection !== topic));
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
  if (
    topic === problemSensorTopics(swarm).discovery &&
    stateTopicIn(payload) === problemSensorTopics(swarm).state
  )
    return { topic, what: 'announcement', member: null, kind: null };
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
