/**
 * Assembles one member's configuration for its board: the swarm file, the files that it names, the
 * member's key and password, and `member.env`, which tells the systemd units which member to run.
 *
 * A stolen board must reveal as little as possible, so it receives no key or password of a
 * member that it does not run.
 */

import { createHash } from 'node:crypto';
import { bodyOf, requireNoHazard } from '../../../firmware/body/index.ts';
import { parseBrokerUrl } from '../../../firmware/config/choices.ts';
import type { BoardConfig } from '../../../firmware/config/index.ts';
import {
  applySettings,
  configError,
  findMember,
  IDENTICAL_ID,
  MEMBERS_LOCK,
  NOT_OF_ZONES,
  numberingOf,
  PADS_VARIABLE,
  padsHostedBy,
  parseSource,
  readZones,
  type SwarmConfig,
  shownPath,
  simulatedAmongReal,
} from '../../../firmware/config/index.ts';
import {
  isLoopbackHost,
  memberAddresses,
  radioBrokerUrls,
  radioDevice,
  unicastTransport,
} from '../../../firmware/radio/index.ts';
import { sha256, withoutLiveSettings } from '../../../firmware/update/index.ts';
import { hasController, isRobot, type MemberIndex, memberId } from '../../../src/protocol/index.ts';
import { brokerUrlsOf, usesHub } from '../../broker/hub-settings.ts';
import { bridgeFiles } from '../../hub/bridge/plan.ts';
import { boardLockText } from '../../members/plan.ts';
import { type MemberHost, mdnsHostname } from '../../shell/host-names.ts';
import { type SystemNeeds, systemNeedsOf } from '../../shell/system-needs.ts';
import type { EtcFile } from '../../shell/tar-stream.ts';
import { signatureWarnings } from '../../swarm-file/signature-warnings.ts';
import { allZones, selectedZone } from '../../swarm-file/swarm-file.ts';
import type { SecretSources } from '../program/private-files.ts';
import { NO_PROGRAM, type Program, programOf } from '../program/program-files.ts';
import { accessFiles, assertDeployable } from './access.ts';
import { type Change, newText } from './board-paths.ts';
import { boardKey, type NamedFiles, type NamedFilesRequest, namedFiles } from './named-files.ts';

export const MEMBER_ENV = 'member.env';
/** Absent from `member.env` if a release that keeps no record (base/record.ts) flashed the board. */
export const TRACKED = 'ROOST_TRACKED';
export const SWARM_FILE = 'swarm.yaml';

export interface Etc extends MemberHost {
  readonly role: 'robot' | 'pad';
  /** The zones that the member may be in, beginning with the one in which it starts. */
  readonly zones: readonly SwarmConfig[];
  /** Sorted by path, followed by `members.lock`, if there is one, and `member.env`. */
  readonly files: readonly EtcFile[];
  /** The member's program, which has its own version and is not part of `files` or `digest`. */
  readonly program: Program;
  readonly warnings: readonly string[];
  /** One message for each setting that differs in the board's copy of the swarm file. */
  readonly moved: readonly string[];
  /**
   * A hash of the files, as twelve hex digits. Shows whether a board has exactly this
   * configuration.
   */
  readonly digest: string;
  /** Like `digest`, but without comments and the settings that a running member can change. */
  readonly fixedDigest: string;
  /** The device files that the member needs on its board: serial ports and pins. */
  readonly devices: readonly string[];
  readonly needs: SystemNeeds;
}

interface EtcRequest extends NamedFilesRequest, SecretSources {
  /** Additional variables for member.env, which an operator set on that board by hand. */
  readonly settings?: Readonly<Record<string, string>> | undefined;
  /** Nothing will be deployed, so a broken program must not prevent a status report or rollback. */
  readonly isInspection?: boolean | undefined;
  /** The member's program, if it was already read. */
  readonly program?: Program | undefined;
}

