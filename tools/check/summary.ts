/** The text output of `roost check`. */

import { bodyOf } from '../../firmware/body/index.ts';
import {
  asListed,
  type BatterySetting,
  boardOf,
  derivedRank,
  type LinkConfig,
  type SwarmConfig,
  shownPath,
  slowestSpeed,
  zoneSharers,
} from '../../firmware/config/index.ts';
import { shownUrl } from '../../firmware/mqtt/index.ts';
import { capacityText, radioCapacity, transportOf } from '../../firmware/radio/index.ts';
import {
  alignColumns,
  formatCount,
  formatDuration,
  formatPercent,
} from '../../src/common/format.ts';
import {
  dockedLeaseOf,
  type GuardName,
  isPassive,
  listedPads,
  listedRobots,
  majority,
  memberCount,
  RECONNECT_BEATS,
  type Roster,
  smallestQuorum,
  type Timing,
} from '../../src/protocol/index.ts';
import { timingOf, withDockedLease } from '../../src/radio/timing.ts';
import { usesHub } from '../broker/hub-settings.ts';
import { warningsOf } from '../doctor/checked-swarm.ts';
import { hubAlarmRow } from '../doctor/hub-rows.ts';
import { storedRoster } from '../members/stored-roster.ts';
import { signedNames } from './settings-text.ts';

/** A row without a text is left out. */
type Row = [name: string, text: string | false | null | undefined];

export function summary(config: SwarmConfig): string {
  const { roster, timing, telemetry, names, hub } = asListed(config);
  const capacity = radioCapacity(config);
  const targets = notifyTexts(config).join(', ');
  const robots = roster.robots.length;
  const guards: Record<GuardName, (pad: number, where: string) => string> = {
    controller: (_, where) => `guarded by its controller${where}`,
    robots: (pad) =>
      `guarded by the robots (${smallestQuorum(roster, pad)} of ${robots} must agree)`,
    hub: (_, where) => `guarded by its controller${where} and one robot, or by all robots`,
  };
  const rows: Row[] = [
    ['robots', robotsText(asListed(config))],
    ...roster.pads.map(({ id, guard, corridor, through }, pad): Row => {
      const host = boardOf(config, id);
      const who = guards[guard](pad, host === id ? '' : ` on the board of ${host}`);
      const way = through ? `, reached through ${through.join(' and ')}` : '';
      return [`${corridor ? 'corridor' : 'pad'} ${id}`, `${who}${way}`];
    }),
    ['names', names?.map(([id, name]) => `${name} (${id})`).join(', ')],
    ...memberRows(config),
    ...boardRows(config),
    ['leader', leaderText(roster)],
    [
      'timing',
      `${timingName(config)}: heartbeat ${formatDuration(timing.beatMs)}, slot ${formatDuration(timing.slotMs)}`,
    ],
    [
      'lease',
      `${formatDuration(timing.leaseMs)}, including ${formatDuration(config.leaveMs)} to leave the pad; maximum clock drift ${formatPercent(timing.drift, 4)}`,
    ],
    ['docked', dockedText(timing)],
    ['recovery', recoveryText(config)],
    ...chargingRows(config),
    ...radioRows(config),
    ['air time', capacity && capacityText(capacity)],
    ['telemetry', telemetry === null ? 'none' : telemetryText(telemetry)],
    ['hub', hub && hubText(config)],
    ['commands', telemetry && `${signedNames(config).join(', ')} must be signed`],
    ['broker', brokerText(config)],
    ['notify', targets && `${targets}; test with roost monitor --notify-test`],
    ...hubAlarmRows(config),
    ['key', 'file' in config.key ? shownPath(config.key.file) : `$${config.key.env}`],
    ['state', shownPath(config.state)],
  ];
  const shown = rows.flatMap(([name, text]) => (text ? [[name, text]] : []));
  const lines = alignColumns(shown).map((line) => `  ${line}`);
  const head = `${shownPath(config.file)} is valid: swarm ${config.swarm}, zone ${config.zone}`;
  const warnings = warningsOf(config).map((warning) => `warning: ${warning}`);
  return `${[head, ...lines, ...warnings].join('\n')}\n`;
}

