/** Works out from the swarm file what depends on the telemetry broker and on the hub's computer. */

import { boardOf, type SwarmConfig } from '../../firmware/config/index.ts';
import { shownUrl } from '../../firmware/mqtt/index.ts';
import { radioBrokerUrl, radioBrokerUrls } from '../../firmware/radio/index.ts';
import {
  canAdmit,
  controllerOf,
  dockedLeaseOf,
  isPassive,
  listedPads,
  type MemberIndex,
  memberId,
  type PadEntry,
} from '../../src/protocol/index.ts';
import { formatList, formatWholeSeconds } from '../view/format.ts';

/** How many of the zone's links run over the telemetry broker, or over nodes of its cluster. */
export function linksOnTelemetryBroker(config: SwarmConfig): number {
  return config.links.filter((link) => isTelemetryBroker(config, radioBrokerUrl(link))).length;
}

/** Whether a member can lose its telemetry connection and still take part in charging. */
export function outlastsTelemetry(config: SwarmConfig): boolean {
  return !config.telemetry?.gateway && (config.links.length > 1 || !needsBroker(config));
}

/** What an outage of the broker means for charging. The monitor cannot tell if there is one. */
export function brokerOutageEffect(zones: readonly SwarmConfig[]): string {
  const stopped = zones.filter(needsBroker);
  if (stopped.length === zones.length) {
    const lease = formatWholeSeconds(Math.max(...zones.map(({ timing }) => dockedLeaseOf(timing))));
    return `The robots have no other link: if the broker is down, no charge can start, and a running charge ends within ${lease}.`;
  }
  const others = zones.filter((zone) => !needsBroker(zone));
  const exceptions = [
    ...stopped.map(({ zone }) => `in zone ${zone}`),
    ...others.flatMap(padsWithPlugOnBroker).map((id) => `at pad ${id} (smart plug)`),
  ];
  const more = exceptions.length > MAX_NAMED ? ` and ${exceptions.length - MAX_NAMED} more` : '';
  const except =
    exceptions.length === 0 ? '' : `, except ${exceptions.slice(0, MAX_NAMED).join(', ')}${more}`;
  // Another URL may be another name of the same broker, so the promise is conditional.
  return zones.some(({ links }) => radioBrokerUrls(links).length > 0)
    ? `Charging continues while another link works${except}.`
    : `Charging continues without the broker${except}.`;
}

const MAX_NAMED = 3;

function needsBroker(config: SwarmConfig): boolean {
  return linksOnTelemetryBroker(config) === config.links.length;
}

function padsWithPlugOnBroker(config: SwarmConfig): string[] {
  const [fallback] = radioBrokerUrls(config.links);
  return [...config.boards].flatMap(([id, board]) =>
    board.kind === 'plug' && isTelemetryBroker(config, board.broker ?? fallback) ? [id] : [],
  );
}

function isTelemetryBroker({ telemetry }: SwarmConfig, url: string | undefined): boolean {
  return url !== undefined && (telemetry?.urls.map(shownUrl).includes(shownUrl(url)) ?? false);
}

/** Who can admit robots while the hub is off, with the conditions that the owner must know. */
const CONDITIONS = {
  controller: [],
  majority: ['a majority of the robots is running'],
  all: ['all robots are running'],
} as const satisfies Record<string, readonly string[]>;

/** Who admits robots to a pad or corridor while the hub's computer is off. Null if no one can. */
function admitterWithoutHub(config: SwarmConfig, pad: PadEntry): keyof typeof CONDITIONS | null {
  const { roster, hub } = config;
  const index = roster.pads.indexOf(pad);
  const isUp = (member: MemberIndex): boolean => boardOf(config, memberId(roster, member)) !== hub;
  if (!canAdmit(roster, index, { has: isUp })) return null;
  if (isPassive(pad)) return 'majority';
  return isUp(controllerOf(roster, index)) ? 'controller' : 'all';
}

/** What a charge at the pad requires while the hub is off. Null if none can start. */
function conditionsWithoutHub(config: SwarmConfig, pad: PadEntry): string[] | null {
  if (needsBroker(config) || padsWithPlugOnBroker(config).includes(pad.id)) return null;
  const corridors = config.roster.pads.filter(({ id }) => pad.through?.includes(id));
  const admitters = [pad, ...corridors].map((one) => admitterWithoutHub(config, one));
  if (!admitters.every((admitter) => admitter !== null)) return null;
  return [
    ...new Set(admitters.flatMap((admitter) => CONDITIONS[admitter])),
    ...(linksOnTelemetryBroker(config) > 0 ? ['another link works'] : []),
  ];
}

/** The sentence always names the pads, because a board's swarm file lacks the other zones. */
export function hubOutageEffect(zones: readonly SwarmConfig[]): string {
  const pads = zones.flatMap((config) =>
    listedPads(config.roster)
      .filter(({ corridor, out }) => !corridor && !out)
      .map((pad) => ({ id: pad.id, needs: conditionsWithoutHub(config, pad)?.join(' and ') })),
  );
  const groups = Map.groupBy(pads, ({ needs }) => needs);
  const at = (some: typeof pads): string => `at ${formatList(some.map(({ id }) => id))}`;
  const stopped = groups.get(undefined);
  const working = [...groups].flatMap(([needs, some]) =>
    needs === undefined ? [] : `${at(some)}${needs && ` while ${needs}`}`,
  );
  const effects = [
    ...(stopped ? [`no charge can start ${at(stopped)}`] : []),
    ...(working.length > 0 ? [`charging continues ${working.join(', and ')}`] : []),
  ];
  return `If the hub ${zones[0]!.hub} is off, ${effects.join(', but ')}.`;
}

/** What it means for charging if the hub runs without its broker. */
export function onlyBrokerEffect(zones: readonly SwarmConfig[]): string {
  const effect = brokerOutageEffect(zones);
  if (zones.every(needsBroker)) return effect;
  return `If only its broker is down, ${effect[0]!.toLowerCase()}${effect.slice(1)}`;
}

/** Whether this process is the monitor that `roost flash` has installed on the hub (member.env). */
export function isHubService({ hub }: SwarmConfig, env: NodeJS.ProcessEnv): boolean {
  return hub !== undefined && env.ROOST_ID === hub && env.ROOST_MONITOR === 'yes';
}
