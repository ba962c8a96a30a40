/** The time from a `stop` command until the motors of a working Python program are off. */

import { setTimeout as sleep } from 'node:timers/promises';
import { PythonProgram } from '../integration/python/program.ts';
import { readJournal, STYLES } from '../integration/python/styles.ts';
import { until } from '../support/until.ts';
import { type Figure, figure } from './figures.ts';

const RUNS = 20;

export async function pythonStop(): Promise<Figure[]> {
  const figures: Figure[] = [];
  for (const { name, program } of STYLES) {
    const robot = new PythonProgram({ onTestFinished() {} }, '').start(program);
    const times = await measure(robot).finally(() => robot.dispose());
    figures.push(figure(`${name}: motors off after stop`, 'ms', times));
  }
  return figures;
}

async function measure(robot: PythonProgram): Promise<number[]> {
  const last = () => readJournal(robot.folder, 'data').at(-1);
  const times: number[] = [];
  for (let run = 0; run < RUNS; run += 1) {
    robot.send('work');
    await until('the robot works', () => last()?.motion === 'roam');
    // Each run meets the program's loops in another phase.
    await sleep(100 + 37 * run);
    const sentAtMs = Number(process.hrtime.bigint()) / 1e6;
    robot.send('stop');
    await robot.shows({ roostWorking: false });
    await until('the motors are off', () => last()?.motion === 'halt');
    times.push(last()!.atMs - sentAtMs);
  }
  return times;
}
