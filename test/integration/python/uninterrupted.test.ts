/** roost.uninterrupted(), and the warning that advises it. */

import { describe, expect, test } from 'vitest';
import { LAUNCHES, problems, serialPort, startWork } from './program.ts';

/** The pump runs until stop() has got through. */
const PUMP = `
stops = []
def stop(): stops.append(note("stop"))
def battery(): note("read"); return 50
def begin(): stops.clear(); note("open"); cancel()
def pump(wait):
    begin()
    while not stops: wait(0.05)
    wait(0.5); note("close")
async def pump_async():
    begin()
    while not stops: await roost.sleep(0.05)
    await asyncio.sleep(0.5); note("close")
`;

describe.concurrent.for(LAUNCHES)('under %s', (launch) => {
  test.for([
    'with roost.uninterrupted(): pump(time.sleep)',
    'with roost.uninterrupted(): pump(roost.sleep)',
    'with roost.uninterrupted(): pump(lambda s: subprocess.run(["sleep", str(s)]))',
    'with roost.uninterrupted(): pump(roost.uninterrupted(roost.sleep))',
    'roost.uninterrupted()(pump)(roost.sleep)',
    'roost.uninterrupted(pump)(time.sleep)',
    'with roost.uninterrupted(): await pump_async()',
    'async with roost.uninterrupted(): await pump_async()',
    'await roost.uninterrupted()(pump_async)()',
    't = threading.Thread(target=roost.uninterrupted(pump), args=[roost.sleep]); t.start(); t.join()',
  ])('only stop() enters %j, and its loop ends afterward', async (line, context) => {
    const robot = startWork(context, PUMP, `while True:\n  ${line}`, launch);
    await robot.called(/dock/);
    const whole = /^[^c]* open( stop)+ close( stop| read)+ dock/;
    expect([robot.calls, problems(robot)]).toEqual([expect.stringMatching(whole), []]);
  });

  test('a block that does not end is cut, without a fault', async (context) => {
    const body = 'with roost.uninterrupted(): cancel(); roost.sleep(1000)';
    const robot = startWork(context, '', body, launch);
    await robot.called(/dock/);
    expect(problems(robot)).toEqual([]);
  });

  test.for([
    ['quick', 'pass'],
    ['slow', 'time.sleep(0.02)'],
    // Without a serial port, as with a socket, it runs on another thread.
    ['moved', 'roost._sensors.serial_ports = list; time.sleep(0.3)'],
  ])('a %s sensor runs between exchanges, and never inside one', async ([, wait], context) => {
    const head = `${serialPort(0.2)}
import select
tell, hear, poll, levels = port.write, port.readline, select.select, iter(range(10, 100))
@roost.uninterrupted()
def ask(number):
    tell(b"%d\\n" % number)
    while not poll([port], [], [], 0)[0]: roost.sleep(0.01)
    assert int(hear()) == number, note("swap")
    return number
def battery(): ${wait}; return ask(next(levels))`;
    const robot = startWork(context, head, 'while True: ask(3)', launch);
    await robot.shows({ battery: /1[6-9]|[2-9]\d/ });
    expect([robot.motions, problems(robot)]).toEqual(['', []]);
  });
});

describe.concurrent('an uninterrupted block', () => {
  test('admits a stop() that needs the main thread', async (context) => {
    const head = `${PUMP}database = __import__("sqlite3").connect(":memory:")
def stop(): database.execute("select 1"); stops.append(note("stop"))`;
    const robot = startWork(context, head, 'with roost.uninterrupted(): pump(roost.sleep)');
    await robot.called(/dock/);
    expect([robot.calls, problems(robot)]).toEqual([
      expect.stringMatching(/open( stop)+ close/),
      [],
    ]);
  });

  test('is finished although it began after the cancellation, and no further one begins', async (context) => {
    const head = '@roost.uninterrupted()\ndef step(): note("open"); time.sleep(2); note("close")';
    const robot = startWork(context, head, 'cancel(); step(); step(); step(); step()');
    await robot.called(/dock/);
    expect([robot.motions, problems(robot)]).toEqual([
      expect.stringMatching(/^open close dock$/),
      [],
    ]);
  });

  test('admits the sensors once its time is over', async (context) => {
    const body = 'with roost.uninterrupted(): note("open"); roost.sleep(1000)';
    await startWork(context, PUMP, body).called(/open( read){3}/);
  });

  test('is finished before an exit', async (context) => {
    const head = `${PUMP}def cancel(): os.kill(os.getpid(), 15)`;
    const robot = startWork(context, head, 'with roost.uninterrupted(): pump(time.sleep)');
    expect(await robot.exits()).toBe(0);
    expect(robot.calls).toMatch(/open( stop)+ close.* stop/);
  });

  test('works on import, and passes results and errors on', async (context) => {
    const head = `note(roost.uninterrupted(str.upper)("a"))
try:
    with roost.uninterrupted(): 1 / 0
except ZeroDivisionError: note("b")`;
    await startWork(context, head, 'note("on")').called(/^A b stop on/);
  });
});

test.concurrent.for<[wait: string, count: number]>([
  ['while True: abs(0)', 1],
  ['queue.Queue().get()', 1],
  ['time.sleep(1000)', 1],
  ['await asyncio.sleep(1000)', 1],
  ['roost.sleep(1000)', 0],
  ['await roost.sleep(1000)', 0],
])('two cancellations in %s name its line %i times', async ([wait, count], context) => {
  const robot = startWork(context, '', `note("on")\n${wait} # here`);
  for (const calls of [/on/, /on.*on/]) {
    robot.send('work');
    await robot.called(calls);
    await robot.shows({ roostWorking: true });
    robot.send('wait');
    await robot.shows({ roostWorking: false });
  }
  await robot.kill('SIGTERM');
  const advice = new RegExp(`${robot.markedLine.source}.*finally.*uninterrupted`);
  expect(robot.log.split('\n').slice(0, -1)).toEqual(
    Array(count).fill(expect.stringMatching(advice)),
  );
});
