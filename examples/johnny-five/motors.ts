/**
 * A rover with an Arduino that follows a tape to its dock, and reverses along it to rest. The tape
 * forks, with one branch for each of two robots. docs/start/rover.md shows the wiring and the layout.
 *
 * The rover always faces the dock, so it can continue from any point of the tape after a restart.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import five from 'johnny-five';
import { type Motion, openBoard, percentOfVolts } from 'roost';

/** Unlike ttyACM0, this name survives a replug. For a clone, look it up with: ls /dev/serial/by-id */
const PORT = '/dev/serial/by-id/usb-Arduino*';
/** The side of each robot's branch, as seen by a robot that faces the dock: 1 is left, -1 is right. */
const SIDES: Record<string, number> = { r1: 1, r2: -1 };
/** Motor power from 0 to 255: for driving, and the most that steering adds to a wheel. */
const POWER = { drive: 90, steer: 35 };
/** What a tape sensor reads over the floor and over the tape. Measure both. */
const TAPE = { floor: 100, dark: 900 };
/** What a distance sensor reads where the rover must stand, and where it starts to slow down. */
const OBSTACLE_CM = { stop: 7, slow: 20 };
const BATTERY = { chemistry: 'li-ion', cells: 2, divider: 3 } as const;
const STEP_MS = 20;

const side = SIDES[process.env.ROOST_ID ?? ''] ?? 0;
if (side === 0) throw new Error(`${process.env.ROOST_ID} has no branch of the tape; see SIDES`);

// The Arduino stops the motors by itself if this program dies or hangs.
const board = await openBoard(five, { port: PORT });
board.samplingInterval(STEP_MS);
const left = new five.Motor({ pins: { pwm: 5, dir: 4 } });
const right = new five.Motor({ pins: { pwm: 6, dir: 7 } });
const contacts = new five.Switch(8);
const restingStrip = new five.Sensor({ pin: 9, type: 'digital' });
const gauge = new five.Sensor('A0');
const front = { direction: 'forward' as const, tape: new five.Sensor('A1'), cm: 0 };
const rear = { direction: 'reverse' as const, tape: new five.Sensor('A2'), cm: 0 };
for (const [end, pin] of [[front, 'A3'] as const, [rear, 'A4'] as const]) {
  new five.Proximity({ controller: 'GP2Y0A41SK0F', pin }).on('data', ({ cm }) => {
    // johnny-five computes a negative distance when nothing is in range.
    end.cm = cm < 0 ? Number.POSITIVE_INFINITY : cm;
  });
}
// Roost trusts the first readings, so all sensors must have reported.
await new Promise((resolve) => gauge.on('data', resolve));
await sleep(200);

export async function driveTo(_pad: string, { signal }: Motion): Promise<boolean> {
  return follow(front, isDocked, signal);
}

/** The resting strip begins where the other robot can pass. */
export async function backOff({ signal }: Motion): Promise<boolean> {
  return follow(rear, isOnStrip, signal);
}

export function makeWay(_pad: string, motion: Motion): Promise<boolean> {
  return backOff(motion);
}

/** Patrols the resting strip. Your own job must also end on the tape, facing the dock. */
export async function work({ signal }: Motion): Promise<void> {
  const patrol = async (end: End, isDone: () => boolean): Promise<void> => {
    if (!(await follow(end, isDone, signal))) throw new Error('the rover is blocked, or lost');
  };
  await patrol(front, () => !isOnStrip());
  await patrol(rear, isOnStrip);
  const turnAtMs = performance.now() + 1000;
  await patrol(rear, () => performance.now() > turnAtMs);
}

export function stop(): void {
  left.stop();
  right.stop();
}

export function isDocked(): boolean {
  return contacts.isClosed;
}

/** Between the dock and the strip, the rover cannot know. */
export function isInLane(): boolean | null {
  return isDocked() || (isOnStrip() ? false : null);
}

export function battery(): number | null {
  const volts = (gauge.value / 1023) * 5 * BATTERY.divider;
  return percentOfVolts(volts, BATTERY.chemistry, BATTERY.cells);
}

function isOnStrip(): boolean {
  return restingStrip.value === 1;
}

type End = typeof front | typeof rear;

/** Follows the tape's edge with this end first. Returns false if the rover is blocked, lost or stuck. */
async function follow(end: End, isDone: () => boolean, signal: AbortSignal): Promise<boolean> {
  const beganAtMs = performance.now();
  let [freeAtMs, onEdgeAtMs] = [beganAtMs, beganAtMs];
  for (const motor of [left, right]) motor[end.direction](0);
  try {
    while (!isDone()) {
      const nowMs = performance.now();
      // From -1 beside the tape to 1 on it.
      const error = 2 * share(end.tape.value, TAPE.floor, TAPE.dark) - 1;
      const room = share(end.cm, OBSTACLE_CM.stop, OBSTACLE_CM.slow);
      if (room > 0) freeAtMs = nowMs;
      if (room === 0 || Math.abs(error) < 0.9) onEdgeAtMs = nowMs;
      if (nowMs > Math.min(freeAtMs + 5000, onEdgeAtMs + 1500, beganAtMs + 20_000)) return false;
      const speed = POWER.drive * Math.max(0.4, room) * (1 - 0.5 * Math.abs(error));
      const turn = POWER.steer * side * error;
      left.start(room === 0 ? 0 : Math.round(Math.max(0, speed - turn)));
      right.start(room === 0 ? 0 : Math.round(Math.max(0, speed + turn)));
      await sleep(STEP_MS, undefined, { signal });
    }
    return true;
  } finally {
    stop();
  }
}

/** Where the value lies between the two others, from 0 to 1. */
function share(value: number, from: number, to: number): number {
  return Math.min(1, Math.max(0, (value - from) / (to - from)));
}
