// The examples with somebody else's hardware (examples/*.yaml), as real processes beside doubles of the robot and the plug.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect } from 'mqtt';
import { expect, test } from 'vitest';
import { monotonicClock } from '../../../firmware/platform/clock.ts';
import { clockTimer } from '../../../firmware/platform/timer.ts';
import { writeNewKey } from '../../../firmware/settings/key.ts';
import { exampleWaitingPose } from '../../../hardware/ros2/example-poses.ts';
import { metersBetween } from '../../../hardware/ros2/nav2.ts';
import { ROOST, roost } from '../../bin/run-roost.ts';
import { type PlugDouble, Shelly, Tasmota } from '../../hardware/plug/plug-double.ts';
import { Nav2Robot } from '../../hardware/ros2/nav2-robot.ts';
import { serveRobot } from '../../hardware/ros2/serve-robot.ts';
import { TurtleBot4 } from '../../hardware/ros2/turtlebot4.ts';
import { freePort } from '../../support/free-port.ts';
import { type Mosquitto, startMosquitto } from '../../support/mosquitto.ts';
import { startTcpProxy } from '../../support/tcp-proxy.ts';
import { until } from '../../support/until.ts';
import { killAll, type RunningProcess, run } from './run.ts';

const ROOT = join(import.meta.dirname, '../../..');
const TIMEOUT_MS = 60_000;
const clock = monotonicClock();
const time = { clock, makeTimer: (ring: () => void) => clockTimer(clock, ring) };

interface Stage {
  readonly file: string;
  readonly broker: Mosquitto;
  /** Releases what a test opens, after its members have stopped. */
  readonly cleanup: AsyncDisposableStack;
  /** Starts a member; `settings` go before those that lead to this broker. */
  start(role: 'robot' | 'pad', id: string, ...settings: string[]): RunningProcess;
}

function withExample(name: string, play: (stage: Stage) => Promise<void>): Promise<void> {
  return withSwarm(readFileSync(join(ROOT, 'examples', name), 'utf8'), play);
}

async function withSwarm(yaml: string, play: (stage: Stage) => Promise<void>): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'roost-example-'));
  const file = join(folder, 'swarm.yaml');
  writeFileSync(file, yaml);
  writeNewKey(join(folder, 'swarm.key'));
  // A blocking call would stall the other tests' doubles, whose levels would then jump.
  expect(await roost(['check', '-c', file])).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('p1'),
  });
  const broker = await startMosquitto();
  const children: RunningProcess[] = [];
  await using cleanup = new AsyncDisposableStack();
  try {
    await play({
      file,
      broker,
      cleanup,
      start(role, id, ...settings) {
        const set = [`radio.mqtt=${broker.url}`, ...settings].flatMap((one) => ['--set', one]);
        const child = run(id, [ROOST, role, id, '-c', file, ...set]);
        children.push(child);
        return child;
      },
    });
  } catch (error) {
    for (const { id, log } of children) console.error(`${id}:\n${log()}`);
    throw error;
  } finally {
    await killAll(children);
    await broker.dispose();
    rmSync(folder, { recursive: true, force: true });
  }
}

/** A plug in its Wi-Fi: it connects again and again. */
function plugIn(plug: PlugDouble, port: number) {
  const client = connect(`mqtt://127.0.0.1:${port}`, { reconnectPeriod: 200, protocolVersion: 4 });
  client.on('error', () => {});
  client.on('connect', () => client.subscribe([...plug.topics]));
  client.on('message', (topic, payload) =>
    plug.take(topic, String(payload), (to, text) => client.publish(to, text)),
  );
  return client;
}

// test/hardware/plug shows in virtual time that the plug is off before the lease ends.
test.concurrent.each([
  ['shelly', Shelly],
  ['tasmota', Tasmota],
] as const)(
  'the charger on a %s plug switches off by its own timer, whatever dies',
  async (make, Plug) => {
    // That of a docked robot.
    const leaseMs = 8000;
    await withExample('smart-plug.yaml', async ({ broker, cleanup, start }) => {
      const network = await startTcpProxy(broker.port);
      const plug = new Plug(time);
      plug.robotWatts = 40;
      const client = plugIn(plug, network.port);
      cleanup.defer(async () => {
        await client.endAsync(true);
        plug.end();
        await network.close();
      });
      const settings = [
        `timing={ leaseMs: 4000, dockedLeaseMs: ${leaseMs} }`,
        `pads.p1.board.plug=${make}`,
      ];
      const startPad = () => start('pad', 'p1', ...settings);
      let pad = startPad();
      // Each charge takes half a minute, and it wants the next one soon.
      start('robot', 'r1', ...settings, 'robots.r1.board={ virtual: { speed: 60, battery: 20 } }');
      start('robot', 'r2', ...settings, 'robots.r2.board={ virtual: { speed: 1, battery: 99 } }');

      const deaths = {
        'the network': () => network.blackhole(),
        Roost: () => pad.signal('SIGKILL'),
        'the broker': () => broker.kill(),
      };
      for (const [what, die] of Object.entries(deaths)) {
        await until('power flows', () => plug.isOn, TIMEOUT_MS);
        await die();
        await until(`the relay opens when ${what} dies`, () => !plug.isOn, TIMEOUT_MS);
        if (what === 'the network') network.heal();
        if (what === 'Roost') pad = startPad();
      }
    });
  },
);

