/**
 * The broker's users and their rights, from which the access list is generated. Each member has a
 * user that is limited to its own topics and the radio. A few more users observe or command the
 * swarm.
 */

import {
  configError,
  IDENTICAL_ID,
  type PlugBoardConfig,
  type SwarmConfig,
  shownPath,
  VDA_VERSIONS,
} from '../../../firmware/config/index.ts';
import {
  ADMINISTRATOR_USER,
  connectsToBroker,
  MONITOR_USER,
} from '../../../firmware/mqtt/index.ts';
import {
  DISCOVERY_FILTER,
  discoveryTopic,
  HOME_ASSISTANT_STATUS,
  problemSensorTopics,
  vdaTopics,
} from '../../../firmware/telemetry/index.ts';
import {
  MEMBER_PUBLISHES,
  MEMBER_SUBSCRIBES,
  updateTopic,
} from '../../../firmware/update/index.ts';
import {
  allRobots,
  hasController,
  listedPads,
  type RobotEntry,
} from '../../../src/protocol/index.ts';
import { SOFTWARE_VERBS } from '../../../src/roles/index.ts';
import { BRIDGE_USER, bridgeRoutes, homeAssistantRights, type Right } from '../bridge-routes.ts';

export interface BrokerUser {
  /** Replaces `%id`: the member's id, or the user's purpose. */
  readonly id: string;
  /** The user name at the broker. */
  readonly name: string;
  /** A description for the comment in the access list. */
  readonly who: string;
  readonly rights: readonly Right[];
}

interface Member {
  readonly kind: 'robots' | 'pads';
  readonly id: string;
}

/** Identical robots all connect as `robot`, whichever slot they draw. */
function logsInAs({ anonymous }: SwarmConfig, { kind, id }: Member): string {
  return anonymous && kind === 'robots' ? IDENTICAL_ID : id;
}

export const SOFTWARE_USER = 'software';

/** The users that are not members, by id. */
const OTHERS: Readonly<Record<string, string>> = {
  [MONITOR_USER]: 'roost monitor and roost top: read all topics and send commands',
  viewer: 'read-only access for people and tools',
  homeassistant: 'Home Assistant: read member states and send the commands of its buttons',
  [SOFTWARE_USER]: "the owner's software: read states, and charge, cancel and park robots",
  fleet: 'VDA 5050 fleet manager',
  [ADMINISTRATOR_USER]: 'roost rotate, roost revoke, roost clean and roost flash --ota',
};