function hubAlarmRows(config: SwarmConfig): Row[] {
  const row = hubAlarmRow(config);
  return row ? [[row.check, row.mend ? `${row.detail}; ${row.mend}` : row.detail]] : [];
}

/** The rest of a URL, and a command, may contain secrets. */
export function notifyTexts({ notify = [] }: SwarmConfig): string[] {
  return notify.map((target) => {
    if ('url' in target) return new URL(target.url.trim()).origin;
    return 'urlFile' in target ? `the URL in ${shownPath(target.urlFile)}` : 'a command';
  });
}

/** Rows for robots that were added or only visit, and for changes to the running swarm's roster. */
function memberRows(config: SwarmConfig): Row[] {
  const { later = [] } = asListed(config).roster;
  const kept = storedRoster(config);
  const idsOf = (robots: readonly { readonly id: string }[]) =>
    robots.map(({ id }) => id).join(', ');
  const out = idsOf(later.filter(({ out }) => out));
  const visitors = idsOf(later.filter(({ visitor }) => visitor));
  const added: Row[] = [
    ['added', out && `${out}: admitted to the swarm with roost member add`],
    ['visitors', visitors && `${visitors}: can charge here, but cannot vote or lead`],
  ];
  if (kept === null) return added;
  const { by, version, robots, differences } = kept;
  const what = differences.length === 0 ? 'same as the swarm file' : differences.join(', ');
  const ids = idsOf(robots);
  return [
    ...added,
    ['members', `${ids} (membership version ${version}, stored by ${by}): ${what}`],
  ];
}

function robotsText({ swarm, roster: { robots }, anonymous }: SwarmConfig): string {
  return anonymous
    ? `identical, with ${robots.length} slots: ${robots[0]!.id} to ${robots.at(-1)!.id}`
    : robots
        .map(({ id, rank }) => (rank === derivedRank(swarm, id) ? id : `${id} (rank ${rank})`))
        .join(', ');
}

/** A pad with `board: virtual` has no hardware to simulate, so it serves real robots too. */
function boardRows({ boards, roster, hub, ssh }: SwarmConfig): Row[] {
  const all = [...boards];
  const isSimulation = hub === undefined && ssh === undefined;
  if (isSimulation && all.every(([, { kind }]) => kind === 'virtual'))
    return [['boards', 'all simulated']];
  return all.map(([id, board]) => {
    const isUnwired = board.kind === 'virtual' && roster.pads.some((pad) => pad.id === id);
    return [`board ${id}`, isUnwired ? 'nothing is wired to it' : bodyOf(board).describe(board)];
  });
}

function radioRows({ links, relays, boards }: SwarmConfig): Row[] {
  const rows = links.map((link): Row => {
    const transport = transportOf(link);
    const isRepeated = transport.isSharedChannel && relays.length > 0;
    const repeated = isRepeated ? `, repeated by ${relays.join(' and ')}` : '';
    return ['radio', transport.describe(link) + repeated];
  });
  if (links.length === 1) return rows;
  const plugs = [...boards].flatMap(([id, { kind }]) => (kind === 'plug' ? [id] : []));
  const except =
    plugs.length === 0 ? '' : `, but smart plugs (${plugs.join(', ')}) need their broker`;
  const text = `every frame is sent on all ${links.length} links, and one working link is enough${except}`;
  return [...rows, ['redundancy', text]];
}

function hubText(config: SwarmConfig): string {
  const text = usesHub(config)
    ? `${config.hub} runs the broker and the monitor`
    : `${config.hub}, once the whole swarm has been flashed`;
  const { bridge } = config;
  return bridge ? `${text}, with a bridge to ${shownUrl(bridge.url)}` : text;
}

function telemetryText({
  urls,
  gateway,
  homeAssistant,
  vda5050,
}: NonNullable<SwarmConfig['telemetry']>): string {
  return [
    urls.map(shownUrl).join(' or '),
    ...(gateway === null ? [] : [`through gateway ${gateway}`]),
    ...(homeAssistant ? ['with Home Assistant discovery'] : []),
    ...(vda5050 === null ? [] : [`with a VDA 5050 ${vda5050} feed`]),
  ].join(', ');
}

