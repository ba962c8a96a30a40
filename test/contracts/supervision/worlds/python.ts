/** The Python module between the real adapter and a chassis. Each of its functions also prints. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import type { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { onTestFinished } from 'vitest';
import type { RobotOrder } from '../../../../hardware/program/messages.ts';
import type { Sloppiness } from '../../moves.ts';
import type { Defects, OpenWorld, WorldOptions } from '../world.ts';
import type { Chassis } from './chassis.ts';
import { openSocketWorld } from './program.ts';

/** What goes wrong in each function. A call that hangs never recovers, but the next call may. */
export type Mishaps = Readonly<Record<string, 'raises' | 'hangs'>>;

interface Reply {
  readonly report: object | null;
  readonly actions: readonly [name: string, argument: string][];
  readonly ready: number | null;
}

/** Just over the module's polling interval. Without news, the chassis ticks only every second. */
const FOLLOW_UP_MS = 101;

export function pythonWorld(
  mishapsOf: (defects: Defects) => Mishaps = () => ({}),
  sloppiness: Sloppiness = { calls: [] },
): OpenWorld {
  return async (options) => {
    let program: PythonProgram;
    const world = await openSocketWorld(options, (chassis, socket) => {
      program = new PythonProgram(chassis, socket, options, mishapsOf, sloppiness);
      return program.tick();
    });
    return { ...world, program: { ...world.program!, ready: () => program.ready } };
  };
}

class PythonProgram {
  ready: number | undefined;
  private readonly exchange: ReturnType<typeof startLockstep>;
  private readonly chassis: Chassis;
  private readonly socket: Socket;
  private readonly options: WorldOptions;
  private readonly mishapsOf: (defects: Defects) => Mishaps;
  private readonly sloppiness: Sloppiness;
  private readonly commands: RobotOrder[] = [];
  private lastReport = '';
  private lastState = '';
  private isDue = false;

  constructor(
    chassis: Chassis,
    socket: Socket,
    options: WorldOptions,
    mishapsOf: (defects: Defects) => Mishaps,
    sloppiness: Sloppiness,
  ) {
    this.sloppiness = sloppiness;
    this.exchange = startLockstep([
      ...(sloppiness.makeWay ? ['make-way'] : []),
      ...('inLane' in sloppiness ? ['in-lane'] : []),
    ]);
    this.chassis = chassis;
    this.socket = socket;
    this.options = options;
    this.mishapsOf = mishapsOf;
    chassis.onChange = () => this.requestTick();
    socket.on('error', () => {});
    createInterface({ input: socket })
      .on('error', () => {})
      .on('line', (line) => {
        const command: RobotOrder = JSON.parse(line);
        if (command.do === 'report') this.lastReport = '';
        this.commands.push(command);
        this.requestTick();
      });
    const { flush } = options.time;
    options.time.flush = () => flush().then(() => (this.isDue ? this.tick() : undefined));
  }

  async tick(): Promise<void> {
    const { chassis, socket } = this;
    const { time, pads } = this.options;
    this.isDue = false;
    const state = { ...this.sense(), commands: this.commands.splice(0) };
    if (JSON.stringify(state) !== this.lastState)
      time.after(FOLLOW_UP_MS, () => this.requestTick());
    this.lastState = JSON.stringify(state);
    const { report, actions, ready } = await this.exchange({ ...state, nowMs: time.nowMs() });
    this.ready = ready ?? undefined;
    const { brush } = this.sloppiness;
    for (const [name, argument] of actions) {
      if (brush && (name === 'work' || name === 'stop')) brush.isOn = name === 'work';
      if (name.endsWith('dock')) this.sloppiness.calls.push(name);
      if (name === 'futile') this.sloppiness.calls.push(argument);
      else if (name === 'dock') chassis.approach(pads.indexOf(argument));
      else if (name === 'undock') chassis.leave();
      else if (name === 'work') chassis.setTask({ do: 'work' });
      else chassis.stop();
    }
    const line = JSON.stringify(report);
    if (report === null || line === this.lastReport || !socket.writable) return;
    this.lastReport = line;
    socket.write(`${line}\n`);
    time.requestFlush();
  }

  private requestTick(): void {
    this.isDue = true;
    this.options.time.requestFlush();
  }

  private sense() {
    const { chassis } = this;
    const { defects } = chassis;
    const { place, battery, charging, pad, ...status } = chassis.values();
    const { dock, undock, makeWay, at, contacts = place === 'docked' } = this.sloppiness;
    const { inLane = chassis.place !== 'away' } = this.sloppiness;
    const readings = {
      battery,
      status: { ...status, ...(at && { at }), ...(this.sloppiness.cable && { roostCable: true }) },
      docked: contacts,
      docked_at: pad,
      in_lane: inLane,
      charging: defects.hasBadField ? 'perhaps' : charging,
    };
    const mishaps = {
      ...(defects.isGaugeSilent && { battery: 'hangs' }),
      ...this.mishapsOf(defects),
    };
    return {
      readings,
      mishaps,
      futile: { dock, undock, makeWay },
      place: chassis.place,
      isDriving: chassis.truth().isDriving,
    };
  }
}

function startLockstep(options: string[]): (tick: object) => Promise<Reply> {
  const folder = mkdtempSync(join(tmpdir(), 'roost-'));
  const child = spawn('python3', [join(import.meta.dirname, 'lockstep.py'), folder, ...options], {
    env: { ...process.env, PYTHONPATH: join(import.meta.dirname, '../../../../python/src') },
  });
  const closed = once(child, 'close');
  let log = '';
  child.stderr.on('data', (chunk) => {
    log = `${log}${chunk}`.slice(-2000);
  });
  onTestFinished(async () => {
    child.kill();
    await closed;
    rmSync(folder, { recursive: true, force: true });
  });
  const replies = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  return async (tick) => {
    child.stdin.write(`${JSON.stringify(tick)}\n`);
    const { value, done } = await replies.next();
    if (done) throw new Error(`lockstep.py has exited: ${await closed}\n${log}`);
    return JSON.parse(value);
  };
}