/** Throws a ConfigError that lists all problems. */
export function etcFilesOf(request: EtcRequest): Etc {
  const { id, env = process.env } = request;
  const config = selectedZone(request, { env, member: id });
  const role = isRobot(config.roster, memberToFlash(config, id)) ? 'robot' : 'pad';
  if (role === 'pad') needController(config, id);
  if (!request.isInspection) assertDeployable(config, id);
  const stays = memberZones(request, config);
  const { files, text, changes } = stays.length === 1 ? stays[0]!.named : mergeZones(stays);
  const configs = stays.map((stay) => stay.config);
  if (role === 'robot' && !request.isInspection)
    for (const one of configs) requireNoHazard(one, memberId(one.roster, memberToFlash(one, id)));
  const hasPassword = configs
    .flatMap((one) => [...brokerUrlsOf(one), ...boardUrls(one)])
    .map((url) => parseBrokerUrl(url))
    .some((url) => typeof url !== 'string' && url.password !== null);
  const isSecret = hasPassword || (request.monitor === true && config.notify !== undefined);
  const all: EtcFile[] = [{ path: SWARM_FILE, content: Buffer.from(text), isSecret }];
  const hasBridge = config.bridge && config.hub === id && usesHub(config) && !request.isInspection;
  const bridge = hasBridge ? bridgeFiles(allZones(request)) : [];
  for (const file of [...files, ...bridge, ...accessFiles(config, id)])
    if (!all.some(({ path }) => path === file.path)) all.push(file);
  all.sort((a, b) => (a.path < b.path ? -1 : 1));
  const pads = padsHostedBy(config, id);
  const variables = { ...(pads.length > 0 && { [PADS_VARIABLE]: pads.join() }) };
  const hashed = [...all, ...configs.flatMap(ownNumbering)];
  const digest = digestOf(hashed, request, variables);
  const fixedDigest = digestOf(hashed.map(fixedPart), request, variables);
  const memberEnv = Object.entries({
    ROOST_ROLE: role,
    ROOST_ID: id,
    ROOST_MONITOR: request.monitor ? 'yes' : 'no',
    ...request.settings,
    ...variables,
    [TRACKED]: 'yes',
    ROOST_FIXED: fixedDigest,
    ROOST_CONFIGURATION: digest,
  }).map(([name, value]) => `${name}=${value}\n`);
  const lock = boardLockText(configs);
  if (lock !== null) all.push({ path: MEMBERS_LOCK, content: Buffer.from(lock), isSecret: false });
  all.push({ path: MEMBER_ENV, content: Buffer.from(memberEnv.join('')), isSecret: false });
  const program =
    request.program ?? (request.isInspection ? NO_PROGRAM : programOf(config, id, request));
  assertSeparate(config, all, program);
  const devices = [...new Set(configs.flatMap((one) => devicesOf(one, id)))];
  return {
    id,
    role,
    zones: configs,
    files: all,
    program,
    warnings: [
      ...new Set([
        ...stays.flatMap(({ warning }) => warning ?? []),
        ...configs.flatMap(localBrokers),
        ...configs.flatMap(loopbackAddresses),
        ...configs.flatMap(signatureWarnings),
        ...simulatedAmongReal(configs),
        ...program.warnings,
      ]),
    ],
    moved: changes.map(movedText),
    digest,
    fixedDigest,
    devices,
    needs: systemNeedsOf(boardToFlash(config, id), devices),
    address: addressOf(config, id),
  };
}

/** Identical robots are all flashed as `robot`, because their slots are not known yet. */
function memberToFlash(config: SwarmConfig, id: string): MemberIndex {
  const { anonymous, roster, file } = config;
  if (anonymous && id === IDENTICAL_ID) return 0;
  const member = findMember(config, id);
  if (!anonymous || !isRobot(roster, member)) return member;
  const what = `cannot flash a board as ${id}, because identical robots choose their slots at run time`;
  throw configError(shownPath(file), what, `flash every robot with the ID ${IDENTICAL_ID}`);
}

/** Files from outside the swarm file's folder move into `etc/`, where a program file may be. */
function assertSeparate({ file }: SwarmConfig, etc: readonly EtcFile[], { files }: Program): void {
  const contains = (a: string, b: string): boolean => `${b}/`.startsWith(`${a}/`);
  const clash = files.find(({ path }) =>
    etc.some((other) => contains(other.path, path) || contains(path, other.path)),
  );
  if (clash === undefined) return;
  throw configError(
    shownPath(file),
    `the program file ${clash.path} conflicts with a configuration file on the board`,
    'rename the file',
  );
}

function needController({ roster, file }: SwarmConfig, id: string): void {
  if (roster.pads.some((pad) => pad.id === id && hasController(pad))) return;
  throw configError(
    shownPath(file),
    `pad ${id} has no controller to flash (guard: robots)`,
    'flash only the robots, or set guard: controller for this pad',
  );
}

/** A zone that the member may be in. */
interface MemberZone {
  readonly config: SwarmConfig;
  readonly named: NamedFiles;
  /** A warning about the member's key in this zone, or null. */
  readonly warning: string | null;
}

/** Most members have one zone. A visitor has several, beginning with the one in which it starts. */
function memberZones(request: EtcRequest, start: SwarmConfig): MemberZone[] {
  const { config: path, set, text, id, env = process.env } = request;
  const choice = { set, member: start.anonymous ? undefined : id, isWhole: !start.anonymous };
  const { zones, set: settings } = readZones(path, { ...choice, text });
  return zones.map((zone) => {
    const name = String(zone.value.zone);
    const config =
      zones.length === 1 ? start : selectedZone(request, { env, member: id, zone: name });
    const { text: keyText, warning } = boardKey(config, id, env);
    applySettings(zone.value, settings);
    const into = zones.length === 1 ? '' : `${name}/`;
    return { config, warning, named: namedFiles(request, { zone, config, keyText, into }) };
  });
}

/**
 * Recombines the zones into one file. Each has its own folder, because keys and passwords differ.
 */
