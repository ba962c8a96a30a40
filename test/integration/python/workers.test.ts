/** A move has ended only when the threads, jobs and processes that it waits for have ended. */

import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { LAUNCHES, problems, startWork } from './program.ts';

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
    expect([robot.motions, robot.log]).toEqual(['seen joined dock', '']);
  });

  test.for([
    't = spawn(patrol, roost.sleep); roost.sleep(1000)',
    'spawn(patrol, roost.sleep); spawn(time.sleep, 1000).join()',
    'global t; t = spawn(patrol, roost.sleep); spawn(time.sleep, 1000).join()',
    'job = pool.submit(patrol); threading.Event().wait()',
    'orders.put((patrol, None)); threading.Event().wait()',
    'global t; t = asyncio.ensure_future(creep()); await asyncio.wait([asyncio.Future()])',
    'subprocess.Popen(LOOP, shell=True); os.system("sleep 1000")',
    'p = subprocess.Popen(LOOP, shell=True); subprocess.run(["sleep", "1000"])',
    'p = subprocess.Popen(LOOP, shell=True); p.poll()\nwhile True: roost.sleep(0.05)',
    'os.system(f"({LOOP}) &"); roost.sleep(1000)',
    'q = queue.Queue(); spawn(lambda: patrol(lambda s: q.put(roost.sleep(s))))\nwhile True: q.get()',
  ])('leaves the background work of %j alone', async (body, context) => {
    const robot = startWork(context, WORKERS, body);
    await robot.called(/(on ){8}/);
    robot.send('approach');
    await robot.called(/dock( on){3}/);
    expect(problems(robot)).toEqual([]);
  });

  test.for([
    'await in_pool(os.read, os.pipe()[0], note("on") or 1)',
    'jobs = queue.Queue(); jobs.put(1); note("on"); jobs.join()',
    'orders.put((lambda: time.sleep(note("on") or 1000), None)); bell.wait()',
  ])('has a fault and restarts if the worker of %j does not end', async (body, context) => {
    const robot = startWork(context, WORKERS, body);
    await robot.called(/on/);
    robot.send('approach');
    await robot.shows({ fault: /work\(\)/, roostWorking: true });
    expect(await robot.exits()).toBe(1);
    expect(robot.motions).toBe('on');
  });

  test('ends its process before the program exits', async (context) => {
    const robot = startWork(context, WORKERS, 'os.system(NESTED)');
    await robot.called(/on on/);
    await robot.kill('SIGTERM');
    await sleep(QUIET_MS);
    expect(robot.calls).toMatch(/stop$/);
  });
});

test('os.system() and open() keep their results', async (context) => {
  const body = `open("kept", "w").write("text")
note(f'{os.system("exit 3")} {os.system("kill $$")} {open(file="kept").read()}')
roost.sleep(1000)`;
  const robot = startWork(context, '', body);
  await robot.called(/\d/);
  expect(robot.motions).toBe('768 15 text');
});
