/** `roost plan`: estimates whether there are enough pads. `roost sim` gives a full simulation. */

import { existsSync } from 'node:fs';
import {
  applySettings,
  asListed,
  chargingOf,
  checkAgainst,
  loadZones,
  locate,
  misleadingValues,
  parseSource,
  problemText,
  type SwarmConfig,
  swarmSchema,
  validateCharging,
} from '../../firmware/config/index.ts';
import { ConfigError } from '../../firmware/index.ts';
import { capacityText, radioCapacity } from '../../firmware/radio/index.ts';
import type { Battery } from '../../sim/index.ts';
import { assumptionsText, fleetPlanText, type PlannedRobot } from '../../sim/plan/index.ts';
import { MAX_PADS } from '../../src/protocol/index.ts';
import type { Distance } from '../cli/arguments.ts';
import { usageError } from '../cli/errors.ts';
import { say, warn } from '../cli/say.ts';
import { HOW_TO_DESCRIBE, missingPresetWarnings } from './duty-defaults.ts';
import { type Fleet, fleetOf, type ZonePlan, zonePlanOf } from './zone-plan.ts';

interface PlanCommand {
  readonly robots?: number;
  readonly pads?: number;
  /** Milliseconds. */
  readonly work?: number | undefined;
  readonly charge?: number | undefined;
  readonly battery?: string;
  readonly drive?: number;
  readonly distance?: Distance;
  readonly config?: string;
  readonly set: readonly string[];
  readonly json?: boolean;
}

interface Zone extends Fleet {
  readonly zone: string | null;
  /** Absent without a swarm file. */
  readonly config?: SwarmConfig;
}

const DEFAULT_FILE = 'swarm.yaml';
const COMMAND_LINE = 'the command line';
/** Typical of small robots that work among people. Use --drive for other speeds. */
const METRES_PER_SECOND = 0.5;

export async function run(command: PlanCommand): Promise<void> {
  const { distance, json } = command;
  const drive = distance ? (1000 * distance.metres) / METRES_PER_SECOND : command.drive;
  const zones = zonesOf(command);
  const { batteries, logs } = await batteriesIn(zones, command.battery);
  const made = zones.map((zone, index) => ({
    ...zone,
    ...zonePlanOf(zone, batteries[index] ?? [], { ...command, drive }),
    radio: zone.config ? radioCapacity(zone.config) : null,
  }));
  const isGiven = (command.battery ?? command.work) !== undefined;
  const undescribed = zones.flatMap(({ config }) =>
    !config || config.batteries || isGiven ? [] : [config],
  );
  const assumptions = Map.groupBy(made, ({ profile, robots }) =>
    assumptionsText(profile, distance?.typed ?? null, robots),
  );

  const batteryLogs = logs?.json;
  const text = json
    ? JSON.stringify({ schemaVersion: 1, zones: made.map(jsonOf), batteryLogs }, withoutCurves)
    : [
        ...(logs?.before ?? []),
        ...made.map(
          ({ zone, plan, radio }) =>
            `${zone === null ? '' : `Zone ${zone}: `}${fleetPlanText(plan)}${radio ? `\n\nRadio: ${capacityText(radio)}.` : ''}`,
        ),
        ...[...assumptions].map(([text, alike]) =>
          assumptions.size === 1
            ? text
            : `Zone ${alike.map(({ zone }) => zone).join(', ')}: ${text}`,
        ),
        ...(logs?.after ?? []),
        ...(undescribed.length > 0
          ? [`To describe the battery in the swarm file, ${HOW_TO_DESCRIBE}.`]
          : []),
      ].join('\n\n');
  process.stdout.write(`${text}\n`);
  for (const warning of new Set(undescribed.flatMap(missingPresetWarnings))) warn(warning);
  for (const { zone, warning } of made)
    if (warning !== null) warn(`${zone === null ? '' : `zone ${zone}: `}${warning}`);
}

