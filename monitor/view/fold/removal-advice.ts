/** The advice for a running robot that keeps a pad closed, which gives its alarm a button. */

import { advise, type Fix, roost } from '../../../src/protocol/fix.ts';
import { isDown, type PadFacts, type RobotFacts } from './facts.ts';
import type { ZoneAnalysis } from './zone-analysis.ts';

/** The pad to tell that the robot was moved. Any pad passes that on to a running robot. */
export function padToTell(robot: RobotFacts, zone: ZoneAnalysis): PadFacts | undefined {
  const blocked = zone.blockedBy(robot);
  const pads = blocked.length > 0 ? blocked : zone.padsOf(robot);
  const running = pads.filter((pad) => !isDown(pad));
  const mayHold = ({ occupant }: PadFacts): boolean => (occupant?.robot ?? robot.id) === robot.id;
  return running.find(mayHold) ?? running[0] ?? pads[0];
}

/** Empty if the robot is away from the pads. */
export function removalAdvice(robot: RobotFacts, zone: ZoneAnalysis): Fix {
  const isAway = (robot.place ?? 'away') === 'away' && zone.blockedBy(robot).length === 0;
  const pad = isAway ? undefined : padToTell(robot, zone);
  if (!pad) return '';
  const release = roost('release', pad.id, robot.id);
  return advise` To free the pad, you can also move ${robot.id} out of the way and run ${release}.`;
}