function mergeZones(stays: readonly MemberZone[]): Pick<NamedFiles, 'files' | 'text' | 'changes'> {
  const zones = stays.map(({ config, named }) => {
    const own = Object.entries(named.value).filter(([key]) => !NOT_OF_ZONES.includes(key));
    return [config.zone, Object.fromEntries(own)] as const;
  });
  const changes = stays.flatMap((stay, index) =>
    stay.named.changes.flatMap(({ path, to }): Change[] => {
      if (path[0] === 'hub' || path[0] === 'bridge') return [];
      if (path[0] === 'notify') return index === 0 ? [{ path, to }] : [];
      return [{ path: ['zones', stay.config.zone, ...path], to }];
    }),
  );
  const { swarm, hub, update, notify } = stays[0]!.named.value;
  const value = {
    swarm,
    ...(stays.some(({ config }) => config.boards.has(String(hub))) ? { hub } : {}),
    ...(update ? { update } : {}),
    ...(notify ? { notify } : {}),
    zones: Object.fromEntries(zones),
  };
  return {
    files: stays.flatMap(({ named }) => named.files),
    text: newText(value, changes),
    changes,
  };
}

function movedText({ path, to }: Change): string {
  if (to === undefined) return `omitting ${path.join('.')} from the board's copy of the swarm file`;
  const text = typeof to === 'string' ? to : JSON.stringify(to);
  return `setting ${path.join('.')} to ${text} in the board's copy of the swarm file`;
}

/** The lock affects a member only where its numbering differs from the order of the swarm file. */
function ownNumbering({ roster, fileRoster }: SwarmConfig): EtcFile[] {
  const content = Buffer.from(JSON.stringify(numberingOf(roster)));
  return fileRoster ? [{ path: MEMBERS_LOCK, content, isSecret: false }] : [];
}

function fixedPart(file: EtcFile): EtcFile {
  if (file.path !== SWARM_FILE) return file;
  const fixed = withoutLiveSettings(parseSource(file.content.toString(), SWARM_FILE).value);
  return { ...file, content: Buffer.from(JSON.stringify(fixed)) };
}

/** Omits the settings made on the board, so that the digest can be computed without a shell. */
function digestOf(
  files: readonly EtcFile[],
  { id, monitor = false }: EtcRequest,
  variables: Readonly<Record<string, string>>,
): string {
  const hash = createHash('sha256').update(`${JSON.stringify([id, monitor, variables])}\n`);
  for (const { path, content } of files) hash.update(`${sha256(content)}  ${path}\n`);
  return hash.digest('hex').slice(0, 12);
}

function boardToFlash(config: SwarmConfig, id: string): BoardConfig {
  return config.boards.get(memberId(config.roster, memberToFlash(config, id)))!;
}

/** Warns about a broker at localhost, which on the board means the board itself. */
function localBrokers({ links, telemetry }: SwarmConfig): string[] {
  const isLocal = (url: string) => {
    const address = parseBrokerUrl(url);
    return typeof address !== 'string' && isLoopbackHost(address.host);
  };
  const named = [
    ...(radioBrokerUrls(links).some(isLocal) ? ['radio.mqtt'] : []),
    ...(telemetry?.urls.some(isLocal) ? ['telemetry.mqtt'] : []),
  ];
  return named.length === 0
    ? []
    : [
        `the broker address in ${named.join(' and ')} is localhost, so the board will try to connect to itself; ` +
          "use the broker's hostname or IP address on the robots' network",
      ];
}

function loopbackAddresses(config: SwarmConfig): string[] {
  const ids = [...memberAddresses(config)].flatMap(([id, { host }]) =>
    isLoopbackHost(host) ? id : [],
  );
  if (ids.length === 0) return [];
  const { name, example } = unicastTransport(config)!;
  return [
    `radio.${name} gives ${ids.join(', ')} a loopback address, which no other board can reach; ` +
      `use ${example}, or each board's network address`,
  ];
}

function addressOf(config: SwarmConfig, id: string): Etc['address'] {
  const addresses = memberAddresses(config);
  const own = addresses.get(id);
  if (own === undefined) return null;
  const usesMdns = [...addresses.values()].some(({ host }) => mdnsHostname(host) !== null);
  return { host: own.host, usesMdns };
}

/** The URLs of smart plugs and of rosbridge. */
function boardUrls({ boards }: SwarmConfig): string[] {
  return [...boards.values()].flatMap((board) => {
    if (board.kind === 'plug') return board.broker ?? [];
    return board.kind === 'ros2' ? board.url : [];
  });
}

function devicesOf(config: SwarmConfig, id: string): string[] {
  const board = boardToFlash(config, id);
  const devices = (bodyOf(board).devices?.(board) ?? []).map(({ path }) => path);
  const radios = config.links.flatMap(
    (link) => radioDevice(link)?.path.replaceAll('%id', id) ?? [],
  );
  return [...devices, ...radios];
}
