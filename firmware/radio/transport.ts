/**
 * The record of a transport, which carries the frames of a zone: its settings below `radio:` in
 * swarm.yaml, what commands need to know about it, and how a member opens it. The table of all
 * records is in transports.ts.
 *
 * Every member loads every record, so a record imports its implementation only in `load`.
 */

import type { ZodType } from 'zod';
import {
  listedPads,
  listedRobots,
  type MemberIndex,
  memberIds,
  memberOf,
  type Roster,
} from '../../src/protocol/index.ts';
import type { SharedProfile } from '../../src/radio/profile.ts';
import type { Timeline } from '../../src/radio/timeline.ts';
import type { TimingProfile } from '../../src/radio/timing.ts';
import type { LinkStatus } from '../../src/runtime/member-state.ts';
import type { Radio, RadioListener, Random } from '../../src/runtime/ports.ts';
import type { DropReason, Frame, FrameHeader } from '../../src/wire/frame.ts';
import type { ServiceFrame } from '../../src/wire/service-frames.ts';
import type { OpenLink } from '../mqtt/broker-link.ts';
import type { BrokerCredentials } from '../settings/broker-url.ts';
import type { Finding } from '../settings/finding.ts';
import type { Path } from '../settings/path.ts';
import type { SchemaKit } from '../settings/schema-kit.ts';
import type { HostedPads, LinkConfigs, SwarmConfig } from '../settings/swarm-config.ts';
import type { LinkMemory, LinkWatch } from './link-watch.ts';
import type { SerialRadio } from './serial/open.ts';
import type { OpenPort } from './serial/port.ts';
import type { UdpAddress } from './udp/address.ts';
import type { LookUpHosts } from './udp/lookup.ts';
import type { UdpSocketOptions, UdpSockets } from './udp/sockets.ts';

/** In an address of a link, this stands for the host of each member's `ssh`. */
export const SSH_HOST = /^%host(?=:|$)/;

/** `Config` is a resolved link of the transport, as declared in `LinkConfigs`. */
export interface Transport<Config = LinkConfigs[keyof LinkConfigs]> {
  /** The transport's key below `radio:`, and in an entry of `config.links`. */
  readonly name: keyof LinkConfigs;
  /** The name in messages, as in "over MQTT". */
  readonly title: string;
  /** A valid value of `radio:`, for error messages. */
  readonly example: string;
  /**
   * Whether members share one slow channel and have no network. Such a swarm needs the timing
   * profile of a radio, may have repeaters, and sends telemetry through a gateway.
   */
  readonly isSharedChannel: boolean;
  /** The share of time that a member may transmit, as far as the link's settings determine it. */
  dutyShare?(link: Config): number;
  /**
   * Present if each frame is sent to every peer separately, at an address that follows from its ID.
   * The timing then grows with the zone, one peer may be unreachable while others are not, and
   * identical robots cannot use the transport.
   */
  readonly unicast?: Unicast<Config>;
  /** Whether `radio` may list several links of this transport. */
  readonly isRepeatable?: boolean;
  /** The value to use if `written` depends on the members' boards. The zone may be invalid. */
  derive?(written: unknown, zone: unknown, boards: ZoneBoards): unknown;
  /** Removes from a zone's copy of `written` what concerns only the file's other zones. */
  narrowToZone?(written: unknown, zone: unknown, zones: readonly unknown[]): void;
  settings(kit: TransportKit): TransportSettings<Config>;
  /** One line for `roost check`, without secrets. */
  describe(radio: Config): string;
  /** A shorter line for the table of zones. Defaults to `describe`. */
  describeBriefly?(radio: Config): string;
  /** The value of `radio` in `roost check --json`, without secrets. */
  toJson(radio: Config): object;
  /** The MQTT broker that the transport needs. `doctor` tests it, and `up` starts a local one. */
  brokerUrl?(radio: Config): string;
  /** The device that each member needs. `up` and `flash` check that it exists. */
  device?(radio: Config): RadioDevice;
  /** Imports the implementation, which then opens synchronously. */
  load(radio: Config): Promise<RadioOpener>;
}

/** What `flash`, `up` and `member add` need. The file has one address with `%id`, or one by ID. */
interface Unicast<Config> {
  addressOf(link: Config, id: string): UdpAddress | null;
  /** Opens the port as a member does, and closes it. Resolves with the error code, or null. */
  bindError(loopback: string | null, port: number): Promise<string | null>;
}

export interface ZoneBoards {
  /** By ID, for the members that have an `ssh` address. */
  readonly sshHosts: ReadonlyMap<unknown, string>;
  readonly hostedPads: HostedPads;
}

interface TransportKit extends SchemaKit {
  /** Passed in because the schema of the radio modules imports zod (serial/schema.ts). */
  readonly serialSettings: TransportSettings<LinkConfigs['serial']>;
}

