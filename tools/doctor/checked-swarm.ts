/** Loads a swarm file, checks the keys on this machine, and collects all warnings. */

import { existsSync } from 'node:fs';
import { bodyOf } from '../../firmware/body/index.ts';
import {
  ADMINISTRATOR_ID,
  configError,
  DERIVED_UDP,
  IDENTICAL_ID,
  isWired,
  keyPath,
  loadZones,
  type SwarmConfig,
  secretWarnings,
  shownPath,
} from '../../firmware/config/index.ts';
import { commandFor } from '../../firmware/index.ts';
import { type KeyScope, loadKeyFile, memberMismatch } from '../../firmware/member/index.ts';
import { brokerCredentials } from '../../firmware/mqtt/index.ts';
import { radioBrokerUrl, radioWarnings } from '../../firmware/radio/index.ts';
import {
  hasController,
  isCorridor,
  isJoint,
  listedPads,
  listedRobots,
  memberIds,
  type Roster,
} from '../../src/protocol/index.ts';
import { usesHub } from '../broker/hub-settings.ts';
import { signatureWarnings } from '../swarm-file/signature-warnings.ts';

/** Returns all zones. Throws a ConfigError that lists all problems. */
export function checkedZones(file: string, set: readonly string[]): readonly SwarmConfig[] {
  const zones = loadZones(file, { set });
  for (const zone of zones) checkKeys(zone);
  const { bridge, hub } = zones[0]!;
  // This throws if the bridge's password file is unusable.
  if (bridge) brokerCredentials({ broker: bridge }, hub!, {});
  return zones;
}

/**
 * Throws ConfigError for the first unusable key. If the path contains `%id`, at least one key must
 * exist.
 */
export function checkKeys(
  config: KeyScope & { readonly roster: Roster },
  env: NodeJS.ProcessEnv = process.env,
): void {
  const { key, roster } = config;
  if ('env' in key || keyPath(key.file, 'x') === key.file) {
    loadKeyFile(config, ADMINISTRATOR_ID, env);
    return;
  }
  const here = [ADMINISTRATOR_ID, ...memberIds(roster)].filter((id) =>
    existsSync(keyPath(key.file, id)),
  );
  if (here.length === 0)
    throw configError(
      shownPath(key.file),
      'no key file found for any member or for the administrator',
      'import a member key with roost join --accept, or create a key for a new swarm with: ' +
        `roost keygen ${shownPath(keyPath(key.file, ADMINISTRATOR_ID))}`,
    );
  for (const id of here) {
    const mismatch = memberMismatch(loadKeyFile(config, id, env), config, id);
    if (mismatch && id !== ADMINISTRATOR_ID) throw mismatch;
  }
}

export function warningsOf(config: SwarmConfig): string[] {
  const ids = [ADMINISTRATOR_ID, IDENTICAL_ID, ...memberIds(config.roster)];
  return [
    ...(config.warnings ?? []),
    ...secretWarnings(config, ids),
    ...radioWarnings(config),
    ...boardWarnings(config),
    ...slotWarnings(config),
    ...guardWarnings(config),
    ...signatureWarnings(config),
  ];
}

/**
 * Without a pad controller that remembers slots, the robot count must not be exceeded
 * (docs/reference/large-sites.md).
 */
function slotWarnings({ roster, anonymous }: SwarmConfig): string[] {
  if (!anonymous || roster.pads.some(hasController)) return [];
  return [
    `no pad has a controller, so never run more than ${roster.robots.length} robots with this swarm file: ` +
      'with more, two groups of robots could use the same pad without detecting each other',
  ];
}

export function guardWarnings(config: SwarmConfig): string[] {
  return [...pairWarnings(config), ...lostLinkWarnings(config)];
}

/** The robots can do without the hub only if they still hear each other. */
function lostLinkWarnings(config: SwarmConfig): string[] {
  const pads = listedPads(config.roster).filter(isJoint);
  const isOnHub = (link: SwarmConfig['links'][number]): boolean =>
    config.telemetry!.urls.some((url) => url === radioBrokerUrl(link));
  if (pads.length === 0 || !usesHub(config) || !config.links.every(isOnHub)) return [];
  return [
    `the robots' only link is the hub's broker, so charging at ${pads.map(({ id }) => id).join(', ')} stops with the hub despite guard: hub; ` +
      `add a second link to radio, such as udp: "${DERIVED_UDP}"`,
  ];
}

/** A majority of two robots is both of them. */
function pairWarnings({ roster }: SwarmConfig): string[] {
  const pads = roster.pads.filter((_, pad) => !isCorridor(roster, pad));
  if (listedRobots(roster).length !== 2 || pads.length === 0 || pads.some(hasController)) return [];
  return [
    `two robots guard ${pads.map(({ id }) => id).join(', ')}, so neither can charge while the other is switched off; ` +
      `use guard: controller, and run ${commandFor('pad', pads[0]!.id)} on any computer that is always on`,
  ];
}

/** Warnings about boards that are valid but risky, for `roost check`. */
export function boardWarnings(config: SwarmConfig): string[] {
  const { boards } = config;
  const real = [...boards].flatMap(([id, one]) => (isWired(one) ? { id, ...one } : []));
  const arduinos = real.filter((one) => one.kind === 'firmata');
  const ports = Map.groupBy(arduinos, ({ port }) => port);
  // Not an error: all members read the same file, and most run on separate computers.
  const sharedPorts = [...ports].filter(([, members]) => members.length > 1);
  const warnings = sharedPorts.map(
    ([port, members]) =>
      `${namesOf(members)} use the same port ${port}, which works only if they run on separate computers; on one computer, ` +
      'give each a different port, using %id in the path or a name from /dev/serial/by-id',
  );
  warnings.push(
    ...new Set([...boards.values()].flatMap((board) => bodyOf(board).localWarnings?.(board) ?? [])),
    ...hazards(config),
  );
  const unstoppable = real.filter(({ board }) => 'drive' in board && board.deadMan.kind === 'none');
  if (unstoppable.length > 0)
    warnings.push(
      `the motors of ${namesOf(unstoppable)} will keep running if the process crashes or freezes; install Roost's firmware on the ` +
        'Arduino, and set deadMan: firmware in the board file',
    );
  const blind = real.filter(
    ({ board }) => 'relay' in board && board.relay.feedback === null && board.current === null,
  );
  if (blind.length > 0)
    warnings.push(
      `a welded relay on ${namesOf(blind)} cannot be detected; wire the relay's second ` +
        'contact to a pin and set relay.feedback, or add a current sensor',
    );
  return warnings;
}

function hazards(config: SwarmConfig): string[] {
  const found = listedRobots(config.roster).flatMap(({ id }) => {
    const hazard = bodyOf(config.boards.get(id)!).hazard?.(config, id);
    return hazard ? [{ id, text: `${hazard.what}; ${hazard.fix}` }] : [];
  });
  return [...Map.groupBy(found, ({ text }) => text)].map(
    ([text, robots]) => `${namesOf(robots)} will not start, because ${text}`,
  );
}

function namesOf(members: readonly { readonly id: string }[]): string {
  const ids = members.map(({ id }) => id);
  return [ids.slice(0, -1).join(', '), ...ids.slice(-1)]
    .filter((part) => part !== '')
    .join(' and ');
}