test.concurrent('a Nav2 robot charges, works, and comes back', async () => {
  await withExample('nav2-robot.yaml', async ({ cleanup, start }) => {
    const port = await freePort();
    const robot = new Nav2Robot({ ...time, batteryPercent: 30, docks: ['home_dock'] });
    const server = await serveRobot(robot, port);
    cleanup.defer(async () => {
      await server.close();
      robot.end();
    });
    const settings = ['charging={ requestBelow: 35, chargeTo: 40, criticalBelow: 10 }'];
    start('pad', 'p1', ...settings);
    start('robot', 'r1', ...settings, `robots.r1.board.ros2=ws://127.0.0.1:${port}`);
    start('robot', 'r2', ...settings);
    for (const round of [1, 2]) {
      await until(`in the dock, ${round}`, () => robot.where === 'docked', TIMEOUT_MS);
      await until(`out of it, ${round}`, () => robot.where === 'away', TIMEOUT_MS);
    }
    const orders = robot.heard.get('/roost')!.map((line) => JSON.parse(line).do);
    expect(orders).toEqual(expect.arrayContaining(['approach', 'leave', 'work']));
  });
});

test.concurrent('the two Nav2 robots of the manual share a factory dock without a program', async () => {
  const manual = readFileSync(join(ROOT, 'docs/reference/ros2.md'), 'utf8');
  await withSwarm(/```yaml\n(swarm:[^`]*)```/.exec(manual)![1]!, async ({ cleanup, start }) => {
    const settings = [
      'charging={ requestBelow: 35, chargeTo: 40, criticalBelow: 10 }',
      // The first turn begins one lease after the start.
      'timing={ leaseMs: 21000 }',
      ...['r1', 'r2'].map((id) => `robots.${id}.board.leaveMs=10000`),
    ];
    start('pad', 'p1', ...settings);
    const robots: Nav2Robot[] = [];
    for (const id of ['r1', 'r2']) {
      const port = await freePort();
      const robot = new Nav2Robot({ ...time, batteryPercent: 33, docks: [] });
      robot.position = { x: 0, y: 0 };
      // The level holds while the robot waits, and the test ends each charge.
      robot.batteryFields = { percentage: 0.33 };
      const server = await serveRobot(robot, port);
      cleanup.defer(async () => {
        await server.close();
        robot.end();
      });
      robots.push(robot);
      start('robot', id, ...settings, `robots.${id}.board.ros2=ws://127.0.0.1:${port}`);
    }
    const isCalled = ({ goals }: Nav2Robot) => goals.some(({ action }) => action === '/dock_robot');
    await until('a robot docks', () => robots.some(({ where }) => where === 'docked'), TIMEOUT_MS);
    const first = robots.find(({ where }) => where === 'docked')!;
    const second = robots.find((robot) => robot !== first)!;
    first.batteryFields = { percentage: 0.4 };
    await until('the other robot is called', () => isCalled(second), TIMEOUT_MS);
    expect(first.where).toBe('away');
    expect(first.metersFromStaging).toBeGreaterThanOrEqual(1);
    await until('the other robot docks', () => second.where === 'docked', TIMEOUT_MS);
  });
});

