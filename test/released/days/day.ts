/** Runs a program for a day of virtual time, with the program protocol of any checkout since 0.3.0. */

import type { RobotOrder } from '../../../hardware/program/messages.ts';
import type { OwnRobot, OwnRobotPorts } from '../../../hardware/program/own-robot.ts';
import type { Outcome } from './outcome.ts';
import type { Program } from './programs.ts';
import { HOUR, MINUTE, Rover } from './rover.ts';
import { type Code, loadCode, Site } from './site.ts';

/** Carries the commands and reports between a rover and its member. */
function connect(code: Code, rover: Rover) {
  let body: OwnRobot;
  let lastLine = '';
  const obey = (command: RobotOrder): void => {
    rover.obey(command);
    lastLine = '';
  };
  const report = (): void => {
    const line = JSON.stringify(rover.report);
    if (line === lastLine) return;
    lastLine = line;
    const reading = code.readRobotLine(line);
    if (reading.issue) throw new Error(`${line}: ${reading.issue.what}`);
    body.hear(reading.values, reading.bad);
  };
  const open = (ports: OwnRobotPorts): OwnRobot => {
    body = new code.OwnRobot(ports, obey, 'the program is starting');
    report();
    return body;
  };
  return { rover, open, report };
}

function passSecond(site: Site, links: readonly ReturnType<typeof connect>[]): void {
  const endMs = site.nowMs + 1000;
  while (site.nowMs < endMs) {
    site.deliver();
    site.advance(endMs);
  }
  for (const { rover, report } of links) {
    rover.step(site.isPadOn);
    report();
  }
}

/** The outcome comes from the true state of the robots. Only the alarms are Roost's own. */
export async function runDay(checkout: string, program: Program): Promise<Outcome> {
  const code = await loadCode(checkout);
  const { rivalAt, seconds = 24 * HOUR } = program;
  const rover = new Rover(program);
  const rovers = [rover, ...(rivalAt ? [new Rover({ startsAt: rivalAt })] : [])];
  const links = rovers.map((each) => connect(code, each));
  const site = new Site(
    code,
    program,
    links.map(({ open }) => open),
  );
  let [worked, workedFirst, pulled, lowest] = [0, 0, 0, 100];
  while (rover.second < seconds) {
    passSecond(site, links);
    // A body sends `approach` only after a save, which is a promise.
    await null;
    if (rover.isWorking) worked += 1;
    if (rover.second <= HOUR / 2) workedFirst = worked;
    if (rover.isPlugged && rover.isMoving) pulled += 1;
    lowest = Math.min(lowest, rover.percent);
  }
  return {
    workMinutes: Math.round(worked / MINUTE),
    firstWorkMinutes: Math.round(workedFirst / MINUTE),
    dockings: rover.dockings,
    lowestPercent: Math.round(lowest),
    cableSeconds: pulled,
    alarms: [...site.alarms].sort(),
  };
}