/** How the swarm file configures a transport. `Written` is the value below the transport's key. */
export interface TransportSettings<Config, Written = unknown> {
  readonly schema: ZodType<Written>;
  /** The settings that are file paths, relative to the transport's key. */
  readonly paths?: readonly Path[];
  /**
   * The timing profile if the file names none; `lan` without this function. Returns undefined if
   * `written` is too invalid to tell.
   */
  defaultProfile?(written: unknown): TimingProfile | undefined;
  /** Conflicts with the rest of the swarm file, which may be invalid. `path` leads to `Written`. */
  validate?(swarm: unknown, path: Path): Finding[];
  /** Valid settings that are probably mistakes. */
  warnings?(written: Written, path: Path): Finding[];
  /** `resolvePath` makes a path in the swarm file absolute. */
  resolve(written: Written, resolvePath: (path: string) => string): Config;
}

export interface RadioDevice {
  /** `%id` stands for the member's id. */
  readonly path: string;
  /** The setting that holds `path`, for `--set`, which finds a link in a list by its transport. */
  readonly setting: Path;
  /** The roost command that simulates the device. */
  readonly standIn?: string;
}

/** Never throws: the listener learns why there is no link. */
export type RadioOpener = (options: OpenRadioOptions) => OpenedRadio;

export interface RadioPlatform {
  readonly random: Random;
  readonly openLink: OpenLink;
  /** Opens the port of a serial radio. */
  readonly openPort: OpenPort;
  /** The network of a UDP link. Defaults to the system's. */
  readonly udp?: UdpPlatform;
}

/** A member's keys and replay guard, with which a UDP link verifies where its peers are. */
export interface MemberFrames {
  /** Authenticates a frame, without side effects. */
  open(bytes: Uint8Array): Frame | DropReason;
  /** The peer's newest frame on any link. Null until the peer has proved that it is alive. */
  newest(peer: MemberIndex): { readonly boot: number; readonly sequence: number } | null;
  /** Null while the member may not send. */
  seal(frame: ServiceFrame): Uint8Array | null;
}

/** Tests supply another network, to run members in virtual time. */
export interface UdpPlatform {
  readonly hostname: string;
  readonly lookUp: LookUpHosts;
  openSockets(options: UdpSocketOptions): Promise<UdpSockets>;
}

export interface OpenRadioOptions {
  readonly config: SwarmConfig;
  /** The member's id, which replaces `%id`. */
  readonly id: string;
  readonly credentials: BrokerCredentials;
  readonly listener: RadioListener;
  readonly timeline: Timeline;
  /** Defaults to the system's. */
  readonly platform?: RadioPlatform;
  readonly group?: RadioGroup | undefined;
  /** Lets a link verify where its peers are. Tools have none. */
  readonly frames?: MemberFrames;
  /** Receives messages for the operator. */
  readonly onNotice: (text: string) => void;
  /** Called for each frame that will not be sent. */
  readonly onUnsent: (reason: string, bytes: number) => void;
  /** Called for a peer's fresh heartbeat, which the listener does not receive. */
  readonly onHeartbeat?: (peer: MemberIndex) => void;
  /** Makes the member a repeater: returns whether to resend a frame from the shared channel there. */
  readonly repeats?: ((frame: Uint8Array) => boolean) | undefined;
  /** Enables `OpenedRadio.watch` if there are several links. */
  readonly redundancy?: RedundancyListener;
}

/** The members of a process that runs several. */
export interface RadioGroup {
  /** The first one replaces `%id` in the path of a device. */
  readonly ids: readonly string[];
  /** Runs for as long as any of them does. */
  readonly timeline: Timeline;
}

export function localMembers(roster: Roster, group: RadioGroup | undefined): MemberIndex[] {
  return (group?.ids ?? []).flatMap((id) => memberOf(roster, id) ?? []);
}

/** The members that still have a number, but that the swarm file no longer lists. */
export function removedMembers(roster: Roster): ReadonlySet<MemberIndex> {
  const listed = new Set([...listedRobots(roster), ...listedPads(roster)].map(({ id }) => id));
  return new Set(memberIds(roster).flatMap((id, member) => (listed.has(id) ? [] : member)));
}

export interface RedundancyListener {
  /** With it, a link that has never worked raises no alarm for its silence. */
  readonly memory: LinkMemory | null;
  /** The header of a peer's authentic frame that is sent on all links. Null for anything else. */
  authenticate(frame: Uint8Array): FrameHeader | null;
  /** One link has connected or disconnected. */
  onConnection(name: string, up: boolean, isSharedChannel: boolean): void;
  /** A link was lost or has recovered, which changes `watch.alarm`. Null: `watch.blocked` changed. */
  onChange(link: LinkStatus | null): void;
}

export interface OpenedRadio {
  readonly radio: Radio;
  /** Null unless a link is a shared channel. */
  readonly serial: SharedChannel | null;
  /** Absent for a single link. */
  readonly watch?: LinkWatch;
}

export interface SharedChannel {
  /** The link's radio, which also carries telemetry reports. */
  readonly radio: SerialRadio;
  readonly profile: SharedProfile;
}
