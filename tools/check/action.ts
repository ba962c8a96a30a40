/** `roost check`: validates a swarm file and its key, and prints the resolved settings. */

import { bodyOf } from '../../firmware/body/index.ts';
import type { Problem, SwarmConfig } from '../../firmware/config/index.ts';
import {
  asListed,
  boardOf,
  compileSwarm,
  derivedRank,
  shownPath,
  simulatedAmongReal,
  slowestSpeed,
  unmeasuredBatteryHints,
  zoneSharers,
} from '../../firmware/config/index.ts';
import { ConfigError } from '../../firmware/index.ts';
import { checkStoredMembers, loadIntegrations, storedStates } from '../../firmware/member/index.ts';
import { shownUrl } from '../../firmware/mqtt/index.ts';
import { capacityText, radioCapacity, transportOf } from '../../firmware/radio/index.ts';
import { alignColumns, formatDuration, formatPercent } from '../../src/common/format.ts';
import {
  dockedLeaseOf,
  type GuardName,
  isPassive,
  majority,
  memberCount,
  RECONNECT_BEATS,
  type RobotEntry,
  type Roster,
  smallestQuorum,
  type Timing,
} from '../../src/protocol/index.ts';
import { timingOf, withDockedLease } from '../../src/radio/timing.ts';
import { usesHub } from '../broker/hub-settings.ts';
import { disableOptimizers } from '../cli/disable-optimizers.ts';
import { EXIT, ExitError } from '../cli/errors.ts';
import { checkedZones, warningsOf } from '../doctor/checked-swarm.ts';
import { hubAlarmRow } from '../doctor/hub-rows.ts';
import { withMissingSecrets } from '../keys/missing-secrets.ts';
import { requireAcceptedByLock } from '../members/new-swarm.ts';
import { storedRoster } from '../members/stored-roster.ts';
import { capacityWarnings } from '../plan/capacity-warnings.ts';
import { sharedAcrossZones } from '../shell/ssh/known-address.ts';
import { chargingRows } from './charging-rows.ts';
import { settingsText, signedNames } from './settings-text.ts';
import { zonesSummary } from './zones-summary.ts';

interface Options {
  readonly config: string;
  readonly set: readonly string[];
  readonly json?: boolean;
  readonly settings?: boolean;
  /** The path that the swarm file will have on the board. */
  readonly compileFor?: string;
}

/** Throws ConfigError. With `json`, the problems are also printed as a document. */
export async function run(options: Options): Promise<void> {
  const { config: path, set, json, compileFor } = options;
  // The settings are also of use in a folder that lacks its secrets.
  if (options.settings) return void process.stdout.write(settingsText(path, set));
  let zones: readonly SwarmConfig[];
  try {
    zones = checkedZones(path, set)
      .map(withStoredMembersChecked)
      .map(withSimulatedChecked)
      .map((zone, index, all) => withAddressesChecked(zone, all.slice(0, index)));
    if (compileFor === undefined) for (const zone of zones) requireAcceptedByLock(zone);
  } catch (thrown) {
    const error = withMissingSecrets(thrown, options);
    if (json && error instanceof ConfigError) print(refusal(path, error.problems));
    throw error;
  }
  const logTexts = new Set<string>();
  if (compileFor === undefined)
    zones = await Promise.all(zones.map((zone) => withCapacityChecked(zone, logTexts)));
  if (!json) for (const text of logTexts) process.stdout.write(`${text}\n\n`);
  const config = zones[0]!;
  if (compileFor !== undefined) {
    if (zones.length > 1)
      throw new ExitError('--compile-for requires a swarm file with a single zone', EXIT.usage);
    process.stdout.write(compiled(path, set, compileFor));
    await loadMember(config);
  } else if (zones.length > 1) {
    if (json)
      print({ schemaVersion: 1, ok: true, file: path, problems: [], zones: zones.map(document) });
    else process.stdout.write(zonesSummary(zones, warningsOf, hubAlarmRows(config)));
  } else if (json) print(document(config));
  else process.stdout.write(summary(config));
}

/** Adds a warning if the file contradicts the state on this machine. Throws if it cannot work. */
function withStoredMembersChecked(config: SwarmConfig): SwarmConfig {
  const warning = checkStoredMembers(config, storedStates(config));
  return warning === null ? config : { ...config, warnings: [...(config.warnings ?? []), warning] };
}

function withSimulatedChecked(config: SwarmConfig): SwarmConfig {
  return { ...config, warnings: [...(config.warnings ?? []), ...simulatedAmongReal([config])] };
}

function withAddressesChecked(config: SwarmConfig, earlier: readonly SwarmConfig[]): SwarmConfig {
  return {
    ...config,
    warnings: [...(config.warnings ?? []), ...sharedAcrossZones(config, earlier)],
  };
}

