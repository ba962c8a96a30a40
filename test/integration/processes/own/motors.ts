/** The robot of examples/rover.ts in the world of world.py. Its board stops the motors when this process does not go on. */

import { appendFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const { WORLD = '', ROBOT = '' } = process.env;
const PAD = join(WORLD, 'pad');
writeFileSync(join(WORLD, `${ROBOT}.pid`), String(process.pid));
const STEPS = 25;
/** Steps before the end of the way from which on it touches nothing. */
const CLEAR = 5;
const STEP_MS = 20;
/** After so long without a word of this process its board has stopped the motors. */
const STOPS_MS = 500;
/** The battery takes one step after each docking or departure, as in stepped-robot.ts. */
const BATTERY = { low: 30, full: 90, stepMs: 500 };
let charge = BATTERY.low;
let wasDocked = false;
let motors = new AbortController();
let sinceMs = performance.now();

export async function driveTo(_pad: string, options: { signal: AbortSignal }): Promise<void> {
  for (let step = 0; step < STEPS;) {
    const atMs = performance.now();
    await sleep(STEP_MS, undefined, options);
    if (performance.now() - atMs < STOPS_MS) step += 1;
  }
  try {
    writeFileSync(PAD, ROBOT, { flag: 'wx' });
  } catch {
    appendFileSync(join(WORLD, 'crashes'), `${ROBOT} drives into ${whoStands()}\n`);
  }
}

export async function backOff(): Promise<void> {
  const { signal } = motors;
  await sleep((STEPS - CLEAR) * STEP_MS, undefined, { signal });
  if (whoStands() === ROBOT) rmSync(PAD);
  await sleep(CLEAR * STEP_MS, undefined, { signal });
}

export function stop(): void {
  motors.abort();
  motors = new AbortController();
}

export function battery(): number {
  const nowMs = performance.now();
  const isDocked = whoStands() === ROBOT;
  if (isDocked !== wasDocked) sinceMs = nowMs;
  wasDocked = isDocked;
  if (nowMs - sinceMs >= BATTERY.stepMs) charge = isDocked ? BATTERY.full : BATTERY.low;
  return charge;
}

function whoStands(): string | null {
  try {
    return readFileSync(PAD, 'utf8');
  } catch {
    return null;
  }
}
