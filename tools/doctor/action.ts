/**
 * `roost doctor`: checks this machine for anything that would keep a member from running well, and
 * prints a status and a fix for each check.
 */

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import {
  loadSwarm,
  resolveMemberId,
  type SwarmConfig,
  serialLink,
  shownPath,
} from '../../firmware/config/index.ts';
import { ConfigError } from '../../firmware/index.ts';
import { EXIT, ExitError } from '../cli/errors.ts';
import { printJson, say, withInvokedCommand } from '../cli/say.ts';
import { installation, installedMember, runningMember } from './board/installed.ts';
import { portsRow } from './board/pins.ts';
import { boardRows, hardwareNeeds, queryProgram } from './board/rows.ts';
import { checkKeys } from './checked-swarm.ts';
import { hubAlarmRow, hubOutageRow } from './hub-rows.ts';
import { linkRows, NO_MEMBERS } from './links.ts';
import { architectureRow, clockRow, nodeRow, readClocks, thisMachine } from './machine.ts';
import { mandateRows } from './mandate.ts';
import { longestListeningMs } from './radio-echo.ts';
import { failed, ok, type Row, rowsText, warn } from './row.ts';
import { nearestExisting, stateRow } from './storage.ts';

export interface Options {
  readonly config?: string;
  readonly set: readonly string[];
  /** The id of the member whose broker credentials and radio are tested. */
  readonly as?: string;
  readonly json?: boolean;
}

/** Printed when all checks pass, because a robot can fail to charge for other reasons. */
const FURTHER = 'If a robot still does not charge, see docs/run/troubleshooting.md\n';

const DEFAULT_FILE = 'swarm.yaml';

/**
 * Throws ExitError if a check fails, even that of a redundant link. A configuration error takes
 * precedence over an unreachable broker.
 */
export async function run(options: Options): Promise<void> {
  const { rows, onMachine, onSwarm } = await diagnose(options);
  printRows(rows, options);
  if (rows.every(({ status }) => status !== 'fail')) {
    if (!options.json && onSwarm.settings !== null) process.stdout.write(FURTHER);
    return;
  }
  const failures = rows.filter(({ status }) => status === 'fail');
  const names = [...new Set(failures.flatMap(({ check }) => check.split(', ')))].join(', ');
  const isConfig = [...onMachine, ...onSwarm.config].some(({ status }) => status === 'fail');
  throw new ExitError(
    onSwarm.isDegraded && !isConfig
      ? `a member can run on this machine, but not with all of its connections; fix these checks: ${names}`
      : `a member cannot run on this machine; fix these checks: ${names}`,
    isConfig ? EXIT.config : EXIT.unreachable,
  );
}

interface Diagnosis {
  readonly rows: readonly Row[];
  readonly onMachine: readonly Row[];
  readonly onSwarm: SwarmRows;
  /** The state folder, which may not exist. */
  readonly state: string;
}

export async function diagnose(options: Options): Promise<Diagnosis> {
  const { set, as } = options;
  const installed = installation();
  const file = swarmFileOf(options);
  const here = file === installed.swarmFile ? installedMember(installed.root) : null;
  const id = (as && file ? resolveMemberId(file, as, set) : as) ?? here?.id ?? null;
  const onSwarm = file === null ? NO_FILE : await swarmRows(file, set, id);
  const onMachine = machineRows(onSwarm.settings, id);
  const rows = [...onMachine, ...onSwarm.config, ...onSwarm.links];
  return { rows, onMachine, onSwarm, state: onSwarm.settings?.state ?? installed.state };
}

export function printRows(rows: readonly Row[], { json }: Options): void {
  const isHealthy = rows.every(({ status }) => status !== 'fail');
  if (json) printJson({ schemaVersion: 1, ok: isHealthy, rows }, 2);
  else process.stdout.write(withInvokedCommand(rowsText(rows, process.stdout)));
}

/** The given swarm file, the one in the working folder, or else the one installed on this board. */
export function swarmFileOf({ config, set }: Options): string | null {
  if (config !== undefined) return config;
  if (existsSync(DEFAULT_FILE)) return DEFAULT_FILE;
  const { swarmFile } = installation();
  if (existsSync(swarmFile)) return swarmFile;
  return set.length > 0 ? DEFAULT_FILE : null;
}

function machineRows(config: SwarmConfig | null, id: string | null): Row[] {
  const machine = thisMachine();
  const { root, state } = installation();
  const board = boardRows({
    root,
    ask: queryProgram,
    nowMs: Date.now(),
    state: nearestExisting(config?.state ?? (existsSync(state) ? state : resolve('.'))),
    needs: hardwareNeeds(config, id),
  });
  return [nodeRow(machine), architectureRow(machine), clockRow(readClocks()), ...board, portsRow()];
}

interface SwarmRows {
  /** Null if the swarm file is invalid. */
  readonly settings: SwarmConfig | null;
  readonly config: readonly Row[];
  readonly links: readonly Row[];
  /** A member would run although one of `links` has failed. */
  readonly isDegraded?: boolean;
}

const NO_FILE: SwarmRows = {
  settings: null,
  config: [
    warn(
      'swarm',
      `${DEFAULT_FILE} not found, so only this machine was checked`,
      'specify a swarm file with -c, or create one with: roost init',
    ),
  ],
  links: [],
};

async function swarmRows(
  file: string,
  set: readonly string[],
  as: string | null,
): Promise<SwarmRows> {
  const installed = installation();
  let config: SwarmConfig;
  try {
    const member = as === null || NO_MEMBERS.includes(as) ? undefined : as;
    const state = file === installed.swarmFile ? { ROOST_STATE: installed.state } : {};
    config = loadSwarm(file, { set, env: { ...state, ...process.env }, member });
  } catch (error) {
    return { settings: null, config: [...problemRows('swarm', error)], links: [] };
  }
  const { slotMs } = config.timing;
  const swarm = ok('swarm', `${shownPath(config.file)} is valid`);
  const rows = [swarm, ...keyRows(config), stateRow(config.state, slotMs)];
  try {
    const service = runningMember(installed.root);
    if (process.stderr.isTTY && serialLink(config.links) && as !== null && service === null)
      say(
        `listening for radio traffic for up to ${Math.ceil(longestListeningMs(config) / 1000)} s`,
      );
    const { rows: links, isDegraded } = await linkRows(config, { as, service });
    const ofHub = [await hubOutageRow(config, links), hubAlarmRow(config)].flatMap(
      (row) => row ?? [],
    );
    if (links.every(({ status }) => status !== 'fail')) ofHub.push(...(await mandateRows(config)));
    return { settings: config, config: rows, links: [...links, ...ofHub], isDegraded };
  } catch (error) {
    return { settings: config, config: [...rows, ...problemRows('broker', error)], links: [] };
  }
}

function keyRows(config: SwarmConfig): Row[] {
  try {
    checkKeys(config);
  } catch (error) {
    return problemRows('key', error);
  }
  const { key } = config;
  const detail = 'env' in key ? `in $${key.env}` : `${shownPath(key.file)} is valid`;
  return [ok('key', detail)];
}

function problemRows(check: string, error: unknown): Row[] {
  if (!(error instanceof ConfigError)) throw error;
  return error.problems.map(({ where, what, mend: hint }) =>
    failed(check, `${where}: ${what}`, hint),
  );
}
