/** The threads, jobs, tasks and processes that a function starts end with it. */

import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, type TestContext, test } from 'vitest';
import { LAUNCHES, problems, STUBBORN, start, startWork } from './program.ts';

/** Several rounds of a worker's loop, in which it must not drive. */
const QUIET_MS = 500;
const WORKERS = `
import multiprocessing
from concurrent import futures
pool = futures.ThreadPoolExecutor(1)
LOOP = "while [ -e calls ]; do echo on >> calls; sleep 0.1; done"
NESTED = f"sh -c '{LOOP}'; true"
def patrol(wait=lambda seconds: time.sleep(seconds)):
    while os.path.exists("calls"): note("on"); wait(0.1)
def spawn(target, *args):
    thread = threading.Thread(target=target, args=args); thread.start()
    return thread
async def creep():
    while os.path.exists("calls"): note("on"); await asyncio.sleep(0.1)
def obey():
    while os.path.exists("calls") and not roost.cancelled(): note("on"); time.sleep(0.1)
orders, bell = queue.Queue(), threading.Event()
def serve():
    while True: job, done = orders.get(); job(); (done or bell).set()
threading.Thread(target=serve, daemon=True).start()
def tick(): note("on"); asyncio.get_running_loop().call_later(0.1, tick)
def in_pool(*args): return asyncio.get_running_loop().run_in_executor(None, *args)`;

describe.concurrent.for(LAUNCHES)('under %s', (launch) => {
  test.for([
    'spawn(patrol).join()',
    'spawn(lambda: spawn(patrol).join()).join()',
    'spawn(lambda: (note("on on on"), time.sleep(1000))).join()',
    'spawn(lambda: (note("on on on"), queue.Queue().get())).join()',
    'a, b = spawn(patrol), spawn(patrol)\na.join(); b.join()',
    'a, b = spawn(patrol, roost.sleep), spawn(patrol, roost.sleep)\nfor each in a, b: each.join()',
    'both = [subprocess.Popen(LOOP, shell=True) for _ in "ab"]\nfor each in both: each.wait()',
    't = spawn(patrol)\nwhile t.is_alive(): roost.sleep(0.1)',
    't = spawn(patrol)\nwhile t.is_alive(): t.join(0.1)',
    'done = threading.Event(); spawn(lambda: (patrol(), done.set())); done.wait()',
    'pool.submit(patrol).result()',
    'futures.wait([pool.submit(patrol), pool.submit(patrol)])',
    'job = pool.submit(patrol)\nwhile not job.done(): time.sleep(0.1)',
    'with futures.ThreadPoolExecutor() as own: own.submit(patrol)',
    'await asyncio.gather(in_pool(patrol), in_pool(os.system, NESTED))',
    'p = await asyncio.create_subprocess_shell(NESTED)\nawait asyncio.wait_for(p.wait(), 1000)',
    'await asyncio.wait([in_pool(patrol), asyncio.ensure_future(creep())])',
    'p = await asyncio.create_subprocess_shell(NESTED)\nawait asyncio.wait([asyncio.ensure_future(p.wait())])',
    'f = futures.Future(); spawn(lambda: f.set_result(patrol())); f.result()',
    'done = threading.Event(); orders.put((obey, done)); done.wait()',
    'bell.clear(); orders.put((obey, None)); bell.wait()',
    'subprocess.run(NESTED, shell=True, capture_output=True)',
    'subprocess.Popen("trap \'\' INT; " + NESTED, shell=True, start_new_session=True).wait()',
    'p = subprocess.Popen(NESTED, shell=True)\nwhile p.poll() is None: roost.sleep(1000)',
    'os.system(NESTED)',
    'os.popen(NESTED).read()',
    'p = multiprocessing.Process(target=patrol); p.start(); p.join()',
    'done = []; spawn(lambda: done.append(patrol()))\nwhile not done: roost.sleep(0.05)',
    'os.waitpid(os.posix_spawn("/bin/sh", ["sh", "-c", LOOP], os.environ), 0)',
    'while True: subprocess.run(NESTED, shell=True)',
    'asyncio.run(creep())',
  ])('the robot docks only after the worker of %j has ended', async (body, context) => {
    const robot = startWork(context, WORKERS, body, launch);
    await robot.called(/on on on/);
    robot.send('approach');
    await robot.called(/dock/);
    await sleep(QUIET_MS);
    expect([robot.calls, problems(robot)]).toEqual([expect.stringMatching(/stop dock$/), []]);
  });
});

describe.concurrent('a canceled move', () => {
  test.for([
    'while not roost.cancelled(): time.sleep(0.05)',
    'try: roost.sleep(1000)\n    except roost.Cancelled: pass',
  ])('shows the cancellation to a thread with %j', async (code, context) => {
    const head = `${WORKERS}\ndef drive():\n    cancel()\n    ${code}\n    note("seen")`;
    const robot = startWork(context, head, 'spawn(drive).join()\nnote("joined")');
    await robot.called(/dock/);
    expect(robot.motions).toBe('seen joined dock');
  });

  test.for([
    'pool.submit(os.read, os.pipe()[0], note("on") or 1).result()',
    'threading.Thread(target=stubborn).start(); roost.sleep(1000)',
  ])('is killed before the last stop() if the worker of %j does not end', async (body, context) => {
    const robot = startWork(context, WORKERS + STUBBORN, `${body} # here`);
    await robot.called(/on/);
    robot.send('approach');
    expect(await robot.exits()).toBe(1);
    await robot.shows({ fault: robot.markedLine });
    expect(robot.calls).toMatch(/^[^d]* stop$/);
  });

  test('ends its process before the program exits', async (context) => {
    const robot = startWork(context, WORKERS, 'os.system(NESTED)');
    await robot.called(/on on/);
    await robot.kill('SIGTERM');
    await sleep(QUIET_MS);
    expect(robot.calls).toMatch(/stop$/);
  });
});

