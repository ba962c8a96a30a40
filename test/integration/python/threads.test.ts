/** On which thread the module calls a program's functions, and how it interrupts them. */

import { describe, expect, type TestContext, test } from 'vitest';
import { BLOCKING, LAUNCHES, PythonProgram, problems, serialPort, start } from './program.ts';

/** Counts its readings, and fails on any other thread. */
const COUNTING_GAUGE = `
import asyncio, sqlite3
database, readings = sqlite3.connect(":memory:"), []
def battery():
    database.execute("select 1"); readings.append(1)
    return min(100, len(readings))
`;

describe.concurrent('one thread', () => {
  test.for([
    'def dock(pad): roost.sleep(1000)',
    'def dock(pad): time.sleep(1000)',
    'def dock(pad): threading.Event().wait()',
    'def dock(pad):\n    while True: time.sleep(0.02)',
    'def dock(pad):\n    while True:\n        os.getpid()',
    'async def dock(pad): await asyncio.Event().wait()',
    'async def dock(pad): await roost.sleep(1000)',
  ])('reads the sensors during %j, and cancels it without a fault', async (code, context) => {
    const robot = await start(context, COUNTING_GAUGE + code);
    robot.send('approach');
    await robot.shows({ place: 'approaching', battery: /^(1[2-9]|[2-9]\d|100)$/ });
    robot.send('leave');
    await robot.called(/stop undock$/);
    expect(problems(robot)).toEqual([]);
  });

  test.for([
    ['that the import has used', 'asyncio.set_event_loop(loop)'],
    [
      'that runs in a thread of the program',
      `asyncio.set_event_loop(loop); threading.Thread(target=loop.run_forever).start()
asyncio.run_coroutine_threadsafe(asyncio.sleep(0), loop).result()`,
    ],
  ])('coroutines run on the loop %s', async ([, code], context) => {
    const robot = await start(
      context,
      `import asyncio
loop = asyncio.new_event_loop()
${code}
async def check(*_): assert asyncio.get_running_loop() is loop; return 61
battery, stop = check, lambda: check()
async def dock(pad): await check()`,
    );
    await robot.dock();
    await robot.shows({ battery: 61 });
    expect(problems(robot)).toEqual([]);
  });

  test('time.sleep() in a coroutine is canceled, so that an async stop() can run', async (context) => {
    const code = 'async def work(): note("on"); time.sleep(1000)\nasync def stop(): note("stop")';
    const robot = await start(context, code);
    robot.send('work');
    await robot.called(/on/);
    await robot.dock();
    expect([robot.calls, problems(robot)]).toEqual([expect.stringMatching(/on( stop)+ dock/), []]);
  });

  test('reads the sensors between short calls of work()', async (context) => {
    const robot = await start(
      context,
      'def work(): note("on"); time.sleep(0.15)\ndef battery(): note("read")',
    );
    robot.send('work');
    await robot.called(/(on (on )?(read )+){10}/);
  });

  const HANG_IN_C = `def charging():
    if os.path.exists("dead"): os.system("while [ -e dead ] && kill -0 $PPID; do sleep 0.1; done")`;

  test('the robot stops while a sensor that cannot be interrupted holds up its move', async (context) => {
    const robot = await start(context, HANG_IN_C);
    robot.send('approach');
    await robot.called(/dock/);
    robot.write('dead');
    await robot.called(/dock stop/);
  });

  test('the robot docks although a sensor has taken the main thread for good', async (context) => {
    const robot = await start(context, HANG_IN_C);
    robot.write('dead');
    await robot.shows({ alarm: /charging/ });
    await robot.dock();
    await robot.shows({ battery: 50, fault: null });
  });

  test('a sensor that hangs during a move does not keep it from finishing', async (context) => {
    const robot = await start(
      context,
      'def charging():\n    if os.path.exists("dead"): note("hang"); os.read(os.pipe()[0], 1)',
    );
    robot.send('approach');
    await robot.called(/dock/);
    robot.write('dead');
    await robot.called(/hang/);
    robot.write('dock');
    await robot.shows({ place: 'docked', battery: 50, alarm: /charging\(\)/, fault: null });
  });
});

