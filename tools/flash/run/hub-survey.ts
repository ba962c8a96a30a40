/** Compares the hub's board with the swarm file. */

import { dirname } from 'node:path';
import {
  BROKER_PORT,
  DERIVED_UDP,
  isDerivedAddress,
  parseSshAddress,
  type SwarmConfig,
  sshAddressOf,
  valueAt,
} from '../../../firmware/config/index.ts';
import { type BrokerAddress, shownUrl } from '../../../firmware/mqtt/index.ts';
import {
  type HubTarget,
  hasGeneratedCredentials,
  mainBroker,
  secureBrokerUrl,
  udpSetting,
  usesHub,
} from '../../broker/hub-settings.ts';
import { deletedMembers, isRevoked, leavers } from '../../hub/leavers.ts';
import type { NewSecrets } from '../../hub/secrets.ts';
import type { BoardShell } from '../../shell/board-shell.ts';
import { FlashError } from '../../shell/flash-error.ts';
import { addressOf } from '../../shell/ssh/known-address.ts';
import { allZones, namedBoards, writtenSettings } from '../../swarm-file/swarm-file.ts';
import { checkMosquitto } from '../board/board-software.ts';
import { keptFor, type PreservedSettings } from '../board/facts.ts';
import type { ConnectedBoard } from '../board/guard.ts';
import type { FlashOptions } from '../context.ts';
import type { Network } from '../etc/network.ts';
import { hasBroker } from '../hub/broker-service.ts';
import { hubMonitor } from '../hub/monitor.ts';
import { type Move, planMove } from '../hub/move.ts';
import { brokerHost, type HubFacts, surveyHub } from '../hub/survey.ts';
import type { Connections } from './connections.ts';

interface HubRequest {
  readonly options: FlashOptions;
  readonly id: string;
  readonly connections: Connections;
  /** The boards that will be flashed, by zone. The hub is in the first zone, if in any. */
  readonly boardsByZone: readonly (readonly ConnectedBoard[])[];
  /** What the boards of the first zone use so far. */
  readonly networks: readonly Network[];
  readonly secrets: NewSecrets;
  /** Removed members whose accounts must go. */
  readonly lockedOut: readonly string[];
}

export interface HubSurvey {
  readonly id: string;
  readonly facts: HubFacts;
  /** All zones, as they will be. */
  readonly zones: readonly SwarmConfig[];
  /** The broker in the swarm file so far. */
  readonly before: BrokerAddress | null;
  /** Null if the swarm file already names the hub's broker. */
  readonly move: Move | null;
  /** The swarm file or a board has named another broker so far. */
  readonly isNewUrl: boolean;
  /** The move replaces a broker that the owner has put in place of the hub's. */
  readonly isBrokerEdited: boolean;
  /** Other boards that still run Roost's broker. */
  readonly formerHubs: readonly string[];
  /** Members whose lines are deleted, but that still need their accounts. */
  readonly leaving: readonly string[];
  /** The previous hub, if it had another board and its line is deleted. */
  readonly deletedHub: string | undefined;
}

