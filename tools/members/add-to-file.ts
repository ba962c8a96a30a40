/**
 * Adds a robot or pad to a swarm file. The edited file is loaded like any other before it replaces
 * the original.
 */

import { isDeepStrictEqual } from 'node:util';
import {
  applySettings,
  asListed,
  boardOf,
  configError,
  isDerivedAddress,
  isMapping,
  isWiredBoard,
  loadZones,
  readSource,
  readZones,
  type SwarmConfig,
  valueAt,
  withoutSecrets,
  writtenGuard,
} from '../../firmware/config/index.ts';
import { commandFor } from '../../firmware/index.ts';
import { checkStoredMembers, storedStates } from '../../firmware/member/index.ts';
import {
  formatAddress,
  isLoopbackHost,
  linksIn,
  memberAddresses,
  unicastTransport,
  type WrittenLink,
} from '../../firmware/radio/index.ts';
import {
  allRobots,
  hasController,
  isJoint,
  memberIds,
  NAME_PATTERN,
} from '../../src/protocol/index.ts';
import { Editor } from '../swarm-file/editor.ts';
import { flowText } from '../swarm-file/yaml-text.ts';

interface AddressRequest {
  /** The swarm file as the user named it. */
  readonly path: string;
  /** All zones, because they may share a machine. */
  readonly zones: readonly SwarmConfig[];
  readonly zone: SwarmConfig;
  /** The zone's link that gives each member an address. */
  readonly link: WrittenLink | undefined;
  readonly id: string;
  /** False for a pad without a controller. */
  readonly hasProcess: boolean;
  /** The value of `--address`. */
  readonly given: string | undefined;
}

export interface Newcomer {
  readonly id: string;
  readonly role: 'robot' | 'pad';
  /** The member whose settings are copied. Default: the last real one with the same role. */
  readonly like?: string | undefined;
  /** The board as YAML, instead of the copied one. */
  readonly board?: string | undefined;
  readonly rank?: number | undefined;
  /** Its `host:port`, if the file lists addresses by member. */
  readonly address?: string | undefined;
}

export interface AddedMember {
  /** The newcomer's zone before and after the edit. */
  readonly before: SwarmConfig;
  readonly after: SwarmConfig;
  /** The member whose settings were copied. */
  readonly like: string;
  /** The new entry as one line of YAML, without passwords. */
  readonly entry: string;
  /** The address that was written, or null. */
  readonly address: string | null;
  readonly warnings: readonly string[];
}

type MemberSettings = Record<string, unknown>;

const NOT_EDITABLE = 'uses a YAML anchor, alias or merge key, so it cannot be edited safely';

/** `set` only selects the zone. Throws ConfigError and leaves the file unchanged on any problem. */
export function addToFile(path: string, set: readonly string[], newcomer: Newcomer): AddedMember {
  const { id, role } = newcomer;
  const all = loadZones(path);
  const before = zoneOf(path, set, all, newcomer);
  validateNewcomer(path, before, newcomer);
  const warning = checkStoredMembers(before, storedStates(before));
  const key = role === 'robot' ? 'robots' : 'pads';
  const { value } = readZones(path).zones[all.indexOf(before)]!;
  const written = value[key] as MemberSettings[];
  const sibling = siblingOf(path, before, written, newcomer);
  const entry = entryFor(asListed(before), written, sibling, newcomer);
  const hasProcess = hasController(writtenGuard(entry));
  const given = newcomer.address;
  const link = linksIn(value).find(({ transport }) => transport.unicast);
  // A hosted pad takes the next free port of its board.
  const isOnHub = isJoint(writtenGuard(entry)) && written.some((pad) => pad.id === before.hub);
  const isDerived = ('ssh' in entry || isOnHub) && given === undefined;
  const address = isDerived
    ? null
    : newAddress({ path, zones: all, zone: before, link, id, hasProcess, given });
  const list = listPath(path, before, key, all.length);
  const editor = new Editor(path);
  if (!editor.append(list, entry))
    throw configError(
      path,
      `${list.join('.')} ${NOT_EDITABLE}`,
      `replace it with a plain list and repeat this command, or append this entry manually: ${shown(entry)}`,
    );
  if (address !== null) addAddress(editor, before, id, address);
  const after = editor.validate(before, id).find(({ zone }) => zone === before.zone)!;
  requireOwnPlug(path, after, id);
  editor.save();
  const like = String(sibling.id);
  const warnings = [
    ...(warning === null ? [] : [warning]),
    ...(flowText(entry.board)
      .split(/[^\w-]/)
      .includes(like)
      ? [
          `the board setting of ${id} mentions ${like}: check that line, and use %id for a member's own ID`,
        ]
      : []),
    ...(role === 'pad' && fitsNoRobot(asListed(after))
      ? [`no robot is allowed to use ${id} yet: add it to the pads list of each robot that fits it`]
      : []),
  ];
  return { before, after, like, entry: shown(entry), address, warnings };
}