describe.concurrent('a cancellation during an exchange', () => {
  const ask = (wait: string) => `
def ask(number):
    port.write(b"%d\\n" % number)
    if number == 3: note("asked"); ${wait}
    return int(port.readline())
def battery(): return ask(81 if os.path.exists("later") else 80)
def stop(): ask(0)
def work():
    while True: ask(3)`;
  const marked = (code: string) => code.replace(/(async )?def ask/, '@roost.uninterrupted()\n$&');
  const ASYNC = `
streams = []
async def ask(number):
    if not streams:
        streams.append(asyncio.StreamReader())
        asyncio.get_running_loop().add_reader(near, lambda: streams[0].feed_data(os.read(near, 99)))
    port.write(b"%d\\n" % number)
    if number == 3: note("asked")
    return int(await streams[0].readline())
async def battery(): return await ask(81 if os.path.exists("later") else 80)
async def work():
    while True: await ask(3)`;

  test.for<[string, number, string]>([
    ['a read', 0.02, ask('pass')],
    ['a marked read', 0.02, marked(ask('pass'))],
    ['a slow read', 0.4, ask('pass')],
    ['time.sleep()', 0, ask('time.sleep(0.3)')],
    ['roost.sleep()', 0.1, marked(ask('roost.sleep(0.3)'))],
    ['an awaited read', 0.1, marked(ASYNC)],
  ])('that waits in %s leaves the readings right', async ([, delayS, code], context) => {
    const robot = await start(context, serialPort(delayS) + code);
    for (let round = 0; round < 3; round += 1) {
      robot.write('calls');
      robot.send('work');
      await robot.called(/asked asked asked/);
      robot.send('wait');
      await robot.shows({ roostWorking: false });
    }
    robot.write('later');
    await robot.shows({ battery: 81 });
    expect(new Set(robot.reports.map(({ battery }) => battery))).toEqual(new Set([80, 81]));
    expect(problems(robot)).toEqual([]);
  });
});

describe.concurrent('a function that shares the program with its sensors', () => {
  test.for(['Lock', 'RLock', 'Condition', 'Semaphore'])(
    'may hold a %s during a short time.sleep()',
    async (lock, context) => {
      const robot = await start(
        context,
        `lock, level, readings = threading.${lock}(), 50, []
def battery():
    with lock: readings.append(1); return level
def dock(pad):
    global level
    readings.clear()
    while len(readings) < 2:
        with lock: level = 3; time.sleep(0.2); level = 50
        time.sleep(0.01)`,
      );
      await robot.dock();
      expect(robot.reports.filter(({ battery }) => battery !== 50)).toEqual([]);
      expect(problems(robot)).toEqual([]);
    },
  );

  test('recovers from holding their lock in roost.sleep()', async (context) => {
    const robot = await start(
      context,
      `lock = threading.Lock()
def battery():
    with lock: return 50
def dock(pad):
    for _ in range(5):
        with lock: roost.sleep(0.2)`,
    );
    await robot.dock();
    expect(problems(robot)).toEqual([]);
  });

  test('lets an async sensor run while it steers with time.sleep()', async (context) => {
    const robot = await start(
      context,
      `import asyncio
steps = []
async def battery(): await asyncio.sleep(0.001); return 60 if steps else 50
def work():
    while True: steps.append(1); time.sleep(0.02)`,
    );
    robot.send('work');
    await robot.shows({ battery: 60 });
    expect(problems(robot)).toEqual([]);
  });

  test.for([
    ['an event', 'seen.wait()'],
    ['a shell', 'os.system("until [ -e seen ]; do sleep 0.1; done")'],
    ['C code', '__import__("ctypes").CDLL(None).system(b"until [ -e seen ]; do sleep 0.1; done")'],
    ['its thread', 'thread = threading.Thread(target=seen.wait); thread.start(); thread.join()'],
    ['asyncio.run()', 'asyncio.run(poll())'],
  ])('has docked() read while dock() waits in %s', async ([, wait], context) => {
    const robot = await start(
      context,
      `import asyncio
driving, seen = threading.Event(), threading.Event()
async def poll():
    while not seen.is_set(): await asyncio.sleep(0.01)
def docked():
    if driving.is_set(): seen.set(); open("seen", "w").close()
    return asyncio.run(asyncio.sleep(0, seen.is_set()))
def dock(pad): driving.set(); ${wait}; note("returned")`,
    );
    await robot.dock();
    expect([robot.motions, problems(robot)]).toEqual(['returned', []]);
  });

  test('gets no signal in a system call of a C library', async (context) => {
    const code = 'import ctypes\ndef dock(pad): note(str(ctypes.CDLL(None).usleep(900_000)))';
    const robot = await start(context, code);
    await robot.dock();
    expect(robot.motions).toBe('0');
  });

  test('keeps steering during a slow reading', async (context) => {
    const robot = await start(
      context,
      `steps = []
def battery():
    before = len(steps); time.sleep(0.6)
    return 60 if len(steps) > before else 50
def work():
    while True: steps.append(1); roost.sleep(0.01)`,
    );
    robot.send('work');
    await robot.shows({ battery: 60 });
  });

  test.for([
    ['a finally clause', 'try: time.sleep(1000)\n    finally: time.sleep(0.01); note("done")'],
    ['the release of a lock', 'lock.acquire(); time.sleep(0.9); lock.release(); note("done")'],
    ['the task on its own loop', 'asyncio.new_event_loop().run_until_complete(drive())'],
  ])('finishes %s after a cancellation', async ([, code], context) => {
    const robot = await start(
      context,
      `import asyncio
lock = threading.Lock()
async def drive():
    try: await asyncio.sleep(1000)
    except asyncio.CancelledError: note("done"); raise
def work():
    note("on")
    ${code}`,
    );
    robot.send('work');
    await robot.called(/on/);
    await robot.dock();
    expect(robot.motions).toMatch(/^(on done )+dock/);
  });
});

