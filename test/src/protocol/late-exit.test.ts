/** An EXIT that comes late is about the entry that it names, not about what was asked since. */

import { expect, test } from 'vitest';
import type { Message } from '../../../src/protocol/message.ts';
import * as msg from './messages.ts';
import { Actor, fence, LAN } from './stage.ts';

const EXIT: Message = msg.exit(fence(5, 11));
const request = (n: number): Message => msg.request(5, n);
const PASS: Message = msg.token(fence(5, 14), {
  to: 1,
  released: fence(5, 13),
  lastServed: [2 ** 32 + 1, 0, 0],
});

test.each([
  ['in order', [EXIT, request(2)]],
  ['with the EXIT after the next REQUEST', [request(2), EXIT]],
])('r1 is served again, %s (L1)', (_, heard) => {
  // r1 was inside with (5,11), has left, and asks again. r3 passes the token to r2, who needs it not.
  const r2 = Actor.ready(1).hear(0, request(1));
  r2.hear(0, msg.enter(fence(5, 11)));
  for (const message of heard) r2.hear(0, message);
  r2.forget();
  r2.hear(2, PASS).hear(0, request(2));
  expect(r2.messages('token')).toMatchObject([{ to: 0, fence: fence(5, 15) }]);
});

test('a follower sees the pad as free again, although an ADMIT has arrived after its EXIT', () => {
  const entry = { pad: 0, fence: fence(5, 11), attempt: 1 };
  const r2 = Actor.ready(1).hear(0, msg.enter(fence(5, 11)));
  r2.hear(0, EXIT).hear(3, msg.admit(fence(5, 11)));
  expect(r2.pad().view.served).toBe(0);
  for (let ms = 0; ms <= LAN.leaseMs; ms += LAN.beatMs) {
    r2.wait(LAN.beatMs);
    r2.hear(2, { kind: 'beat', epoch: 5, idle: false, pads: [{ fence: entry.fence, holder: 0 }] });
  }
  expect(r2.pad().view.served).toBeNull();
});