/** A new pad is on no robot's list of pads yet. */
function fitsNoRobot({ roster, charging: { robots = [] } }: SwarmConfig): boolean {
  return robots.filter(({ pads }) => pads !== undefined).length === allRobots(roster).length;
}

function shown(entry: MemberSettings): string {
  return withoutSecrets(flowText(entry));
}

/** The zone that `--set zone=` or `--like` selects, or the only one. */
function zoneOf(
  path: string,
  set: readonly string[],
  all: readonly SwarmConfig[],
  { id, like }: Newcomer,
): SwarmConfig {
  if (all.length === 1) return all[0]!;
  const names = readZones(path, { set, member: like }).zones.map(({ value }) => value.zone);
  if (names.length === 1 || like !== undefined) return all.find(({ zone }) => zone === names[0])!;
  const hint = `add --set zone=${String(names[0])}, or use --like with a member of the zone`;
  throw configError(
    path,
    `the swarm has ${all.length} zones, so you must choose one for ${id}`,
    hint,
  );
}

function validateNewcomer(path: string, config: SwarmConfig, newcomer: Newcomer): void {
  const { id, role, like } = newcomer;
  if (!NAME_PATTERN.test(id))
    throw configError(
      path,
      `${JSON.stringify(id)} is not a valid ID`,
      'use 1 to 32 letters, digits, - or _',
    );
  if (config.anonymous)
    throw configError(
      path,
      `cannot add a named ${role} to a swarm of identical robots`,
      role === 'robot'
        ? 'turn the new robot on, and it takes a free slot automatically. Adding slots requires a new swarm (docs/run/fleet.md)'
        : 'adding a pad requires a new swarm (docs/run/fleet.md)',
    );
  // A forgotten --pad would add a robot, and ids cannot be reused.
  const stem = (name: string) => name.replace(/\d+$/, '');
  const resembles = (members: readonly { readonly id: string }[]) =>
    members.some((member) => stem(member.id) === stem(id));
  const robots = allRobots(config.roster);
  if (role === 'robot' && like === undefined && resembles(config.roster.pads) && !resembles(robots))
    throw configError(
      path,
      `${id} looks like the ID of a pad`,
      `run ${commandFor('member add', id, '--pad')}, or add --like ${robots[0]!.id} if it is a robot`,
    );
}

/** Prefers a real board, because `roost init` lists virtual robots after the user's own. */
function siblingOf(
  path: string,
  { boards }: SwarmConfig,
  written: readonly MemberSettings[],
  { role, like }: Newcomer,
): MemberSettings {
  const residents = written.filter(({ visitor }) => !visitor);
  const real = residents.findLast(({ id }) => boards.get(String(id))?.kind !== 'virtual');
  const sibling =
    like === undefined ? (real ?? residents.at(-1)) : written.find(({ id }) => id === like);
  if (sibling !== undefined) return sibling;
  const ids = written.map(({ id }) => id).join(', ');
  throw configError(`--like ${like}`, `${path} has no such ${role}`, `use one of: ${ids}`);
}

