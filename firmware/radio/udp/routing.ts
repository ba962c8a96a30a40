/**
 * Learns from incoming datagrams where the peers of a UDP link are (docs/reference/networks.md).
 *
 * A fresh frame makes its source address a route to its sender (peer.ts). An authentic frame
 * that cannot be proved fresh, such as the first one after a restart, makes its source a guest. A
 * guest gets only the frames of the handshake, and only briefly. A silent peer that another member
 * introduces is a guest too. Other datagrams change nothing.
 */

import type { MemberIndex } from '../../../src/protocol/index.ts';
import { DuplicateFilter } from '../../../src/radio/duplicate-filter.ts';
import type { ContentKind } from '../../../src/wire/codec.ts';
import { type DropReason, type Frame, headerOf, kindIn } from '../../../src/wire/frame.ts';
import { ADMINISTRATOR, NEWCOMER } from '../../../src/wire/service-frames.ts';
import type { MemberFrames } from '../transport.ts';
import { isLoopbackHost, type UdpAddress } from './address.ts';
import { type Introduction, introductionIn, isHeartbeat } from './heartbeat.ts';
import { MAX_ROUTES, positionOf, UdpPeer } from './peer.ts';

const GUEST_MS = 5000;
/** Per sender. More than one, so that a replay does not displace the real guest. */
const MAX_GUESTS = 4;
const HANDSHAKE: readonly ContentKind[] = ['hello', 'welcome'];

interface Guest extends UdpAddress {
  readonly source: MemberIndex;
  /** The kinds of this member's frames that the guest gets. */
  readonly kinds: readonly ContentKind[];
  readonly untilMs: number;
}

interface RoutingOptions {
  readonly self: MemberIndex | null;
  /** Without it, nothing is learned. */
  readonly frames: MemberFrames | undefined;
  /** A peer counts as silent after this time without a fresh frame. */
  readonly timeoutMs: number;
  /** Whether the swarm file no longer lists this member. */
  isRemoved(member: MemberIndex): boolean;
  deliver(frame: Uint8Array): void;
  drop(reason: DropReason, bytes: number): void;
  send(frame: Uint8Array, to: UdpAddress): void;
  /** A fresh frame arrived. `isNewRoute`: from an address that was not active. */
  onFresh(peer: MemberIndex, isNewRoute: boolean): void;
  onHeartbeat(peer: MemberIndex): void;
}

export class UdpRouting {
  /** Includes members that were added after the swarm file was read. */
  private readonly peers = new Map<MemberIndex, UdpPeer>();
  private readonly options: RoutingOptions;
  /** Its links are the routes of a frame's sender, and one for all other addresses. */
  private readonly filter = new DuplicateFilter(MAX_ROUTES + 1);
  private guests: Guest[] = [];

  constructor(options: RoutingOptions) {
    this.options = options;
  }

  peer(member: MemberIndex): UdpPeer {
    return this.peers.getOrInsertComputed(member, () => new UdpPeer(this.options.timeoutMs));
  }

  /** The addresses that get every frame. */
  targets(nowMs: number) {
    return [...this.peers].flatMap(([member, peer]) =>
      peer.destinations(nowMs).map((route) => {
        const { host, port } = route;
        return { host, port, member, isActive: peer.isActive(route, nowMs) };
      }),
    );
  }

  /** The peers that are being heard, each at its oldest active address. */
  heardPeers(nowMs: number): Introduction[] {
    return [...this.peers].flatMap(([member, peer]) => {
      const [address] = peer.activeRoutes(nowMs);
      return address ? [{ member, address }] : [];
    });
  }

  /** The number of peers that have just sent an authentic frame, but are not being heard yet. */
  countUnverified(nowMs: number): number {
    const sources = this.guests
      .filter(({ kinds, untilMs }) => kinds === HANDSHAKE && untilMs > nowMs)
      .map(({ source }) => source);
    return [...new Set(sources)].filter(
      (source) => this.peer(source).activeRoutes(nowMs).length === 0,
    ).length;
  }

