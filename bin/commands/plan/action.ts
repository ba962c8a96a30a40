/** `roost plan`: estimates whether there are enough pads. `roost sim` gives a full simulation. */

import { existsSync } from 'node:fs';
import {
  applySettings,
  chargingOf,
  checkAgainst,
  loadZones,
  locate,
  parseSource,
  swarmSchema,
  validateCharging,
} from '../../../firmware/config/index.ts';
import { ConfigError } from '../../../firmware/index.ts';
import {
  assumptionsText,
  type DutyProfile,
  outOfReachText,
  type Plan,
  planOf,
  planText,
} from '../../../sim/plan/index.ts';
import { allRobots } from '../../../src/protocol/index.ts';
import type { Distance } from '../../arguments.ts';
import { EXIT, ExitError } from '../../errors.ts';
import { say } from '../../terminal/say.ts';
import { DUTY_DEFAULTS } from './options.ts';

interface PlanCommand {
  readonly robots?: number;
  readonly pads?: number;
  /** Milliseconds. */
  readonly work: number;
  readonly charge: number;
  readonly drive?: number;
  readonly distance?: Distance;
  readonly config?: string;
  readonly set: readonly string[];
  readonly json?: boolean;
}

interface Zone {
  readonly zone: string | null;
  readonly robots: number;
  readonly pads: number;
  readonly charging: { readonly requestBelow: number; readonly chargeTo: number };
}

const DEFAULT_FILE = 'swarm.yaml';
const COMMAND_LINE = 'the command line';
/** Typical of small robots that work among people. Use --drive for other speeds. */
const METRES_PER_SECOND = 0.5;

export function run(command: PlanCommand): void {
  const { work: batteryMs, charge: chargeMs, distance, json } = command;
  const wayMs = distance
    ? (1000 * distance.metres) / METRES_PER_SECOND
    : (command.drive ?? DUTY_DEFAULTS.wayMs);
  const made = zonesOf(command).map(({ zone, robots, pads, charging }) => {
    const { requestBelow, chargeTo } = charging;
    const dutyCycle: DutyProfile = { batteryMs, chargeMs, wayMs, requestBelow, chargeTo };
    return { zone, dutyCycle, plan: planOf(robots, pads, dutyCycle) };
  });
  const text = json
    ? JSON.stringify({ schemaVersion: 1, zones: made.map(jsonOf) })
    : [
        ...made.map(
          ({ zone, plan }) => `${zone === null ? '' : `Zone ${zone}: `}${planText(plan)}`,
        ),
        ...new Set(
          made.map(({ dutyCycle }) => assumptionsText(dutyCycle, distance?.typed ?? null)),
        ),
      ].join('\n\n');
  process.stdout.write(`${text}\n`);
  for (const { zone, dutyCycle } of made.filter(({ plan }) => !plan.isInReach))
    say(`warning: ${zone === null ? '' : `zone ${zone}: `}${outOfReachText(dutyCycle)}`);
}

function jsonOf({
  zone,
  dutyCycle,
  plan,
}: {
  zone: string | null;
  dutyCycle: DutyProfile;
  plan: Plan;
}) {
  return { zone, ...plan, reckonedWith: dutyCycle };
}

/** Options override the swarm file, which is read only if it is needed. */
function zonesOf({ robots, pads, config, set }: PlanCommand): readonly Zone[] {
  const hasFile = config !== undefined || existsSync(DEFAULT_FILE);
  const wantsFile = config !== undefined || (hasFile && set.length > 0);
  if (!wantsFile && robots !== undefined && pads !== undefined)
    return [{ zone: null, robots, pads, charging: chargingFrom(set) }];
  if (!hasFile)
    throw new ExitError(
      `there is no ${DEFAULT_FILE} here that says how many ${robots === undefined ? 'robots' : 'pads'} there are: ` +
        'write for instance --robots 12 --pads 2, or -c and the path of a swarm file',
      EXIT.usage,
    );
  const zones = loadZones(config ?? DEFAULT_FILE, { set });
  return zones.map(({ zone, roster, charging }) => ({
    zone: zones.length === 1 ? null : zone,
    robots: robots ?? allRobots(roster).length,
    pads: pads ?? roster.pads.filter(({ corridor }) => !corridor).length,
    charging,
  }));
}

/** The default battery levels with --set applied, validated as in a swarm file. */
function chargingFrom(set: readonly string[]): Zone['charging'] {
  const source = parseSource('{}', COMMAND_LINE);
  const settings = applySettings(source.value, set);
  const other = settings.find(({ path }) => path[0] !== 'charging');
  if (other !== undefined)
    throw new ExitError(
      `${other.option}: without a swarm file, plan takes only charging settings, such as ` +
        '--set charging.chargeTo=80; remove this option, or name a swarm file with -c',
      EXIT.usage,
    );
  const checked = checkAgainst(swarmSchema.pick({ charging: true }), source.value);
  const findings = Array.isArray(checked) ? checked : validateCharging(checked);
  if (Array.isArray(checked) || findings.length > 0)
    throw new ConfigError(COMMAND_LINE, locate(findings, source, settings));
  return chargingOf(checked.charging);
}