function entryFor(
  config: SwarmConfig,
  written: readonly MemberSettings[],
  sibling: MemberSettings,
  { id, role, board: given, rank }: Newcomer,
): MemberSettings {
  const board = given === undefined ? (sibling.board ?? 'virtual') : parseBoard(given);
  if (role === 'pad') {
    const { through } = sibling;
    // Only a controller can guard a pad with hardware.
    const guard = isJoint(writtenGuard(sibling)) && isWiredBoard(board) ? undefined : sibling.guard;
    const addedAfter = memberIds(config.roster).at(-1);
    const isHosted = given === undefined && boardOf(config, String(sibling.id)) !== sibling.id;
    return {
      id,
      addedAfter,
      ...(isHosted && sibling.ssh !== undefined && { ssh: sibling.ssh }),
      board,
      ...(guard ? { guard } : {}),
      ...(through ? { through } : {}),
    };
  }
  // A robot of the same kind has the same battery and fits the same pads.
  const { charging, battery, pads } = sibling;
  const own = {
    ...(charging ? { charging } : {}),
    ...(battery ? { battery } : {}),
    ...(pads ? { pads } : {}),
  };
  // Continue explicit ranks. A derived rank is a large number that says nothing to the reader.
  const ranks = written.flatMap((robot) => (typeof robot.rank === 'number' ? [robot.rank] : []));
  const next = rank ?? (ranks.length > 0 ? Math.max(...ranks) + 1 : undefined);
  return { id, ...(next === undefined ? {} : { rank: next }), added: true, board, ...own };
}

function parseBoard(text: string): unknown {
  const entry: MemberSettings = {};
  applySettings(entry, [`board=${text}`]);
  return entry.board;
}

/** Where the zone's list is written. A list that several zones share cannot grow in one of them. */
function listPath(path: string, { zone }: SwarmConfig, key: string, zones: number): string[] {
  const own = valueAt(readSource(path).value, ['zones', zone]);
  if (isMapping(own) && key in own) return ['zones', zone, key];
  if (zones === 1) return [key];
  throw configError(
    path,
    `zone ${zone} shares its list of ${key} with other zones`,
    `copy that list to zones.${zone}.${key}, then repeat this command`,
  );
}

function addAddress(editor: Editor, before: SwarmConfig, id: string, address: string): void {
  const [at] = [['zones', before.zone], []].flatMap((root) =>
    linksIn(editor.get(root)).flatMap((link) =>
      link.transport.unicast ? [[...root, ...link.path, id]] : [],
    ),
  );
  if (at !== undefined && editor.set(at, address)) return;
  throw configError(
    editor.path,
    `radio.${unicastTransport(before)!.name} ${NOT_EDITABLE}`,
    'list the addresses explicitly, then repeat this command',
  );
}

/** A copied plug would switch another pad's charger. */
function requireOwnPlug(path: string, { boards }: SwarmConfig, id: string): void {
  const board = boards.get(id)!;
  if (board.kind !== 'plug') return;
  const [other] =
    [...boards].find(([each, its]) => each !== id && isDeepStrictEqual(its, board)) ?? [];
  if (other === undefined) return;
  const own = flowText({ plug: board.plug, topic: `plug-${id}` });
  throw configError(
    path,
    `${id} would switch the same plug as ${other}`,
    `specify a different plug, for example: --board '${own}'`,
  );
}

/** Null if the file needs no address for the member. Throws ConfigError. */
function newAddress(request: AddressRequest): string | null {
  const { path, zones, zone, link, id, hasProcess, given } = request;
  const written = link?.written;
  if (typeof written !== 'object' || !hasProcess) {
    if (given === undefined) return null;
    const why = !hasProcess
      ? `${id} has no controller`
      : link === undefined
        ? `${path} has no link with addresses`
        : `all members have the address ${written}`;
    throw configError(
      '--address',
      `${id} does not need an address, because ${why}`,
      isDerivedAddress(written)
        ? `omit --address, and add ssh to the line of ${id}`
        : 'omit --address',
    );
  }
  if (given !== undefined) return given;
  const [other, { host, port }] = [...memberAddresses(zone)].at(-1)!;
  if (isLoopbackHost(host)) {
    const ports = zones.flatMap((each) => [...memberAddresses(each).values()].map((at) => at.port));
    return formatAddress({ host, port: Math.max(...ports) + 1 });
  }
  if (host.startsWith(`${other.toLowerCase()}.`))
    return formatAddress({ host: id + host.slice(other.length), port });
  throw configError(
    path,
    `radio.${link!.transport.name} lists an address for each member, so ${id} needs one`,
    `add --address HOST:${port}`,
  );
}
