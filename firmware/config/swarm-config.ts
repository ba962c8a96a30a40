/** The configuration of a swarm, as the rest of the firmware sees it: complete and checked. */

import type { PadBoard, RobotBoard } from '../../hardware/board/board.ts';
import type { PlugBoard } from '../../hardware/plug/board.ts';
import type { Ros2Board } from '../../hardware/ros2/board.ts';
import type { Roster, Timing } from '../../src/protocol/index.ts';
import type { TimingProfile } from '../../src/radio/timing.ts';
import type { PolicyName } from '../../src/roles/charging/policy.ts';
import type { SerialConfig } from '../radio/serial/config.ts';

/**
 * The resolved boards, by the name of their body. The record of a new body adds its own entry with
 * `declare module`, so this file need not change.
 */
export interface BoardConfigs {
  virtual: VirtualBoardConfig;
  'johnny-five': WiredBoardConfig;
  program: ProgramBoardConfig;
  socket: SocketBoardConfig;
  own: OwnBoardConfig;
  ros2: Ros2BoardConfig;
  plug: PlugBoardConfig;
}

export type BoardConfig = BoardConfigs[keyof BoardConfigs];

/** A board whose pins Roost drives itself, as its board file says. */
export type WiredBoardConfig = FirmataBoardConfig | GpioBoardConfig;

export function isWired(board: BoardConfig): board is WiredBoardConfig {
  return board.kind === 'firmata' || board.kind === 'gpio';
}

/** A body that is only computed. */
export interface VirtualBoardConfig {
  readonly kind: 'virtual';
  /** Its life runs this many times faster than real time. */
  readonly speed: number;
  /** Charge at the start, or null for the body's own choice. Always null for a pad. */
  readonly batteryPercent: number | null;
}

/** An Arduino at a serial port. */
export interface FirmataBoardConfig {
  readonly kind: 'firmata';
  /** Path of the serial port, with the member's id in place of %id. */
  readonly port: string;
  /** The board file, by its absolute path. */
  readonly file: string;
  readonly board: RobotBoard | PadBoard;
}

/** The pins of the Raspberry Pi that the member runs on. */
export interface GpioBoardConfig {
  readonly kind: 'gpio';
  /** The board file, by its absolute path. */
  readonly file: string;
  readonly board: RobotBoard | PadBoard;
}

interface OwnRobotConfig {
  /** How long a robot takes at most to be clear of the pad; null: as it says itself. Always null for a pad. */
  readonly leaveMs: number | null;
}

/** A program of the user's own, which Roost starts. */
export interface ProgramBoardConfig extends OwnRobotConfig {
  readonly kind: 'program';
  /** The program and its arguments, with the member's id in place of %id. */
  readonly program: readonly string[];
  /** Where it runs, and from where relative paths count: the folder of the swarm file, by its absolute path. */
  readonly folder: string;
}

/** A program of the user's own, which connects to a Unix socket. */
export interface SocketBoardConfig extends OwnRobotConfig {
  readonly kind: 'socket';
  /** By its absolute path, with the member's id in place of %id. */
  readonly path: string;
}

/** A program of the user's own, which starts its member by itself. */
export interface OwnBoardConfig extends OwnRobotConfig {
  readonly kind: 'own';
}

/** A robot that Nav2 drives. */
export interface Ros2BoardConfig extends Ros2Board {
  readonly kind: 'ros2';
}

/** A pad whose charger hangs on a smart plug. */
export interface PlugBoardConfig extends PlugBoard {
  readonly kind: 'plug';
  /** URL of the plug's broker; null: that of the radio. */
  readonly broker: string | null;
}

export interface ChargingConfig {
  /** All in percent of the battery; criticalBelow < requestBelow < chargeTo. */
  readonly requestBelow: number;
  readonly chargeTo: number;
  readonly criticalBelow: number;
  /** Whose turn is next; by level without it. */
  readonly policy?: PolicyName | undefined;
  /** Present only when they are set: the defaults differ from robot to robot. */
  readonly approachMs?: number | undefined;
  readonly settleMs?: number | undefined;
}

/** Where the key of the swarm is: a file by its absolute path, or a variable of the environment. */
export type KeyConfig = { readonly file: string } | { readonly env: string };

/**
 * The resolved `radio`, by the name of its transport. The record of a new transport adds its own
 * entry with `declare module`, so this file need not change.
 */
export interface RadioConfigs {
  mqtt: { readonly mqtt: string };
  serial: {
    readonly serial: SerialConfig;
    /** The duty cycle, from 0 to 1. Null means that of the timing profile. */
    readonly dutyShare: number | null;
  };
}

/** Exactly one transport's key is set, so testing for a key narrows the type. */
export type RadioConfig = {
  [Name in keyof RadioConfigs]: RadioConfigs[Name] & {
    readonly [Other in Exclude<keyof RadioConfigs, Name>]?: undefined;
  };
}[keyof RadioConfigs];

/** Of the fleet interface VDA 5050, those whose status feed can be published. */
export const VDA_VERSIONS = ['2.1', '3.0'] as const;
export type VdaVersion = (typeof VDA_VERSIONS)[number];

export interface TelemetryConfig {
  /** URL of the broker. */
  readonly mqtt: string;
  /** Id of the member that speaks for those without a network; null: each speaks for itself. */
  readonly gateway: string | null;
  /** Members announce themselves to Home Assistant. */
  readonly homeAssistant: boolean;
  /** Robots publish a status feed of this version; null: none. */
  readonly vda5050: VdaVersion | null;
}

/** What members are to their brokers; %id in it stands for the member's id (mqtt/broker-access.ts). */
export interface BrokerConfig {
  /** Null: the one of the URL, the member's id where there is a password file, or none. */
  readonly user: string | null;
  /** By its absolute path; null without one. */
  readonly passwordFile: string | null;
  /** Certificate of the authority to trust, by its absolute path; null: those that the system trusts. */
  readonly caFile: string | null;
}

/** Whose updates over MQTT members take. */
export interface UpdateConfig {
  /** `ed25519:` and 32 bytes in base64 (public-key.ts). */
  readonly publicKey: string;
}

export interface SwarmConfig {
  /** The swarm file, by its absolute path. */
  readonly file: string;
  readonly swarm: string;
  readonly zone: string;
  readonly key: KeyConfig;
  readonly radio: RadioConfig;
  readonly telemetry: TelemetryConfig | null;
  /** For the broker of the radio, and for that of telemetry. */
  readonly broker: BrokerConfig;
  /** Null: they take none. */
  readonly update: UpdateConfig | null;
  readonly timing: Timing;
  /** The profile that `timing` is, or began with. */
  readonly timingProfile: TimingProfile;
  /** How long the slowest robot is taken to need to be clear of a pad. */
  readonly leaveMs: number;
  readonly roster: Roster;
  /** The robots are all alike: each draws its place in the roster, and its id with it. */
  readonly anonymous: boolean;
  /** Ids of the pads that repeat each frame, for members that don't hear each other. */
  readonly relays: readonly string[];
  /** Where pads are, in metres: of those whose place is written. */
  readonly places: readonly (readonly [id: string, at: readonly [x: number, y: number]])[];
  /** One for each member, by its id. */
  readonly boards: ReadonlyMap<string, BoardConfig>;
  readonly charging: ChargingConfig;
  readonly queue: {
    /** L2: how often a request may be overtaken. */
    readonly maxOvertakes: number;
  };
  /** Folder for durable state, by its absolute path. */
  readonly state: string;
  /** About settings that are accepted but are probably mistakes; absent when there are none. */
  readonly warnings?: readonly string[];
}
