/**
 * Connects a program that calls `joinSwarm` to a running `roost bench`, instead of the swarm.
 *
 * The bench speaks the line protocol of hardware/program. This file translates its commands for the
 * same `OwnRobot` and `Robot` that a member uses, so the program's handlers run as in a swarm.
 */

import { existsSync, readFileSync, readlinkSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { RobotFields, RobotOrder } from '../../hardware/program/messages.ts';
import { commandOf } from '../../hardware/program/messages.ts';
import { OwnRobot, type OwnRobotPorts, type PadMemory } from '../../hardware/program/own-robot.ts';
import { parseRobotReport } from '../../hardware/program/read-report.ts';
import { ownRobotPorts } from '../body/context.ts';
import { findMember } from '../config/find-member.ts';
import type { SwarmConfig } from '../config/swarm-config.ts';
import { monotonicClock } from '../platform/clock.ts';
import type { JoinEnd } from './member.ts';
import { readReport } from './reports.ts';
import type { DrivenRobot, Robot, Turn } from './robot.ts';

/** Starts an `alarm` that describes a misuse of the library, which the bench cannot see itself. */
export const BENCH_MISTAKE = 'mistake: ';

export const NO_TURN_HANDLER =
  'the program has no turn handler; call robot.onTurn(async (turn) => ...)';
export const NO_STOP_HANDLER =
  'the program has no stop handler, so the robot keeps driving when it must park; call robot.onStop(...) and switch the motors off there';
export const LEAVES_EARLY =
  'the turn handler does not wait for the end of its turn, so the robot never charges; await turn.over before leaving the pad';

/** The symbolic link to the bench's socket. It exists only while the bench is running. */
export function benchLink({ state }: Pick<SwarmConfig, 'state'>, id: string): string {
  return join(state, `${id}.bench`);
}

/** Resolves with null unless `roost bench` is running for this robot. */
export async function joinBench(
  robot: Robot,
  config: SwarmConfig,
  id: string,
): Promise<DrivenRobot | null> {
  const bench = await connectToBench(benchLink(config, id));
  if (bench === null) return null;
  const context = {
    config,
    self: findMember(config, id, 'robot'),
    clock: monotonicClock(),
    memory: padMemory(benchMemory(bench.path)),
    onNotice() {},
  };
  return new BenchSession(
    robot,
    bench.socket,
    ownRobotPorts(context, () => {}),
  ).swarmRobot();
}

async function connectToBench(link: string): Promise<{ socket: Socket; path: string } | null> {
  let path: string;
  try {
    path = readlinkSync(link);
  } catch {
    return null;
  }
  return await new Promise((resolve) => {
    const socket = connect(path, () => resolve({ socket, path }));
    // A bench that was killed leaves its link behind. Later errors are followed by `close`.
    socket.on('error', () => resolve(null));
  });
}

/** Where the program remembers whether it is at a pad. Only the bench writes the member's own file. */
export function benchMemory(socket: string): string {
  return `${socket}.pad`;
}

function padMemory(path: string): PadMemory {
  return {
    remembered: existsSync(path) ? readFileSync(path) : null,
    store: { save: (bytes) => writeFile(path, bytes) },
  };
}

class BenchSession {
  private readonly robot: Robot;
  private readonly socket: Socket;
  private readonly pads: readonly string[];
  private readonly body: OwnRobot;
  /** As the program reported it. The body rounds it, which would hide a fraction. */
  private battery: number | null = null;
  /** The robot has docked after its turn was aborted, which the library does not report. */
  private hasDockedLate = false;
  private isOpen = false;
  private hasTurnHandler = false;
  private hasStopHandler = false;
  /** The program has reported `activity` or `need`. Until then, the bench does not show them. */
  private usesJobKeys = false;
  /** The reported keys that start with `roost`, which the bench gets unchanged. */
  private markers: RobotFields = {};

  constructor(robot: Robot, socket: Socket, ports: OwnRobotPorts) {
    this.robot = robot;
    this.socket = socket;
    this.pads = ports.pads;
    const own = { ...ports, crossingMs: 0, onReport: () => this.report() };
    this.body = robot.createBody(
      (say) => new OwnRobot(own, say, 'the program has not called report() yet'),
    );
    // A program reports its contacts right after it has joined, and they outrank the saved place.
    setImmediate(() => {
      this.isOpen = true;
      createInterface({ input: socket })
        .on('line', (line) => this.obey(JSON.parse(line)))
        .on('error', () => {});
    });
  }

  swarmRobot(): DrivenRobot {
    const { socket, body } = this;
    const ended = new Promise<JoinEnd>((resolve) => {
      socket.once('close', () => {
        body.command({ do: 'stop' });
        void body.close();
        resolve('closed');
      });
    });
    const close = async (): Promise<void> => {
      socket.destroy();
      await ended;
    };
    const joined = this.robot.joined({ ended, close });
    return {
      ...joined,
      report: (values) => {
        if (values.battery !== undefined) this.battery = values.battery;
        const reading = readReport(parseRobotReport, values);
        for (const { what, fix } of reading.ignored) this.reportMistake(`${what}; ${fix}`);
        const markers = Object.entries(reading.values).filter(([key]) => key.startsWith('roost'));
        this.markers = { ...this.markers, ...Object.fromEntries(markers) };
        joined.report(values);
        if (markers.length > 0) this.report();
      },
      onTurn: (take) => {
        this.hasTurnHandler = true;
        joined.onTurn((turn) => this.observe(take, turn));
      },
      onStop: (halt) => {
        this.hasStopHandler = true;
        joined.onStop(halt);
      },
    };
  }

  private async observe(take: (turn: Turn) => unknown, turn: Turn): Promise<void> {
    let hasDocked = false;
    let hasReadOver = false;
    const observed: Turn = {
      pad: turn.pad,
      signal: turn.signal,
      get over() {
        hasReadOver = true;
        return turn.over;
      },
      docked: () => {
        hasDocked = true;
        this.hasDockedLate = turn.signal.aborted;
        turn.docked();
        this.report();
      },
    };
    try {
      await take(observed);
    } finally {
      if (hasDocked && !hasReadOver && !turn.signal.aborted) this.reportMistake(LEAVES_EARLY);
    }
  }

  private obey(order: RobotOrder): void {
    if (order.do === 'stop' && !this.hasStopHandler) this.reportMistake(NO_STOP_HANDLER);
    if (order.do !== 'report') this.body.command(commandOf(order, this.pads));
    this.report();
  }

  private report(): void {
    if (!this.isOpen) return;
    const report = this.body.report();
    const { place, batteryPercent, charging, fault, alarm, leaveMs = null } = report;
    const { activity = null, needPercent: need = null } = report;
    this.usesJobKeys ||= activity !== null || need !== null;
    if (place === 'away') this.hasDockedLate = false;
    const isFraction = typeof this.battery === 'number' && this.battery > 0 && this.battery < 1;
    this.write({
      place: this.hasDockedLate ? 'docked' : place,
      battery: isFraction ? this.battery : batteryPercent,
      fault: place === 'approaching' && !this.hasTurnHandler ? NO_TURN_HANDLER : fault,
      charging,
      alarm,
      leaveMs,
      ...(this.usesJobKeys && { activity, need }),
      ...(report.way && { roostWay: report.way }),
      ...this.markers,
    });
  }

  private reportMistake(text: string): void {
    this.write({ alarm: `${BENCH_MISTAKE}${text}` });
  }

  private write(fields: RobotFields): void {
    if (this.socket.writable) this.socket.write(`${JSON.stringify(fields)}\n`);
  }
}
