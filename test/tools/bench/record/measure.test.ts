import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Pose, Ros2Board } from '../../../../hardware/ros2/board.ts';
import { metersBetween, type Point } from '../../../../hardware/ros2/nav2.ts';
import {
  type Measurement,
  measureDock,
  measureWaitingPose,
  type Place,
} from '../../../../tools/bench/record/measure.ts';
import { PoseTracker } from '../../../../tools/bench/record/pose-tracker.ts';
import { RobotLink } from '../../../../tools/bench/record/robot-link.ts';
import { Nav2Robot, type Script } from '../../../hardware/ros2/nav2-robot.ts';
import type { GoalHandle } from '../../../hardware/ros2/rosbridge-double.ts';
import { BOARD, type StageOptions } from '../../../hardware/ros2/stage.ts';
import { TurtleBot4 } from '../../../hardware/ros2/turtlebot4.ts';
import { FakeClock } from '../../../support/clock.ts';

const DOCK = { x: 3, y: -2, yaw: 2.2 };
const TICK_MS = 50;
const AMCL_LAG_MS = 400;

function messageOf({ x, y, yaw }: Pose, atMs: number, variance = 0) {
  const orientation = { z: Math.sin(yaw / 2), w: Math.cos(yaw / 2) };
  return {
    header: { stamp: { sec: 1e9 + Math.floor(atMs / 1000), nanosec: (atMs % 1000) * 1e6 } },
    pose: { pose: { position: { x, y }, orientation }, covariance: [variance] },
  };
}

/** Adds continuous motion, odometry in another frame, and AMCL's thresholds, delay and latch. */
class LocalizedBot extends TurtleBot4 {
  hasOdometry = true;
  canRotate = true;
  variance = 0;
  private published: Pose | null = null;
  private readonly ticker = this.options.makeTimer(() => this.tick());

  override moveTo(position: Point): void {
    this.position = position;
  }

  override subscribed(topic: string, type: string): void {
    super.subscribed(topic, type);
    if (topic !== this.named('amcl_pose')) return;
    this.published = { x: this.position.x - 0.2, y: this.position.y, yaw: this.yaw - 0.15 };
    this.bridge.publish(topic, messageOf(this.published, -60_000));
    this.tick();
  }

  override hasServer(action: string): boolean {
    return super.hasServer(action) && (this.canRotate || !action.endsWith('rotate_angle'));
  }

  override serve(service: string): object | null | undefined {
    if (service !== this.named('request_nomotion_update')) return super.serve(service);
    this.published = null;
    return {};
  }

  protected override *scriptOf(goal: GoalHandle): Script {
    if (goal.action !== this.named('dock') || this.failure !== null)
      return yield* super.scriptOf(goal);
    this.setWhere('half');
    for (let left = 80; left > 0; left -= 1) {
      yield ['forward', TICK_MS];
      const { x, y } = this.position;
      this.position = { x: x + (DOCK.x - x) / left, y: y + (DOCK.y - y) / left };
      this.yaw += Math.asin(Math.sin(DOCK.yaw - this.yaw)) / left;
    }
    this.setWhere('docked');
    return 0;
  }

  private tick(): void {
    const nowMs = this.options.clock.nowMs();
    const { position, yaw, published } = this;
    this.ticker.set(nowMs + TICK_MS);
    const odom = { x: 7 - position.y, y: position.x, yaw: yaw + Math.PI / 2 };
    if (this.hasOdometry) this.bridge.publish(this.named('odom'), messageOf(odom, nowMs));
    const isNear =
      published && metersBetween(published, position) < 0.25 && Math.abs(published.yaw - yaw) < 0.2;
    if (isNear || !this.publishesPose) return;
    this.published = { ...position, yaw };
    const message = messageOf(this.published, nowMs, this.variance);
    const publish = () => this.bridge.publish(this.named('amcl_pose'), message);
    this.options.makeTimer(publish).set(nowMs + AMCL_LAG_MS);
  }
}

interface Case extends Omit<StageOptions, 'prepare'> {
  /** The distance from the dock, and the heading relative to it. By default, the robot is docked. */
  readonly start?: readonly [meters: number, yaw: number];
  readonly fields?: Partial<LocalizedBot>;
  readonly nav2?: 'crashed' | 'inactive';
  readonly measure?: typeof measureDock;
  readonly interruptAt?: Nav2Robot['where'];
}

async function record({ Robot = LocalizedBot, measure = measureDock, start, ...options }: Case) {
  const time = FakeClock.withoutIo();
  const ports = { clock: time, makeTimer: time.makeTimer };
  const robot = new Robot({ ...ports, batteryPercent: 50, ...options }) as LocalizedBot;
  const [meters, yaw] = start ?? [0, 0];
  const position = {
    x: DOCK.x - meters * Math.cos(DOCK.yaw),
    y: DOCK.y - meters * Math.sin(DOCK.yaw),
  };
  const where = start ? 'away' : 'docked';
  Object.assign(robot, { dockPoses: [DOCK], position, yaw: DOCK.yaw + yaw, where }, options.fields);
  if (options.nav2) robot.breakNav2(options.nav2);
  const board: Ros2Board = { ...BOARD, namespace: options.namespace ?? '', ...options.board };
  const link: RobotLink = new RobotLink(board, {
    ...ports,
    openSocket: robot.openSocket,
    async sleep(ms) {
      await time.pass(ms);
      if (robot.where === options.interruptAt && link.lost === null) await link.close();
    },
  });
  const places: Place[] = [];
  const remember = async (place: Place) => void places.push(place);
  const result: Partial<Measurement> & { error?: string } = await measure({
    link,
    configured: undefined,
    isSure: false,
    remember,
    say() {},
  }).catch((error: Error) => ({ error: error.message }));
  await link.close();
  expect(robot.rejections ?? 0).toBe(0);
  expect(robot.motors).toBe('off');
  return {
    ...result,
    where: robot.where,
    place: places.at(-1),
    goals: robot.goals,
    tookMs: time.nowMs(),
  };
}

