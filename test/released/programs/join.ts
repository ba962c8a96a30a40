/**
 * A robot or pad that uses the library as the manual of 0.7.0 shows: `join.ts ID`. It stands for
 * programs that users already have, so do not adapt it to later versions.
 *
 * It logs what the library does. While ID.stay exists, that robot's battery does not fill.
 */

import { appendFileSync, existsSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { joinSwarm, joinSwarmAsPad, type SwarmPad, type SwarmRobot, version } from 'roost';

const [id = ''] = process.argv.slice(2);
const options = { config: 'swarm.yaml', id, set: [], trace: null, logLevel: 'error' } as const;
const log = (line: string): void => appendFileSync('observed', `${line}\n`);

async function joinAsPad(): Promise<SwarmPad> {
  const pad = await joinSwarmAsPad(options);
  pad.onPower((power) => log(power.on ? `p1 on ${typeof power.forMs}` : 'p1 off'));
  pad.report({ contact: null, fault: null, alarm: null });
  return pad;
}

async function joinAsRobot(): Promise<SwarmRobot> {
  const robot = await joinSwarm({ ...options, getClear: () => log(`${id} getClear`) });
  robot.report({ battery: 20, charging: null, leaveMs: 1900, reachMs: { p1: 200 }, at: [1, 2] });
  try {
    robot.report({ place: 'nowhere' as 'away' });
  } catch (error) {
    log(`invalid report throws ${(error as Error).name}`);
  }
  robot.onTask((task) =>
    log(task.do === 'wait' ? `wait ${task.pad} ${typeof task.ahead}` : task.do),
  );
  robot.onTurn(async (turn) => {
    await sleep(200, null, { signal: turn.signal });
    turn.docked();
    log(`${id} docked ${turn.pad}`);
    await sleep(600);
    if (existsSync(`${id}.stay`)) appendFileSync(`${id}.stay`, 'stays\n');
    else robot.report({ battery: 95 });
    await turn.over;
    log(`${id} over`);
    setTimeout(() => robot.report({ battery: 20 }), 300).unref();
  });
  return robot;
}

log(`version ${typeof version}`);
const member = await (id === 'p1' ? joinAsPad() : joinAsRobot());
writeFileSync(`${id}.ended`, await member.ended);