const LEFTOVERS = [
  'threading.Thread(target=patrol).start()',
  'pool.submit(patrol); pool.submit(patrol)',
  'subprocess.Popen(LOOP, shell=True)',
  'subprocess.Popen("trap \'\' INT; " + LOOP, shell=True)',
  'multiprocessing.Process(target=patrol).start()',
  'global task; task = asyncio.ensure_future(creep()); await asyncio.sleep(0)',
];
const UNNAMED_LEFTOVERS = [
  'os.system(f"({LOOP}) &")',
  'subprocess.run(["setsid", "-f", "sh", "-c", f"exec >/dev/null 2>&1; {LOOP}"])',
  'tick(); await asyncio.sleep(0)',
];
const define = (name: string, body: string) =>
  `${body.includes('await') ? 'async ' : ''}def ${name}(*_):\n${body.replace(/^/gm, '  ')}`;
const startWith = (context: TestContext, name: string, body: string) =>
  start(context, `import asyncio, queue${WORKERS}\n${define(name, body)}`);

describe.concurrent('what a function leaves running', () => {
  test.for([...LEFTOVERS, ...UNNAMED_LEFTOVERS])(
    'ends before the stop() that follows work(): %j',
    async (code, context) => {
      const once = 'if os.path.exists("begun"): return\nopen("begun", "w").close()';
      const robot = await startWith(context, 'work', `${once}\n${code}`);
      robot.send('work');
      await robot.called(/on on on/);
      robot.send('approach');
      await robot.called(/dock/);
      await sleep(QUIET_MS);
      expect([robot.calls, problems(robot)]).toEqual([expect.stringMatching(/stop dock$/), []]);
    },
  );

  test.for(LEFTOVERS)(
    'ends after a dock() that succeeds, and is named: %j',
    async (code, context) => {
      const wait = code.includes('await') ? 'await roost.sleep(0.01)' : 'roost.sleep(0.01)';
      const body = `${code} # here\nwhile "on" not in open("calls").read(): ${wait}`;
      const robot = await startWith(context, 'dock', body);
      await robot.dock();
      await sleep(QUIET_MS);
      expect([robot.calls, problems(robot)]).toEqual([expect.stringMatching(/on.* stop$/), []]);
      expect(robot.log).toMatch(new RegExp(`${robot.markedLine.source}.*roost.background`));
    },
  );

  test.for([...LEFTOVERS, ...UNNAMED_LEFTOVERS])(
    'lives on in background(): %j',
    async (code, context) => {
      const robot = await startWith(context, 'undock', `with roost.background(): ${code}`);
      robot.send('leave', { undock: true });
      await robot.called(/^stop.* stop/);
      robot.send('approach');
      await robot.called(/dock( on){3}/);
      expect([robot.log, problems(robot)]).toEqual(['', []]);
    },
  );

  test.for([
    'spawn(patrol)',
    'spawn(lambda: [subprocess.run("sleep 0.1; echo on >> calls", shell=True, check=True) for _ in range(999)])',
  ])('does not include %j from the import', async (code, context) => {
    const robot = startWork(
      context,
      `${WORKERS}\n${code}`,
      'note("work"); os.system("sleep 1000")',
    );
    await robot.called(/work/);
    robot.send('approach');
    await robot.called(/dock( on){3}/);
    expect(problems(robot)).toEqual([]);
  });

  test.for([
    ['a thread pool', 'shared = futures.ThreadPoolExecutor()', 'shared.submit(abs, -1).result()'],
    [
      'a process pool',
      'shared = futures.ProcessPoolExecutor(1)',
      'shared.submit(abs, -1).result()',
    ],
    ['a process queue', 'shared = multiprocessing.Queue()', 'shared.put(1); shared.get()'],
    [
      'a logging listener',
      `import functools, logging.handlers
records, handled, handler = queue.Queue(), queue.Queue(), logging.Handler()
handler.emit = handled.put
@functools.lru_cache()
def listen(): logging.handlers.QueueListener(records, handler).start()`,
      'listen(); records.put(logging.makeLogRecord({})); handled.get()',
    ],
  ])('does not include the helpers of %s that it uses first', async ([, head, use], context) => {
    const moves = `${define('dock', use!)}\nundock = dock`;
    const robot = await start(context, `import asyncio, queue${WORKERS}\n${head}\n${moves}`);
    await robot.dock();
    robot.send('leave');
    await robot.shows({ place: 'away' });
    expect([robot.log, problems(robot)]).toEqual(['', []]);
  });
});

test('os.system() keeps its results', async (context) => {
  const body = `note(f'{os.system("exit 3")} {os.system("kill $$")}')\nroost.sleep(1000)`;
  const robot = startWork(context, '', body);
  await robot.called(/\d/);
  expect(robot.motions).toBe('768 15');
});
