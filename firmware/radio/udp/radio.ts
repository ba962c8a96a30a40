/**
 * Unicast UDP as a radio: each frame is one datagram to every other member (docs/reference/without-hub.md).
 *
 * Idle members send no protocol frames, so the link adds heartbeats. They tell peers of a new
 * address, and distinguish a quiet network from a broken one.
 */

import { hostname } from 'node:os';
import {
  hasController,
  isRobot,
  MAX_ROBOTS,
  type MemberIndex,
  memberIds,
  memberOf,
  padOf,
} from '../../../src/protocol/index.ts';
import type { Radio } from '../../../src/runtime/ports.ts';
import type { LinkConfigs } from '../../settings/swarm-config.ts';
import {
  localMembers,
  type OpenRadioOptions,
  removedMembers,
  type UdpPlatform,
} from '../transport.ts';
import { formatAddress, type UdpAddress, udpAddressOf } from './address.ts';
import { UdpFanOut } from './fan-out.ts';
import { heartbeatOf } from './heartbeat.ts';
import { lookUpHosts } from './lookup.ts';
import { loopbackToListenOn, UdpResolver } from './resolver.ts';
import { UdpRouting } from './routing.ts';
import { openUdpSockets, type UdpSockets } from './sockets.ts';

/** No frame on any radio is longer. */
const MTU_BYTES = 260;
const TICK_MS = 1000;
/** The heartbeat interval grows with the swarm, so that each member receives a few per second. */
const HEARTBEAT_MS_PER_MEMBER = 250;
const MIN_HEARTBEAT_MS = 2000;
/** Limited, because after an outage all members announce themselves at this rate together. */
const ALONE_SPEEDUP = 4;
/** A peer is silent after this many heartbeat intervals. */
const MISSED_HEARTBEATS = 3;
/** The link is down after this time without a fresh frame from any peer. */
const SILENCE_MS = 10_000;
/** How long the member's own name may take to resolve. A hosts file answers much sooner. */
const OWN_LOOKUP_MS = 3000;

/**
 * Listens, and retries until closed. Never throws. A tool whose id is not a member's sends from a
 * free port, and hears only the answers that are meant for it.
 */
export function openUdpRadio(link: LinkConfigs['udp'], options: OpenRadioOptions): Radio {
  return new UdpRadio(link, options);
}

class UdpRadio implements Radio {
  readonly mtuBytes = MTU_BYTES;
  private readonly options: OpenRadioOptions;
  private readonly platform: UdpPlatform;
  /** Null for a tool. */
  private readonly own: UdpAddress | null = null;
  /** The peers that the swarm file lists. */
  private readonly addresses = new Map<MemberIndex, UdpAddress>();
  /** The peers in this process, which are heard even if the network is down. */
  private readonly local: readonly MemberIndex[];
  private readonly resolver: UdpResolver;
  private readonly routing: UdpRouting;
  private readonly openedAtMs: number;
  private sockets: UdpSockets | null = null;
  private fanOut: UdpFanOut | null = null;
  /** The loopback address of `sockets`, or null for all addresses. */
  private loopback: string | null = null;
  /** Pending while sockets are being opened or closed. */
  private transition: Promise<void> | null = null;
  /** The reason for being down that was reported last, or null while the link is up. */
  private downReason: string | null = '';
  private heardAtMs: number;
  /** When the last heartbeat was sent, and the share of the interval until the next one. */
  private heartbeat: { readonly atMs: number; readonly share: number };
  private sendError: Error | null = null;
  private hasReportedSolitude = false;
  private isClosed = false;

  constructor(link: LinkConfigs['udp'], options: OpenRadioOptions) {
    const { config, id, timeline, listener, onNotice } = options;
    const { roster } = config;
    this.options = options;
    this.platform = options.platform?.udp ?? {
      hostname: hostname(),
      lookUp: lookUpHosts,
      openSockets: openUdpSockets,
    };
    this.openedAtMs = this.heardAtMs = timeline.nowMs;
    const self = memberOf(roster, id);
    // Members that start together must not send their first heartbeats together.
    this.heartbeat = { atMs: timeline.nowMs, share: 1 + (self ?? 0) / (2 * MAX_ROBOTS) };
    for (const [member, name] of memberIds(roster).entries()) {
      const runs = isRobot(roster, member) || hasController(roster.pads[padOf(roster, member)!]!);
      const address = runs ? udpAddressOf(link, name) : null;
      if (member === self) this.own = address;
      else if (address !== null) this.addresses.set(member, address);
    }
    this.local = localMembers(roster, options.group);
    const removed = removedMembers(roster);
    this.routing = new UdpRouting({
      self,
      frames: options.frames,
      timeoutMs: MISSED_HEARTBEATS * heartbeatMs(this.addresses.size + 1),
      isRemoved: (member) => removed.has(member),
      deliver: (frame) => listener.onFrame(frame),
      drop: (reason, bytes) => listener.onDrop(reason, bytes),
      send: (frame, to) => this.sockets?.send(frame, to),
      onFresh: (peer, isNewRoute) => this.onFresh(peer, isNewRoute),
      onHeartbeat: (peer) => {
        if (!this.local.includes(peer)) options.onHeartbeat?.(peer);
      },
    });
    this.resolver = new UdpResolver({
      hosts: [...(this.own ? [this.own] : []), ...this.addresses.values()].map(({ host }) => host),
      lookUp: this.platform.lookUp,
      nowMs: () => timeline.nowMs,
      isSilent: (host) => this.isSilent(host),
      onResult: () => this.update(),
      onFailure(host) {
        onNotice(`cannot resolve ${host}; retrying, and listening for that member in the meantime`);
      },
    });
    this.tick();
  }

