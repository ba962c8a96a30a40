/** A person takes a pad that robots guard: the leader does it, and the robot that is on the pad goes. */

import { describe, expect, it } from 'vitest';
import type { Member } from '../../../src/protocol/index.ts';
import { whyNotTakePad } from '../../../src/roles/member/orders.ts';
import * as msg from '../protocol/messages.ts';
import { Actor, fence, type StageOptions } from '../protocol/stage.ts';
import { LEAVE, RobotActor } from './stage.ts';

/** r2, where r1 is on p1 as far as it heard. */
function member(options: StageOptions = {}): Member {
  const actor = Actor.ready(1, { guard: 'robots', ...options });
  return actor.hear(0, msg.enter(fence(5, 2))).member;
}

function led(member: Member, by: number): Member {
  const { election } = member.layers;
  election.follower.leader = { member: by, epoch: 5 };
  election.phase = by === 1 ? 'leading' : 'follower';
  return member;
}

describe('a pad that robots guard', () => {
  it('can be released by the leader', () => {
    expect(whyNotTakePad(led(member(), 1), 0)).toBeNull();
  });

  it('cannot be released by a follower, which names the leader', () => {
    expect(whyNotTakePad(led(member(), 2), 0)).toMatchInlineSnapshot(
      `"r2 does not lead the zone; send the command to r3"`,
    );
    expect(whyNotTakePad(member(), 0)).toMatchInlineSnapshot(
      `"no robot leads now; try again when a leader has been elected"`,
    );
  });

  it('is not reported as free while a robot announces that it blocks it', () => {
    const blocked = Actor.ready(1, { guard: 'robots' }).hear(0, { kind: 'present', pads: [0] });
    expect(whyNotTakePad(led(blocked.member, 1), 0)).toMatch(/^r1 .* --moved r1$/);
  });

  it('cannot be released while it is free', () => {
    const free = Actor.ready(1, { guard: 'robots' }).member;
    expect(whyNotTakePad(led(free, 1), 0)).toMatchInlineSnapshot(`"p1 is already free"`);
  });
});

it('a robot cannot force the release of a pad with a controller', () => {
  const reason = whyNotTakePad(led(member({ guard: 'controller' }), 1), 0);
  expect(reason).toMatchInlineSnapshot(`"p1 has a pad controller; send the command to p1"`);
  const robot = RobotActor.charging();
  robot.step({ type: 'command', verb: 'release', ticket: 3, pad: 0 });
  // Its own turn goes on: it was asked about the pad, not about itself.
  expect(robot.take()).toEqual([`reply 3 ${reason}`]);
});

it('a robot whose lease is revoked undocks, and requests again', () => {
  const robot = RobotActor.charging();
  robot.hear(3, msg.refuse('released', fence(5, 11), fence(6, 0), { attempt: 0 }));
  expect(robot.take()).toEqual(['phase leaving 30', LEAVE]);
  robot.wait(100).body({ place: 'away' });
  expect(robot.take(/exit|phase/)).toEqual([
    'phase working 30',
    '* exit pad=0 fence=(5,11) reason=released',
    '> exit pad=0 fence=(5,11)',
    'phase requesting 30',
  ]);
});
