/** Works out from the swarm file what depends on the hub's computer. */

import { boardOf, type SwarmConfig } from '../../firmware/config/index.ts';
import {
  canAdmit,
  controllerOf,
  isPassive,
  listedPads,
  type MemberIndex,
  memberId,
  type PadEntry,
} from '../../src/protocol/index.ts';
import { formatList } from '../view/format.ts';
import {
  brokerOutageEffect,
  linksOnTelemetryBroker,
  needsBroker,
  padsWithPlugOnBroker,
} from './broker-role.ts';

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
