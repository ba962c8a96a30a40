/** Real members with the files of `roost init --board program`. */

import { appendFileSync, existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { roost } from '../../bin/run-roost.ts';
import { until } from '../../support/until.ts';
import { killAll } from '../processes/run.ts';
import { type Swarm, roost as startRoost, withSwarm } from '../processes/swarm.ts';

/**
 * Replaces the sample's battery by one that counts turns instead of seconds. Each charge of another
 * robot costs 12 points at the sample's full load, so the last of four survives only if it rests.
 */
const BATTERY = `
import os
ME = os.path.basename(os.environ["ROOST_DATA"])
level, seen, readings = 25.0, 0, 0
def note(name):
    with open(name, "a") as file: file.write(ME + "\\n")
def battery():
    global level, seen, readings
    with open("charged") as file: turns = len(file.readlines())
    if level < 100:
        level, seen = max(0, level - 12 * hardware.load * (turns - seen)), turns
        readings += docked() and os.path.exists("power")
        if level == 0: note("empty")
        elif readings >= 20: level = 100; note("charged")
    return level
`;

async function init(swarm: Swarm, code: string) {
  const at = (name: string) => join(swarm.folder, name);
  for (const file of [swarm.file, swarm.keyFile]) rmSync(file);
  const argv = ['init', '--swarm', 'yard', '--board', 'program', '--broker', swarm.broker.url];
  const made = await roost([...argv, '--robots', `${swarm.robots.length}`], { cwd: swarm.folder });
  expect(made.code).toBe(0);
  appendFileSync(at('motors.py'), BATTERY + code);
  appendFileSync(at('charged'), '');
  return { at, charged: () => readFileSync(at('charged'), 'utf8').split('\n').length - 1 };
}

test.concurrent.for([
  { title: 'all survive', code: '', runsEmpty: false },
  {
    title: 'do not survive without resting',
    code: 'hardware.RESTING = hardware.ACTIVE',
    runsEmpty: true,
  },
])('four low robots on one pad $title', ({ code, runsEmpty }) =>
  withSwarm({ name: 'four-low', robots: 4 }, async (swarm) => {
    // Each robot works before it becomes low, so only `wait` can make it rest.
    const late = `
gauge, job = battery, work
def work(): note(ME + ".works"); job()
def battery(): return gauge() if os.path.exists("low") else 60
`;
    const { at, charged } = await init(swarm, late + code);
    swarm.startAll();
    await swarm.until('all work', () => swarm.robots.every((id) => existsSync(at(`${id}.works`))));
    appendFileSync(at('low'), '');
    for (const id of swarm.robots)
      await swarm.line(`${id} asks`, ({ from, phase }) => from === id && phase === 'requesting', 0);
    appendFileSync(at('power'), '');
    await until('the outcome', () => charged() === 4 || existsSync(at('empty')), 240_000);
    expect(existsSync(at('empty'))).toBe(runsEmpty);
  }),
);

test.concurrent('an exception in dock() reaches roost logs, and the robot charges unattended', () =>
  withSwarm({ name: 'exception', robots: 1 }, async (swarm) => {
    const { at, charged } = await init(
      swarm,
      `
sound = dock
def dock(pad):
    if os.path.exists("power"): return sound(pad)
    note("power"); hardware.drive_to(pad); raise OSError(121, "Remote I/O error")`,
    );
    const line = readFileSync(at('motors.py'), 'utf8').split('\n').length;
    const monitor = startRoost('monitor', ['monitor', '-c', swarm.file, '--http', '0']);
    swarm.defer(() => killAll([monitor]));
    const logs = () => roost(['logs', 'r1'], { cwd: swarm.folder });
    await swarm.until('the monitor answers', async () => (await logs()).code === 0);
    swarm.startAll();
    await until('r1 is charged', () => charged() === 1, 240_000);
    expect((await logs()).stdout).toContain(`motors.py:${line}: OSError: [Errno 121]`);
    expect(swarm.process('r1').log()).toContain('Traceback');
  }));
