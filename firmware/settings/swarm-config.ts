/** The resolved configuration of a swarm: validated, with all defaults applied. */

import type { PadBoard, RobotBoard } from '../../hardware/board/board.ts';
import type { PlugBoard } from '../../hardware/plug/board.ts';
import type { Ros2Board } from '../../hardware/ros2/board.ts';
import type { Roster, Timing } from '../../src/protocol/index.ts';
import type { TimingProfile } from '../../src/radio/timing.ts';
import type { ChargingSettings, NumbersIn, ScheduleEntry } from '../../src/roles/charging/index.ts';
import type { StatedBattery } from '../../src/roles/index.ts';
import { ORDER_NAMES } from '../../src/roles/member/orders.ts';
import type { NotifyFormat } from './webhook-url.ts';

/** The names in the setting `signedCommands`. Stating `repair` changes nothing. */
export const SIGNED_NAMES = ['repair', ...ORDER_NAMES] as const;
export type SignedName = (typeof SIGNED_NAMES)[number];

/**
 * The resolved boards, by the name of their body. The record of a new body adds its own entry with
 * `declare module`, so this file need not change.
 */
export interface BoardConfigs {
  virtual: VirtualBoardConfig;
  'johnny-five': WiredBoardConfig;
  program: ProgramBoardConfig;
  socket: SocketBoardConfig;
  ros2: Ros2BoardConfig;
  plug: PlugBoardConfig;
}

export type BoardConfig = BoardConfigs[keyof BoardConfigs];

/** A board whose pins Roost drives itself, as its board file describes. */
export type WiredBoardConfig = FirmataBoardConfig | GpioBoardConfig;

export function isWired(board: BoardConfig): board is WiredBoardConfig {
  return board.kind === 'firmata' || board.kind === 'gpio';
}

/** A simulated body. */
export interface VirtualBoardConfig {
  readonly kind: 'virtual';
  /** The simulation runs this many times faster than real time. */
  readonly speed: number;
  /** The initial charge, or null for the default. Always null for a pad. */
  readonly batteryPercent: number | null;
}

/** An Arduino at a serial port. */
interface FirmataBoardConfig {
  readonly kind: 'firmata';
  /** Path of the serial port, with the member's id in place of %id. */
  readonly port: string;
  /** The absolute path of the board file. */
  readonly file: string;
  readonly board: RobotBoard | PadBoard;
}

/** The pins of the Raspberry Pi that the member runs on. */
interface GpioBoardConfig {
  readonly kind: 'gpio';
  /** The absolute path of the board file. */
  readonly file: string;
  readonly board: RobotBoard | PadBoard;
}

interface OwnRobotConfig {
  /** The longest time to clear a pad, or null if the program reports it. Always null for a pad. */
  readonly leaveMs: number | null;
}

/** Where the user's program is, and what is deployed with it. */
export interface ProgramFilesConfig {
  /** The program's working folder: the absolute path of the swarm file's folder. */
  readonly folder: string;
  /** Files and folders as written, with the member's id in place of %id. */
  readonly files?: readonly string[];
  /** A pip requirements file as written, with the member's id in place of %id. */
  readonly requirements?: string;
}

/** The kinds of hardware that `allow.devices` knows by name. */
export const DEVICE_NAMES = [
  'audio',
  'bluetooth',
  'camera',
  'can',
  'gpio',
  'gpiomem',
  'gpu',
  'i2c',
  'input',
  'netlink',
  'serial',
  'spi',
  'usb',
] as const;
export type DeviceName = (typeof DEVICE_NAMES)[number];

/** What a program may use on a board, with the member's id in place of %id. */
export interface AllowConfig {
  /** Each is a `DeviceName` or a path below /dev. */
  readonly devices: readonly string[];
  readonly groups: readonly string[];
  /** Writable folders, as normalized absolute paths. */
  readonly folders: readonly string[];
}

/** The user's program, which Roost starts. */
export interface ProgramBoardConfig extends OwnRobotConfig, ProgramFilesConfig {
  readonly kind: 'program';
  /** The program gets the library even if no script in its command imports it. */
  readonly usesLibrary?: true;
  /** The program and its arguments, with the member's id in place of %id. */
  readonly program: readonly string[];
  readonly allow?: AllowConfig;
}

