/**
 * Sends each frame to all destinations of a UDP link, in the order that suits a hand-over.
 *
 * A hand-over is TOKEN, ENTER and ADMIT, and only one member waits for each of them. That member
 * gets its copy immediately. The other copies follow a moment later, so that they do not compete
 * with the answer for the CPU or the air. Every destination gets the frames in their original order.
 *
 * WELCOME goes only to the members that it answers. All members answer each HELLO, so copies for
 * everybody would make the traffic of a starting swarm grow with the cube of its size.
 */

import {
  controllerOf,
  type MemberIndex,
  type Roster,
  robotsAccept,
} from '../../../src/protocol/index.ts';
import type { Timeline } from '../../../src/radio/timeline.ts';
import { kindIn } from '../../../src/wire/frame.ts';
import type { MemberFrames } from '../transport.ts';
import { formatAddress, type UdpAddress } from './address.ts';
import type { UdpSender, UdpSockets } from './sockets.ts';

/** Far below the shortest slot of any timing profile. */
const DEFER_MS = 2;

export interface Target extends UdpAddress {
  readonly member: MemberIndex;
  /** The member is being heard at this address. */
  readonly isActive: boolean;
}

interface Destination extends Target {
  readonly sender: UdpSender;
  /** How many of the queued frames it has been sent. */
  sent: number;
}

interface Recipients {
  /** The members that wait for the frame. */
  readonly first: readonly MemberIndex[];
  /** No other member gets it. */
  readonly isPrivate?: boolean;
}

interface FanOutOptions {
  readonly roster: Roster;
  readonly frames: MemberFrames | undefined;
  readonly timeline: Timeline;
  /** A frame was not sent to a member that is being heard, because its send buffer is full. */
  onOverflow(bytes: number): void;
}

export class UdpFanOut {
  private readonly sockets: UdpSockets;
  private readonly options: FanOutOptions;
  /** By address. */
  private destinations = new Map<string, Destination>();
  private queue: Uint8Array[] = [];
  private isFlushScheduled = false;

  constructor(sockets: UdpSockets, options: FanOutOptions) {
    this.sockets = sockets;
    this.options = options;
  }

  setTargets(targets: readonly Target[]): void {
    this.flush();
    const before = this.destinations;
    this.destinations = new Map();
    for (const target of targets) {
      const key = formatAddress(target);
      const same = this.destinations.get(key);
      // A silent member's old address may now belong to another member.
      if (same?.isActive) continue;
      const sender = (same ?? before.get(key))?.sender ?? this.sockets.sender(target);
      this.destinations.set(key, { ...target, sender, sent: 0 });
    }
    for (const [key, { sender }] of before) if (!this.destinations.has(key)) sender.close();
  }

  /** `guests` get the frame too. The frame must not be changed afterwards. */
  send(frame: Uint8Array, guests: readonly UdpAddress[]): void {
    const { first, isPrivate } = this.recipientsOf(frame) ?? {};
    if (!isPrivate) this.queue.push(frame);
    if (first === undefined) this.flush();
    else {
      for (const to of this.destinations.values()) {
        if (!first.includes(to.member)) continue;
        this.catchUp(to);
        if (isPrivate) this.transmit(frame, to);
      }
      if (!isPrivate) this.scheduleFlush();
    }
    this.sendToGuests(frame, guests);
  }

  /** Like `send`. Calls `onResult` with an error if every send fails, and null if one succeeds. */
  probe(frame: Uint8Array, guests: readonly UdpAddress[], onResult: (error: Error | null) => void) {
    this.flush();
    let remaining = this.destinations.size;
    for (const { sender } of this.destinations.values())
      sender.send(frame, (error) => {
        if (error) remaining -= 1;
        if (!error || remaining === 0) onResult(error);
      });
    this.sendToGuests(frame, guests);
  }

  flush(): void {
    if (this.queue.length === 0) return;
    for (const to of this.destinations.values()) {
      this.catchUp(to);
      to.sent = 0;
    }
    this.queue = [];
  }

  private catchUp(to: Destination): void {
    for (; to.sent < this.queue.length; to.sent += 1) this.transmit(this.queue[to.sent]!, to);
  }

  private transmit(frame: Uint8Array, to: Destination): void {
    if (!to.sender.send(frame) && to.isActive) this.options.onOverflow(frame.length);
  }

  private scheduleFlush(): void {
    if (this.isFlushScheduled) return;
    this.isFlushScheduled = true;
    const { timeline } = this.options;
    timeline.at(timeline.nowMs + DEFER_MS, () => {
      this.isFlushScheduled = false;
      this.flush();
    });
  }

  private sendToGuests(frame: Uint8Array, guests: readonly UdpAddress[]): void {
    for (const guest of guests)
      if (!this.destinations.has(formatAddress(guest))) this.sockets.send(frame, guest);
  }

  /** Null if all members get the frame immediately. */
  private recipientsOf(bytes: Uint8Array): Recipients | null {
    const { frames, roster } = this.options;
    const kind = kindIn(bytes);
    // A robot that has just passed the token asks again, and no member waits for that request.
    if (kind === 'request' && this.queue.length > 0) return { first: [] };
    if (kind !== 'token' && kind !== 'enter' && kind !== 'admit' && kind !== 'welcome') return null;
    const frame = frames?.open(bytes);
    if (typeof frame !== 'object') return null;
    const { message, source } = frame;
    switch (message.kind) {
      case 'token':
        return { first: [message.to] };
      case 'admit':
        return { first: [message.robot] };
      case 'enter': {
        const pad = roster.pads[message.pad];
        // Where robots accept too, they must answer as soon as the controller, which may be off.
        if (pad === undefined || robotsAccept(pad)) return null;
        return { first: [controllerOf(roster, message.pad)] };
      }
      case 'welcome': {
        const first = message.answers.map(({ to }) => to);
        // Peers pass on an answer to a duplicate identity (routing.ts).
        return first.includes(source) ? null : { first, isPrivate: true };
      }
      default:
        return null;
    }
  }
}
