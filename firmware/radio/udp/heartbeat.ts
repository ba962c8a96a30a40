/**
 * The heartbeat of a UDP link: a REPORT frame with a number that no telemetry report reaches.
 *
 * It also names one peer and the address at which the sender hears it. Two members that have both
 * moved know only each other's old addresses, and need such an introduction.
 */

import type { MemberIndex } from '../../../src/protocol/index.ts';
import type { Content } from '../../../src/wire/codec.ts';
import { MAX_SEQUENCE } from '../../../src/wire/frame.ts';
import type { Report } from '../../../src/wire/service-frames.ts';
import { formatAddress, literalIp, parseUdpAddress, type UdpAddress } from './address.ts';

const NUMBER = MAX_SEQUENCE + 1;

export interface Introduction {
  readonly member: MemberIndex;
  readonly address: UdpAddress;
}

/** The body is empty, or a member's index followed by its address as text. */
export function heartbeatOf(peer: Introduction | undefined): Report {
  const body = peer ? [peer.member, ...Buffer.from(formatAddress(peer.address))] : [];
  return { kind: 'report', number: NUMBER, part: 0, parts: 1, bytes: Uint8Array.from(body) };
}

export function isHeartbeat(message: Content): message is Report {
  return message.kind === 'report' && message.number === NUMBER;
}

export function introductionIn({ bytes }: Report): Introduction | null {
  const address = parseUdpAddress(Buffer.from(bytes.subarray(1)).toString());
  if (!('host' in address) || literalIp(address.host) !== address.host) return null;
  return { member: bytes[0]!, address };
}
