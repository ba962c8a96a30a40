/** A swarm of three robots and one pad grows to four and two: real processes over Mosquitto. */

import { readFileSync, rmSync } from 'node:fs';
import { expect, test } from 'vitest';
import { loadSwarm } from '../../../firmware/config/load.ts';
import { lockPath } from '../../../firmware/config/members-lock.ts';
import { memberOf } from '../../../src/protocol/index.ts';
import { duplicateIdText } from '../../../tools/robot/identity.ts';
import { roost } from '../../bin/run-roost.ts';
import { ADDED_LATE, judge } from './judge.ts';
import { logMessages, messagePattern } from './stable-text.ts';
import { type Swarm, withSwarm } from './swarm.ts';

/** Nothing here depends on how fast the machine is. */
const UNHURRIED =
  '{ profile: lan, slotMs: 200, retryMs: 400, beatMs: 1000, leaseMs: 4000, stableMs: 3000 }';

async function memberAdd(swarm: Swarm, ...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await roost(['member', 'add', ...args, '-c', swarm.file]);
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  return stdout;
}

/** A member reports a swarm file that contradicts its stored state. */
const fileWarnings = (log: string) =>
  logMessages(log).filter((text) => text.includes('swarm.yaml: '));

async function start(swarm: Swarm, id: string): Promise<void> {
  const since = swarm.mark();
  swarm.start(id);
  await swarm.line(
    `${id} has started`,
    ({ from, event }) => from === id && event === 'boot',
    since,
  );
}

/** Three commands. The other members keep running with the previous file. */
async function addRobot(swarm: Swarm): Promise<void> {
  await memberAdd(swarm, 'r4');
  await start(swarm, 'r4');
  expect(await memberAdd(swarm, 'r4')).toContain('r1, r2, r3, r4');
}

/** Two commands. The second is `roost flash --all`, which restarts one member at a time. */
async function addPad(swarm: Swarm): Promise<void> {
  await memberAdd(swarm, 'p2', '--pad');
  for (const [id, member] of [...swarm.processes]) {
    member.signal('SIGTERM');
    await member.ended;
    await start(swarm, id);
  }
  await start(swarm, 'p2');
}

test.each([
  ['a robot, then a pad', [addRobot, addPad]],
  ['a pad, then a robot', [addPad, addRobot]],
])('a running swarm gets %s', { timeout: 600_000 }, async (_, steps) => {
  const options = {
    name: 'growth',
    robots: 3,
    telemetry: true,
    chargeMs: 1500,
    battery: () => 36,
    timing: UNHURRIED,
    waitTimeoutMs: 120_000,
    timeoutMs: 585_000,
  };
  await withSwarm(options, async (swarm) => {
    const key = readFileSync(swarm.keyFile);
    swarm.startAll();
    await swarm.entries(1);
    for (const step of steps) await step(swarm);

    const grown = swarm.mark();
    const robots = ['r1', 'r2', 'r3', 'r4'];
    await swarm.entries(1, robots, grown);
    for (const pad of ['p1', 'p2'])
      await swarm.line(
        `${pad} admits`,
        ({ from, event }) => from === pad && event === 'admit',
        grown,
      );

    // A member whose file lacks r4 names it by its roster index.
    const r4 = `#${memberOf(loadSwarm(swarm.file).roster, 'r4')}`;
    const lines = JSON.parse(JSON.stringify(swarm.lines()).replaceAll(`"${r4}"`, '"r4"'));
    // A member that had lost its state, or was mistaken for another, would have raised an alarm.
    expect(
      judge(lines, { robots, expectedAlarms: ADDED_LATE, expectedExits: ['stopped'] }),
    ).toEqual([]);
    expect(readFileSync(swarm.keyFile)).toEqual(key);
    for (const member of swarm.processes.values()) expect(fileWarnings(member.log())).toEqual([]);
    const { stdout } = await roost(['check', '-c', swarm.file, '--json']);
    expect(JSON.parse(stdout)).toMatchObject({ ok: true, warnings: [], members: { version: 1 } });
  });
});

test('a robot that lacks both added: true and members.lock exits, and names the setting', async () => {
  await withSwarm({ name: 'unmarked', robots: 3 }, async (swarm) => {
    swarm.startAll();
    await swarm.entries(1);
    await memberAdd(swarm, 'r4');
    // As on another computer, which has only the swarm file.
    rmSync(lockPath(loadSwarm(swarm.file, { env: {} })));
    const robot = swarm.start('r4', { set: ['robots.r4.added=false', 'state=./elsewhere'] });
    await robot.ended;
    expect(robot.log()).toMatch(
      messagePattern((any) => `${duplicateIdText('r4', any)}${any}added: true`),
    );
  });
});
