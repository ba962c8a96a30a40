/** A member's access to its peers: the radio's links, the codec, and the keys and slots that frames need. */

import { type Alarm, type MemberIndex, memberId } from '../../src/protocol/index.ts';
import { withCode } from '../../src/roles/index.ts';
import type { LinkStatus } from '../../src/runtime/member-state.ts';
import type { RadioListener } from '../../src/runtime/ports.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import { FrameCodec, type FrameHeader } from '../../src/wire/frame.ts';
import type { KeyRing } from '../../src/wire/keyring.ts';
import { Link } from '../../src/wire/link.ts';
import { Repeater } from '../../src/wire/repeater.ts';
import { ADMINISTRATOR, isServiceFrame, type ServiceFrame } from '../../src/wire/service-frames.ts';
import type { BrokerCredentials } from '../mqtt/broker-access.ts';
import { nodeCrypto, nodeKeyWrap } from '../platform/crypto.ts';
import { realTimeline } from '../platform/timeline.ts';
import { clockTimer } from '../platform/timer.ts';
import { localMembers, type OpenedRadio, type RadioOpener } from '../radio/transport.ts';
import { memoryFolder, sharedId } from '../settings/shared-id.ts';
import { type MemberKeys, openMemberKeys } from './member-keys.ts';
import type { MemberResources, ResourceOptions } from './resources.ts';
import { type MemberSlots, openMemberSlots } from './slots/member-slots.ts';
import { loadStartKeys } from './start-keys.ts';
import { OutdatedPeers, WireVersions } from './wire-versions.ts';

/** The member that uses the radio. */
interface RadioUser extends RadioListener {
  /** Encodes a service frame. Returns null while the member may not send. */
  seal(frame: ServiceFrame): Uint8Array | null;
  /** The shared channel, or the only link, came up or went down. */
  onChannel(up: boolean): void;
  /** The status of one of several links has changed. */
  onLinksChanged(): void;
  onEvent(event: TraceEvent): void;
  onDuplicateIdentity(reason: string): void;
}

interface MemberRadioOptions extends Pick<ResourceOptions, 'config' | 'self' | 'log' | 'group'> {
  readonly resources: MemberResources;
  readonly credentials: BrokerCredentials;
  readonly openRadio: RadioOpener;
}

/** Any holder of the swarm key may repeat the administrator's broadcasts. */
const ADMINISTRATORS_HEADER = { source: ADMINISTRATOR, boot: 0, sequence: 0 };
/** The administrator asks a member at most once every eight slots (tools/keys/roll-over.ts). */
const KEY_ANSWER_SLOTS = 4;

export class MemberRadio {
  readonly versions: WireVersions;
  readonly timeline: ReturnType<typeof realTimeline>;
  readonly air: OpenedRadio;
  readonly keys: MemberKeys;
  readonly link: Link;
  private readonly options: MemberRadioOptions;
  private readonly user: RadioUser;
  private readonly local: readonly MemberIndex[];
  private readonly codec: FrameCodec;
  private readonly slots: MemberSlots | null;
  private readonly outdated: OutdatedPeers;

  /** Throws ConfigError if the member's key cannot be read. */
  constructor(options: MemberRadioOptions, user: RadioUser) {
    const { config, self, log } = options;
    const { roster, swarm, zone } = config;
    const { clock, timers, disk } = options.resources.platform;
    const scope = { ...config, state: memoryFolder(config, self) };
    const { ring, kek, warning } = loadStartKeys(scope, sharedId(config, self), process.env, disk);
    if (warning) log.error(warning);
    const kekOf = (member: MemberIndex) => (member === self ? kek : null);

    this.options = options;
    this.user = user;
    this.local = localMembers(roster, options.group);
    this.codec = new FrameCodec({ crypto: nodeCrypto, ring, kekOf, swarm, zone, roster });
    this.versions = new WireVersions({
      namespace: ring.namespace,
      clock,
      onAlarm: (reason, wire) =>
        user.onEvent({ event: 'alarm', code: 'wire-version-mismatch', reason, wire }),
    });
    this.timeline = realTimeline(clock, timers);
    this.air = this.openLinks();
    this.keys = this.openKeys(ring, kek);
    this.slots = this.openSlots();
    this.outdated = new OutdatedPeers(options.resources.durable, clock);
    this.link = new Link(this.codec, self, this.keys.watch, this.outdated);
  }

  /** Whether the member runs in this process, so that its frames prove nothing about a link. */
  isLocal(member: MemberIndex): boolean {
    return member === this.options.self || this.local.includes(member);
  }

  /** Lost redundancy stops no charge, so it comes last. */
  alarms(): Alarm[] {
    const mismatch = this.versions.alarm ?? this.outdatedText();
    const all = [withCode('wire-version-mismatch', mismatch), this.linkAlarm()];
    return all.filter((alarm) => alarm !== null);
  }

  onServiceFrame(frame: ServiceFrame): void {
    this.keys.take(frame);
    this.slots?.take(frame);
  }