/** The user's program, which connects to a Unix socket. */
export interface SocketBoardConfig extends OwnRobotConfig, ProgramFilesConfig {
  readonly kind: 'socket';
  /** Absolute, with the member's id in place of %id. */
  readonly path: string;
  /** The path as written, with the member's id in place of %id. */
  readonly written: string;
  /** The group whose members may connect. */
  readonly group?: string;
}

/** A robot that Nav2 drives. */
export interface Ros2BoardConfig extends Ros2Board {
  readonly kind: 'ros2';
}

/** A pad whose charger is switched by a smart plug. */
export interface PlugBoardConfig extends PlugBoard {
  readonly kind: 'plug';
  /** The URL of the plug's broker. Null means the broker of the first MQTT link. */
  readonly broker: string | null;
}

/** The source of the swarm key: an absolute file path, or an environment variable. */
export type KeyConfig = { readonly file: string } | { readonly env: string };

/**
 * A resolved link, by the name of its transport. The record of a new transport adds its own
 * entry with `declare module`, so this file need not change.
 */
export interface LinkConfigs {
  mqtt: { readonly mqtt: string };
}

/** Exactly one transport's key is set, so testing for a key narrows the type. */
export type LinkConfig = {
  [Name in keyof LinkConfigs]: LinkConfigs[Name] & {
    readonly [Other in Exclude<keyof LinkConfigs, Name>]?: undefined;
  };
}[keyof LinkConfigs];

/** A list has at most one serial link. */
export function serialLink(links: readonly LinkConfig[]): LinkConfigs['serial'] | undefined {
  return links.find((link) => link.serial !== undefined);
}

/** The versions of the fleet interface VDA 5050 whose status feed Roost can publish. */
export const VDA_VERSIONS = ['2.1', '3.0'] as const;
export type VdaVersion = (typeof VDA_VERSIONS)[number];

export interface TelemetryConfig {
  /** The URL of the broker, or one URL for each node of a cluster. */
  readonly urls: readonly string[];
  /** The member that publishes for those without a network. Null if each publishes for itself. */
  readonly gateway: string | null;
  /** Members announce themselves to Home Assistant. */
  readonly homeAssistant: boolean;
  /** Robots publish a status feed of this version; null: none. */
  readonly vda5050: VdaVersion | null;
  /** The template of VDA 5050 serial numbers, if the file sets one. */
  readonly vda5050SerialNumber?: string;
}

/** False without telemetry, and for a member that reports to a gateway. */
export function connectsToTelemetry(
  { telemetry }: Pick<SwarmConfig, 'telemetry'>,
  id: string,
): boolean {
  return telemetry !== null && (telemetry.gateway ?? id) === id;
}

/** The members' broker credentials. `%id` stands for the member's id (mqtt/broker-access.ts). */
interface BrokerConfig {
  /** Null means the user in the URL, the member's id if there is a password file, or none. */
  readonly user: string | null;
  /** An absolute path, or null. */
  readonly passwordFile: string | null;
  /** The absolute path of the CA certificate to trust. Null means the system's CAs. */
  readonly caFile: string | null;
}

/** The key that must have signed an update over MQTT. */
interface UpdateConfig {
  /** `ed25519:` and 32 bytes in base64 (public-key.ts). */
  readonly publicKey: string;
}

/** Where the monitor sends alarms. Paths are absolute. A URL or a command may contain a secret. */
export type NotifyTarget =
  | { readonly url: string; readonly format?: NotifyFormat }
  | { readonly urlFile: string; readonly format?: NotifyFormat }
  | { readonly command: string; readonly folder: string };

/** Each unwired pad that has no board of its own, with the member whose board runs it. */
export type HostedPads = readonly (readonly [pad: string, host: string])[];

