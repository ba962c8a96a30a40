/** Works out what `roost flash --all` must do so that the hub matches the swarm file. */

import { dirname } from 'node:path';
import { loadZones, type SwarmConfig, withoutZone } from '../../../firmware/config/index.ts';
import type { BrokerAddress } from '../../../firmware/mqtt/index.ts';
import {
  BROKER_PORT,
  hostTemplate,
  mainBroker,
  secureBrokerUrl,
  udpSetting,
  usesHub,
} from '../../../tools/broker/hub-settings.ts';
import type { BoardShell } from '../../../tools/flash/board-shell.ts';
import type { PreservedSettings } from '../../../tools/flash/facts.ts';
import { namedBoards, type SurveyedBoard } from '../../../tools/flash/flash-all.ts';
import { FlashError } from '../../../tools/flash/flash-error.ts';
import { readInstalled } from '../../../tools/flash/installed-board.ts';
import { networkOf } from '../../../tools/flash/network.ts';
import { hasBroker } from '../../../tools/hub/broker-service.ts';
import { deletedMembers } from '../../../tools/hub/leavers.ts';
import { hubMonitor } from '../../../tools/hub/monitor.ts';
import { type Move, planMove } from '../../../tools/hub/move.ts';
import type { NewSecrets } from '../../../tools/hub/secrets.ts';
import { brokerHost, type HubFacts, surveyHub } from '../../../tools/hub/survey.ts';
import type { FlashCommand } from './command.ts';
import type { FlashRun } from './members.ts';
import { addressOf } from './open-shell.ts';

export interface HubRequest extends FlashRun {
  readonly id: string;
  readonly shell: BoardShell;
  /** The boards that will be flashed. The hub is among them, unless it is in another zone. */
  readonly boards: readonly SurveyedBoard[];
  readonly secrets: NewSecrets;
  /** Removed members whose accounts must go. */
  readonly lockedOut: readonly string[];
}

export interface HubPlan extends HubRequest {
  readonly facts: HubFacts;
  /** All zones, as they will be. */
  readonly zones: readonly SwarmConfig[];
  /** The broker in the swarm file so far. */
  readonly before: BrokerAddress | null;
  /** Null if the swarm file already names the hub's broker. */
  readonly move: Move | null;
  /** Other boards that still run Roost's broker. */
  readonly formerHubs: readonly SurveyedBoard[];
  /** The previous hub, if it had another board and its line is deleted. */
  readonly deletedHub: string | undefined;
}

/** Changes no board. Rejects with a FlashError or a ConfigError. */
export async function planHub(request: HubRequest): Promise<HubPlan> {
  const { command, id, shell, boards, secrets } = request;
  const set = withoutZone(command.set);
  const current = loadZones(command.config, { set });
  const config = current[0]!;
  const before = mainBroker(config);
  const sshHost = hostTemplate(addressOf(command, id));
  const facts = await surveyHub(shell, [before?.host ?? sshHost, sshHost]);
  const host = brokerHost(facts, before?.host ?? null, sshHost);
  const port = before?.scheme === 'mqtts' ? before.port : BROKER_PORT;
  requireFreePort(shell, facts, host, port);
  const members = namedBoards(current.find((zone) => zone.boards.has(id)) ?? config, []);
  const installed = await installedHubs(boards);
  // A swarm with its own secured broker already has some of the hub's settings, but not all.
  const isAdoption =
    boards.some((board) => board.id === id) && installed.length > 0 && !installed.some(Boolean);
  const move =
    current.every(usesHub) && host === before!.host && !isAdoption
      ? null
      : planMove({
          path: command.config,
          set,
          zones: current,
          url: secureBrokerUrl(host, port),
          udp: udpSetting(new Map(members.map((one) => [one, addressOf(command, one)]))),
          publicKey: () => secrets.addReleaseKey(dirname(config.file)),
        });
  const zones = move?.zones ?? current;
  secrets.complete(zones);
  // These members have the swarm key, although this folder has no password that marks them.
  for (const zone of zones)
    for (const deleted of deletedMembers(zone))
      if (!usesHub(config) || (hasAccount(facts, zone, deleted) && request.lockedOut.length === 0))
        secrets.addPassword(zone, deleted);
  const formerHubs: SurveyedBoard[] = [];
  for (const board of boards)
    if (board.id !== id && (await hasBroker(board.shell))) formerHubs.push(board);
  const isGone = (hub: string | undefined): boolean =>
    hub !== undefined && !zones.some((zone) => zone.boards.has(hub));
  const deletedHub = facts.accounts === null ? installed.find(isGone) : undefined;
  return { ...request, facts, zones, before, move, formerHubs, deletedHub };
}

/** The setting `hub` on each board that has a swarm file. */
async function installedHubs(boards: readonly SurveyedBoard[]): Promise<(string | undefined)[]> {
  const hubs: (string | undefined)[] = [];
  for (const { id, shell } of boards) {
    const network = await networkOf(id, (path) => readInstalled(shell, path));
    if (network !== null) hubs.push(network.hub);
  }
  return hubs;
}

function requireFreePort(shell: BoardShell, facts: HubFacts, host: string, port: number): void {
  let free = port;
  while (facts.takenPorts.includes(free)) free += 1;
  if (free === port) return;
  throw new FlashError(
    'refused',
    `${shell.shown}: another program listens on port ${port}, which the broker needs; stop and disable that program, ` +
      `or use "${secureBrokerUrl(host, free)}" in the radio and telemetry settings. No board was changed`,
  );
}

export function hasAccount({ accounts }: HubFacts, { broker }: SwarmConfig, id: string): boolean {
  return accounts?.includes((broker.user ?? '%id').replaceAll('%id', id)) ?? false;
}

/** The command as if the swarm file had been changed already. */
export function plannedCommand({ command, move }: HubPlan): FlashCommand {
  return { ...command, set: [...(move?.set ?? []), ...command.set] };
}

/** Moves the monitor to the hub, so that notifications are not sent twice. */
export function withMonitor(plan: HubPlan, id: string, kept: PreservedSettings): PreservedSettings {
  if (id === plan.id) return hubMonitor(kept, plan.facts.takenPorts);
  return plan.formerHubs.some((board) => board.id === id) ? { ...kept, monitor: false } : kept;
}

export function hubPlanLines({ command, id, facts, move, formerHubs }: HubPlan): string[] {
  return [
    ...(move?.lines ?? []).map((line) => `${command.config}: set ${line}`),
    ...(facts.hasMosquitto ? [] : [`${id}: install the Debian package mosquitto`]),
    ...(facts.accounts === null ? [`${id}: set up the broker and the monitor`] : []),
    ...(facts.accounts !== null && !facts.isBrokerRunning ? [`${id}: start the broker`] : []),
    ...formerHubs.map((board) => `${board.id}: remove the broker and the monitor`),
  ];
}