/** The file of `roost init`, and a TurtleBot 4 with a discovery server for each of its robots. */
async function withTurtleBots(
  play: (stage: Stage, robots: [TurtleBot4, TurtleBot4], addresses: string[]) => Promise<void>,
): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'roost-turtlebot-'));
  await roost(['init', folder, '--board', 'turtlebot4', '--robots', '2']);
  const written = readFileSync(join(folder, 'swarm.yaml'), 'utf8');
  // The dock of these robots is exactly at the example pose.
  const yaml = written.replaceAll('p1: { x: 0,', 'p1: { x: 0.001,');
  rmSync(folder, { recursive: true });
  await withSwarm(yaml, async (stage) => {
    const robots: [TurtleBot4, TurtleBot4] = [
      new TurtleBot4({
        ...time,
        batteryPercent: 95,
        distro: 'humble',
        rosbridge: '2.0.8',
        plainClient: 'remembers',
      }),
      new TurtleBot4({ ...time, batteryPercent: 95, plainClient: 'forgets' }),
    ];
    const addresses = [`telemetry.mqtt=${stage.broker.url}`];
    for (const [index, robot] of robots.entries()) {
      robot.dockPoses = [{ x: 0, y: 0, yaw: 0 }];
      robot.position = { x: -1.5, y: 0.5 };
      robot.batteryFields = { percentage: 0.85 };
      const port = await freePort();
      const server = await serveRobot(robot, port);
      stage.cleanup.defer(async () => {
        await server.close();
        robot.end();
      });
      addresses.push(`robots.r${index + 1}.board.ros2=ws://127.0.0.1:${port}`);
    }
    await play(stage, robots, addresses);
  });
}

/** The default lease and the robots' drives pass in real time. */
const TURTLEBOT_STEP_MS = 180_000;

test.concurrent('two TurtleBot 4s share a dock despite a late Nav2, a failed docking and a restart of a base', {
  timeout: 3 * TURTLEBOT_STEP_MS,
}, async () => {
  await withTurtleBots(async ({ start, file, broker }, [r1, r2], addresses) => {
    const reach = (what: string, holds: () => boolean) =>
      until(
        what,
        () => {
          expect([r1.where, r2.where]).toContain('away');
          return holds();
        },
        TURTLEBOT_STEP_MS,
      );
    const dockings = ({ goals }: TurtleBot4) =>
      goals.filter(({ action }) => action === '/dock').length;
    r1.placeOnDock();
    r1.batteryFields = { percentage: 0.95 };
    r2.batteryFields = { percentage: 0.35 };
    r2.failure = 1;
    start('pad', 'p1', ...addresses);
    r1.breakNav2('crashed');
    const first = start('robot', 'r1', ...addresses);
    // No member can know that r1 is on the dock before r1 runs.
    await reach('r1 misses Nav2', () => first.log().includes('navigation-unavailable'));
    start('robot', 'r2', ...addresses);
    await reach('the alarm becomes critical', () => first.log().includes('blocking-pad'));
    await reach('r2 makes way', () => metersBetween(r2.position, exampleWaitingPose(1)) < 0.01);
    expect([r1.where, r1.goals, r2.goals.length]).toEqual(['docked', [], 1]);
    r1.restartNav2();
    await reach('r2 is called', () => r2.goals.length > 1);
    expect(r1.where).toBe('away');
    await reach('r2 docks', () => r2.where === 'docked');
    expect(dockings(r2)).toBe(2);
    r1.batteryFields = { percentage: 0.35 };
    const set = [`radio.mqtt=${broker.url}`, ...addresses].flatMap((one) => ['--set', one]);
    for (const command of ['hold', 'release'])
      expect(await roost([command, 'r2', '-c', file, ...set])).toMatchObject({ code: 0 });
    await reach('r1 enters the dock', () => r1.where === 'half');
    r1.stopBase();
    await reach('r1 reports that', () => first.log().includes('dock_status'));
    r1.startBase();
    await reach('r1 docks', () => r1.where === 'docked');
    expect([r1.rejections, r2.rejections]).toEqual([0, 0]);
  });
});

test.concurrent('bench --check docks and undocks a TurtleBot 4', {
  timeout: TURTLEBOT_STEP_MS,
}, async () => {
  await withTurtleBots(async ({ file }, [r1], addresses) => {
    // A busy machine must not fail the check of the time to leave.
    const set = [...addresses, 'robots.r1.board.leaveMs=60000'].flatMap((one) => ['--set', one]);
    const check = ['bench', 'r1', '--check', '--without-turn', 'r1'];
    const { code, stdout } = await roost([...check, '--json', '-c', file, ...set]);
    expect([code, JSON.parse(stdout)]).toMatchObject([0, { ok: true, mistakes: [] }]);
    expect(r1.goals.map(({ action }) => action)).toEqual([
      '/navigate_to_pose',
      '/dock',
      '/undock',
      '/navigate_to_pose',
    ]);
  });
});