/** Changes no board, and its new secrets last only if they are kept. Rejects with a FlashError or a ConfigError. */
export async function compareHub(request: HubRequest): Promise<HubSurvey> {
  const { options, id, boardsByZone, networks, secrets, lockedOut } = request;
  const shell = await request.connections.shell(id);
  const boards = boardsByZone[0]!;
  const current = allZones(options);
  const config = current[0]!;
  const before = mainBroker(config);
  const sshHost = parseSshAddress(addressOf(options, id))!.host;
  const facts = await surveyHub(shell, [before?.host ?? sshHost, sshHost]);
  checkMosquitto(shell, facts.mosquittoVersion);
  const host = brokerHost(facts, before?.host ?? null, sshHost);
  const port = before?.scheme === 'mqtts' ? before.port : BROKER_PORT;
  requireFreePort(shell, facts, host, port);
  const installed = networks.map(({ hub }) => hub);
  // A swarm with its own secured broker already has some of the hub's settings, but not all.
  const isAdoption =
    boards.some((board) => board.id === id) && installed.length > 0 && !installed.some(Boolean);
  const move =
    current.every(usesHub) && host === before!.host && !isAdoption
      ? null
      : planMove({
          file: options,
          zones: current,
          ...hubAddresses(request, current, { host, port }),
          resolvedUrl: secureBrokerUrl(host, port),
          publicKey: () => secrets.addReleaseKey(dirname(config.file)),
        });
  const zones = move?.zones ?? current;
  secrets.complete(zones);
  // These members have the swarm key, although this folder has no password that marks them.
  for (const zone of zones)
    for (const deleted of deletedMembers(zone))
      if (!usesHub(config) || (hasAccount(facts, zone, deleted) && lockedOut.length === 0))
        secrets.addPassword(zone, deleted);
  const formerHubs: string[] = [];
  for (const board of boardsByZone.flat())
    if (board.id !== id && (await hasBroker(board.shell))) formerHubs.push(board.id);
  const isGone = (hub: string | undefined): boolean =>
    hub !== undefined && !zones.some((zone) => zone.boards.has(hub));
  const deletedHub = facts.accounts === null ? installed.find(isGone) : undefined;
  const leaving = leavingAccounts(zones, facts).filter((one) => !lockedOut.includes(one));
  const url = mainBroker(zones[0]!)!.shown;
  const isReplaced = before?.shown !== url;
  const isNewUrl = isReplaced || networks.some(({ hubUrl = url }) => shownUrl(hubUrl) !== url);
  const isBrokerEdited = isReplaced && namesOtherBroker(request, config);
  return {
    id,
    leaving,
    facts,
    zones,
    before,
    move,
    isNewUrl,
    isBrokerEdited,
    formerHubs,
    deletedHub,
  };
}

/** False for a swarm's first move, and for the URL of an earlier hub that the boards still have. */
function namesOtherBroker({ options, networks }: HubRequest, config: SwarmConfig): boolean {
  const written = valueAt(writtenSettings(options), ['telemetry', 'mqtt']);
  if (written === undefined || isDerivedAddress(written)) return false;
  const installed = networks.flatMap(({ hubUrl }) => hubUrl ?? []);
  return installed.length > 0
    ? !installed.includes(String(written))
    : hasGeneratedCredentials(config);
}

/** Refers to the file's `ssh` settings where they apply, so that a new address takes one edit. */
function hubAddresses(
  { options, id }: HubRequest,
  zones: readonly SwarmConfig[],
  { host, port }: Pick<BrokerAddress, 'host' | 'port'>,
): Pick<HubTarget, 'url' | 'udp'> {
  const home = zones.find((zone) => zone.boards.has(id))!;
  const addresses = new Map(namedBoards(home, []).map((one) => [one, addressOf(options, one)]));
  const isInFile =
    options.set.every((one) => !one.includes('ssh')) &&
    [...addresses].every(([one, address]) => sshAddressOf(home, one) === address);
  const isHubAddress =
    isInFile &&
    writtenSettings(options).hub === id &&
    parseSshAddress(addresses.get(id)!)!.host === host;
  const udp = udpSetting(addresses);
  return {
    url: secureBrokerUrl(isHubAddress ? '%hub' : host, port),
    udp: udp && isInFile ? DERIVED_UDP : udp,
  };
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

function hasAccount({ accounts }: HubFacts, { broker }: SwarmConfig, id: string): boolean {
  return accounts?.includes((broker.user ?? '%id').replaceAll('%id', id)) ?? false;
}

/** An account that the hub has deleted never comes back for a deleted member. */
function leavingAccounts(zones: readonly SwarmConfig[], facts: HubFacts): string[] {
  return zones.flatMap((zone) =>
    leavers(zone)
      .filter((id) => !isRevoked(zone, id))
      .filter((id) => facts.accounts === null || hasAccount(facts, zone, id)),
  );
}

/** The settings that a board keeps. The monitor moves to the hub, so that no notification is sent twice. */
export function keptSettings(
  hub: HubSurvey | null,
  { id, facts }: ConnectedBoard,
): PreservedSettings {
  const kept = keptFor(facts, id);
  if (id === hub?.id) return hubMonitor(kept, hub.facts.takenPorts);
  return hub?.formerHubs.includes(id) ? { ...kept, monitor: false } : kept;
}
