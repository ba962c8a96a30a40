/**
 * A robot that joins the swarm through Roost's library. `roost up`, `roost bench` and a flashed
 * board start this program, and pass it the swarm file and the robot's id.
 */

import { runRobot } from 'roost';
import * as motors from './motors.ts';

const robot = await runRobot(motors);
console.log(`left the swarm: ${await robot.ended}`);
process.exit(); // An open port would keep the program running.
