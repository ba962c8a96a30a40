/** A robot whose own program takes part in the swarm: install Roost's package, then run node join.ts */

import { joinSwarm } from 'roost';
import { backOff, battery, driveTo, stop } from './motors.ts';

const [config = 'swarm.yaml', id = 'r2'] = process.argv.slice(2);
const robot = await joinSwarm({ config, id, getClear: backOff });

const report = () => robot.report({ battery: battery(), leaveMs: 900 });
const reporting = setInterval(report, 200);
report();

robot.onStop(stop);
robot.onTurn(async (turn) => {
  await driveTo(turn.pad, { signal: turn.signal });
  turn.docked();
  await turn.over;
  await backOff();
});

process.once('SIGTERM', () => robot.close());
console.log(`it takes part no more: ${await robot.ended}`);
clearInterval(reporting);