  /** The guests that get this outgoing frame. */
  guestsFor(frame: Uint8Array, nowMs: number): readonly UdpAddress[] {
    if (this.guests.length === 0) return this.guests;
    this.guests = this.guests.filter(({ untilMs }) => untilMs > nowMs);
    return this.guests.filter(({ kinds }) => kinds.includes(kindIn(frame)!));
  }

  receive(bytes: Uint8Array, from: UdpAddress, nowMs: number): void {
    const { frames, self, deliver } = this.options;
    if (frames === undefined) deliver(bytes);
    else if (this.isLockedOut(frames, bytes)) this.options.drop('revoked', bytes.length);
    else if (!this.receiveRoutine(frames, bytes, from, nowMs)) {
      const frame = frames.open(bytes);
      if (typeof frame === 'string') this.refuse(bytes, frame, from);
      else if (frame.source === self || frame.source === NEWCOMER) deliver(bytes);
      else if (frame.source === ADMINISTRATOR) {
        if (frame.message.kind === 'key')
          this.admit(from, ADMINISTRATOR, ['keyed'], nowMs + GUEST_MS);
        deliver(bytes);
      } else this.receiveAuthentic(frames, frame, bytes, from, nowMs);
    }
  }

  /** A removed member may keep sending with its old key, which is no sign of a key mismatch. */
  private isLockedOut(frames: MemberFrames, bytes: Uint8Array): boolean {
    const header = headerOf(bytes);
    return (
      header !== null &&
      this.options.isRemoved(header.source) &&
      frames.open(bytes) === 'unknown-key'
    );
  }

  /**
   * Handles an ordinary frame on an active route, and otherwise returns false. The replay guard
   * vouches for its header afterwards, which saves authenticating each frame twice.
   */
  private receiveRoutine(frames: MemberFrames, bytes: Uint8Array, from: UdpAddress, nowMs: number) {
    const header = headerOf(bytes);
    const kind = kindIn(bytes);
    if (header === null || kind === 'report' || kind === 'hello' || kind === 'welcome')
      return false;
    const peer = this.peers.get(header.source);
    const route = peer?.routeFrom(from.host, from.port);
    if (!peer || !route || !peer.isActive(route, nowMs)) return false;
    this.deliverOnce(peer, bytes, from, nowMs);
    const newest = frames.newest(header.source);
    const position = positionOf(header);
    if (newest && positionOf(newest) === position && peer.hear(from, position, nowMs))
      this.options.onFresh(header.source, false);
    return true;
  }

  /**
   * A member warns of frames with another key or wire version, which it cannot authenticate. It
   * gets them only from its peers' addresses, so that other hosts cannot raise those alarms.
   */
  private refuse(bytes: Uint8Array, reason: DropReason, { host, port }: UdpAddress): void {
    if (this.peers.values().some((peer) => peer.routeFrom(host, port))) this.options.deliver(bytes);
    else this.options.drop(reason, bytes.length);
  }

  /** Routes and guests are added before delivery, because the member may answer synchronously. */
  private receiveAuthentic(
    frames: MemberFrames,
    frame: Frame,
    bytes: Uint8Array,
    from: UdpAddress,
    nowMs: number,
  ): void {
    const { source, message } = frame;
    const peer = this.peer(source);
    const newest = frames.newest(source);
    if (newest !== null && frame.boot >= newest.boot)
      this.relayHandshake(frame, bytes, from, nowMs);
    const isFresh = this.follow(frames, frame, from, nowMs);
    const isSilent = peer.activeRoutes(nowMs).length === 0;
    // A HELLO with an old boot number may come from a member that has lost its disk.
    if (isSilent && (newest === null || message.kind === 'hello'))
      this.admit(from, source, HANDSHAKE, nowMs + GUEST_MS);
    // The heartbeat of an unverified peer is delivered, so that the member repeats its HELLO.
    if (newest !== null && isHeartbeat(message)) {
      if (!isFresh) return;
      this.options.onHeartbeat(source);
      this.meet(introductionIn(message), from, nowMs);
      return;
    }
    // Each HELLO is answered, because its source may have become a guest just now.
    if (message.kind === 'hello') this.options.deliver(bytes);
    else this.deliverOnce(peer, bytes, from, nowMs);
    // A WELCOME may just have verified its sender.
    if (!isFresh) this.follow(frames, frame, from, nowMs);
  }