/** By zone and robot. The reader of scenarios is slow to load, and only a battery needs it. */
async function batteriesIn(zones: readonly Zone[], option: string | undefined) {
  if (option === undefined && !zones.some(({ config }) => config?.batteries))
    return { batteries: [], logs: null };
  const { batteryOf, batteryWarnings, fleetBatteries, plannedLogs } = await import('./battery.ts');
  const batteries = zones.map(({ config, robots: { length } }) =>
    config
      ? fleetBatteries(config, option, length)
      : Array<Battery>(length).fill(batteryOf(option!)),
  );
  const warnings = zones.flatMap(({ config }) => batteryWarnings(config ?? null, option));
  for (const warning of new Set(warnings)) warn(warning);
  return { batteries, logs: plannedLogs(batteries.flat()) };
}

/** Every group of pads would repeat a log's thousands of samples. */
function withoutCurves(key: string, value: unknown): unknown {
  return key === 'recording' ? undefined : value;
}

function jsonOf({ zone, profile, plan, config }: Zone & ZonePlan) {
  const radio = config && radioCapacity(config);
  return { zone, ...plan, reckonedWith: profile, ...(radio && { radioCapacity: radio }) };
}

/** A zone with the given counts. Robots and pads beyond those of the file have no own settings. */
function resized(zone: Zone, robotCount = zone.robots.length, padCount = zone.pads.length): Zone {
  const pads = Array.from(
    { length: padCount },
    (_, at) => zone.pads[at] ?? { id: `pad ${at + 1}`, index: MAX_PADS + at },
  );
  const added = pads.slice(zone.pads.length).map(({ index }) => index);
  const robots = Array.from({ length: robotCount }, (_, at): PlannedRobot => {
    const robot = zone.robots[at] ?? { ...zone.charging, id: `robot ${at + 1}` };
    if (robot.pads === undefined) return robot;
    if (pads.some(({ index }) => robot.pads!.includes(index)))
      return { ...robot, pads: [...robot.pads, ...added] };
    throw usageError(
      `--pads ${padCount} includes only ${pads.map(({ id }) => id).join(', ')}, which ${robot.id} cannot use: ` +
        'increase --pads, or change the pads setting of this robot in the swarm file',
    );
  });
  return { ...zone, robots, pads };
}

/** Options override the swarm file, which is read only if it is needed. */
function zonesOf({ robots, pads, config, set }: PlanCommand): readonly Zone[] {
  const hasFile = config !== undefined || existsSync(DEFAULT_FILE);
  const wantsFile = config !== undefined || (hasFile && set.length > 0);
  if (!wantsFile && robots !== undefined && pads !== undefined) {
    if (hasFile)
      say(
        `${DEFAULT_FILE} is not used in this estimate; add -c ${DEFAULT_FILE} to use its settings`,
      );
    return [
      resized({ zone: null, robots: [], pads: [], charging: chargingFrom(set) }, robots, pads),
    ];
  }
  if (!hasFile)
    throw usageError(
      `--${robots === undefined ? 'robots' : 'pads'} is required because there is no ${DEFAULT_FILE} in this directory: ` +
        'specify both counts (for example --robots 12 --pads 2), or a swarm file with -c',
    );
  const zones = loadZones(config ?? DEFAULT_FILE, { set }).map(asListed);
  for (const warning of new Set(zones.flatMap(({ warnings = [] }) => warnings))) warn(warning);
  return zones.map((file) => {
    const zone = { ...fleetOf(file), zone: zones.length === 1 ? null : file.zone, config: file };
    return resized(zone, robots, pads);
  });
}

/** The default battery levels with --set applied, validated as in a swarm file. */
function chargingFrom(set: readonly string[]): Zone['charging'] {
  const source = parseSource('{}', COMMAND_LINE);
  const settings = applySettings(source.value, set);
  const other = settings.find(({ path }) => path[0] !== 'charging');
  if (other !== undefined)
    throw usageError(
      `${other.option}: without a swarm file, plan accepts only charging settings, such as ` +
        '--set charging.chargeTo=80; remove this option, or specify a swarm file with -c',
    );
  const checked = checkAgainst(swarmSchema.pick({ charging: true }), source.value);
  const findings = Array.isArray(checked) ? checked : validateCharging(checked);
  if (Array.isArray(checked) || findings.length > 0)
    throw new ConfigError(COMMAND_LINE, locate(findings, source, settings));
  for (const warning of locate(misleadingValues(source, settings), source, settings))
    warn(problemText(warning));
  return chargingOf(checked.charging);
}
