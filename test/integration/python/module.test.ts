/** roost_robot with real threads, descriptors and signals. */

import { once } from 'node:events';
import { mkdirSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { SEED } from '../../support/seed.ts';
import { until } from '../../support/until.ts';
import { BLOCKING, PythonProgram, STUBBORN, start } from './program.ts';

const MOTIONS = [
  ['work', 'work'],
  ['dock', 'approach'],
  ['undock', 'leave'],
] as const;
/** Several polling intervals, in which something must not happen. */
const QUIET_MS = 500;

describe.concurrent('commands', () => {
  test.for(MOTIONS.slice(1))(
    'stop() runs between a work() that has returned and %s()',
    async ([name, command], context) => {
      const robot = await start(context, 'def work(): note("work")');
      robot.send('work');
      await robot.called(/work work/);
      robot.send(command);
      await robot.called(new RegExp(`work (stop )+${name}$`));
    },
  );

  test('wait interrupts work, work resumes it, and a repeated command restarts nothing', async (context) => {
    const robot = await start(context);
    const steps = [
      ['work', /^stop work$/],
      ['wait', /\/work stop/],
      ['work', / work$/],
      ['approach', /stop dock$/],
      ['leave', /stop undock$/],
    ] as const;
    for (const [command, calls] of steps) {
      robot.send(command);
      await robot.called(calls);
      robot.send(command);
      await sleep(QUIET_MS);
      await robot.shows({ roostWorking: command === 'work' });
    }
    await robot.shows({ place: 'leaving' });
    robot.write('undock');
    await robot.shows({ place: 'away' });
    robot.send('leave');
    await sleep(QUIET_MS);
    expect(robot.motions).toBe('work /work work /work dock /dock undock /undock');
  });

  test('random commands and invalid lines never overlap two motions', async (context) => {
    const robot = await start(
      context,
      `
def work():
    note("work")
    while not roost.cancelled(): time.sleep(0.01)
    time.sleep(0.2)
    note("/work")`,
    );
    robot.send('work');
    await robot.called(/work/);
    robot.send('approach');
    await robot.called(/dock/);
    const command = fc.constantFrom('work', 'wait', 'approach', 'leave', 'stop', 'dance');
    const noise = fc.oneof(
      fc.string(),
      fc.json(),
      fc.json().map((value) => `{"do":${value}}`),
    );
    for (const [name, line, ms] of await fc.sample(fc.tuple(command, noise, fc.nat(40)), {
      seed: SEED,
      numRuns: 200,
    })) {
      if (ms % 3 === 0) robot.write('undock');
      robot.child.stdin.write(`${line}\n`);
      robot.send(name);
      await sleep(ms);
    }
    await robot.dock();
    expect(robot.motions).toMatch(/^(?:(\w+) \/\1 ?)+$/);
  });

  test('a work() that returns immediately is repeated, and sees held and ready', async (context) => {
    const robot = await start(context, 'def work(): note(f"{roost.held()}-{roost.ready()}")');
    robot.send('work');
    await robot.called(/False-None False-None/);
    robot.send('work', { held: true, ready: 60 });
    await robot.called(/True-60/);
    robot.send('approach');
    await robot.called(/True-60 stop dock$/);
  });

  test('each job waits for its own confirmation, and an interrupted job starts again', async (context) => {
    const robot = await start(
      context,
      'def next_job(): return 60 if os.path.exists("job") else None',
    );
    robot.send('work');
    await robot.shows({ activity: 'idle', need: null });
    robot.write('job');
    await robot.shows({ activity: null, need: 60 });
    await sleep(QUIET_MS);
    expect(robot.motions).toBe('');
    for (const end of [() => robot.send('wait'), () => robot.write('work')]) {
      robot.send('work', { ready: 60 });
      await robot.shows({ activity: 'busy', need: null });
      end();
      await robot.shows({ activity: null, need: 60 });
    }
    await sleep(QUIET_MS);
    expect(robot.motions).toBe('work /work work /work');
  });
});

test('roostCable is reported from its first use, and is null while status() omits it or fails', async (context) => {
  const robot = new PythonProgram(
    context,
    `${BLOCKING}def status(): return eval(open("status").read())`,
  );
  robot.write('status', '{}');
  await robot.start().shows({ place: 'away', roostCable: undefined });
  for (const [status, report] of [
    ['{"roostCable": True}', { roostCable: true }],
    ['{"need": 60}', { roostCable: null, need: 60 }],
    ['{"roostCable": False}', { roostCable: false }],
    ['1 / 0', { roostCable: null, alarm: /status/ }],
  ] as const) {
    robot.write('status', status);
    await robot.shows(report);
  }
});

describe.concurrent('errors', () => {
  test.for(['raise OSError(121)', '__import__("time").sleep(1000)'])(
    '%s in next_job() names the line, and the robot still docks',
    async (code, context) => {
      const robot = await start(context, `def next_job(): ${code} # here`);
      robot.send('work');
      await robot.shows({ alarm: robot.markedLine, fault: null, activity: null });
      robot.send('approach');
      await robot.called(/dock$/);
      expect(robot.motions).toBe('dock');
    },
  );

  for (const code of ['raise OSError(121)', 'subprocess.check_call("false")'])
    test.for(MOTIONS)(
      `${code} in %s() stops the motors, and names the line`,
      async ([name, command], context) => {
        const robot = await start(context, `def ${name}(*_): note("on"); ${code} # here`);
        robot.send(command);
        await robot.shows({ [name === 'work' ? 'alarm' : 'fault']: robot.markedLine });
        await robot.called(/on stop/);
        expect(robot.reports.at(-1)!.place === 'away').toBe(name === 'work');
        // A member stops a robot that has a fault.
        robot.send('stop');
        await robot.shows({ fault: null });
      },
    );

  test.for([
    [
      'a password in an exception',
      'raise OSError("x" * 165 + " rtsp://me:abc " + "y" * 40 + "@cam")',
    ],
    [
      'a password in an alarm',
      'return {"alarm": "x" * 280 + " rtsp://me:abc" + "y" * 40 + "@cam"}',
    ],
    ['a key', 'return {"alarm": "x" * 240 + " " + "abcd" * 16}'],
  ])('truncation leaves no part of %s', async ([, code], context) => {
    const robot = await start(context, `def status(): ${code}`);
    await robot.shows({ alarm: /xxx/ });
    expect(robot.reports.at(-1)!.alarm).not.toContain('abc');
  });

  const loop = (wait: string, caught: string) => `
def work():
    while True:
        note("on")
        try: ${wait} # here
        except ${caught}: time.sleep(0.01)`;

  test.for(['Exception', 'BaseException'])(
    'except %s does not keep a loop from ending',
    async (caught, context) => {
      const robot = await start(context, loop('roost.sleep(1000)', caught));
      robot.send('work');
      await robot.called(/on/);
      await robot.dock();
      expect(robot.reports.filter(({ fault }) => fault)).toEqual([]);
    },
  );

  test.for([
    [
      'blocks in C code',
      loop(
        '__import__("ctypes").CDLL(None).system(b"while kill -0 $PPID; do sleep 0.1; done")',
        'Exception',
      ),
    ],
    ['swallows every exception twice', `${STUBBORN}def work(): stubborn()`],
  ])(
    'a work() that %s exits the program, whose next run charges first',
    async ([, code], context) => {
      const robot = await start(context, code);
      robot.send('work');
      await robot.called(/on/);
      robot.send('approach');
      await robot.shows({ fault: /work\(\)/ });
      expect(await robot.exits()).toBe(1);
      expect(robot.calls).toMatch(/^[^d]* stop$/);
      robot.write('calls');
      robot.start().send('work');
      await robot.shows({ alarm: /work\(\)/, fault: null });
      await sleep(QUIET_MS);
      await robot.dock();
      await robot.shows({ alarm: null });
      expect(robot.motions).toBe('dock /dock');
    },
  );

  test('a thread that dies during a move stops the robot', async (context) => {
    const code =
      'def dock(pad): threading.Thread(target=lambda: 1 / 0).start(); move("dock") # here';
    const robot = await start(context, code);
    robot.send('approach');
    await robot.shows({ fault: robot.markedLine, place: 'approaching' });
    await robot.called(/stop$/);
  });

  test.for(['raise OSError(5)', 'time.sleep(1000)'])(
    'no motion starts after %s in stop()',
    async (code, context) => {
      const robot = await start(context, `def stop(): ${code} # here`);
      robot.send('approach');
      await robot.shows({ fault: robot.markedLine });
      await robot.kill('SIGTERM');
      expect(robot.calls).toBe('');
    },
  );

  test.for<[string, number | null, RegExp | null]>([
    ['__import__("decimal").Decimal("61.5")', 61.5, null],
    ['"76%\\n"', 76, null],
    ['None', null, null],
    ['float("nan")', null, /nan/],
    ['"low"', null, /low/],
    ['1 / 0', null, /motors\.py:\d+: ZeroDivisionError/],
    ['time.sleep(1000)', null, /motors\.py:\d+/],
  ])(
    'a battery() of %s reports %s, and does not disturb a move',
    async ([code, battery, alarm], context) => {
      const robot = await start(
        context,
        `def battery(): return ${code}\ndef charging(): return -0.4`,
      );
      robot.send('approach');
      await robot.shows({ battery, alarm, fault: null, charging: false });
      await robot.called(/^stop dock$/);
    },
  );

  test.for([
    ['del undock', 'undock()'],
    ['def work(): yield', 'yield'],
    ['def dock(): pass', 'dock(pad)'],
  ])('%s is rejected at the start', async ([code, hint], context) => {
    const robot = new PythonProgram(context, BLOCKING + code).start();
    expect(await robot.exits()).toBe(1);
    expect(robot.log).toMatch(/^motors\.py: .*\n$/);
    expect(robot.log).toContain(hint);
  });
});

describe.concurrent('a lost port', () => {
  /** Virtual time, in which each call returns within one step. */
  const CLOCK = `
from roost_robot._robot import Robot
seconds, step = 0, Robot.step
def finish(call):
    while call and not call.is_done: time.sleep(0.001)
def timed_step(robot):
    global seconds
    step(robot)
    for call in [robot.stopping, *(each.call for each in robot.sensors.values())]: finish(call)
    seconds += 0.5
    if seconds == 60: note("minute")
Robot.step = timed_step
for name, module in sys.modules.items():
    if name.startswith("roost_robot."): module.now = lambda: seconds
`;

  test.for([
    ['raises', 'raise OSError(5, "gone")', /\nOSError.*gone\n$/],
    ['calls sys.exit()', 'sys.exit("gone")', /\nSystemExit: gone\n$/],
    ['polls forever', 'time.sleep(0.01)', /stop\(\).*motors\.py.*\n$/],
  ] as const)(
    'a stop() that always %s exits the program, which logs the cause last and remembers the pad',
    async ([, code, cause], context) => {
      const robot = await start(context, `def stop():\n    while os.path.exists("lost"): ${code}`);
      await robot.dock();
      robot.write('lost');
      robot.send('stop');
      expect(await robot.exits()).toBe(1);
      expect(robot.log).toMatch(cause);
      rmSync(join(robot.folder, 'lost'));
      await robot.start().shows({ place: 'docked', fault: null });
    },
  );

  test.for([
    [
      'a single error in work() ends before a notification is due',
      'len(errors) < 1',
      /^raised-\d cleared-\d /,
    ],
    ['a recurring error in work() lasts', 'True', /^raised-\d minute/],
  ] as const)('the alarm of %s', async ([, condition, changes], context) => {
    const code = `errors, alarms, roost._runner.TICK_S = [], [False], 0
def work():
    if ${condition}: errors.append(seconds); raise OSError(121)
def step_with_work(robot):
    robot.hear({"do": "work"}); timed_step(robot)
    finish(robot.motion)
    alarms.append(bool(robot.report()["alarm"]))
    if alarms[-1] != alarms[-2]: note(f"{'raised' if alarms[-1] else 'cleared'}-{int(seconds - errors[0])}")
Robot.step = step_with_work`;
    const robot = new PythonProgram(context, BLOCKING + CLOCK + code).start();
    await robot.called(/minute/);
    expect(robot.motions).toMatch(changes);
  });

  const LOST_GAUGE = `${BLOCKING}${CLOCK}
def battery(): return 50 if seconds < 5 else 1 / 0
def docked(): return True
`;

  test('a docked robot that loses its gauge and motors exits without a command', async (context) => {
    const robot = new PythonProgram(context, `${LOST_GAUGE}stop = battery`).start();
    await robot.shows({ place: 'docked', fault: /stop\(\)/ });
    expect(await robot.exits()).toBe(1);
  });

  test('a robot that loses only its gauge on a pad keeps running', async (context) => {
    const robot = new PythonProgram(context, LOST_GAUGE).start();
    await robot.called(/^stop stop stop minute/);
    expect(await robot.kill('SIGTERM')).toEqual([0, null]);
  });

  const failing = (name: string, errno: number) =>
    `def ${name}():\n    if seconds > 2: raise OSError(${errno}, "gone")`;

  test.for(['battery', 'docked', 'stop'])(
    'a lasting error in %s() restarts the program, later each time',
    async (name, context) => {
      const code = `${failing(name, 5)}\n__import__("atexit").register(lambda: note(f"at-{seconds}"))`;
      const faulty = name === 'stop' ? '\ndef status(): return {"fault": "bumper"}' : '';
      const robot = new PythonProgram(context, BLOCKING + CLOCK + code + faulty);
      for (let run = 0; run < 3; run += 1) expect(await robot.start().exits()).toBe(1);
      const tens = robot.calls.match(/(?<=at-)\d+/g)!.map((seconds) => Math.floor(+seconds / 10));
      expect(tens).toEqual([2, 4, 8]);
      expect(robot.log).toMatch(/\nOSError.*gone\n$/);
    },
  );

  test('a dock() that keeps raising restarts the program', async (context) => {
    const code = `def dock(pad): raise OSError(5, "gone")
roost._runner.Call.age_s = roost._runner.TICK_S = 0 # calls take no time
def step_with_commands(robot):
    timed_step(robot)
    finish(robot.motion)
    while robot.memory.file.pending: time.sleep(0.001)
    if not (robot.fault() or robot.steps.move): robot.hear({"do": "approach"})
Robot.step = step_with_commands`;
    expect(await new PythonProgram(context, BLOCKING + CLOCK + code).start().exits()).toBe(1);
  });

  test.for([
    ['stop() fails once', 'results = [0]\ndef stop(): results and 1 / results.pop()'],
    [
      'every other stop() fails',
      'results = __import__("itertools").cycle([0, 1])\ndef stop(): 1 / next(results)',
    ],
    ['an optional I2C chip is lost', failing('charging', 121)],
    ['a sensor always fails', 'def charging(): 1 / 0'],
    [
      'stop() always fails on a socket',
      'def stop(): 1 / 0\nroost.run(sys.modules[__name__], socket="r1.sock")',
    ],
  ])('the program keeps running if %s', async ([, code], context) => {
    const robot = new PythonProgram(context, BLOCKING + CLOCK + code).start();
    await robot.called(/minute/);
    expect(await robot.kill('SIGTERM')).toEqual([0, null]);
  });
});

describe.concurrent('the connection', () => {
  test('neither output nor reading stdin touches the protocol', async (context) => {
    const robot = await start(
      context,
      `
def chatter(*_):
    print("python", end="")
    __import__("ctypes").CDLL(None).write(1, b"native", 6)
    os.system("echo shell; cat")
    sys.stdin.read()
dock = chatter
chatter()`,
    );
    await robot.dock();
    await robot.kill('SIGTERM');
    expect(robot.log).toBe('pythonnativeshell\n'.repeat(2));
    expect(robot.reports.filter(({ line }) => line)).toEqual([]);
  });

  test.for(['SIGTERM', 'SIGINT', 'SIGHUP', 'the death of Roost'] as const)(
    '%s calls stop(), and exits despite other threads',
    async (cause, context) => {
      const robot = await start(
        context,
        `
import signal
signal.signal(signal.SIGHUP, signal.SIG_DFL)
threading.Thread(target=time.sleep, args=[1000]).start()
def stop(): print("stopping"); note("stop")
def dock(pad): note("on"); time.sleep(1000)`,
      );
      const { child } = robot;
      robot.send('approach');
      await robot.called(/on/);
      if (cause !== 'the death of Roost') child.kill(cause);
      else for (const stream of [child.stderr, child.stdout, child.stdin]) stream.destroy();
      expect(await robot.exited).toEqual([0, null]);
      expect(robot.calls).toMatch(/on stop/);
    },
  );

  test('a socket is awaited, its loss stops the robot, and the place outlasts the program', async (context) => {
    const robot = new PythonProgram(context, `${BLOCKING}roost.run(socket="r1.sock")`);
    const command = [
      'env',
      '-u',
      'ROOST_DATA',
      `XDG_STATE_HOME=${robot.folder}`,
      'python3',
      'motors.py',
    ];
    await robot.start(command).called(/stop/);
    const server = createServer().listen(join(robot.folder, 'r1.sock'));
    context.onTestFinished(() => void server.close());
    const accept = async () => {
      const [socket] = await once(server, 'connection');
      robot.attach(socket, socket);
      return socket;
    };
    const first = await accept();
    robot.send('approach');
    await robot.called(/dock/);
    first.destroy();
    await accept();
    await robot.called(/\/dock stop/);
    await robot.shows({ place: 'approaching' });
    await robot.dock();
    await robot.kill('SIGTERM');
    robot.start(command);
    await accept();
    await robot.shows({ place: 'docked' });
  });
});

describe.concurrent.each(['spawn', 'forkserver'])('a process started with %s', (method) => {
  const IN_WORKER = `
import multiprocessing
def in_worker(target, *args):
    worker = multiprocessing.get_context("${method}").Process(target=target, args=args)
    worker.start(); worker.join()
`;

  test('runs its function and prints to the log, although drive.py has no guard', async (context) => {
    const code = 'def look(): print("looking")\ndef dock(pad): in_worker(look)';
    const robot = new PythonProgram(context, BLOCKING + IN_WORKER + code);
    robot.write('drive.py', 'import roost_robot as roost\nimport motors\nroost.run(motors)');
    await robot.start().dock();
    await robot.kill('SIGTERM');
    expect(robot.log).toBe('looking\n');
    expect(robot.reports.filter(({ line }) => line)).toEqual([]);
  });

  test('does not import motors.py through the generated drive.py', async (context) => {
    const code = 'note("import")\ndef dock(pad): in_worker(os.system, "echo worker >> calls")';
    const robot = await start(context, IN_WORKER + code);
    await robot.dock();
    expect(robot.motions).toBe('import worker');
  });

  test('may call run() in its function', async (context) => {
    const code = `
def stop(): note("stop"); os._exit(0)
def drive(): roost.run(socket="r1.sock")
if __name__ == "__main__": in_worker(drive)`;
    const robot = new PythonProgram(context, BLOCKING + IN_WORKER + code);
    await robot.start(['python3', 'motors.py']).exited;
    expect(robot.calls).toBe('stop');
  });
});

describe.concurrent('the place', () => {
  const damages: Record<string, (robot: PythonProgram) => void> = {
    intact() {},
    empty: (robot) => robot.write('data/roost-place'),
    'outdated and unwritable'(robot) {
      robot.write('data/roost-place', 'away\n');
      rmSync(join(robot.folder, 'data/roost-place.new'), { force: true });
      mkdirSync(join(robot.folder, 'data/roost-place.new'));
    },
  };
  test.for(Object.entries(damages))(
    'after a kill on the dock, only undock() leads to away (the file is %s)',
    async ([, damage], context) => {
      const robot = await start(context);
      expect(robot.reports[0]!.place).toBe('away');
      await robot.dock();
      await robot.kill();
      damage(robot);
      await robot.start().shows({ place: /docked|leaving/ });
      robot.send('leave');
      await robot.called(/undock$/);
      expect(robot.reports.map(({ place }) => place)).not.toContain('away');
      robot.write('undock');
      await robot.shows({ place: 'away' });
      await robot.dock();
    },
  );

  test('a restart does not renew the free undockings', async (context) => {
    // Only an undocking that takes twice as long as its docking counts.
    const undock = 'import time\ndef undock(): note("undock"); time.sleep(1)';
    const robot = await start(context, `def dock(pad): return False\n${undock}`);
    const undockings = [];
    for (let run = 0; run < 2; run += 1) {
      for (let attempt = 0; attempt < 2; attempt += 1) {
        const before = robot.reports.length;
        robot.send('approach');
        // The attempt can be over before the next check.
        const hasBegun = () => robot.reports.slice(before).some(({ place }) => place !== 'away');
        await until('the attempt begins', hasBegun);
        await robot.shows({ place: 'away' });
      }
      undockings.push(robot.calls.match(/undock/g)!.length);
      await until('the count is saved', () => robot.read('data/roost-setbacks') === `${2 + run}`);
      await robot.kill('SIGTERM');
      await robot.start().shows({ place: 'away' });
    }
    expect(undockings).toEqual([2, 3]);
  });

  test('real motors do not inherit the place of simulated ones', async (context) => {
    const robot = await start(context, 'SIMULATED = True');
    await robot.dock();
    await robot.shows({ roostSimulated: true });
    await robot.kill('SIGTERM');
    robot.write('motors.py', BLOCKING);
    await robot.start().shows({ place: 'away' });
    expect(robot.reports[0]).toMatchObject({ roostSimulated: false });
  });

  test.for([
    ['gives up', 'def dock(pad): return False'],
    ['misses the contacts', 'def dock(pad): pass\ndef docked(): return False'],
  ])('a robot that %s is away only after undock()', async ([, code], context) => {
    const robot = await start(context, code);
    robot.send('approach');
    await robot.called(/undock$/);
    await robot.shows({ place: 'approaching' });
    robot.write('undock');
    await robot.shows({ place: 'away', fault: null });
    expect(robot.reports.map(({ place }) => place)).not.toContain('docked');
  });

  test.for([
    ['False', true],
    ['None', false],
  ])('if docked() returns %s, roostDockSensor is %s', async ([value, roostDockSensor], context) => {
    const robot = await start(context, `def docked(): return ${value}`);
    await robot.shows({ roostDockSensor });
  });

  test('without docked(), the place is reported as a memory', async (context) => {
    await (await start(context)).shows({ roostDockSensor: false });
  });

  test.for(['0', '{"status": "aborted"}'])(
    'a result of %s is a success, with a warning',
    async (value, context) => {
      const robot = await start(context, `def dock(pad): return ${value}`);
      await robot.dock();
      await robot.kill('SIGTERM');
      expect(robot.log).toMatch(/^warning: dock\(\).*\n$/);
    },
  );

  test('leave with undock overrides a remembered away', async (context) => {
    const robot = await start(context);
    robot.write('undock');
    robot.send('leave');
    await robot.called(/\/undock stop/);
    await robot.shows({ place: 'away' });
    robot.send('leave', { undock: true });
    await robot.called(/\/undock .* undock/);
  });

  test('closed contacts mean docked, from the first report and after undock()', async (context) => {
    const robot = await start(context, 'def docked(): time.sleep(0.3); return True');
    robot.write('undock');
    robot.send('leave');
    await robot.called(/\/undock/);
    await robot.shows({ place: 'docked' });
    expect(robot.reports.map(({ place }) => place)).not.toContain('away');
  });
});