/** The broker credentials, if the swarm file sets any. */
function brokerText({ broker }: SwarmConfig): string {
  const { user, passwordFile, caFile } = broker;
  const parts = [
    ...(user === null ? [] : [`user ${user}`]),
    ...(passwordFile === null ? [] : [`password in ${shownPath(passwordFile)}`]),
    ...(caFile === null ? [] : [`CA certificate ${shownPath(caFile)}`]),
  ];
  return parts.join(', ');
}

/** Only pads that the robots guard depend on a majority: a controller issues a token itself. */
function leaderText(roster: Roster): string {
  const robots = roster.robots.length;
  const votes = majority(robots);
  const elected = `elected by ${votes} of ${robots} robots`;
  const guarded = roster.pads.filter(isPassive).map(({ id }) => id);
  if (guarded.length === 0)
    return `${elected}; without a leader, each pad serves the robots that it can reach`;
  const spare = robots - votes;
  const may = `${spare === 0 ? 'none' : spare} may fail`;
  return `${elected}, so ${may}; without a majority, no robot is admitted to ${guarded.join(', ')}`;
}

function dockedText(timing: Timing): string {
  const leaseMs = dockedLeaseOf(timing);
  return leaseMs === timing.leaseMs
    ? `${formatDuration(leaseMs)} lease, the same as while driving`
    : `${formatDuration(leaseMs)} lease, so charging continues through shorter outages`;
}

function recoveryText(config: SwarmConfig): string {
  return `at most ${formatDuration(recoveryMs(config), Math.ceil)} to end the turn of a failed robot; its pad stays closed until that robot is out of the way`;
}

/**
 * The time from the death of a docked robot until its lease no longer delays the next admission
 * (docs/protocol.md, "Recovery (L3)").
 */
export function recoveryMs({ timing, roster }: SwarmConfig): number {
  const { leaseMs, beatMs, slotMs, staggerMs } = timing;
  const handOverMs = 3 * slotMs;
  if (dockedLeaseOf(timing) === leaseMs) return leaseMs + handOverMs;
  // The leader cannot tell the silence from an outage, so it first waits for the robot to reconnect.
  const graceMs = (RECONNECT_BEATS + 2) * beatMs + slotMs;
  const claimMs = 2 * slotMs + memberCount(roster) * staggerMs;
  return dockedLeaseOf(timing) + graceMs + 2 * claimMs + handOverMs;
}

function timingName(config: SwarmConfig): string {
  const { timing, timingProfile } = config;
  const sharers = zoneSharers(config);
  const usual = withDockedLease(timingOf(timingProfile, sharers), slowestSpeed(config));
  const profile: Readonly<Record<string, number>> = { ...usual };
  const isChanged = Object.entries(timing).some(([key, value]) => profile[key] !== value);
  if (isChanged) return `${timingProfile} (modified)`;
  const isSlowed = timing.beatMs > timingOf(timingProfile, { ...sharers, dutyShare: 1 }).beatMs;
  return isSlowed ? `${timingProfile} (slowed for the duty cycle)` : timingProfile;
}

/** For a file with several zones: one line each, then all warnings. */
export function zonesSummary(zones: readonly SwarmConfig[]): string {
  const { file, swarm } = zones[0]!;
  // A visitor appears in several zones, but counts once.
  const count = (of: (zone: SwarmConfig) => readonly { readonly id: string }[]): string =>
    formatCount(new Set(zones.flatMap(of).map(({ id }) => id)).size);
  const robots = count(({ roster }) => listedRobots(roster));
  const pads = count(({ roster }) => listedPads(roster));
  const rows = zones.map(({ zone, roster, links }) => [
    zone,
    idsText(listedRobots(roster).filter(({ visitor }) => !visitor)) + visitorsText(roster),
    idsText(listedPads(roster)),
    links.map(linkText).join(' + '),
  ]);
  const lines = alignColumns(rows).map((line) => `  ${line}`);
  const warnings = [
    ...sharedKeys(zones),
    ...zones.flatMap((zone) => warningsOf(zone).map((warning) => `zone ${zone.zone}: ${warning}`)),
  ];
  return [
    `${shownPath(file)} is valid: swarm ${swarm}, ${robots} robots and ${pads} pads in ${zones.length} zones`,
    ...lines,
    ...hubAlarmRows(zones[0]!).map((note) => note.join(': ')),
    'For the details of one zone, add --set zone=NAME',
    ...warnings.map((warning) => `warning: ${warning}`),
    '',
  ].join('\n');
}

