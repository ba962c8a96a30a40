/** The part of `roost flash --all` that makes the hub's broker match the swarm file. */

import { dirname } from 'node:path';
import {
  loadZones,
  type SwarmConfig,
  shownPath,
  withoutZone,
} from '../../../firmware/config/index.ts';
import type { BrokerAddress } from '../../../firmware/mqtt/index.ts';
import { writeAtomically } from '../../../firmware/store/index.ts';
import type { BoardShell } from '../../../tools/flash/board-shell.ts';
import type { PreservedSettings } from '../../../tools/flash/facts.ts';
import { flashingOrder, type SurveyedBoard } from '../../../tools/flash/flash-all.ts';
import { FlashError } from '../../../tools/flash/flash-error.ts';
import { networkAddress } from '../../../tools/flash/monitor-address.ts';
import { brokerFiles } from '../../../tools/hub/broker-files.ts';
import {
  applyBroker,
  hasBroker,
  installMosquitto,
  removeBroker,
} from '../../../tools/hub/broker-service.ts';
import { deletedMembers, isRevoked, leavers } from '../../../tools/hub/leavers.ts';
import { hubMonitor } from '../../../tools/hub/monitor.ts';
import { type Move, planMove } from '../../../tools/hub/move.ts';
import { type NewSecrets, renewHubCertificates } from '../../../tools/hub/secrets.ts';
import {
  BROKER_PORT,
  hostAndPort,
  hostTemplate,
  mainBroker,
  secureBrokerUrl,
  udpSetting,
  usesHub,
} from '../../../tools/hub/settings.ts';
import {
  ANONYMOUS_FILE,
  acceptsAnonymous,
  brokerHost,
  canReach,
  type HubFacts,
  surveyHub,
} from '../../../tools/hub/survey.ts';
import type { FlashCommand } from './command.ts';
import { keepSecrets } from './hub-secrets.ts';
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
}

const PLAIN_PORT = 1883;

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
  const members = flashingOrder(config.roster, []);
  const move =
    current.every(usesHub) && host === before!.host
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
  return { ...request, facts, zones, before, move, formerHubs };
}

function requireFreePort(shell: BoardShell, facts: HubFacts, host: string, port: number): void {
  let free = port;
  while (facts.takenPorts.includes(free)) free += 1;
  if (free === port) return;
  throw new FlashError(
    'refused',
    `${shell.shown}: another program listens on port ${port}, which the broker needs; stop that program, ` +
      `or use "${secureBrokerUrl(host, free)}" in the radio and telemetry settings. No board was changed`,
  );
}

function hasAccount({ accounts }: HubFacts, { broker }: SwarmConfig, id: string): boolean {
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
    ...formerHubs.map((board) => `${board.id}: remove the broker and the monitor`),
  ];
}

/**
 * Starts the broker. The swarm file changes only after the `newcomers` have reached it, because a
 * member with a second link passes its health check even without the broker.
 */
export async function setUpHub(plan: HubPlan, newcomers: readonly SurveyedBoard[]): Promise<void> {
  const { command, reporter, id, shell, facts, zones, move } = plan;
  const config = zones[0]!;
  const broker = mainBroker(config)!;
  const { written, notes } = renewHubCertificates(config);
  if (written.length > 0) reporter.log(`renewed ${written.map(shownPath).join(', ')}`);
  for (const note of notes) reporter.warn(note);
  const files = brokerFiles(zones, leavingAccounts(plan));
  if (!facts.hasMosquitto) {
    reporter.log(`installing mosquitto on ${id}; this can take a few minutes`);
    await installMosquitto(shell);
  }
  keepSecrets(plan.secrets, plan);
  if (await applyBroker(shell, files)) reporter.log(`the broker is running at ${broker.shown}`);
  const gateway = config.telemetry!.gateway;
  for (const board of newcomers.filter((one) => gateway === null || one.id === gateway))
    if (!(await canReach(board.shell, broker, facts)))
      throw new FlashError(
        'unreachable',
        `${board.id} cannot connect to ${broker.shown}; open TCP port ${broker.port} in the firewall of ${id}, ` +
          `and check that ${board.id} can resolve ${broker.host}. No board was flashed`,
      );
  if (move === null) return;
  writeAtomically(command.config, move.text);
  reporter.log(`updated ${command.config}`);
  if (config.telemetry!.homeAssistant || config.telemetry!.vda5050)
    reporter.warn(
      `connect Home Assistant or your fleet manager to ${broker.shown} (see docs/run/hub.md)`,
    );
}

/** An account that the hub has deleted never comes back for a deleted member. */
function leavingAccounts({ zones, facts, lockedOut }: HubPlan): string[] {
  return zones
    .flatMap((zone) =>
      leavers(zone)
        .filter((id) => !isRevoked(zone, id))
        .filter((id) => facts.accounts === null || hasAccount(facts, zone, id)),
    )
    .filter((id) => !lockedOut.includes(id));
}

/** Call this once all boards use the hub's broker. */
export async function retireOldBrokers(plan: HubPlan): Promise<void> {
  const { command, reporter, shell, facts, before, move, formerHubs } = plan;
  // A skipped board may still need its broker.
  if (!command.without?.length) for (const board of formerHubs) await removeBroker(board.shell);
  const unused = 'is still open to anyone on the network, but flashed members no longer use it';
  const own = facts.hasAnonymousFile ? await networkAddress(shell) : null;
  if (own !== null && (await acceptsAnonymous(shell, own, PLAIN_PORT))) {
    const close = `sudo mv ${ANONYMOUS_FILE} ${ANONYMOUS_FILE}.off`;
    reporter.warn(
      `the old anonymous listener on port ${PLAIN_PORT} of ${plan.id} ${unused}. If nothing else needs it, close it: ` +
        `${shell.manualCommand(close)} && ${shell.manualCommand('sudo systemctl restart mosquitto')}`,
    );
    return;
  }
  if (
    move &&
    before?.scheme === 'mqtt' &&
    (await acceptsAnonymous(shell, before.host, before.port))
  )
    reporter.warn(
      `the old anonymous listener at ${hostAndPort(before.host, before.port)} ${unused}. If nothing else needs it, remove it from that broker's configuration`,
    );
}