async function withCapacityChecked(
  config: SwarmConfig,
  logTexts: Set<string>,
): Promise<SwarmConfig> {
  const { warnings = [] } = config;
  const forecast = await capacityWarnings(config, (text) => logTexts.add(text));
  return { ...config, warnings: [...warnings, ...forecast, ...unmeasuredBatteryHints(config)] };
}

/**
 * A compiled configuration next to the swarm file lets a member start faster and in less memory.
 */
function compiled(path: string, set: readonly string[], at: string): string {
  const release = process.env.ROOST_RELEASE;
  if (release) return compileSwarm({ path, at, set, release });
  throw new ExitError(
    '--compile-for works only in an installed release, not in a source checkout; boards run it automatically during an update',
    EXIT.usage,
  );
}

/**
 * Warms V8's compile cache, if the board's guard enabled it, with the code that the next member
 * loads.
 */
async function loadMember({ links, telemetry }: SwarmConfig): Promise<void> {
  if (!process.env.NODE_COMPILE_CACHE) return;
  disableOptimizers();
  await import('../robot/action.ts');
  await Promise.all(links.map((link) => transportOf(link).load(link)));
  await loadIntegrations({ telemetry });
}

function print(value: object): void {
  process.stdout.write(`${JSON.stringify(value, null, 2)}\n`);
}

function refusal(file: string, problems: readonly Problem[]): object {
  return { schemaVersion: 1, ok: false, file, problems };
}

function document(config: SwarmConfig): object {
  const { roster, boards } = asListed(config);
  const links = config.links.map((link) => transportOf(link).toJson(link));
  return {
    schemaVersion: 1,
    ok: true,
    file: config.file,
    problems: [],
    swarm: config.swarm,
    zone: config.zone,
    robots: roster.robots.map(({ id, rank }) => ({ id, rank, board: boards.get(id) })),
    pads: roster.pads.map(({ id, ...entry }, pad) => {
      return { id, ...entry, quorum: smallestQuorum(roster, pad), board: boards.get(id) };
    }),
    ...(config.names && { names: Object.fromEntries(config.names) }),
    ...membersDocument(config),
    leaderQuorum: majority(roster.robots.length),
    timing: { profile: config.timingProfile, ...config.timing },
    leaveMs: config.leaveMs,
    recoveryMs: recoveryMs(config),
    radio: links[0],
    links,
    radioCapacity: radioCapacity(config) ?? undefined,
    telemetry: telemetryDocument(config),
    signedCommands: signedNames(config),
    broker: config.broker,
    notify: notifyTexts(config),
    warnings: warningsOf(config),
    charging: config.charging,
    queue: config.queue,
    key: config.key,
    state: config.state,
  };
}

function signedRows(config: SwarmConfig): [string, string][] {
  if (config.telemetry === null) return [];
  return [['commands', `${signedNames(config).join(', ')} must be signed`]];
}

function summary(config: SwarmConfig): string {
  const { roster, timing, telemetry } = asListed(config);
  const robots = roster.robots.length;
  const guards: Record<GuardName, (pad: number, where: string) => string> = {
    controller: (_, where) => `guarded by its controller${where}`,
    robots: (pad) =>
      `guarded by the robots (${smallestQuorum(roster, pad)} of ${robots} must agree)`,
    hub: (_, where) => `guarded by its controller${where} and one robot, or by all robots`,
  };
  const rows: [name: string, text: string][] = [
    ['robots', robotsText(asListed(config))],
    ...roster.pads.map(({ id, guard, corridor, through }, pad): [string, string] => {
      const host = boardOf(config, id);
      const who = guards[guard](pad, host === id ? '' : ` on the board of ${host}`);
      const way = through ? `, reached through ${through.join(' and ')}` : '';
      return [`${corridor ? 'corridor' : 'pad'} ${id}`, `${who}${way}`];
    }),
    ...nameRows(config),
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
    ...airTimeRows(config),
    ['telemetry', telemetry === null ? 'none' : telemetryText(telemetry)],
    ...hubRows(config),
    ...signedRows(config),
    ...brokerRows(config),
    ...notifyRows(config),
    ...hubAlarmRows(config),
    ['key', 'file' in config.key ? shownPath(config.key.file) : `$${config.key.env}`],
    ['state', shownPath(config.state)],
  ];
  const lines = alignColumns(rows).map((line) => `  ${line}`);
  const head = `${shownPath(config.file)} is valid: swarm ${config.swarm}, zone ${config.zone}`;
  const warnings = warningsOf(config).map((warning) => `warning: ${warning}`);
  return `${[head, ...lines, ...warnings].join('\n')}\n`;
}

function nameRows({ names }: SwarmConfig): [name: string, text: string][] {
  return names ? [['names', names.map(([id, name]) => `${name} (${id})`).join(', ')]] : [];
}

