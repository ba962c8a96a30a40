/**
 * Asks a zone's members for their numbering, through the telemetry broker, and words what a member
 * or a tool reports if nothing but the order of the lines is left.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { parseObject } from '../../src/common/json.ts';
import { ANY, byName, fields, list, maybe, TEXT } from '../../src/common/shape.ts';
import { isRobot, memberIds } from '../../src/protocol/index.ts';
import type { MemberStatus } from '../../src/roles/index.ts';
import type { KeyRing } from '../../src/wire/keyring.ts';
import { lockPath, readLocks } from '../config/members-lock.ts';
import type { BrokerCredentials } from '../mqtt/broker-access.ts';
import { openClusterLink } from '../mqtt/cluster-link.ts';
import { shownPath } from '../platform/command-line.ts';
import { type ConfigError, configError } from '../settings/config-error.ts';
import { agreed, isCompatible, type KnownNumbering } from '../settings/numbering.ts';
import type { SwarmConfig } from '../settings/swarm-config.ts';
import { parseReport } from '../telemetry/numbering-report.ts';
import { availabilityTopic, numberingTopic, stateTopic } from '../telemetry/topics.ts';

export interface SwarmAnswer {
  readonly known: KnownNumbering | null;
  /** The online members without a valid report. */
  readonly silent: readonly string[];
  /** Those whose state shows that they do not use the numbers in the configuration. */
  readonly differing: readonly string[];
}

export const NO_ANSWER: SwarmAnswer = { known: null, silent: [], differing: [] };

interface Asker {
  readonly credentials: BrokerCredentials;
  readonly ring: KeyRing;
  /** The member that asks. Absent for a tool. */
  readonly self?: string | undefined;
  /** The command starts all members, which form a new swarm if none is running. */
  readonly startsAll?: boolean | undefined;
}

/** A broker that neither answers nor refuses must not delay a start for long. */
const CONNECT_MS = 3000;
/** Subscribing and fetching take several round trips. */
const FETCH_MS = 10_000;
/** Some brokers send retained messages only after they have confirmed the subscription. */
const STRAGGLERS_MS = 50;
const MAX_TOPICS = 20_000;
const MAX_PAYLOAD_BYTES = 64 * 1024;
const BACKLOG_BYTES = 64 * 1024;
const KINDS = ['robots', 'pads'] as const;

/** Never rejects. `config` must have telemetry. */
export async function askNumbering(config: SwarmConfig, asker: Asker): Promise<SwarmAnswer> {
  const { swarm, zone } = config;
  const retained = await fetchRetained(config, asker.credentials);
  const members = [...retained].flatMap(([topic, payload]) => {
    const [, , kind, id = '', leaf] = topic.split('/');
    if (leaf !== 'availability') return [];
    const by = { swarm, zone, id, kind: kind === 'robots' ? kind : 'pads' } as const;
    const message = retained.get(numberingTopic(by));
    return {
      id,
      isOnline: id !== asker.self && Buffer.from(payload).toString() === 'online',
      report: message ? parseReport(message, by, asker.ring) : null,
      state: stateIn(retained.get(stateTopic(by)), zone),
    };
  });
  const online = members.flatMap(({ isOnline, report }) => (isOnline && report) || []);
  // An offline member may belong to a bench test or an earlier swarm, which a lock would tell.
  const isLastResort = !asker.startsAll && readLocks(config).intact.length === 0;
  const offline = members.flatMap(({ report }) =>
    report?.isGiven && (isLastResort || (report.isDeployed && !asker.self)) ? report : [],
  );
  const reports = online.length > 0 ? online : offline;
  const silent = members.filter(({ isOnline, report, state }) => isOnline && !report && state);
  return {
    known: agreed(reports.filter(({ isGiven }) => isGiven)) ?? agreed(reports),
    silent: silent.map(({ id }) => id),
    differing: silent.filter(({ state }) => differs(state!, config)).map(({ id }) => id),
  };
}