  send(frame: Uint8Array): void {
    if (frame.length > MTU_BYTES) return;
    // A copy, because the frame may be sent after this call.
    this.fanOut?.send(
      Buffer.from(frame),
      this.routing.guestsFor(frame, this.options.timeline.nowMs),
    );
  }

  async close(): Promise<void> {
    this.isClosed = true;
    this.resolver.close();
    await this.transition;
    await this.release();
  }

  private tick(): void {
    if (this.isClosed) return;
    const { timeline } = this.options;
    const dueMs = timeline.nowMs + TICK_MS;
    timeline.at(dueMs, () => {
      // The time that this process was frozen is not silence of the network.
      if (this.downReason === null)
        this.heardAtMs = Math.min(this.heardAtMs + timeline.nowMs - dueMs, timeline.nowMs);
      this.tick();
    });
    this.resolver.poll();
    this.update();
    if (this.sockets === null || this.options.frames === undefined) return;
    this.watchSilence();
    this.sendHeartbeat();
  }

  /** Brings the sockets and the destinations in line with what is known about the addresses. */
  private update(): void {
    if (this.isClosed) return;
    for (const [member, { host, port }] of this.addresses) {
      const ip = this.resolver.ipOf(host);
      if (ip !== null) this.routing.peer(member).configure({ host: ip, port });
    }
    this.updateDestinations();
    const waitedMs = this.options.timeline.nowMs - this.openedAtMs;
    if (this.own && this.resolver.isUnknown(this.own.host) && waitedMs < OWN_LOOKUP_MS) return;
    const loopback = this.loopbackNow();
    if (this.sockets === null || loopback !== this.loopback) this.run(() => this.listen(loopback));
  }

  private loopbackNow(): string | null {
    const { host } = this.own ?? { host: this.platform.hostname };
    return loopbackToListenOn({
      host,
      // A tool is treated like a member that has the machine's name.
      ip: this.own ? this.resolver.ipOf(host) : '127.0.0.1',
      peerIps: [...this.addresses.values()].map((peer) => this.resolver.ipOf(peer.host)),
      hostname: this.platform.hostname,
    });
  }

  /** Skips `change` while another is pending. The next tick repeats what is still needed. */
  private run(change: () => Promise<void>): void {
    this.transition ??= change().finally(() => {
      this.transition = null;
    });
  }

  private async listen(loopback: string | null): Promise<void> {
    await this.release();
    const port = this.own?.port ?? 0;
    try {
      this.sockets = await this.platform.openSockets({
        loopback,
        port,
        onDatagram: (datagram, host, from) => this.receive(datagram, { host, port: from }),
        onError: (error) => {
          this.report(`the UDP socket failed: ${error.message}; retrying`);
          this.run(() => this.release());
        },
      });
    } catch (error) {
      this.report(bindFailure(error as NodeJS.ErrnoException, loopback, port));
      return;
    }
    const { config, frames, timeline, onUnsent } = this.options;
    this.fanOut = new UdpFanOut(this.sockets, {
      roster: config.roster,
      frames,
      timeline,
      onOverflow: (bytes) => onUnsent('queue-full', bytes),
    });
    this.loopback = loopback;
    this.heardAtMs = timeline.nowMs;
    this.updateDestinations();
    this.report(null);
  }

  private async release(): Promise<void> {
    const { sockets } = this;
    this.fanOut?.flush();
    this.sockets = this.fanOut = null;
    await sockets?.close();
  }

  private updateDestinations(): void {
    this.fanOut?.setTargets(this.routing.targets(this.options.timeline.nowMs));
  }

