/** The robot's program, which Roost starts and restarts. Your code belongs in motors.ts. */

// First, so that whatever motors.ts prints goes to the log.
import { runRobot } from 'roost';
import * as motors from './motors.ts';

const robot = await runRobot(motors);
await robot.ended;
process.exit(); // An open port would keep the program running.
