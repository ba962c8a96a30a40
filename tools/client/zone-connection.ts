/** Watches and commands the robots of a zone through their telemetry broker. */

import type { SwarmConfig } from '../../firmware/config/index.ts';
import { ConfigError } from '../../firmware/index.ts';
import { brokerCredentials, MONITOR_USER, openToolLink } from '../../firmware/mqtt/index.ts';
import { telemetryUrls } from '../../firmware/telemetry/index.ts';
import type { Commander } from '../../monitor/server/commander.ts';
import { parseObject } from '../../src/common/json.ts';
import { byName, FLAG, fields, list, maybe, orNull, TEXT, WHOLE } from '../../src/common/shape.ts';
import { allRobots, hasController, rollCallMs } from '../../src/protocol/index.ts';
import { REAL_TIME } from '../cli/polling.ts';
import { newCommander } from './commander.ts';
import { GATHER_MS, type ShownState, shownStateOf, type ZoneClient } from './zone-states.ts';

export interface ZoneConnection extends ZoneClient {
  /** Why the connection is down, once that is known. */
  readonly downReason: string | null;
  close(): Promise<void>;
}

const BACKLOG_BYTES = 64 * 1024;
const ANSWER_MS = 5000;
const IDS = maybe(list(TEXT));
/** A gateway reports a rank above 32 bits, such as a derived one, as null. */
const STATE = fields({
  leader: orNull(TEXT),
  epoch: WHOLE,
  pendingChange: maybe(WHOLE),
  forked: maybe(FLAG),
  history: maybe(TEXT),
  roster: maybe(
    fields({
      version: WHOLE,
      robots: byName(orNull(WHOLE)),
      removed: IDS,
      retired: IDS,
      join: maybe(fields({ epoch: WHOLE, out: list(TEXT) })),
    }),
  ),
});

export function openZoneConnection(
  config: SwarmConfig,
  warn: (text: string) => void = () => {},
): ZoneConnection {
  const base = `roost/${config.swarm}/robots`;
  const pads = `roost/${config.swarm}/pads`;
  const states = new Map<string, ShownState>();
  const witnesses = {
    controllers: new Map<string, ShownState>(),
    offline: new Map<string, ShownState>(),
  };
  const latest = new Map<string, ShownState>();
  const offline = new Set<string>();
  const commander: Commander = newCommander([config], ANSWER_MS, warn, () => link);
  const link = openToolLink({
    url: telemetryUrls([config]),
    credentials: brokerCredentials(config, MONITOR_USER),
    clientName: `roost-${config.swarm}-member`,
    topics: [
      ...statusTopics(`${base}/+`),
      ...statusTopics(`${pads}/+`),
      `${base}/+/cmd/member/reply`,
    ],
    retainedTopics: [
      ...allRobots(config.roster).flatMap(({ id }) => statusTopics(`${base}/${id}`)),
      ...config.roster.pads
        .filter(hasController)
        .flatMap(({ id }) => statusTopics(`${pads}/${id}`)),
    ],
    backlogBytes: BACKLOG_BYTES,
    onMessage: (topic, payload) => {
      if (commander.takes(topic)) return void commander.take(topic, payload);
      const text = new TextDecoder().decode(payload);
      const said = parseObject(text);
      const [, , kind, id = ''] = topic.split('/');
      const member = `${kind}/${id}`;
      if (topic.endsWith('/availability')) offline[text === 'offline' ? 'add' : 'delete'](member);
      else if (said.zone === config.zone && STATE.fits(said))
        latest.set(member, shownStateOf(said));
      else latest.delete(member);
      const running = kind === 'pads' ? witnesses.controllers : states;
      const [now, before] = offline.has(member)
        ? [witnesses.offline, running]
        : [running, witnesses.offline];
      before.delete(id);
      if (latest.has(member)) now.set(id, latest.get(member)!);
      else now.delete(id);
    },
  });
  return {
    roster: config.roster,
    rollCallMs: rollCallMs(config.roster, config.timing),
    states,
    witnesses,
    get downReason() {
      return link.downReason;
    },
    triedAllNodes: () => link.triedAllNodes(),
    async ask(id, change) {
      await link.triedAllNodes();
      const target = { path: `robots/${id}`, who: id };
      const reply = await commander.ask(target, 'member', { change, by: 'roost member' });
      return typeof reply === 'string' ? null : reply;
    },
    close: () => link.close(),
  };
}

/** What the members last published. Empty if the broker cannot say, or this folder has no password. */
export async function readZoneStates(
  config: SwarmConfig,
): Promise<Pick<ZoneClient, 'states' | 'witnesses'>> {
  if (config.telemetry === null) return { states: new Map() };
  try {
    const zone = openZoneConnection(config);
    await zone.triedAllNodes?.();
    if (zone.downReason === null) await REAL_TIME.sleep(GATHER_MS);
    await zone.close();
    return zone;
  } catch (error) {
    if (error instanceof ConfigError) return { states: new Map() };
    throw error;
  }
}

function statusTopics(member: string): string[] {
  return [`${member}/availability`, `${member}/state`];
}