  private receive(datagram: Uint8Array, from: UdpAddress): void {
    // `roost doctor` probes ports with empty datagrams.
    if (this.isClosed || datagram.length === 0) return;
    const { listener, timeline } = this.options;
    if (datagram.length > MTU_BYTES) listener.onDrop('oversized', datagram.length);
    else this.routing.receive(new Uint8Array(datagram), from, timeline.nowMs);
  }

  private onFresh(peer: MemberIndex, isNewRoute: boolean): void {
    if (isNewRoute) this.updateDestinations();
    if (this.local.includes(peer)) return;
    this.heardAtMs = this.options.timeline.nowMs;
    if (this.downReason === null) return;
    this.resolver.retrySoon();
    this.report(null);
  }

  private isSilent(host: string): boolean {
    const { nowMs } = this.options.timeline;
    const isUnheard = (peer: MemberIndex) =>
      this.routing.peer(peer).activeRoutes(nowMs).length === 0;
    return this.addresses.entries().some(([peer, at]) => at.host === host && isUnheard(peer));
  }

  private watchSilence(): void {
    const { timeline, frames, onNotice, redundancy } = this.options;
    if (this.addresses.size === 0 || timeline.nowMs - this.heardAtMs < SILENCE_MS) return;
    const remote = [...this.addresses.keys()].filter((peer) => !this.local.includes(peer));
    const silence = `no member heard over UDP for ${SILENCE_MS / 1000} s`;
    const advice = `${silence}; check that the other members are running and that no firewall blocks port ${this.own?.port}`;
    // A firewall on this machine blocks UDP by making each send fail.
    const mayBeBlocked = Boolean(redundancy?.memory);
    if (this.sendError)
      this.report(`${silence}, and sending fails: ${this.sendError.message}`, {
        isSilence: mayBeBlocked,
      });
    else if (remote.some((peer) => frames!.newest(peer) !== null))
      this.report(advice, { isSilence: true });
    else {
      // The first member of a swarm is alone, which is no fault of the link.
      this.report(null);
      if (!this.hasReportedSolitude) onNotice(advice);
      this.hasReportedSolitude = true;
    }
  }

  /**
   * A member that hears nothing may have a new address, so it announces itself more often.
   * Unverified peers count too, or the heartbeats of a starting swarm would crowd out its handshake.
   */
  private sendHeartbeat(): void {
    const { timeline, frames, platform } = this.options;
    const { nowMs } = timeline;
    const heard = this.routing.heardPeers(nowMs);
    const unverified = this.routing.countUnverified(nowMs);
    const aloneAtMs = this.heardAtMs + MIN_HEARTBEAT_MS;
    const isAlone = unverified === 0 && nowMs >= aloneAtMs;
    const intervalMs = isAlone
      ? heartbeatMs(1 + this.addresses.size) / ALONE_SPEEDUP
      : heartbeatMs(1 + heard.length + unverified);
    // Members notice a silence at the same moment, and must not all break it at that moment.
    const fromMs = isAlone ? Math.max(this.heartbeat.atMs, aloneAtMs) : this.heartbeat.atMs;
    if (nowMs < fromMs + intervalMs * this.heartbeat.share - TICK_MS / 2) return;
    const random = platform ? platform.random.uint32() / 2 ** 32 : Math.random();
    const frame = frames!.seal(heartbeatOf(heard[Math.floor(random * heard.length)]));
    if (frame === null) return;
    // Jitter spreads the heartbeats of members that started together.
    this.heartbeat = { atMs: nowMs, share: 1 - random / 2 };
    this.fanOut?.probe(frame, this.routing.guestsFor(frame, nowMs), (error) => {
      // The network has just come up, so names that failed may resolve now.
      if (this.sendError && !error) this.resolver.retrySoon();
      this.sendError = error;
    });
  }

  /** `reason` is null for a working link. */
  private report(reason: string | null, { isSilence = false } = {}): void {
    if (this.isClosed || reason === this.downReason) return;
    this.downReason = reason;
    this.options.listener.onLink(reason === null, reason ?? 'connected', isSilence);
  }
}

function heartbeatMs(members: number): number {
  return Math.max(MIN_HEARTBEAT_MS, HEARTBEAT_MS_PER_MEMBER * members);
}

function bindFailure(error: NodeJS.ErrnoException, loopback: string | null, port: number): string {
  const at = loopback === null ? `port ${port}` : formatAddress({ host: loopback, port });
  if (error.code === 'EADDRINUSE')
    return `UDP ${at} is in use; stop the program that uses it, or give this member another port`;
  if (error.code === 'EACCES') return `UDP ${at} requires root privileges; use port 1024 or higher`;
  return `cannot listen on UDP ${at}: ${error.message}; retrying`;
}