/** Characters that are special in MQTT filters, in Mosquitto's files or in a shell. */
const UNFIT = /[\s:#+/"'$\\]/;

/**
 * `leaving` are members that keep their users although their lines are deleted. Throws ConfigError
 * if two users would share a name, or a name is invalid for Mosquitto.
 */
export function brokerUsers(
  zones: readonly SwarmConfig[],
  leaving: readonly string[] = [],
): BrokerUser[] {
  const { broker, bridge, file } = zones[0]!;
  const template = broker.user ?? '%id';
  if (!template.includes('%id') || UNFIT.test(template)) {
    throw configError(
      shownPath(file),
      `broker.user is '${template}', but each member needs a separate, valid user name`,
      "include %id (replaced by the member's ID), and otherwise use only letters, digits, -, _, . and @",
    );
  }
  const members = new Map<string, { readonly kind: Member['kind']; readonly rights: Right[] }>();
  for (const config of zones)
    for (const member of allMembers(config, leaving)) {
      // Behind a gateway, a member connects only for its radio.
      if (config.telemetry !== null && !connectsToBroker(config, member.id)) continue;
      const id = logsInAs(config, member);
      // A visitor has rights in each of its zones, and an identical robot has those of all slots.
      const others = members.get(id)?.rights ?? [];
      const rights = distinct([...others, ...memberRights(config, member)]);
      members.set(id, { kind: member.kind, rights });
    }
  const clients: typeof OTHERS = bridge
    ? { ...OTHERS, [BRIDGE_USER]: 'the bridge to another broker' }
    : OTHERS;
  const clash = [...members.keys()].find((id) => Object.hasOwn(clients, id));
  if (clash) {
    throw configError(
      shownPath(file),
      `the ID ${clash} is reserved for another broker user (${clients[clash]})`,
      'give the member a different ID',
    );
  }
  const nameOf = (id: string) => template.replaceAll('%id', id);
  return [
    ...[...members].map(([id, { kind, rights }]) => ({
      id,
      name: nameOf(id),
      rights,
      who: kind === 'robots' ? `robot ${id}` : `pad ${id}`,
    })),
    ...zones.flatMap(plugUsers).map((user) => ({ ...user, name: nameOf(user.id) })),
    ...Object.entries(clients).map(([id, who]) => ({
      id,
      name: nameOf(id),
      who,
      rights: distinct(zones.flatMap((config) => rightsOfOthers(config, id))),
    })),
  ];
}

function distinct(rights: readonly Right[]): Right[] {
  return [...new Map(rights.map((right) => [right.join(' '), right])).values()];
}

/** A passive pad has no process. */
function allMembers(
  { roster }: Pick<SwarmConfig, 'roster'>,
  leaving: readonly string[] = [],
): Member[] {
  const isKept = ({ id, unlisted }: Pick<RobotEntry, 'id' | 'unlisted'>): boolean =>
    !unlisted || leaving.includes(id);
  const pads = roster.pads.filter(isKept).filter(hasController);
  return [
    ...allRobots(roster)
      .filter(isKept)
      .map(({ id }): Member => ({ kind: 'robots', id })),
    ...pads.map(({ id }): Member => ({ kind: 'pads', id })),
  ];
}

function memberRights(config: SwarmConfig, member: Member): Right[] {
  const { telemetry, swarm } = config;
  // A gateway publishes and subscribes on behalf of all members.
  const asWhom = telemetry?.gateway === member.id ? allMembers(config) : [member];
  const own = [member, ...asWhom.filter(({ id }) => id !== member.id)];
  return [
    ...radioRights(config),
    ...own.flatMap((one) => telemetryRights(config, one)),
    ...own.flatMap((one) => lastWillRights(config, one)),
    // Even a gateway accepts updates only for itself.
    ...updateRights(config, member),
    ...plugRights(config, member.id),
    ['read', HOME_ASSISTANT_STATUS],
    doctorRight(swarm, logsInAs(config, member)),
  ];
}

function radioRights({ links, swarm, zone }: SwarmConfig): Right[] {
  const isUsed = links.some(({ mqtt }) => mqtt !== undefined);
  return isUsed ? [['readwrite', `roost/${swarm}/radio/${zone}`]] : [];
}

function telemetryRights({ swarm, telemetry }: SwarmConfig, { kind, id }: Member): Right[] {
  const base = `roost/${swarm}/${kind}/${id}`;
  return [
    ...['availability', 'state', 'event', 'numbering'].map(
      (leaf): Right => ['write', `${base}/${leaf}`],
    ),
    ['read', `${base}/cmd/+`],
    ['write', `${base}/cmd/+/reply`],
    ['write', discoveryTopic({ swarm, id })],
    ...(kind === 'robots' ? vdaRights(swarm, id, telemetry?.vda5050SerialNumber) : []),
  ];
}

/** In a cluster, a member watches for a late last will from a node that it has left. */
function lastWillRights({ swarm, telemetry }: SwarmConfig, { kind, id }: Member): Right[] {
  if (telemetry === null || telemetry.urls.length === 1) return [];
  const feeds =
    kind === 'robots'
      ? VDA_VERSIONS.map((each) => vdaTopics(each, swarm, id, telemetry.vda5050SerialNumber))
      : [];
  return [
    ['read', `roost/${swarm}/${kind}/${id}/availability`],
    ...feeds.map(({ connection }): Right => ['read', connection]),
  ];
}

/** Only if the swarm accepts updates. The administrator can already write to a member's topics. */
function updateRights({ update, swarm }: SwarmConfig, { kind, id }: Member): Right[] {
  if (update === null) return [];
  const owner = { swarm, kind, id };
  return [
    ...MEMBER_SUBSCRIBES.map((topic): Right => ['read', updateTopic(owner, topic)]),
    ...MEMBER_PUBLISHES.map((topic): Right => ['write', updateTopic(owner, topic)]),
  ];
}

function vdaRights(swarm: string, id: string, serialTemplate?: string): Right[] {
  return VDA_VERSIONS.flatMap((version): Right[] => {
    const topics = vdaTopics(version, swarm, id, serialTemplate);
    return [
      ['write', topics.connection],
      ['write', topics.state],
      ['read', topics.instantActions],
      ['read', topics.order],
    ];
  });
}

/** The topics on which `roost doctor` measures round trips. */
function doctorRight(swarm: string, id: string): Right {
  return ['readwrite', `roost/${swarm}/doctor/${id}/+`];
}

const KINDS = ['robots', 'pads'] as const;

function rightsOfOthers(config: SwarmConfig, id: string): Right[] {
  const { swarm } = config;
  const base = `roost/${swarm}`;
  const sensor = problemSensorTopics(swarm);
  switch (id) {
    case MONITOR_USER:
      return [
        ['read', `${base}/#`],
        ['write', `${base}/hub/#`],
        ...KINDS.map((kind): Right => ['write', `${base}/${kind}/+/cmd/+`]),
        ['write', sensor.discovery],
        ['read', HOME_ASSISTANT_STATUS],
        doctorRight(swarm, id),
      ];
    case 'viewer':
      return [...KINDS, 'hub'].map((kind) => ['read', `${base}/${kind}/#`]);
    case SOFTWARE_USER:
      return [
        ...KINDS.flatMap((kind) =>
          ['availability', 'state', 'event'].map(
            (leaf): Right => ['read', `${base}/${kind}/+/${leaf}`],
          ),
        ),
        ...SOFTWARE_VERBS.flatMap((verb): Right[] => [
          ['write', `${base}/robots/+/cmd/${verb}`],
          ['read', `${base}/robots/+/cmd/${verb}/reply`],
        ]),
      ];
    case 'homeassistant':
      return [['readwrite', 'homeassistant/#'], ...homeAssistantRights(swarm)];
    case BRIDGE_USER:
      return bridgeRoutes([config]).flatMap(({ outgoing, incoming }) => [
        ...outgoing.map((topic): Right => ['read', topic]),
        ...incoming.map((topic): Right => ['write', topic]),
      ]);
    case 'fleet':
      // Covers every robot at this broker, so that a new robot does not change the fleet's rights.
      return vdaRights('+', '+').map(([access, topic]) => [
        access === 'write' ? 'read' : 'write',
        everySerial(topic),
      ]);
    default:
      // The administrator clears the retained topics of former members, so it needs wildcards.
      return [
        ...radioRights(config),
        ...KINDS.map((kind): Right => ['readwrite', `${base}/${kind}/#`]),
        ['readwrite', `${base}/hub/#`],
        ['readwrite', DISCOVERY_FILTER],
        ...VDA_VERSIONS.map((version): Right => {
          const { connection } = vdaTopics(version, '+', '+');
          return ['readwrite', everySerial(connection)];
        }),
        doctorRight(swarm, id),
      ];
  }
}

/** A wildcard must fill a whole level, and the serial number `swarm.member` is one level. */
function everySerial(topic: string): string {
  return topic.replace('/+.+/', '/+/');
}

/** Null for a pad without a plug, or with a plug at another broker. */
function plugOf({ boards }: SwarmConfig, pad: string): PlugBoardConfig | null {
  const board = boards.get(pad);
  return board?.kind === 'plug' && board.broker === null ? board : null;
}

/** The rights that a pad needs to switch its plug. */
function plugRights(config: SwarmConfig, pad: string): Right[] {
  const board = plugOf(config, pad);
  if (board === null) return [];
  const { plug, topic } = board;
  return plug === 'shelly'
    ? [['readwrite', `${topic}/#`]]
    : [
        ['write', `cmnd/${topic}/#`],
        ['read', `stat/${topic}/#`],
      ];
}

/** The users of the plugs themselves. */
function plugUsers(config: SwarmConfig): Omit<BrokerUser, 'name'>[] {
  return listedPads(config.roster).flatMap(({ id }) => {
    const board = plugOf(config, id);
    if (board === null) return [];
    const { plug, topic } = board;
    const rights: Right[] =
      plug === 'shelly'
        ? [['readwrite', `${topic}/#`]]
        : [
            ['read', `cmnd/${topic}/#`],
            ['write', `stat/${topic}/#`],
            ['write', `tele/${topic}/#`],
          ];
    return [{ id: `${id}-plug`, who: `smart plug of pad ${id}`, rights }];
  });
}
