/**
 * A robot that joins the swarm through Roost's library. `roost up`, `roost bench` and a flashed
 * board start this program, and pass it the swarm file and the robot's id.
 */

import { joinSwarm } from 'roost';
import { backOff, battery, driveTo, stop } from './motors.ts';

const robot = await joinSwarm({ getClear: backOff });

const report = () => robot.report({ battery: battery(), leaveMs: 900 });
const reporting = setInterval(report, 200);
report();

robot.onStop(stop);
robot.onTurn(async (turn) => {
  await driveTo(turn.pad, { signal: turn.signal }); // Aborted if the turn is lost on the way.
  turn.docked();
  await turn.over;
  await backOff();
}); // Returning tells Roost that the robot is clear of the pad.

process.once('SIGTERM', () => robot.close()); // Leaves the pad first.
console.log(`left the swarm: ${await robot.ended}`);
clearInterval(reporting);
stop();