function notifyRows(config: SwarmConfig): [name: string, text: string][] {
  const targets = notifyTexts(config).join(', ');
  return targets === '' ? [] : [['notify', `${targets}; test with roost monitor --notify-test`]];
}

function hubAlarmRows(config: SwarmConfig): [name: string, text: string][] {
  const row = hubAlarmRow(config);
  return row ? [[row.check, row.mend ? `${row.detail}; ${row.mend}` : row.detail]] : [];
}

/** The rest of a URL, and a command, may contain secrets. */
function notifyTexts({ notify = [] }: SwarmConfig): string[] {
  return notify.map((target) => {
    if ('url' in target) return new URL(target.url.trim()).origin;
    return 'urlFile' in target ? `the URL in ${shownPath(target.urlFile)}` : 'a command';
  });
}

/** Rows for robots that were added or only visit, and for changes to the running swarm's roster. */
function memberRows(config: SwarmConfig): [name: string, text: string][] {
  const { later = [] } = asListed(config).roster;
  const kept = storedRoster(config);
  const row = (name: string, robots: readonly RobotEntry[], what: string): [string, string][] => {
    const ids = robots.map(({ id }) => id).join(', ');
    return robots.length === 0 ? [] : [[name, `${ids}: ${what}`]];
  };
  const added = [
    ...row(
      'added',
      later.filter(({ out }) => out),
      'admitted to the swarm with roost member add',
    ),
    ...row(
      'visitors',
      later.filter(({ visitor }) => visitor),
      'can charge here, but cannot vote or lead',
    ),
  ];
  if (kept === null) return added;
  const { by, version, robots, differences } = kept;
  const what = differences.length === 0 ? 'same as the swarm file' : differences.join(', ');
  const ids = robots.map(({ id }) => id).join(', ');
  return [
    ...added,
    ['members', `${ids} (membership version ${version}, stored by ${by}): ${what}`],
  ];
}

function membersDocument(config: SwarmConfig): object {
  const kept = storedRoster(config);
  if (kept === null) return {};
  const { robots, ...rest } = kept;
  return { members: { ...rest, robots: robots.map(({ id, rank }) => ({ id, rank })) } };
}

function robotsText({ swarm, roster: { robots }, anonymous }: SwarmConfig): string {
  return anonymous
    ? `identical, with ${robots.length} slots: ${robots[0]!.id} to ${robots.at(-1)!.id}`
    : robots
        .map(({ id, rank }) => (rank === derivedRank(swarm, id) ? id : `${id} (rank ${rank})`))
        .join(', ');
}

/** A pad with `board: virtual` has no hardware to simulate, so it serves real robots too. */
function boardRows({ boards, roster, hub, ssh }: SwarmConfig): [name: string, text: string][] {
  const all = [...boards];
  const isSimulation = hub === undefined && ssh === undefined;
  if (isSimulation && all.every(([, { kind }]) => kind === 'virtual'))
    return [['boards', 'all simulated']];
  return all.map(([id, board]) => {
    const isUnwired = board.kind === 'virtual' && roster.pads.some((pad) => pad.id === id);
    return [`board ${id}`, isUnwired ? 'nothing is wired to it' : bodyOf(board).describe(board)];
  });
}

function telemetryDocument({ telemetry }: SwarmConfig): object | null {
  if (telemetry === null) return null;
  const { urls, gateway, homeAssistant, vda5050 } = telemetry;
  const shown = urls.map(shownUrl);
  return {
    mqtt: shown[0],
    urls: shown,
    ...(gateway === null ? {} : { gateway }),
    ...(homeAssistant ? { homeAssistant } : {}),
    ...(vda5050 === null ? {} : { vda5050 }),
  };
}

function radioRows({ links, relays, boards }: SwarmConfig): [name: string, text: string][] {
  const rows = links.map((link): [string, string] => {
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

function airTimeRows(config: SwarmConfig): [string, string][] {
  const capacity = radioCapacity(config);
  return capacity ? [['air time', capacityText(capacity)]] : [];
}

function hubRows(config: SwarmConfig): [string, string][] {
  if (config.hub === undefined) return [];
  const text = usesHub(config)
    ? `${config.hub} runs the broker and the monitor`
    : `${config.hub}, once the whole swarm has been flashed`;
  const { bridge } = config;
  return [['hub', bridge ? `${text}, with a bridge to ${shownUrl(bridge.url)}` : text]];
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
function brokerRows({ broker }: SwarmConfig): [name: string, text: string][] {
  const { user, passwordFile, caFile } = broker;
  const parts = [
    ...(user === null ? [] : [`user ${user}`]),
    ...(passwordFile === null ? [] : [`password in ${shownPath(passwordFile)}`]),
    ...(caFile === null ? [] : [`CA certificate ${shownPath(caFile)}`]),
  ];
  return parts.length === 0 ? [] : [['broker', parts.join(', ')]];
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
function recoveryMs({ timing, roster }: SwarmConfig): number {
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
