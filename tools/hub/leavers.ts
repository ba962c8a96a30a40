/**
 * The members whose lines are deleted, but that still have credentials. Such a member needs them to
 * learn of its removal and to leave its pad. Its password file exists until it is locked out, so an
 * interrupted run is continued by the next one.
 */

import { existsSync } from 'node:fs';
import type { SwarmConfig } from '../../firmware/config/index.ts';
import { loadKeyFile } from '../../firmware/member/index.ts';
import { ADMINISTRATOR_USER, brokerCredentials } from '../../firmware/mqtt/index.ts';
import { allRobots, hasController, memberOf } from '../../src/protocol/index.ts';
import { openCleanBroker } from '../broker/clean/broker.ts';
import { leftoversOf, usualTopics } from '../broker/clean/leftovers.ts';
import { pollUntil, REAL_TIME } from '../cli/polling.ts';
import type { ZoneConnection } from '../client/zone-connection.ts';
import { GATHER_MS, newestRoster, type ShownState } from '../client/zone-states.ts';
import { stillRevoked } from '../keys/administrator.ts';
import { passwordPath } from './secrets.ts';

const STATES_MS = 30_000;
/** Added to the time that a robot needs to clear a pad. */
const LEAVE_MARGIN_MS = 60_000;
const AT_A_PAD: readonly ShownState['phase'][] = ['approaching', 'charging', 'leaving', 'leased'];

export function deletedMembers({ roster }: SwarmConfig): string[] {
  const controllers = roster.pads.filter(hasController);
  return [...allRobots(roster), ...controllers].flatMap(({ id, unlisted }) => (unlisted ? id : []));
}

export function leavers(config: SwarmConfig): string[] {
  return deletedMembers(config).filter((id) => existsSync(passwordPath(config, id)));
}

/** A member that `roost revoke` has excluded is not trusted even during its removal. */
export function isRevoked(config: SwarmConfig, id: string): boolean {
  return stillRevoked(loadKeyFile(config), config.roster).includes(memberOf(config.roster, id)!);
}

/** Without an account, a member cannot publish its last will, and would stay `online` forever. */
export async function clearRetained(config: SwarmConfig, ids: readonly string[]): Promise<void> {
  await using broker = await openCleanBroker({
    url: config.telemetry!.urls,
    credentials: brokerCredentials(config, ADMINISTRATOR_USER),
  });
  const { messages } = await broker.readRetained(usualTopics(config, ids));
  for (const { topic } of leftoversOf(config, messages, { all: false }).topics)
    await broker.clear(topic);
}

interface Departures {
  /** The members that the swarm no longer counts. */
  readonly removed: readonly string[];
  /** Those of them that are robots, and have not reported that they know of it. */
  readonly unaware: readonly string[];
  /** Those of them that are still at a pad, or still have a robot on theirs. */
  readonly busy: readonly string[];
}

/** Waits until the removed ones of `ids` have left their pads, but not indefinitely. */
export async function awaitDepartures(
  zone: Pick<ZoneConnection, 'states' | 'witnesses' | 'clock'>,
  config: SwarmConfig,
  ids: readonly string[],
): Promise<Departures> {
  const { states, witnesses, clock = REAL_TIME } = zone;
  const { roster, leaveMs } = config;
  // A stolen robot must not be able to delay this, so only the others are believed.
  const trusted = () => new Map([...states].filter(([id]) => !deletedMembers(config).includes(id)));
  await pollUntil(() => trusted().size > 0, STATES_MS, clock);
  await clock.sleep(GATHER_MS);
  if (trusted().size === 0) return { removed: [], unaware: [], busy: [] };
  const { robots, retired = [] } = newestRoster(trusted(), roster);
  const isPad = (id: string): boolean => roster.pads.some((pad) => pad.id === id);
  const removed = ids.filter((id) =>
    isPad(id) ? retired.includes(id) : !Object.hasOwn(robots, id),
  );
  const isBusy = (id: string): boolean =>
    AT_A_PAD.includes((states.get(id) ?? witnesses?.controllers.get(id))?.phase);
  const isUnaware = (id: string): boolean => !isPad(id) && states.get(id)?.member !== false;
  const haveLeft = (): boolean =>
    removed.every((id) => !isBusy(id) && !(states.has(id) && isUnaware(id)));
  await pollUntil(haveLeft, leaveMs + LEAVE_MARGIN_MS, clock);
  return { removed, unaware: removed.filter(isUnaware), busy: removed.filter(isBusy) };
}
