import { expect, it } from 'vitest';
import type { Enter, Roster } from '../../../src/protocol/index.ts';
import { Robot } from '../../../src/roles/robot/robot.ts';
import * as msg from '../protocol/messages.ts';
import { fence, LAN, rosterOf, settled } from '../protocol/stage.ts';
import { AWAY, RoleActor, UNDOCK_MS } from './stage.ts';

const [PAD, CORRIDOR] = [0, 1];
const CONTROLLER = 3;
const ROSTER: Roster = {
  robots: rosterOf({}).robots,
  pads: [
    { id: 'p1', guard: 'controller', through: ['w1'] },
    { id: 'w1', guard: 'robots', corridor: true },
  ],
};

/** Drives to the pad for one lease. The pad renews its lease throughout. Returns the body's commands. */
function approach(corridor: 'renews' | 'falls silent'): string[] {
  const config = { roster: ROSTER, timing: LAN, self: 0, maxOvertakes: 4, undockMs: UNDOCK_MS };
  const report = { ...AWAY, batteryPercent: 30 };
  const charging = { requestBelow: 35, chargeTo: 90, criticalBelow: 10 };
  const robot = new RoleActor(new Robot(config, settled(ROSTER), 42, charging, report), true);
  const commands: string[] = [];
  const answer = (pads: readonly number[]) => {
    for (const output of robot.outputs.splice(0)) {
      if (output.do === 'body') commands.push(output.command.do);
      if (
        output.do === 'send' &&
        output.message.kind === 'enter' &&
        pads.includes(output.message.pad)
      )
        admit(output.message);
    }
  };
  const admit = ({ pad, fence: asked, attempt }: Enter) => {
    for (const acceptor of pad === PAD ? [CONTROLLER] : [1, 2])
      robot.hear(acceptor, msg.admit(asked, attempt, { pad }));
  };
  for (const pad of [PAD, CORRIDOR]) {
    robot.hear(1, msg.token(fence(5, 10), { pad }));
    answer([pad]);
  }
  answer([]);
  robot.step({ type: 'body', report: { ...report, place: 'approaching' } });
  for (let passedMs = 0; passedMs < LAN.leaseMs; passedMs += 10) {
    robot.wait(10);
    answer(corridor === 'renews' ? [PAD, CORRIDOR] : [PAD]);
  }
  return commands.slice(commands.indexOf('approach'));
}

it('a robot turns back when the lease of its corridor ends, though it still has the pad', () => {
  expect(approach('renews')).toEqual(['approach']);
  expect(approach('falls silent')).toEqual(['approach', 'leave']);
});