const DOCKED = { where: 'docked', place: 'inside' };
const HUMBLE = { distro: 'humble', rosbridge: '2.0.8' } as const;

test.each<[string, Case]>([
  ['on the dock', {}],
  ['in front of the dock', { start: [0.7, 0.3] }],
  ['facing away from the dock', { start: [0.4, Math.PI] }],
  ['in a namespace', { namespace: '/r3' }],
  ['behind a discovery server', { plainClient: 'forgets', discoversSlowly: true }],
  ['on Humble without services', { ...HUMBLE, services: false }],
  ['without rotate_angle', { ...HUMBLE, fields: { canRotate: false } }],
])('a TurtleBot 4 %s finds the pose to a centimeter, and ends up docked', async (_, options) => {
  expect(await record(options)).toMatchObject({ pose: DOCK, warnings: [], ...DOCKED });
});

test.each<[string, Case]>([
  ['odometry', { fields: { hasOdometry: false } }],
  ['odometry and orientation', { Robot: TurtleBot4, start: [0.6, 0] }],
])('without %s, the pose comes from the undocking, with a warning', async (_, options) => {
  const warnings = [expect.stringContaining('odom')];
  expect(await record(options)).toMatchObject({ pose: DOCK, warnings, ...DOCKED });
});

test('a heading that nothing shows is marked as a guess', async () => {
  const { warnings } = await record({ Robot: Nav2Robot });
  expect(warnings).toEqual([expect.stringContaining('guess')]);
});

test('an uncertain localization causes a warning', async () => {
  const { warnings } = await record({ fields: { variance: 0.25 } });
  expect(warnings).toEqual([expect.stringContaining('0.5 m')]);
});

test.each<Case>([
  { nav2: 'crashed' },
  { nav2: 'inactive' },
  { nav2: 'crashed', plainClient: 'forgets', ...HUMBLE },
])('the robot stays docked with %j', async (options) => {
  const result = await record(options);
  expect(result).toMatchObject({ error: expect.stringContaining('Nav2'), goals: [], ...DOCKED });
  expect(result.tookMs).toBeLessThan(20_000);
});

test.each<[string, Case, object]>([
  ['amcl_pose', { fields: { isLocalized: false } }, DOCKED],
  ['does not see', { start: [3, 0] }, { where: 'away', place: undefined }],
  ['could not undock', { fields: { isStuck: true } }, DOCKED],
  ['could not dock', { fields: { failure: 1 } }, { where: 'half', place: 'perhaps' }],
  ['interrupted', { interruptAt: 'half' }, { where: 'half', place: 'perhaps' }],
  ['is docked', { measure: measureWaitingPose }, { goals: [] }],
  ['--docked', { Robot: Nav2Robot, start: [3, 0] }, { place: undefined }],
])('a failure gives its cause, and the saved place is true: %s', async (text, options, end) => {
  expect(await record(options)).toMatchObject({ error: expect.stringContaining(text), ...end });
});

test('a waiting pose is fresh, or has a warning', async () => {
  const options: Case = { measure: measureWaitingPose, start: [2, -1] };
  expect(await record(options)).toMatchObject({ pose: { x: 4.18, y: -3.62, yaw: 1.2 }, goals: [] });
  const { warnings } = await record({ ...options, services: false });
  expect(warnings).toEqual([expect.stringContaining('0.25 m')]);
});

test('the pose for a docking server points into the dock, also if the robot docks in reverse', async () => {
  class Robot extends Nav2Robot {
    override moveTo(): void {
      this.bridge.publish('/amcl_pose', messageOf({ ...DOCK, yaw: DOCK.yaw + Math.PI }, 0));
    }
  }
  expect(await record({ Robot, board: { backwards: true } })).toMatchObject({
    pose: DOCK,
    goals: [],
    ...DOCKED,
  });
});

test('a malformed message gives finite numbers or no pose', async () => {
  const any = fc.oneof(fc.integer(), fc.jsonValue({ maxDepth: 1 }));
  await fc.assert(
    fc.property(any, any, any, (x, z, other) => {
      const tracker = new PoseTracker();
      const pose = { pose: { position: { x, y: 1 }, orientation: { z } }, covariance: other };
      for (const message of [other, { pose: other }, { header: { stamp: other }, pose }])
        tracker.hearFix(message, 0);
      return Object.values(tracker.lastFix() ?? {}).every((value) => Number.isFinite(value ?? 0));
    }),
    { seed: 1 },
  );
});