  /** A peer with two interfaces, or with IPv4 and IPv6, may send each frame over both routes. */
  private deliverOnce(peer: UdpPeer, bytes: Uint8Array, from: UdpAddress, nowMs: number): void {
    const route = peer.routeIndex(from);
    // A WELCOME arrives before the routes are learned.
    const mayBeCopy = kindIn(bytes) === 'welcome' || (route < MAX_ROUTES && peer.hasSeveralRoutes);
    if (!mayBeCopy || this.filter.isFirstCopy(route, bytes, nowMs)) this.options.deliver(bytes);
  }

  /** Sends heartbeats to a silent peer where another member hears it, so that it follows us. */
  private meet(introduction: Introduction | null, by: UdpAddress, nowMs: number): void {
    if (introduction === null || introduction.member === this.options.self) return;
    const { member, address } = introduction;
    if (isLoopbackHost(address.host) && !isLoopbackHost(by.host)) return;
    if (this.peer(member).activeRoutes(nowMs).length > 0) return;
    this.admit(address, member, [...HANDSHAKE, 'report'], nowMs + this.options.timeoutMs);
  }

  private follow(frames: MemberFrames, frame: Frame, from: UdpAddress, nowMs: number): boolean {
    const newest = frames.newest(frame.source);
    // The frame equals the newest one if another link has delivered it first.
    if (newest === null || positionOf(frame) < positionOf(newest)) return false;
    const peer = this.peer(frame.source);
    const route = peer.routeFrom(from.host, from.port);
    const isNewRoute = route === undefined || !peer.isActive(route, nowMs);
    if (!peer.hear(from, positionOf(frame), nowMs)) return false;
    this.options.onFresh(frame.source, isNewRoute);
    return true;
  }

  /**
   * Two processes with one identity detect each other by HELLO and WELCOME, but neither knows the
   * other's address. A peer that hears both passes these frames between them.
   */
  private relayHandshake(frame: Frame, bytes: Uint8Array, from: UdpAddress, nowMs: number): void {
    const { source, message } = frame;
    const routes = this.peer(source).activeRoutes(nowMs);
    const isFromRoute = routes.some((route) => isSame(route, from));
    if (message.kind === 'hello' && !isFromRoute && routes.length > 0) {
      this.admit(from, source, [], nowMs + GUEST_MS);
      for (const route of routes) this.options.send(bytes, route);
    }
    if (message.kind !== 'welcome' || !isFromRoute) return;
    if (!message.answers.some(({ to }) => to === source)) return;
    for (const guest of this.guests)
      if (guest.source === source && guest.untilMs > nowMs && !isSame(guest, from))
        this.options.send(bytes, guest);
  }

  private admit(at: UdpAddress, source: MemberIndex, kinds: Guest['kinds'], untilMs: number): void {
    const others = this.guests.filter((guest) => guest.source !== source);
    const rivals = this.guests.filter((guest) => guest.source === source && !isSame(guest, at));
    const guest = { host: at.host, port: at.port, source, kinds, untilMs };
    this.guests = [...others, ...rivals.slice(1 - MAX_GUESTS), guest];
  }
}

function isSame(one: UdpAddress, other: UdpAddress): boolean {
  return one.port === other.port && one.host === other.host;
}
