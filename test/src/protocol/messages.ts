/** Messages about the first pad, for r1 in its first boot, unless `more` says otherwise. */

import type { Fence } from '../../../src/protocol/fence.ts';
import type { Message, PadKnowledge, RefuseReason } from '../../../src/protocol/message.ts';
import { LAN_TIMING } from '../../../src/radio/timing.ts';

export type Of<Kind extends Message['kind']> = Extract<Message, { kind: Kind }>;
type More<Kind extends Message['kind']> = Partial<Of<Kind>>;

export function request(epoch: number, n = 1, more: More<'request'> = {}): Of<'request'> {
  return { kind: 'request', pad: 0, epoch, n, urgency: 0, ...more };
}

export function token(fence: Fence, more: More<'token'> = {}): Of<'token'> {
  const unused = { released: null, lastServed: [0, 0, 0], queue: [] };
  return { kind: 'token', pad: 0, to: 0, toBoot: 1, fence, ...unused, ...more };
}

export function hold(fence: Fence, asking: readonly number[] = []): Of<'hold'> {
  return { kind: 'hold', pad: 0, fence, asking };
}

export function enter(fence: Fence, attempt = 1, more: More<'enter'> = {}): Of<'enter'> {
  return { kind: 'enter', pad: 0, fence, attempt, released: null, ...more };
}

export function admit(fence: Fence, attempt = 1, more: More<'admit'> = {}): Of<'admit'> {
  return { kind: 'admit', pad: 0, robot: 0, fence, attempt, leaseMs: LAN_TIMING.leaseMs, ...more };
}

export function refuse(
  reason: RefuseReason,
  fence: Fence,
  highest: Fence,
  more: More<'refuse'> = {},
): Of<'refuse'> {
  return {
    kind: 'refuse',
    pad: 0,
    robot: 0,
    fence,
    attempt: 1,
    reason,
    highest,
    waitMs: 0,
    ...more,
  };
}

export function exit(fence: Fence): Of<'exit'> {
  return { kind: 'exit', pad: 0, fence };
}

/** What a voter reports that has never heard of a token. */
export const NO_TOKEN: PadKnowledge = {
  fence: { epoch: 0, counter: 0 },
  holder: null,
  holds: false,
  queue: [],
};

export function vote(epoch: number, candidate: number, pad = NO_TOKEN): Of<'vote'> {
  return { kind: 'vote', epoch, candidate, pads: [pad] };
}
