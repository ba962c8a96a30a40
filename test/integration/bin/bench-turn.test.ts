/** `roost bench` in a running swarm. Each test also fails if one robot drives onto another. */

import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, type TestContext, test } from 'vitest';
import { clockTimer, monotonicClock } from '../../../firmware/index.ts';
import { ROOST } from '../../bin/run-roost.ts';
import { serveRobot } from '../../hardware/ros2/serve-robot.ts';
import { TurtleBot4 } from '../../hardware/ros2/turtlebot4.ts';
import { freePort } from '../../support/free-port.ts';
import {
  LIBRARY_BOARD,
  openYard,
  type Started,
  type Yard,
  type YardOptions,
} from './bench-yard.ts';

const PASSIVE: YardOptions = { init: ['--guard', 'robots'], members: ['r1', 'r2'] };
const OLDER: YardOptions = { release: '0.7.0' };
const WAITS = 'r1 is waiting for p1';
const NO_TURN = 'without a turn';

async function withoutR1(context: TestContext, options?: YardOptions): Promise<Yard> {
  const yard = await openYard(context, options);
  await yard.stop('r1');
  return yard;
}

async function dockManually(yard: Yard, bench = yard.bench()): Promise<Started> {
  bench.type('approach');
  await bench.shows('"docked"');
  return bench;
}

/** Three more renewals by r2 take longer than the bench listens for an answer. */
async function awaitRenewals(yard: Yard): Promise<void> {
  const count = (): number => yard.read('r2.trace').split('"event":"renew"').length;
  const before = count();
  await yard.until('r2 keeps charging', () => count() >= before + 3);
}

describe.concurrent('while r2 charges', () => {
  test.for<[string, YardOptions]>([
    ['the files of init', {}],
    ['a passive pad', PASSIVE],
    ['members of 0.7.0', OLDER],
    ['a library program', { board: LIBRARY_BOARD }],
  ])('the check waits, and frees the pad afterward, with %s', async ([, options], context) => {
    const yard = await openYard(context, options);
    await yard.dockR2();
    await yard.stop('r1');
    const bench = yard.bench('--check', '--without-turn', 'r1');
    await bench.shows(WAITS);
    await awaitRenewals(yard);
    expect(yard.read('r1.visited')).toBe('');
    // r2 is still low, so it queues again during the check.
    await yard.command('release', 'r2');
    expect(await bench.code, bench.output()).toBe(0);
    expect(yard.read('r1.visited')).toBe('p1');
    expect(bench.output()).not.toContain(NO_TURN);
    if (options === PASSIVE) yard.start('r1');
    await yard.reaches('r2', 'p1');
  });

  test('the check also waits if the controller is off', async (context) => {
    const yard = await withoutR1(context);
    await yard.dockR2();
    // With only the short lease of its approach, r2 would leave, and the pad would really be free.
    await yard.until('r2 has the docked lease', () =>
      (yard.read('r2.trace').match(/.*"event":"renew".*\n/g) ?? [])
        .map((line) => JSON.parse(line))
        .some(({ until, mono }) => until - mono > 120_000),
    );
    await yard.stop('p1');
    const bench = yard.bench('--check');
    await bench.shows('p1 unreachable');
    // A bench that had missed r2 would drive after 30 s.
    await sleep(40_000);
    expect(yard.read('r2.at'), yard.read('r2.trace').slice(-3000)).toBe('p1');
    expect(yard.read('r1.visited')).toBe('');
  });

  test('a controller that briefly seems unreachable does not end a long wait', async (context) => {
    const yard = await withoutR1(context);
    await yard.dockR2();
    const bench = yard.bench('--check');
    await bench.shows(WAITS);
    await awaitRenewals(yard);
    yard.signal('p1', 'SIGSTOP');
    yard.write('r2.battery', '95');
    await yard.reaches('r2', '');
    await bench.shows('p1 unreachable');
    yard.signal('p1', 'SIGCONT');
    await yard.until('r1 has set out', () => yard.read('r1.visited') !== '');
    expect(bench.output()).not.toContain(NO_TURN);
  });

  test('stop cancels a wait, and the robot can use another pad', async (context) => {
    const yard = await withoutR1(context, {
      init: ['--pads', '2'],
      edit: ['id: r2,', 'id: r2, pads: [p1],'],
      members: ['p1', 'p2', 'r1', 'r2'],
    });
    await yard.dockR2();
    const bench = yard.bench();
    bench.type('approach p1');
    await bench.shows(WAITS);
    bench.type('stop\napproach p2');
    await yard.reaches('r1', 'p2');
    expect(JSON.parse(await yard.command('top', '--json')).alarms).toEqual([]);
  });

  test.for(['--check', '--record'])('a ROS 2 robot waits with %s', async (option, context) => {
    const clock = monotonicClock();
    const robot = new TurtleBot4({
      clock,
      makeTimer: (fire) => clockTimer(clock, fire),
      batteryPercent: 80,
    });
    robot.dockPoses = [{ x: 0, y: 0, yaw: 0 }];
    robot.position = { x: -0.5, y: 0 };
    const port = await freePort();
    const server = await serveRobot(robot, port);
    context.onTestFinished(() => server.close().then(() => robot.end()));
    const poses =
      'dockPoses: { p1: { x: 0.001, y: 0, yaw: 0 } }, waitingPose: { x: -1.5, y: 1, yaw: 0 }';
    const yard = await withoutR1(context, {
      board: `{ ros2: "ws://127.0.0.1:${port}", leaveMs: 60000, ${poses} }`,
    });
    await yard.dockR2();
    const bench = yard.bench(option);
    await bench.shows(WAITS);
    await awaitRenewals(yard);
    expect(robot.goals).toEqual([]);
    await yard.command('release', 'r2');
    await yard.until('the bench exits', () => {
      if (robot.where !== 'away') expect(yard.read('r2.at')).toBe('');
      return bench.child.exitCode !== null;
    });
    expect(await bench.code, bench.output()).toBe(0);
    if (option === '--check') return await yard.reaches('r2', 'p1');
    await yard.traces('r2', /"reason":"occupant-silent"/);
    expect([robot.where, yard.read('r2.at')]).toEqual(['docked', '']);
  });
});