async function fetchRetained(
  { swarm, roster, telemetry }: SwarmConfig,
  credentials: BrokerCredentials,
): Promise<ReadonlyMap<string, Uint8Array>> {
  const topicsOf = (kind: (typeof KINDS)[number], id: string): string[] =>
    [availabilityTopic, numberingTopic, stateTopic].map((topic) => topic({ swarm, kind, id }));
  const retained = new Map<string, Uint8Array>();
  const { promise: isFetched, resolve } = Promise.withResolvers<boolean>();
  let timer = setTimeout(resolve, CONNECT_MS, false);
  const link = openClusterLink({
    url: telemetry!.urls,
    credentials,
    clientName: `roost-${swarm}-numbering`,
    topics: KINDS.flatMap((kind) => topicsOf(kind, '+')),
    retainedTopics: memberIds(roster).flatMap((id, member) =>
      topicsOf(isRobot(roster, member) ? 'robots' : 'pads', id),
    ),
    backlogBytes: BACKLOG_BYTES,
    onProgress: () => timer.refresh(),
    onUp() {
      clearTimeout(timer);
      timer = setTimeout(resolve, FETCH_MS, false);
    },
    onRetainedFetched: () => resolve(true),
    onDown: () => resolve(false),
    // An access list may allow only some of the topics.
    onWarning() {},
    onMessage(topic, payload) {
      if (retained.size < MAX_TOPICS && payload.length <= MAX_PAYLOAD_BYTES)
        retained.set(topic, payload);
    },
  });
  if (await isFetched) await sleep(STRAGGLERS_MS);
  clearTimeout(timer);
  await link.close();
  return retained;
}

type ShownMembers = Pick<MemberStatus, 'pads' | 'roster'>;

const STATE = fields({
  pads: list(fields({ pad: TEXT })),
  roster: maybe(fields({ robots: byName(ANY) })),
} satisfies Record<keyof ShownMembers, unknown>);

/** Null unless the payload is the state of a member of this zone. */
function stateIn(payload: Uint8Array | undefined, zone: string): ShownMembers | null {
  const state = parseObject(Buffer.from(payload ?? []).toString());
  return STATE.fits(state) && state.zone === zone ? (state as ShownMembers) : null;
}

/** A state lists pads in the order of their numbers, and the robots once the roster has changed. */
function differs(state: ShownMembers, { roster }: SwarmConfig): boolean {
  const ids = memberIds(roster);
  const shown = state.pads.map(({ pad }) => ({ id: pad })).filter(({ id }) => ids.includes(id));
  const pads = roster.pads.filter(({ id }) => shown.some((one) => one.id === id));
  const robots = Object.keys(state.roster?.robots ?? {});
  return !isCompatible(shown, pads) || robots.some((id) => !ids.includes(id));
}

const COPY_LOCK =
  'copy members.lock from the computer that last ran roost up or roost flash, or from a board (/opt/roost/current/etc)';

/** A lock exists only if the swarm has run, so the order of the lines would be a guess. */
export function damagedLockError(config: SwarmConfig): ConfigError | null {
  const [damaged] = readLocks(config).damaged;
  if (damaged === undefined) return null;
  const ask = config.telemetry ? ', or try again while another member is online' : '';
  return configError(
    shownPath(damaged),
    "the members' numbers are unknown, because this file is damaged and no member has reported them",
    `${COPY_LOCK}${ask}. For a new swarm, delete the file`,
  );
}

/** Null unless members are running that do not report their numbers. */
export function silentSwarmError(config: SwarmConfig, answer: SwarmAnswer): ConfigError | null {
  const { silent, differing } = answer;
  if (silent.length === 0) return null;
  const where = shownPath(lockPath(config));
  const some = (ids: readonly string[]): string =>
    ids.length > 3 ? `${ids.slice(0, 3).join(', ')} and others` : ids.join(', ');
  return differing.length > 0
    ? configError(
        where,
        `this file is missing, and the swarm file's order differs from the numbers in use on ${some(differing)}`,
        COPY_LOCK,
      )
    : configError(
        where,
        `this file is missing, and no numbers were received from ${some(silent)}, so the swarm file's order applies`,
        `if lines were ever added, moved or deleted, ${COPY_LOCK}`,
      );
}

/** For a member that may be running under another's number. Null if a tool has numbered it. */
export function missingLockHint({ givenNumbers, anonymous }: SwarmConfig): string | null {
  return givenNumbers || anonymous
    ? null
    : `without members.lock, a member that has no state takes its number from the order of the lines; if they were ever added, moved or deleted, ${COPY_LOCK}, and restart it`;
}
