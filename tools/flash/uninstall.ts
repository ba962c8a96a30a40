/** Removes Roost from boards. It keeps their state and data, and leaves no pad blocked. */

import type { SwarmConfig } from '../../firmware/config/index.ts';
import { commandFor, swarmCommand } from '../../firmware/index.ts';
import { isPassive, listedPads, listedRobots } from '../../src/protocol/index.ts';
import { readZoneStates } from '../client/zone-connection.ts';
import type { ShownState, ZoneClient } from '../client/zone-states.ts';
import { NO_WITNESSES } from '../client/zone-states.ts';
import { listedVoters } from '../members/differences.ts';
import { errorSummary, runAsRoot } from '../shell/board-shell.ts';
import { FlashError, unlessInterrupted } from '../shell/flash-error.ts';
import { allZones, namedBoards, selectedZones } from '../swarm-file/swarm-file.ts';
import { isRunning, requireBoardOf } from './board/facts.ts';
import type { ConnectedBoard } from './board/guard.ts';
import { confirmOrCancel, type ShellRun } from './context.ts';
import { hasBroker, removeBroker } from './hub/broker-service.ts';
import { Connections } from './run/connections.ts';
import { requireMembers } from './run/load.ts';

interface UninstallReport {
  readonly id: string;
  readonly board: string;
  readonly verdict: 'uninstalled' | 'unchanged' | 'planned';
}

const KEPT =
  "The state, the history and the program's data stay in /var/lib/roost and /var/lib/roost-data";

/** A robot leaves its pad when it is stopped. The byte in ID.pad is 0 once it has (store/pad-memory.ts). */
const STOP_ROBOT = `systemctl stop roost-robot.service
cat "$ROOST_ROOT/var/lib/roost/$1.pad" "$ROOST_ROOT"/var/lib/roost/*/"$1.pad" | od -An -tu1`;

/**
 * A card from --sd has the Debian package. ID.keys holds the keys from rotations. The guard goes last,
 * so that a second run can finish.
 */
const REMOVE = `trap "" HUP PIPE
set -e
[ ! -d "$ROOST_ROOT/usr/lib/roost/release" ] || dpkg -r roost
"$ROOST_ROOT/opt/roost/guard/slots" remove
[ ! -d "$ROOST_ROOT/var/lib/roost" ] ||
  find "$ROOST_ROOT/var/lib/roost/" -maxdepth 2 -type f -name "*.keys*" -delete
for part in deployments releases ""; do rm -rf "$ROOST_ROOT/opt/roost/$part"; done
sync`;

interface Target extends ConnectedBoard {
  /** Differs from `id` for an identical robot, which has drawn a slot. */
  readonly member: string;
  readonly isHub: boolean;
}

/** `only` is null for all boards. Rejects with a FlashError, a ConfigError or a UserError. */
export async function uninstall(run: ShellRun, only: string | null): Promise<UninstallReport[]> {
  const { options, reporter } = run;
  const { without = [], dryRun } = options;
  const configs = allZones(options);
  requireMembers(configs, without);
  const ids =
    only === null ? selectedZones(options).flatMap((zone) => namedBoards(zone, without)) : [only];
  await using connections = new Connections(run);
  const targets: Target[] = [];
  for (const board of await connections.reach(ids)) {
    const { id, shell, facts } = board;
    requireBoardOf(id, shell, facts);
    targets.push({ ...board, member: facts.health.id ?? id, isHub: await hasBroker(shell) });
  }
  if (targets.some(hasRoost)) await removeFrom(run, configs, targets);
  else reporter.log(`Roost is not installed on ${ids.join(', ')}`);
  const verdict = dryRun ? 'planned' : 'uninstalled';
  return targets.map((one) => ({
    id: one.id,
    board: one.shell.shown,
    verdict: hasRoost(one) ? verdict : 'unchanged',
  }));
}

function hasRoost({ guard, isHub }: Target): boolean {
  return guard.isInstalled || isHub;
}

async function removeFrom(
  run: ShellRun,
  configs: readonly SwarmConfig[],
  targets: readonly Target[],
): Promise<void> {
  const { options, reporter, signal } = run;
  const observing = configs.map(async (config) => ({ config, ...(await readZoneStates(config)) }));
  const zones = await unlessInterrupted(Promise.all(observing), signal);
  await confirmUninstall(
    run,
    zones,
    targets.flatMap(({ member, facts }) => [member, ...facts.pads]),
  );
  if (options.dryRun) return;
  // Robots go first, because they need their controllers and the broker to free their pads.
  await stopRobots(run, configs, targets);
  for (const { id, shell, guard, isHub } of targets.filter(hasRoost)) {
    const result = guard.isInstalled ? await runAsRoot(shell, REMOVE) : null;
    if (result !== null && result.code !== 0)
      throw new FlashError(
        'refused',
        `${shell.shown}: cannot remove Roost (${errorSummary(result)}); fix that, and repeat this command`,
      );
    if (isHub) await removeBroker(shell);
    reporter.log(`removed Roost from ${id}`);
    if (!options.all && configs.some(({ boards }) => boards.has(id)))
      reporter.log(
        `${id} counts as offline until you delete its line, and run ${swarmCommand('flash', '--all')}`,
      );
  }
}