describe.concurrent('r2 stays away until r1 is clear', () => {
  const send = (signal: NodeJS.Signals) => (bench: Started) => bench.child.kill(signal);
  const closeStdout = (bench: Started): void => {
    bench.child.stdout.destroy();
    bench.type('report');
  };

  test.for<[string, (bench: Started) => unknown, YardOptions]>([
    ['quit', (bench) => bench.type('quit'), {}],
    ['SIGHUP, on a passive pad', send('SIGHUP'), PASSIVE],
    ['a closed stdout', closeStdout, {}],
    ['SIGKILL', send('SIGKILL'), {}],
  ])('after a session on the pad ends with %s', async ([, end, options], context) => {
    const yard = await withoutR1(context, options);
    const bench = await dockManually(yard);
    end(bench);
    await bench.code;
    await yard.keepsR2Out();
    yard.start('r1');
    await yard.reaches('r2', 'p1');
  });

  test.for<[string, YardOptions]>([
    ['the files of init', {}],
    ['members of 0.7.0', OLDER],
    ['a library program', { board: LIBRARY_BOARD }],
  ])('after Ctrl-C in the lane, until the next check, with %s', async ([, options], context) => {
    const yard = await withoutR1(context, options);
    yard.write('r1.slow', '');
    const bench = yard.bench('--check');
    await yard.reaches('r1', 'p1');
    bench.child.kill('SIGINT');
    expect(await bench.code).toBe(0);
    await yard.keepsR2Out();
    // Either robot may get the next turn, so this check must be able to finish.
    rmSync(join(yard.folder, 'r1.slow'));
    yard.bench('--check');
    await yard.reaches('r2', 'p1');
  });

  test.for(['leave', 'roost release p1'])('during a session, until %s', async (how, context) => {
    const yard = await withoutR1(context);
    const bench = await dockManually(yard);
    yard.write('r2.battery', '25');
    await yard.traces('r2', /"phase":"waiting"/);
    if (how === 'leave') bench.type(how);
    else await yard.command('release', 'p1');
    await yard.reaches('r2', 'p1');
  });

  test('after a session, until the owner states that r1 was moved', async (context) => {
    const yard = await withoutR1(context);
    const bench = await dockManually(yard);
    bench.type('quit');
    await bench.shows('roost release p1 --moved r1');
    await bench.code;
    await yard.keepsR2Out();
    yard.write('r1.at', '');
    await yard.command('release', 'p1', '--moved', 'r1');
    await yard.reaches('r2', 'p1');
  });
});