export interface SwarmConfig {
  /** The absolute path of the swarm file. */
  readonly file: string;
  readonly swarm: string;
  readonly zone: string;
  readonly key: KeyConfig;
  /** The SSH addresses of the members that have one. Absent if none has. */
  readonly ssh?: readonly (readonly [id: string, address: string])[];
  /** Absent if each member has its own board. Ask `boardOf`. */
  readonly hostedPads?: HostedPads;
  /** The member whose board runs the broker and the monitor. It may be in another zone. */
  readonly hub?: string;
  /** An existing broker that the hub connects to. No board's swarm file has it. */
  readonly bridge?: BrokerConfig & { readonly url: string };
  /** The links that `radio` names, at least one. A member sends every frame on all of them. */
  readonly links: readonly LinkConfig[];
  readonly telemetry: TelemetryConfig | null;
  /** The commands that are refused without a signature. */
  readonly signedCommands?: readonly SignedName[];
  /** Applies to the brokers of both radio and telemetry. */
  readonly broker: BrokerConfig;
  /** Null if members accept no updates. */
  readonly update: UpdateConfig | null;
  /** Absent if the file names no target. */
  readonly notify?: readonly NotifyTarget[];
  readonly timing: Timing;
  /** The profile on which `timing` is based. */
  readonly timingProfile: TimingProfile;
  /** The time that the slowest robot is assumed to need to clear a pad. */
  readonly leaveMs: number;
  /** Includes members whose lines were deleted, which have no board (numbering.ts). */
  readonly roster: Roster;
  /** The roster that the file alone would give; absent if it is the same. */
  readonly fileRoster?: Roster;
  /** How many of the first roster indices a tool has assigned. Absent if none. */
  readonly givenNumbers?: number;
  /** The robots are identical: each draws its slot in the roster, which determines its id. */
  readonly anonymous: boolean;
  /** The ids of the pads that repeat each frame, for members that cannot hear each other. */
  readonly relays: readonly string[];
  /** The positions in metres of the pads that have one. */
  readonly places: readonly (readonly [
    id: string,
    at: Point,
    lane?: { readonly to: Point; readonly width: number },
  ])[];
  /** The display names of the members that have one. Absent if none has. */
  readonly names?: readonly (readonly [id: string, name: string])[];
  /** One for each member, by its id. */
  readonly boards: ReadonlyMap<string, BoardConfig>;
  readonly charging: ChargingConfig;
  /** Absent if the file describes no battery. */
  readonly batteries?: readonly BatterySetting[];
  /** What each robot takes from `batteries`. Absent if none takes anything. */
  readonly statedBatteries?: readonly (readonly [id: string, battery: StatedBattery])[];
  readonly queue: {
    /** L2: how often a request may be overtaken. */
    readonly maxOvertakes: number;
  };
  /** The absolute path of the folder for durable state. */
  readonly state: string;
  /** Settings that are accepted but are probably mistakes. Absent if there are none. */
  readonly warnings?: readonly string[];
}

/** The swarm as its file describes it, for commands that exchange no frames with its members. */
export function asListed(config: SwarmConfig): SwarmConfig {
  return { ...config, roster: config.fileRoster ?? config.roster };
}

/** One `battery` of the swarm file, as written and not validated. */
export interface BatterySetting {
  /** Null for the setting of the whole zone. */
  readonly robot: string | null;
  readonly value: unknown;
  /** The folder that a log's path is relative to. */
  readonly folder: string;
  /** Its location, for messages. */
  readonly where: string;
}

type Point = readonly [x: number, y: number];

export interface ChargingConfig extends Omit<ChargingSettings, 'pads' | 'battery' | 'staleMs'> {
  readonly schedule?: readonly ScheduleEntry[] | undefined;
  /** The IANA time zone of the schedule. Absent means that each board uses its own. */
  readonly timeZone?: string | undefined;
  /** The robots that have settings of their own. Absent if there are none. */
  readonly robots?: readonly RobotChargingConfig[] | undefined;
}

/** What one robot's entry overrides. `robotCharging` merges it with the swarm's settings. */
interface RobotChargingConfig
  extends NumbersIn<'window' | 'robot'>,
    Pick<ChargingSettings, 'offDock'> {
  readonly id: string;
  /** The ids of the pads that the robot fits. Absent means all. */
  readonly pads?: readonly string[] | undefined;
}

/** In `member.env`: the pads that the service runs besides `ROOST_ID`, separated by commas. */
export const PADS_VARIABLE = 'ROOST_PADS';

type Hosting = Pick<SwarmConfig, 'hostedPads'>;

/**
 * A board is named after the member that its service starts. That is the member itself, unless it is
 * an unwired pad that shares another member's computer.
 */
export function boardOf({ hostedPads }: Hosting, id: string): string {
  return hostedPads?.find(([pad]) => pad === id)?.[1] ?? id;
}

/** The pads that this member's board runs besides the member itself. */
export function padsHostedBy({ hostedPads = [] }: Hosting, id: string): string[] {
  return hostedPads.flatMap(([pad, host]) => (host === id ? pad : []));
}

/** All members on the board that runs `id`, beginning with the board's own. */
export function membersOnBoard(config: Hosting, id: string): string[] {
  const host = boardOf(config, id);
  return [host, ...padsHostedBy(config, host)];
}
