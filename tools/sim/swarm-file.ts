/** Converts a swarm file to one scenario for each of its zones. It reads no key and no state. */

import {
  applySettings,
  asListed,
  isMapping,
  loadZones,
  readZones,
  robotCharging,
  type SwarmConfig,
  serialLink,
  timingWith,
  zoneSharers,
} from '../../firmware/config/index.ts';
import { radioWarnings, sharedProfile } from '../../firmware/radio/index.ts';
import type { Battery, RadioName, Scenario } from '../../sim/index.ts';
import { formatDuration } from '../../src/common/format.ts';
import {
  allRobots,
  isJoint,
  isPassive,
  MAX_PADS,
  memberIds,
  type PadEntry,
  type Roster,
  type Timing,
} from '../../src/protocol/index.ts';
import { usageError } from '../cli/errors.ts';
import { batteryWarnings, fleetBatteries } from '../plan/battery.ts';
import { HOW_TO_DESCRIBE, missingPresetWarnings } from '../plan/duty-defaults.ts';
import type { ScenarioFlags } from './scenario-options.ts';

interface SwarmZone {
  readonly config: SwarmConfig;
  readonly scenario: Scenario;
  /** By the robots' position, with --battery applied. */
  readonly batteries: readonly (Battery | undefined)[];
  /** What the simulation leaves out or simplifies. */
  readonly assumptions: readonly string[];
  readonly warnings: readonly string[];
  /** The file or --set gives `timing.beatMs`. */
  readonly hasOwnBeat: boolean;
  /** The setting `radio` as written. */
  readonly radio: unknown;
}

/** Scenario options that would contradict the file, and what to use instead. */
const REFUSED = {
  corridors: 'list the corridors in the file',
  guard: 'use --set pads.0.guard=hub, or robots or controller instead of hub',
  anonymous: 'set robots to a number in the file, or use --set robots=12',
  zones: 'every zone in the file is simulated, unless you select one with --set zone=NAME',
  speed: 'its robots run at real speed, so describe them with --work, --charge and --drive',
} as const;

/** A scenario file has none of these keys, and no mapping in `radio`, `robots` or `pads`. */
export function isSwarmFile(file: Readonly<Record<string, unknown>>): boolean {
  const hasMembers = ['radio', 'robots', 'pads', 'zones'].some((key) =>
    [file[key]].flat().some(isMapping),
  );
  return 'swarm' in file || 'key' in file || hasMembers;
}

/** Assumes that a frame takes 0.5 ms of air time from one Wi-Fi station to another. */
const WIFI_COPIES_PER_SECOND = 2000;

/**
 * `base` has the settings that do not come from the file: seed, duration, faults and stalls. Throws
 * a ConfigError for the file, and an ExitError (2) for an option that does not apply.
 */
export function swarmZones(path: string, flags: ScenarioFlags, base: Scenario): SwarmZone[] {
  for (const [name, instead] of Object.entries(REFUSED))
    if (name in flags) throw usageError(`--${name} does not apply to a swarm file: ${instead}`);
  const { timing, dockedLease } = flags;
  const set = [
    ...(timing === undefined ? [] : [`timing.profile=${timing}`]),
    ...(dockedLease === undefined ? [] : [`timing.dockedLeaseMs=${Math.round(dockedLease)}`]),
    ...(flags.set ?? []),
  ];
  const configs = loadZones(path, { set }).map(asListed);
  const written = readZones(path, { set });
  return configs.map((config, index) => {
    const { value } = written.zones[index]!;
    applySettings(value, written.set);
    const given: Partial<Timing> = isMapping(value.timing) ? value.timing : {};
    const roster = rosterOf(config, flags);
    const scenario: Scenario = {
      ...base,
      ...membersOf(config, roster),
      ...linksOf(config, flags.radio),
      ...channelOf(config, roster),
      ...chargingOf(config, roster),
      ...timingOf(config, roster, given),
      ...(flags.radio === 'wifi' && {
        copiesPerSecond: base.copiesPerSecond ?? WIFI_COPIES_PER_SECOND,
      }),
      zone: config.zone,
      speed: 1,
      maxOvertakes: config.queue.maxOvertakes,
    };
    validateFaults(scenario);
    const isDescribed = (config.batteries ?? flags.battery ?? flags.work) !== undefined;
    return {
      config,
      scenario,
      batteries: fleetBatteries(config, flags.battery, scenario.robots),
      assumptions: [
        ...(isDescribed
          ? []
          : [
              `the battery is a default one; to describe yours in the swarm file, ${HOW_TO_DESCRIBE}`,
            ]),
        ...assumptionsOf(config, scenario),
      ],
      warnings: [
        ...(config.warnings ?? []),
        ...radioWarnings(config),
        ...batteryWarnings(config, flags.battery),
        ...(isDescribed ? [] : missingPresetWarnings(config)),
      ],
      hasOwnBeat: given.beatMs !== undefined,
      radio: value.radio,
    };
  });
}