async function confirmUninstall(
  run: ShellRun,
  zones: readonly ObservedZone[],
  ids: readonly string[],
): Promise<void> {
  const { options, reporter } = run;
  for (const { what, fix, isCertain } of zones.flatMap((zone) => harmsOf(zone, ids))) {
    if (isCertain && !options.force)
      throw new FlashError(
        'refused',
        `${what}; ${fix}. To uninstall the whole swarm, use --all. Nothing was changed`,
      );
    reporter.warn(`${what}; to avoid that, ${fix}`);
  }
  const statement = `uninstalling deletes Roost, its settings and the deployed program from ${ids.join(', ')}. A docked robot leaves its pad first. ${KEPT}`;
  if (options.dryRun || options.yes) reporter.log(statement);
  else await confirmOrCancel(run, statement);
}

/** Only a running robot can report that its pad is clear, so a refusal starts the robots again. */
async function stopRobots(
  { options, reporter }: ShellRun,
  zones: readonly SwarmConfig[],
  targets: readonly Target[],
): Promise<void> {
  const robots = targets.filter(({ facts }) => facts.role === 'robot');
  const blocking: string[] = [];
  for (const { member, shell } of robots) {
    reporter.log(`stopping ${member}`);
    const saved = (await runAsRoot(shell, STOP_ROBOT, { args: [member] })).stdout.trim();
    const zone = zones.find(({ boards }) => boards.has(member)) ?? zones[0]!;
    const isLast = listedRobots(zone.roster).every(({ id }) =>
      targets.some((one) => one.member === id),
    );
    if (!isLast && (saved === '' ? await wasLastAtPad(zone, member) : /[1-9]/.test(saved)))
      blocking.push(member);
  }
  if (blocking.length === 0) return;
  const releases = blocking.map((id) => commandFor('release', 'PAD', `--moved ${id}`));
  const problem = `${blocking.join(', ')} may still be on a pad; move the robot away, and run ${releases.join(' and ')}`;
  if (options.force) return reporter.warn(problem);
  for (const { shell, facts } of robots)
    if (isRunning(facts.health)) await runAsRoot(shell, 'systemctl start roost-robot.service');
  throw new FlashError(
    'refused',
    `${problem}. Then repeat this command with --force. Nothing was removed`,
  );
}

async function wasLastAtPad(zone: SwarmConfig, id: string): Promise<boolean> {
  const { states, witnesses } = await readZoneStates(zone);
  return isAtPad(states.get(id) ?? witnesses?.offline.get(id));
}

interface ObservedZone extends Pick<ZoneClient, 'states' | 'witnesses'> {
  readonly config: SwarmConfig;
}

interface Harm {
  readonly what: string;
  readonly fix: string;
  /** False if no broker has shown which robots are running. */
  readonly isCertain: boolean;
}

function isAtPad(state: ShownState | undefined): boolean {
  return (state?.place ?? 'away') !== 'away';
}

/** What uninstalling `ids` would do to the other members. */
export function harmsOf(zone: ObservedZone, ids: readonly string[]): Harm[] {
  const { config, states, witnesses: { offline, controllers } = NO_WITNESSES } = zone;
  const { roster, hub } = config;
  const isCertain = states.size + offline.size + controllers.size > 0;
  const runs = ({ id }: { readonly id: string }): boolean => !isCertain || states.has(id);
  const stays = ({ id }: { readonly id: string }): boolean => !ids.includes(id);
  if (!listedRobots(roster).filter(runs).some(stays)) return [];
  const harms: Harm[] = [];
  const add = (what: string, fix: string): void => void harms.push({ what, fix, isCertain });
  const retire = `first delete its line, and run ${swarmCommand('flash', '--all')}`;
  if (hub !== undefined && ids.includes(hub))
    add(
      `the other robots would lose the broker on ${hub}`,
      `first choose another hub, and run ${swarmCommand('flash', '--all')}`,
    );
  const voters = listedVoters(roster);
  const losesMajority =
    !voters.every(stays) && 2 * voters.filter(runs).filter(stays).length <= voters.length;
  for (const { id, guard } of listedPads(roster)) {
    if (ids.includes(id)) add(`no robot could charge at ${id} without its controller`, retire);
    else if (isPassive({ guard }) && losesMajority)
      add(`too few robots would be running to share ${id} without ${ids.join(', ')}`, retire);
  }
  for (const id of ids)
    if (isAtPad(states.get(id)) && states.get(id)!.parkedBy !== undefined)
      add(`${id} is parked on a pad, and would block it`, `first run roost resume ${id}`);
  return harms;
}
