import { expect, test } from 'vitest';
import type { Assembly } from '../../../src/roles/robot/assembly.ts';
import { RobotActor } from './stage.ts';

const turnOf = ({ member }: Assembly) => member.layers.pads[0]!.turn;

test.each<[string, (parts: Assembly) => unknown]>([
  ['the role and the protocol agree on the lease', (parts) => (turnOf(parts).entry = null)],
  ['an entry has its token, or is orphaned', (parts) => (turnOf(parts).token.held = null)],
  ['an entry serves a request', (parts) => turnOf(parts).requests.end()],
  ['each turn is recorded', ({ record }) => (record.start = null)],
  ['no body is on its way to a pad without a turn', ({ motion }) => motion.approach(1)],
])('a charging robot reports a violation of "%s"', (assumption, corrupt) => {
  const proceed = (robot: RobotActor) => robot.command('hold').stay(1000);
  proceed(RobotActor.charging());
  const robot = RobotActor.charging();
  corrupt((robot.role as unknown as { parts: Assembly }).parts);
  expect(() => proceed(robot)).toThrow(assumption);
});