function visitorsText({ later = [] }: Roster): string {
  const visitors = later.filter(({ visitor }) => visitor);
  return visitors.length === 0 ? '' : `, visited by ${idsText(visitors)}`;
}

function idsText(members: readonly { readonly id: string }[]): string {
  const [first, last] = [members[0]!.id, members.at(-1)!.id];
  return members.length === 1 ? first : `${first} ... ${last} (${members.length})`;
}

/**
 * The keys of zones diverge at the first rotation, and a file holds only one (docs/run/keys.md).
 */
function sharedKeys(zones: readonly SwarmConfig[]): string[] {
  const files = zones.map(({ key }) => ('file' in key ? key.file : null));
  const shared = files.find((file, index) => file !== null && files.indexOf(file) !== index);
  if (shared == null) return [];
  return [
    `several zones share the key file ${shownPath(shared)}, but roost rotate gives each zone a separate key; before ` +
      'the first rotation, set key: { file: ./%zone.key } and copy the file for each zone',
  ];
}

function linkText(link: LinkConfig): string {
  const transport = transportOf(link);
  return transport.describeBriefly?.(link) ?? transport.describe(link);
}

type Charging = SwarmConfig['charging'];

function chargingRows({ charging, batteries = [] }: SwarmConfig): Row[] {
  const { requestBelow, chargeTo, criticalBelow, topUpBelow, policy } = charging;
  const { approachMs, settleMs } = charging;
  const levels = `request at ${requestBelow} %, charge to ${chargeTo} %, critical at ${criticalBelow} %`;
  const timed = (ms: number | undefined, what: string) =>
    ms !== undefined && `${formatDuration(ms)} ${what}`;
  return [
    ['charging', policy ? `${levels}; policy ${policy}` : levels],
    ['top-up', !!topUpBelow && `at or below ${topUpBelow} %, if no other robot needs the pad`],
    ...scheduleRows(charging),
    ...robotRows(charging),
    ...batteryRows(batteries),
    ['approach', timed(approachMs, 'time limit to reach a pad')],
    ['settle', timed(settleMs, 'before a sudden change in a battery reading is accepted')],
  ];
}

function scheduleRows({ schedule = [], timeZone }: Charging): Row[] {
  const zone = timeZone ?? "each board's time zone";
  return schedule.map(({ days, ...entry }) => {
    const { from, to, by, ...levels } = { from: '', to: '', by: '', ...entry };
    const time = by ? `by ${by}` : `${from} to ${to}`;
    return [
      'schedule',
      `${days?.join(', ') ?? 'daily'} ${time} (${zone}): ${levelTexts(levels).join(', ')}`,
    ];
  });
}

/** Robots with equal settings share a row. */
function robotRows({ robots = [] }: Charging): Row[] {
  const groups = Map.groupBy(robots, ({ id: _, pads, ...levels }) =>
    [...levelTexts(levels), ...(pads ? [`uses only ${pads.join(', ')}`] : [])].join(', '),
  );
  groups.delete('');
  return [...groups].map(([text, alike]) => [
    'per robot',
    `${alike.map(({ id }) => id).join(', ')}: ${text}`,
  ]);
}

function batteryRows(batteries: readonly BatterySetting[]): Row[] {
  const groups = Map.groupBy(batteries, ({ value }) =>
    typeof value === 'string' ? value : JSON.stringify(value),
  );
  return [...groups].map(([text, alike]) => {
    const ids = alike.map(({ robot }) => robot);
    return ['battery', ids.includes(null) ? text : `${ids.join(', ')}: ${text}`];
  });
}

function levelTexts(levels: object): string[] {
  return Object.entries(levels).map(([key, value]) => {
    if (key === 'park') return value ? 'robots are parked' : 'robots are not parked';
    return key === 'offDock' ? `${key} ${value}` : `${key} ${value} %`;
  });
}