describe.concurrent.for(LAUNCHES)('under %s, a canceled function', (launch) => {
  async function cancel(context: TestContext, code: string): Promise<PythonProgram> {
    // The function sends the command itself, so that it always arrives before the wait ends.
    const program = `${BLOCKING}
from time import sleep as nap
def pause(): nap(0.6)
def begin():
    note("open")
    roost._shared.events.put(lambda: roost._api._robot.hear({"do": "approach"}))
def work():
    begin()
    ${code}
${launch}`;
    const robot = new PythonProgram(context, program);
    robot.bypassesRules = true;
    robot.start(['python3', 'motors.py']).send('work');
    await robot.called(/dock/);
    expect(problems(robot)).toEqual([]);
    return robot;
  }

  test.for([
    'time.sleep(0.6); note("close")',
    'threading.Event().wait(0.6); note("close")',
    'pause(); note("close"); roost.sleep(1000)',
    'while True:\n        time.sleep(0.6)\n        note("close")\n        time.sleep(1000)',
  ])('finishes the pulse in %j while the motors are off', async (code, context) => {
    expect((await cancel(context, code)).calls).toMatch(/open( stop)+ close( stop)+ dock/);
  });

  test.for([
    'time.sleep(4); note("late")',
    'while not note("poll"):\n        time.sleep(2)\n    note("late")',
    'time.sleep(0.4); time.sleep(0.4); note("late")',
  ])('ends in %j', async (code, context) => {
    expect((await cancel(context, code)).motions).toMatch(/^open (poll poll )?dock$/);
  });
});

describe.concurrent('an exit', () => {
  const HANDLER = '__import__("atexit").register(lambda: (time.sleep(0.7), note("handler")))\n';
  const THREAD = 'threading.Thread(target=time.sleep, args=[1000]).start()\n';

  test.for(['def work', 'async def work', `${THREAD}def work`])(
    'sys.exit() in %j stops the motors, and runs the exit handlers',
    async (head, context) => {
      const robot = await start(context, `${HANDLER}${head}(): note("on"); sys.exit(3)`);
      robot.send('work');
      expect(await robot.exits()).toBe(3);
      expect(robot.calls).toMatch(/on stop handler$/);
    },
  );

  test.for(LAUNCHES)(
    "under %s, the program's SIGTERM handler runs once, after stop()",
    async (launch, context) => {
      const code = `import signal
signal.signal(signal.SIGTERM, lambda number, _: (note(f"signal-{number}"), sys.exit(7)))
${THREAD}${launch}`;
      const robot = new PythonProgram(context, BLOCKING + code).start(['python3', 'motors.py']);
      robot.send('work');
      await robot.called(/work/);
      expect(await robot.kill('SIGTERM')).toEqual([0, null]);
      expect(robot.calls).toMatch(/\/work( stop)+ signal-15$/);
    },
  );

  test('a work() that always exits does not keep the robot from docking', async (context) => {
    const robot = await start(context, 'def work(): sys.exit()');
    robot.send('work');
    expect(await robot.exits()).toBe(0);
    robot.start().send('work');
    await robot.shows({ alarm: /SystemExit/ });
    await robot.dock();
  });
});

describe.concurrent('a program with its own loop', () => {
  const withLoop = (code = '') => `${BLOCKING}
del work
${code}
roost.start()
try:
    while not os.path.exists("quit"):
        if roost.may_drive(): time.sleep(0.02); note("on")
        else: time.sleep(0.02)
finally: note("end")`;
  const SCRIPT = ['python3', 'motors.py'];

  test('drives only between turns, and is stopped after its last command', async (context) => {
    const robot = new PythonProgram(context, withLoop()).start(SCRIPT);
    robot.send('work');
    await robot.called(/^stop on/);
    await robot.dock();
    expect(robot.calls).toMatch(/on( stop)+ dock \/dock( stop)?$/);
    robot.write('undock');
    robot.send('leave');
    await robot.shows({ place: 'away', roostWorking: false });
    robot.send('work');
    await robot.called(/\/undock stop on/);
    robot.write('quit');
    expect(await robot.exits()).toBe(0);
    expect(robot.calls).toMatch(/end( stop)+$/);
  });

  test.for(['SIGTERM', 'EOF'])('is stopped last after %s', async (cause, context) => {
    const robot = new PythonProgram(context, withLoop()).start(SCRIPT);
    robot.send('work');
    await robot.called(/on/);
    if (cause === 'SIGTERM') robot.child.kill(cause);
    else robot.child.stdin.end();
    expect(await robot.exits()).toBe(0);
    expect(robot.calls).toMatch(/stop end$/);
  });

  test.for(['time.sleep(1000)', 'sleep(1000)', 'threading.Event().wait()'])(
    'has %s in dock() canceled',
    async (wait, context) => {
      const code = `from time import sleep\ndef dock(pad): note("dock"); ${wait}`;
      const robot = new PythonProgram(context, withLoop(code)).start(SCRIPT);
      robot.send('approach');
      await robot.called(/dock/);
      robot.send('leave');
      await robot.called(/undock/);
      expect(problems(robot)).toEqual([]);
    },
  );
});
