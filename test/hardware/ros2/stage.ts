/** A Nav2 robot in a time that is moved by hand, and the body that drives it. */

import { onTestFinished } from 'vitest';
import type { Ros2Board } from '../../../hardware/ros2/board.ts';
import { openRos2Body } from '../../../hardware/ros2/ros2-body.ts';
import type { Socket } from '../../../hardware/ros2/rosbridge.ts';
import type { BodyReport, DockState } from '../../../src/roles/body.ts';
import type { BodyUnderTest } from '../../contracts/body.ts';
import { FakeClock } from '../../support/clock.ts';
import { Nav2Robot, type Nav2RobotOptions } from './nav2-robot.ts';
import { TurtleBot4 } from './turtlebot4.ts';

export interface StageOptions extends Partial<Omit<Nav2RobotOptions, 'clock' | 'makeTimer'>> {
  readonly pads?: readonly string[];
  readonly chargingPads?: readonly string[];
  readonly usablePads?: readonly string[];
  readonly Robot?: typeof Nav2Robot;
  readonly board?: Partial<Ros2Board>;
  /** What Roost has saved in an earlier life. */
  readonly offDock?: 'cable' | 'onboard';
  readonly remembered?: Uint8Array | null;
  /** Saving never completes. */
  readonly isDiskStuck?: boolean;
  /** Before Roost comes. */
  readonly prepare?: (robot: Nav2Robot) => void;
  /** An earlier stage whose robot and time continue, as after a restart of Roost. */
  readonly after?: Stage;
}

export interface Stage extends BodyUnderTest {
  readonly robot: Nav2Robot;
  readonly time: FakeClock;
  /** What was saved, each time. */
  readonly saved: number[];
  /** Where it said that it is. */
  readonly spots: (readonly [number, number])[];
  readonly notices: string[];
  /** Roost dies: its connections close, and it cancels nothing. */
  kill(): Promise<void>;
}

export const BOARD: Ros2Board = {
  url: 'ws://localhost:9090',
  namespace: '',
  battery: 'battery_state',
  docks: {},
  backwards: false,
  leaveMs: 20_000,
};

export const DOCK_POSE = { x: 4, y: -1, yaw: 0 };

/** One dock with a known pose, and otherwise the default settings. */
const ONE_DOCK = {
  usablePads: ['p1'],
  board: { dockPoses: { p1: DOCK_POSE }, detectDocking: undefined },
};

export const MODELS = {
  Jazzy: ONE_DOCK,
  Humble: { ...ONE_DOCK, distro: 'humble', rosbridge: '2.0.8' },
  'TurtleBot 4 on Jazzy': { ...ONE_DOCK, Robot: TurtleBot4 },
  'TurtleBot 4 on Humble': { ...ONE_DOCK, Robot: TurtleBot4, distro: 'humble', rosbridge: '2.0.8' },
} as const satisfies Record<string, StageOptions>;

export async function robotOnStage({
  board,
  remembered = Uint8Array.of(0),
  prepare,
  after,
  isDiskStuck,
  pads = ['p1', 'p2'],
  chargingPads = pads,
  usablePads = pads,
  offDock,
  Robot = Nav2Robot,
  ...of
}: StageOptions = {}): Promise<Stage> {
  const time = after?.time ?? FakeClock.withoutIo();
  const { makeTimer } = time;
  const robot = after?.robot ?? new Robot({ clock: time, makeTimer, batteryPercent: 50, ...of });
  prepare?.(robot);
  const reports: BodyReport[] = [];
  const saved: number[] = [];
  const spots: (readonly [number, number])[] = [];
  const notices: string[] = [];
  const sockets: Socket[] = [];
  const opened = openRos2Body(
    { ...BOARD, detectDocking: true, ...board },
    {
      clock: time,
      makeTimer,
      onReport: (report) => reports.push(report),
      onSpot: (spot) => spots.push(spot),
      onNotice: (text) => notices.push(text),
      pads,
      chargingPads,
      usablePads,
      offDock,
      memory: {
        remembered,
        store: {
          async save(bytes) {
            if (isDiskStuck) await new Promise(() => {});
            saved.push(bytes[0]!);
          },
        },
      },
      openSocket(url, listener) {
        sockets.push(robot.openSocket(url, listener));
        return sockets.at(-1)!;
      },
    },
  );
  const body = await time.opened(opened);
  return {
    body,
    robot,
    time,
    reports,
    saved,
    spots,
    notices,
    nowMs: () => time.nowMs(),
    pass: (ms) => time.pass(ms),
    until: (what, condition) => time.until(what, condition),
    motors: () => robot.motors,
    async kill() {
      // The sockets close first, so nothing that the body sends while it closes arrives.
      for (const socket of sockets) socket.close();
      await Promise.all([body.close(), time.flush()]);
    },
    async end() {
      robot.end();
      if (time.pending !== 0) throw new Error('alarms are left');
    },
  };
}

/** A stage that is closed when the test ends. */
export async function openStage(options: StageOptions = {}): Promise<Stage> {
  const stage = await robotOnStage(options);
  onTestFinished(async () => {
    await Promise.all([stage.body.close(), stage.pass(1000)]);
    if (options.after === undefined) await stage.end();
  });
  return stage;
}

/** Its robot has docked at the first pad. */
export async function openDocked(options: StageOptions = {}): Promise<Stage> {
  const stage = await openStage(options);
  await dock(stage);
  return stage;
}

/** Gives a command, for the first pad, and lets time pass. */
export function drive(
  stage: Stage,
  verb: 'approach' | 'leave' | 'stop' | 'work',
  ms: number,
): Promise<void> {
  stage.body.command(verb === 'approach' ? { do: verb, pad: 0 } : { do: verb });
  return stage.pass(ms);
}

export function reach({ body, until }: Stage, place: DockState): Promise<void> {
  return until(place, () => body.report().place === place);
}

export async function dock(stage: Stage, pad = 0): Promise<void> {
  stage.body.command({ do: 'approach', pad });
  await reach(stage, 'docked');
}

export async function leave(stage: Stage): Promise<void> {
  stage.body.command({ do: 'leave' });
  await reach(stage, 'away');
}

/** The action of each goal that Roost has sent. */
export function actions({ robot }: Stage): string[] {
  return robot.goals.map(({ action }) => action);
}
