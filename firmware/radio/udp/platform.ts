/** What a UDP link takes from its member and its machine. */

import type { MemberIndex } from '../../../src/protocol/index.ts';
import type { DropReason, Frame } from '../../../src/wire/frame.ts';
import type { ServiceFrame } from '../../../src/wire/service-frames.ts';
import type { LookUpHosts } from './lookup.ts';
import type { UdpSocketOptions, UdpSockets } from './sockets.ts';

/** A member's keys and replay guard, with which a link verifies where its peers are. */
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
