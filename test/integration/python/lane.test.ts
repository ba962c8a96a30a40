/** in_lane() and `moved` across restarts, and namesakes. test/contracts/moves.ts has the other rules. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, type TestContext, test } from 'vitest';
import { until } from '../../support/until.ts';
import { BLOCKING, PythonProgram, start } from './program.ts';

const LANE = 'def in_lane(): note("asked"); return os.path.exists("lane")\n';
const CONTACTS = 'def docked(): return os.path.exists("contacts")\n';
const MISSES = 'def dock(pad): note("dock"); return False\n';

const warnings = ({ log }: PythonProgram) => log.split('\n').filter((line) => line !== '');

async function restart(robot: PythonProgram, place?: string): Promise<void> {
  await robot.kill();
  if (place) robot.write('data/roost-place', place);
  robot.write('calls');
  robot.start();
}

async function startAt(context: TestContext, place: string, code: string): Promise<PythonProgram> {
  const robot = await start(context, code);
  await restart(robot, place);
  return robot;
}

function hasVerdict({ folder }: PythonProgram): Promise<void> {
  return until('the verdict is saved', () => existsSync(join(folder, 'data/roost-lane')));
}

/** Ends with a successful undock(), which in_lane() must not have replaced. */
async function undocks(robot: PythonProgram): Promise<void> {
  await robot.called(/undock/);
  robot.write('undock');
  await robot.shows({ place: 'away', fault: null, alarm: null });
}

describe.concurrent('in_lane()', () => {
  test.for([
    ['leaving', ''],
    ['docked', CONTACTS],
  ])(
    'overrules the remembered place %s, so leave does not drive',
    async ([place, code], context) => {
      const robot = await startAt(context, place!, LANE + code);
      robot.send('leave');
      await robot.shows({ place: 'away', roostInLane: false });
      robot.send('work');
      await robot.called(/work/);
      expect(robot.motions).not.toContain('undock');
    },
  );

  test('overrules a remembered docking without contacts only once it has been right', async (context) => {
    const robot = await startAt(context, 'docked', LANE);
    await robot.shows({ place: 'docked', roostInLane: null });
    robot.send('leave');
    await undocks(robot);
    robot.write('lane');
    await robot.dock();
    await hasVerdict(robot);
    await robot.kill();
    robot.remove('lane');
    await restart(robot, 'docked');
    await robot.shows({ place: 'away', roostInLane: false });
  });

  test('is called once in a turn that goes well, and never cuts undock() short', async (context) => {
    const robot = await start(context, LANE + CONTACTS);
    robot.send('work');
    await robot.called(/work/);
    robot.write('lane');
    robot.send('approach');
    await robot.called(/dock/);
    robot.write('contacts');
    robot.write('dock');
    await hasVerdict(robot);
    robot.send('leave');
    await robot.called(/undock/);
    robot.remove('contacts');
    robot.remove('lane');
    await undocks(robot);
    expect(robot.motions).toBe('work /work dock /dock asked undock /undock');
  });

  test('ends a turn in which undock() raises outside the lane', async (context) => {
    const code = `${LANE}${MISSES}def undock(): os.remove("lane"); raise OSError("jammed")`;
    const robot = await start(context, code);
    robot.write('lane');
    robot.send('approach');
    await robot.shows({ place: 'away', fault: /jammed/, roostInLane: false });
  });

  test('does not count while stop() fails', async (context) => {
    const code = `${LANE}def stop(): note("stop"); raise OSError("no port")`;
    const robot = await startAt(context, 'leaving', code);
    await robot.called(/stop stop/);
    await robot.shows({ place: 'leaving', fault: /no port/, roostInLane: null });
  });
});

describe.concurrent('a namesake of in_lane()', () => {
  test.for([
    ['has a parameter', 'def in_lane(x): return False', 1],
    ['is a variable', 'in_lane = False', 0],
    ['is a generator', 'def in_lane(): yield False', 1],
    ['raises', 'def in_lane(): raise OSError("no camera")', 1],
    ['exits', 'def in_lane(): sys.exit(3)', 1],
    ['blocks', 'def in_lane(): time.sleep(1000)', 1],
    ['returns a number', 'def in_lane(): return 0', 1],
  ] as const)('changes nothing if it %s', async ([, code, count], context) => {
    const robot = await start(context, MISSES + code);
    robot.send('approach');
    await undocks(robot);
    expect(robot.reports.filter(({ fault, alarm }) => fault || alarm)).toEqual([]);
    await until('the warning has arrived', () => warnings(robot).length >= count);
    expect(warnings(robot)).toHaveLength(count);
  });

  test('is not read if it is a property', async (context) => {
    const code = `${BLOCKING}
class Motors:
    dock, undock, stop, battery = map(staticmethod, (dock, undock, stop, battery))
    in_lane = property(lambda self: 1 / 0)
roost.run(Motors())`;
    const robot = new PythonProgram(context, code).start(['python3', 'motors.py']);
    await robot.dock();
    expect(warnings(robot)).toEqual([]);
  });

  test('is ignored once it is false on a pad, until its file changes', async (context) => {
    const robot = await start(context, LANE);
    await robot.dock();
    await hasVerdict(robot);
    await until('the warning', () => warnings(robot).length === 1);
    await robot.shows({ place: 'docked' });
    await restart(robot, 'leaving');
    robot.send('leave');
    await undocks(robot);
    expect(robot.calls).not.toContain('asked');
    robot.write('motors.py', `${BLOCKING}${LANE}# corrected`);
    await restart(robot, 'leaving');
    await robot.shows({ place: 'away', roostInLane: false });
  });
});

describe.concurrent('moved, as the first command', () => {
  test('also erases the saved place', async (context) => {
    const robot = await startAt(context, 'docked', '');
    robot.send('stop', { moved: true });
    await robot.shows({ place: 'away' });
    robot.send('leave');
    robot.send('work');
    await robot.called(/work/);
    expect(robot.motions).toBe('work');
    await robot.kill('SIGTERM');
    await restart(robot);
    await robot.shows({ place: 'away' });
  });

  test.for([
    ['docked', 'def docked(): time.sleep(0.2); return True'],
    ['leaving', 'def in_lane(): time.sleep(0.2); return True'],
  ])('leaves a robot %s if a slow sensor says so', async ([place, code], context) => {
    const robot = await startAt(context, 'leaving', code!);
    robot.send('stop', { moved: true });
    robot.send('leave');
    await robot.called(/undock/);
    robot.send('stop');
    await robot.shows({ place });
    expect(robot.reports.filter((report) => report.place === 'away')).toEqual([]);
  });
});