/** The swarm after all its additions, with the numbers of robots and pads that the options ask for. */
function rosterOf({ roster }: SwarmConfig, flags: ScenarioFlags): Roster {
  const ids = new Set([...allRobots(roster), ...roster.pads].map(({ id }) => id));
  const nextId = (after: string): string => {
    const stem = after.replace(/\d+$/, '');
    let number = Number(after.slice(stem.length) || 1);
    while (ids.has(`${stem}${number}`) || `${stem}${number}` === `${after}1`) number += 1;
    ids.add(`${stem}${number}`);
    return `${stem}${number}`;
  };
  const robots = allRobots(roster)
    .map(({ out: _, ...robot }) => robot)
    .slice(0, flags.robots);
  while (robots.length < (flags.robots ?? 0)) {
    const rank = Math.max(...robots.map((robot) => robot.rank)) + 1;
    robots.push({ id: nextId(robots.at(-1)!.id), rank });
  }
  const entries = roster.pads.map(({ addedAt: _, ...pad }): PadEntry => pad);
  const pads = entries.filter(({ corridor }) => !corridor).slice(0, flags.pads);
  while (pads.length < (flags.pads ?? 0))
    pads.push({ ...pads.at(-1)!, id: nextId(pads.at(-1)!.id) });
  const corridors = entries.filter(({ id }) => pads.some(({ through }) => through?.includes(id)));
  if (pads.length + corridors.length > MAX_PADS)
    throw usageError(
      `--pads ${pads.length}: a zone can have at most ${MAX_PADS} pads and corridors in total`,
    );
  const visitors = robots.filter(({ visitor }) => visitor);
  return {
    robots: robots.filter(({ visitor }) => !visitor),
    pads: [...pads, ...corridors],
    ...(visitors.length > 0 && { later: visitors }),
  };
}

function membersOf({ anonymous }: SwarmConfig, roster: Roster): Partial<Scenario> {
  const corridors = roster.pads.filter(({ corridor }) => corridor).length;
  return {
    roster,
    anonymous,
    robots: allRobots(roster).length,
    late: 0,
    visitors: roster.later?.length ?? 0,
    pads: roster.pads.length - corridors,
    corridors,
    guard: (roster.pads.find(isPassive) ?? roster.pads.find(isJoint))?.guard ?? 'controller',
  };
}

/** Network links come first, because the stall options apply to the scenario's `radio`. */
function linksOf(config: SwarmConfig, asked: RadioName | undefined): Partial<Scenario> {
  const networks = config.links.filter(({ serial }) => serial === undefined);
  const serial = serialLink(config.links) ? [config.timingProfile] : [];
  const isNetwork = asked === 'lan' || asked === 'wifi';
  if (isNetwork && networks.length === 0)
    throw usageError(
      `--radio ${asked} applies to MQTT and UDP links, but this swarm has only a serial radio`,
    );
  if (asked !== undefined && !isNetwork && asked !== serial[0])
    throw usageError(
      `--radio ${asked}: with a swarm file, --radio must be lan or wifi and applies to MQTT and UDP links; ` +
        'to simulate a serial radio, add it under radio in the file',
    );
  const [radio, ...links] = [
    ...networks.map((): RadioName => (isNetwork ? asked : 'lan')),
    ...serial,
  ];
  return { radio: radio!, ...(links.length > 0 && { links }) };
}

function channelOf(config: SwarmConfig, roster: Roster): Partial<Scenario> {
  const { links, telemetry, anonymous } = config;
  const [link, profile] = [serialLink(links), sharedProfile(config)];
  if (!link || !profile) return {};
  const channel = { ...profile, uart: { ...profile.uart, bitsPerSecond: link.serial.baud } };
  const gateway = memberIds(roster).find((id) => id === telemetry?.gateway);
  return { channel, ...(gateway && links.length === 1 && !anonymous && { gateway }) };
}