describe.concurrent('with a free pad', () => {
  test.for(['hold', 'park'])(
    'a full robot gets a turn after %s, which stays in effect',
    async (verb, context) => {
      const yard = await openYard(context);
      yard.write('r1.battery', '100');
      await yard.command(verb, 'r1');
      if (verb === 'park') await yard.traces('r1', /"event":"renew"/);
      await yard.stop('r1');
      const bench = yard.bench('--check');
      expect(await bench.code, bench.output()).toBe(0);
      expect(bench.output()).not.toContain(NO_TURN);
      expect(yard.read('state/r1.state')).toContain(
        verb === 'hold' ? '"held":true' : '"parked":true',
      );
      await yard.dockR2();
    },
  );

  test('an identical robot takes the turn of its own slot', async (context) => {
    const robots = 'robots: { count: 2, board: { program: [python3, ./drive.py, r1] } }\n';
    const yard = await openYard(context, {
      edit: [/^robots:\n.*\n.*\n/m, robots],
      members: ['p1'],
    });
    const members = ['state', 'other'].map((state) =>
      yard.spawn([ROOST, 'robot', '--set', `state=./${state}`]),
    );
    await members[0]!.shows('is the leader');
    members[0]!.child.kill();
    await members[0]!.code;
    const isFirst = existsSync(join(yard.folder, 'state/robot-1.state'));
    await dockManually(yard, yard.spawn([ROOST, 'bench', isFirst ? 'robot-2' : 'robot-1']));
    await yard.traces('p1', new RegExp(`"event":"admit".*"robot":"robot-${isFirst ? 1 : 2}"`));
  });

  test('the turn includes the corridor', async (context) => {
    const yard = await withoutR1(context, {
      edit: [/(id: p1,.*) \}/, '$1, through: [way] }\ncorridors: [{ id: way, guard: controller }]'],
      members: ['p1', 'way', 'r1', 'r2'],
    });
    const bench = await dockManually(yard);
    await yard.traces('way', /"event":"admit"/);
    bench.type('leave');
    await yard.dockR2();
  });

  test.for<[string, (yard: Yard) => unknown]>([
    ['the broker is off', (yard) => yard.broker.stop()],
    ['no member runs', (yard) => Promise.all([yard.stop('p1'), yard.stop('r2')])],
    ['the controller is off', (yard) => yard.stop('p1')],
    ['the pad is on hold', (yard) => yard.command('hold', 'p1')],
    ['the key is missing', (yard) => rmSync(join(yard.folder, 'swarm.key'))],
  ])('a person is asked, and a script must name the robot, if %s', async ([, prepare], context) => {
    const yard = await withoutR1(context);
    await prepare(yard);
    const asking = yard.benchOnTerminal('--check');
    await asking.shows('[y/N]');
    asking.type('n');
    expect([await asking.code, yard.read('r1.visited')]).toEqual([2, '']);
    const unasked = yard.bench('--check', '--yes');
    expect([await unasked.code, yard.read('r1.visited')]).toEqual([2, '']);
    const script = yard.bench('--check', '--without-turn', 'r1');
    expect([await script.code, yard.read('r1.visited')]).toEqual([0, 'p1']);
    expect(script.output()).toContain(NO_TURN);
  });

  test('a robot that drove without a turn keeps r2 away when the pad returns', async (context) => {
    const yard = await withoutR1(context);
    await yard.stop('p1');
    const bench = yard.benchOnTerminal();
    bench.type('approach');
    await bench.shows('[y/N]');
    bench.type('y');
    await yard.reaches('r1', 'p1');
    yard.write('r2.battery', '25');
    yard.start('p1');
    await yard.traces('r2', /"phase":"waiting"/);
    await yard.traces('p1', /"event":"admit"/);
    bench.type('leave');
    await yard.reaches('r2', 'p1');
  });

  test("a bench without the robot's state does not join in its name", async (context) => {
    const yard = await withoutR1(context);
    const state = join(yard.folder, 'state/r1.state');
    rmSync(state);
    const { code } = yard.bench('--check', '--without-turn', 'r1');
    expect([await code, existsSync(state)]).toEqual([0, false]);
  });

  test('leaveMs is written after a yes, but not for --yes', async (context) => {
    const yard = await withoutR1(context, { edit: [', leaveMs: 10000', ''] });
    const before = yard.read('swarm.yaml');
    await yard.benchOnTerminal('--check --yes').code;
    expect(yard.read('swarm.yaml')).toBe(before);
    const bench = yard.benchOnTerminal('--check');
    await bench.shows('[y/N]');
    await yard.dockR2();
    bench.type('y');
    await bench.shows('flash --all');
    const [setting] = /leaveMs: \d+/.exec(bench.output())!;
    expect(yard.read('swarm.yaml')).toBe(before.replace('"%id"]', `"%id"], ${setting}`));
  });
});