  /** The links stay open until `others`, which may still use them, have closed too. */
  async close(others: Promise<unknown>): Promise<void> {
    await Promise.all([others, this.keys.close(), this.slots?.close()]);
    await this.air.radio.close();
    this.timeline.close();
  }

  private openLinks(): OpenedRadio {
    const { config, self, log, credentials, resources, openRadio, group } = this.options;
    const { platform } = resources;
    const { codec, user } = this;
    const repeater = config.relays.includes(memberId(config.roster, self))
      ? new Repeater({ codec, self, clock: platform.clock, unreadEveryMs: config.timing.slotMs })
      : null;
    return openRadio({
      config,
      id: sharedId(config, self),
      credentials,
      platform,
      timeline: this.timeline,
      group,
      onNotice: (text) => log.warn(`radio: ${text}`),
      onUnsent: (reason, bytes) => user.onDrop(`unsent-${reason}`, bytes),
      repeats: repeater ? (frame) => repeater.repeats(frame) : undefined,
      frames: {
        open: (bytes) => codec.open(bytes),
        newest: (peer) => this.link.newest(peer),
        seal: (frame) => user.seal(frame),
      },
      redundancy: {
        memory: resources.links,
        authenticate: (frame) => this.peerHeaderOf(frame),
        onConnection: (name, up, isShared) => this.onLinkConnection(name, up, isShared),
        onChange: (link) => this.onRedundancyChange(link),
      },
      listener: {
        onFrame: (frame) => user.onFrame(frame),
        onDrop: (reason, bytes) => user.onDrop(reason, bytes),
        onLink: (up, reason) => this.onLink(up, reason),
      },
    });
  }

  private openKeys(ring: KeyRing, kek: Uint8Array | null): MemberKeys {
    const { config, self, log, resources } = this.options;
    const { clock, timers, disk } = resources.platform;
    return openMemberKeys({
      self,
      id: memberId(config.roster, self),
      swarm: config.swarm,
      zone: config.zone,
      folder: memoryFolder(config, self),
      ring,
      kek,
      wrap: nodeKeyWrap,
      codec: this.codec,
      clock,
      makeTimer: (fire) => clockTimer(clock, fire, timers),
      answerEveryMs: KEY_ANSWER_SLOTS * config.timing.slotMs,
      log,
      files: disk,
      answer: (keyed) => this.send(this.user.seal(keyed)),
      roll: (keyId) => this.send(this.codec.seal(ADMINISTRATORS_HEADER, { kind: 'roll', keyId })),
    });
  }

  private openSlots(): MemberSlots | null {
    const { clock, timers, random, disk } = this.options.resources.platform;
    return openMemberSlots({
      ...this.options,
      clock,
      random,
      codec: this.codec,
      makeTimer: (fire) => clockTimer(clock, fire, timers),
      files: disk,
      timers,
      send: (frame) => this.send(frame),
      onDuplicateIdentity: (reason) => this.user.onDuplicateIdentity(reason),
    });
  }

  private send(frame: Uint8Array | null): void {
    if (frame) this.air.radio.send(frame);
  }

  private outdatedText(): string | null {
    const ids = this.outdated.running.map((member) => memberId(this.options.config.roster, member));
    if (ids.length === 0) return null;
    return `ignoring ${ids.join(', ')}, whose release is too old; flash it with Roost 0.7.0, and then with this one`;
  }

  private linkAlarm(): Alarm | null {
    const { watch } = this.air;
    if (!watch || watch.lost.length === 0) return null;
    return withCode(watch.isCutOff ? 'all-links-down' : 'link-down', watch.alarm);
  }

  /** Service frames are excluded, because telemetry reports travel only on the serial link. */
  private peerHeaderOf(bytes: Uint8Array): FrameHeader | null {
    const frame = this.codec.open(bytes);
    if (typeof frame === 'string' || isServiceFrame(frame.message)) return null;
    return this.isLocal(frame.source) ? null : frame;
  }

  private onLink(up: boolean, reason: string): void {
    const { log, resources } = this.options;
    if (up) log.info('radio: connected');
    else log.warn(`radio: ${reason}`);
    if (!this.air.watch) this.user.onChannel(up);
    resources.service.setLink(up);
    this.user.onLink(up, reason);
  }

  private onLinkConnection(name: string, up: boolean, isSharedChannel: boolean): void {
    if (up) this.options.log.info(linkConnectedText(name));
    if (isSharedChannel) this.user.onChannel(up);
    this.user.onLinksChanged();
  }

  private onRedundancyChange(link: LinkStatus | null): void {
    const { log, resources } = this.options;
    const { alarm, lost, blocked } = this.air.watch!;
    if (link?.up)
      log.info(`radio: ${link.name} is working again; ${alarm ?? 'redundancy is restored'}`);
    else if (link) log.warn(`radio: ${alarm} (${link.reason})`);
    resources.service.setLostLinks(lost, blocked);
    this.user.onLinksChanged();
  }
}

export function linkConnectedText(name: string): string {
  return `radio: connected to ${name}`;
}