function chargingOf(config: SwarmConfig, roster: Roster): Partial<Scenario> {
  const { schedule, timeZone: _, robots = [], ...charging } = config.charging;
  const isNew = ({ id }: PadEntry) => !config.roster.pads.some((pad) => pad.id === id);
  const fleet = allRobots(roster).flatMap(({ id }, position) => {
    const own = robots.find((robot) => robot.id === id);
    if (!own) return [];
    const { requestBelow, topUpBelow, chargeTo, criticalBelow, emptyAt, offDock } = robotCharging(
      config,
      id,
    );
    const pads = roster.pads.flatMap((pad, index) =>
      own.pads?.includes(pad.id) || isNew(pad) ? [index] : [],
    );
    if (own.pads && pads.length === 0)
      throw usageError(
        `${id} fits none of the remaining pads, because it needs ${own.pads.join(' or ')}; increase --pads`,
      );
    const levels = { requestBelow, topUpBelow, chargeTo, criticalBelow, emptyAt, offDock };
    return [[`r${position + 1}`, { charging: levels, ...(own.pads && { pads }) }] as const];
  });
  return {
    charging,
    ...(schedule && { schedule }),
    ...(fleet.length > 0 && { fleet: Object.fromEntries(fleet) }),
  };
}

/**
 * Derives the timing again, because it depends on the number of robots, and because the default
 * docked lease of `config` is shortened for fast virtual robots.
 */
function timingOf(config: SwarmConfig, roster: Roster, given: Partial<Timing>): Partial<Scenario> {
  const { timingProfile: profile, leaveMs } = config;
  const more = allRobots(roster).length - allRobots(config.roster).length;
  const robots = Math.max(1, config.roster.robots.length + more);
  const sharers = { ...zoneSharers({ ...config, roster }), robots };
  const { timing } = timingWith({ ...given, profile }, sharers, leaveMs);
  return { timing, drift: timing.drift, leaveMs };
}

function validateFaults({ faults, visitors }: Scenario): void {
  if (faults.includes('change-members'))
    throw usageError(
      '--faults change-members requires robots that are not members yet; use it without a swarm file',
    );
  if (faults.includes('travel') && visitors === 0)
    throw usageError('--faults travel requires a robot with visitor: true in every simulated zone');
}

function assumptionsOf(config: SwarmConfig, scenario: Scenario): string[] {
  const { boards, roster, relays, links, charging, leaveMs } = config;
  const { radio, links: others = [], stalls } = scenario;
  const kinds = allRobots(roster).map(({ id }) => boards.get(id)!);
  const newPads = scenario.roster!.pads.filter(({ id }) => !boards.has(id));
  return [
    'robot programs and hardware drivers do not run, the settings under board.virtual are ignored, ' +
      `and every robot clears a pad in ${formatDuration(leaveMs)}${kinds.length > 1 ? ', like the slowest robot in the file' : ''}`,
    radio === 'lan' && 'the network never stalls (add stalls with --radio wifi)',
    scenario.copiesPerSecond &&
      `the network forwards ${scenario.copiesPerSecond} copies of frames per second (--copies-per-second)`,
    stalls &&
      `each member's Wi-Fi stalls for ${formatDuration(stalls.minMs)} to ${formatDuration(stalls.maxMs)} ` +
        `about every ${formatDuration(stalls.everyMs)} (--stall-for, --stall-every)`,
    links.some(({ mqtt }) => mqtt) &&
      !scenario.faults.includes('links') &&
      'brokers never fail (add outages with --faults links)',
    others.length > 0 &&
      'links fail independently, which is not true of two links on the same Wi-Fi network',
    serialLink(links) && 'all members are in range of the serial radio',
    config.telemetry?.gateway &&
      !scenario.gateway &&
      'no reports or commands travel over the radio',
    config.anonymous &&
      scenario.faults.length > 0 &&
      'identical robots never lose their disks, because there are no spare slots',
    relays.length > 0 && `pads with relay: true do not relay frames (${relays.join(', ')})`,
    config.places.length > 0 &&
      'all pads are the same distance away, regardless of their place setting',
    roster.later?.some(({ out }) => out) && 'robots with added: true are members from the start',
    scenario.visitors > 0 &&
      !scenario.faults.includes('travel') &&
      'a visitor spends the whole run in each zone that lists it',
    newPads.length > 0 &&
      'pads added by --pads are copies of the last pad in the file and fit every robot',
    charging.timeZone &&
      `times of day are in ${charging.timeZone}, without daylight saving changes`,
  ].flatMap((text) => text || []);
}
