/** Where Cancelled arrives in code that does not wait, and what may still finish. */

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { BLOCKING, LAUNCHES, PythonProgram, problems, STUBBORN, startWork } from './program.ts';

/** Each save lasts 1.2 s in one call, however fast the machine is. */
const SAVES = `
import ctypes, io, json
from functools import partial
def for_a_while():
    end_at = time.monotonic() + 1.2
    return iter(partial(next, map(end_at.__gt__, iter(time.monotonic, None))), False)
class Rows(list):
    __iter__ = staticmethod(for_a_while)
def steer():
    while True: note("on"); ctypes.CDLL(None).usleep(2000)`;

describe.concurrent.for(LAUNCHES)('under %s, a canceled function', (launch) => {
  test.for([
    ['the standard library', 'json.dump(Rows([1]), file)', /true\]$/],
    [
      'C code',
      'file.write("x"); ctypes.CDLL(None).system(b"sleep 1.2; echo saved >> map")',
      /saved/,
    ],
  ] as const)('finishes a save through one call into %s', async ([, save, content], context) => {
    const body = `with open("map", "a", 1) as file: cancel(); ${save}\nsteer()`;
    const robot = startWork(context, SAVES, body, launch);
    await robot.called(/dock/);
    expect([robot.read('map').slice(-20), problems(robot)]).toEqual([
      expect.stringMatching(content),
      [],
    ]);
  });

  test('is cut in a loop of its own that fills a file, and the log names the line', async (context) => {
    const body = `with open("map", "w") as file:
  cancel()
  for _ in for_a_while(): file.write("x") # here
note("saved")`;
    const robot = startWork(context, SAVES, body, launch);
    await robot.called(/dock/);
    await robot.kill('SIGTERM');
    expect([robot.motions, robot.log]).toEqual([
      expect.stringMatching(/^dock/),
      expect.stringMatching(robot.markedLine),
    ]);
  });

  test('gets no time for a second library call', async (context) => {
    const body = 'cancel()\nfor _ in "ab": json.dump(Rows([1]), io.StringIO())\nnote("saved")';
    const robot = startWork(context, SAVES, body, launch);
    await robot.called(/dock/);
    expect([robot.motions, problems(robot)]).toEqual(['dock', []]);
  });

  test.for([
    'while True:\n  try: steer()\n  except: pass',
    'with lock:\n  while True:\n    try: steer()\n    except: pass',
    'while True:\n  try: note("on"); time.sleep(0.05)\n  except: pass',
  ])('ends without a fault although %j swallows Cancelled', async (body, context) => {
    const head = `${SAVES}\nlock = threading.Lock()\ndef stop():\n    with lock: note("stop")`;
    const robot = startWork(context, head, `cancel()\n${body}`, launch);
    await robot.called(/dock/);
    expect([robot.calls, problems(robot)]).toEqual([expect.stringMatching(/stop dock$/), []]);
  });

  test.for([
    'time.sleep(0.01); note("off")',
    'os.system("echo off >> calls")',
    'with roost.uninterrupted(): time.sleep(1); note("off")',
  ])('may clean up with %j', async (cleanup, context) => {
    const body = `try: cancel(); roost.sleep(1000)\nfinally:\n  ${cleanup}`;
    const robot = startWork(context, '', body, launch);
    await robot.called(/dock/);
    expect([robot.calls, problems(robot)]).toEqual([
      expect.stringMatching(/off( stop)+ dock$/),
      [],
    ]);
  });

  test('does not continue behind an interrupted script', async (context) => {
    const body = 'subprocess.run("echo on >> calls; sleep 1000", shell=True); note("next")';
    const robot = startWork(context, '', body, launch);
    await robot.called(/on/);
    robot.send('approach');
    await robot.called(/dock/);
    expect(robot.motions).toBe('on dock');
  });
});

test('a loop in an installed package gets less time than the standard library', async (context) => {
  const code = `sys.path.append("site-packages")
import follower
def work(): note("on"); follower.follow(note)`;
  const robot = new PythonProgram(context, BLOCKING + code);
  mkdirSync(join(robot.folder, 'site-packages'));
  robot.write(
    'site-packages/follower.py',
    `import time
def follow(note):
    end_at = time.monotonic() + 2.8
    while time.monotonic() < end_at: pass
    note("late")`,
  );
  robot.start().send('work');
  await robot.called(/on/);
  await robot.dock();
  expect([robot.motions, problems(robot)]).toEqual(['on dock /dock', []]);
});

test('a thread that does not end is dead before the last stop() and the exit handlers', async (context) => {
  const head = `${STUBBORN}__import__("atexit").register(lambda: (time.sleep(0.2), note("handler")))`;
  const robot = startWork(context, head, 'threading.Thread(target=stubborn).start(); move("work")');
  await robot.called(/on/);
  expect(await robot.kill('SIGTERM')).toEqual([0, null]);
  expect(robot.calls).toMatch(/stop handler$/);
});
