// A robot and a pad that join from programs of their own: here both within one process, over a broker.

import { randomBytes } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { joinSwarm, joinSwarmAsPad, type SwarmPad, type Turn } from '../../../bin/index.ts';
import { type AedesBroker, startAedes } from '../../support/aedes-broker.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';

const folder = scratchFolder();
const config = join(folder, 'swarm.yaml');
const power: unknown[] = [];
let broker: AedesBroker;
let pad: SwarmPad;

beforeAll(async () => {
  broker = await startAedes();
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'key'), randomBytes(32).toString('hex'), { mode: 0o600 });
  writeFileSync(
    config,
    `swarm: s\nzone: z\nkey: { file: ./key }\nradio: { mqtt: "${broker.url}" }\n` +
      'robots: [{ id: r1, board: { own: true, leaveMs: 900 } }]\npads: [{ id: p1, board: own }]\n',
  );
  pad = await joinSwarmAsPad({ config, id: 'p1', logLevel: 'silent' });
  pad.onPower((now) => power.push(now.on));
  pad.report({ contact: false });
});

afterAll(async () => {
  await pad.close();
  await broker.kill();
});

async function joinRobot(getClear?: () => unknown) {
  const options = { config, id: 'r1', logLevel: 'silent' } as const;
  const robot = await joinSwarm({ ...options, ...(getClear ? { getClear } : {}) });
  onTestFinished(() => robot.close());
  return robot;
}

test('in one turn, a robot is called to the pad, charges and leaves', async () => {
  const reported: string[] = [];
  const robot = await joinRobot();
  robot.onTask(({ do: task }) => reported.push(task));
  robot.onTurn(async (turn) => {
    reported.push(`to ${turn.pad}`);
    await sleep(20, undefined, { signal: turn.signal });
    pad.report({ contact: true });
    turn.docked();
    robot.report({ battery: 95, charging: true });
    await turn.over;
    reported.push('leaves');
    robot.report({ charging: false });
    pad.report({ contact: false });
  });
  robot.report({ battery: 20 });
  await until('it has charged', () => reported.at(-1) === 'work' && reported.includes('leaves'));
  expect(reported).toEqual(['work', 'wait', 'to p1', 'leaves', 'work']);
  expect(power).toContain(true);
  expect(power.at(-1)).toBe(false);
  await robot.close();
  expect(await robot.ended).toBe('closed');
});

test('closing leaves the pad first', async () => {
  const robot = await joinRobot();
  let left = false;
  const docked = new Promise<void>((resolve) => {
    robot.onTurn(async (turn) => {
      turn.docked();
      resolve();
      await turn.over;
      await sleep(50);
      left = true;
    });
  });
  robot.report({ battery: 20 });
  await docked;
  await robot.close();
  expect(left).toBe(true);
});

test('a turn that is lost on the way is aborted', async () => {
  const robot = await joinRobot();
  const turns: Turn[] = [];
  robot.onTurn(async (turn) => {
    turns.push(turn);
    await sleep(60_000, undefined, { signal: turn.signal });
  });
  robot.report({ battery: 20 });
  await until('it drives', () => turns.length === 1);
  await robot.close();
  expect(turns[0]!.signal.aborted).toBe(true);
});

describe('a turn that fails', () => {
  test('is followed by getClear and a retry', async () => {
    let [turns, clears] = [0, 0];
    const robot = await joinRobot(() => {
      clears += 1;
    });
    robot.onTurn(async (turn) => {
      turns += 1;
      if (turns === 1) throw new Error('a wheel is stuck');
      turn.docked();
      await turn.over;
    });
    robot.report({ battery: 20 });
    await until('it tries again', () => turns === 2);
    expect(clears).toBe(1);
  });
});

test('an invalid report or id is rejected by name', async () => {
  const robot = await joinRobot();
  expect(() => robot.report({ leaveMs: -200 })).toThrow(/leaveMs.*200/);
  expect(() => pad.report({ contact: 'ajar' as never })).toThrow(/contact.*ajar/);
  pad.report({ contact: false });
  expect(() => robot.report({ battery: undefined } as object)).not.toThrow();
  await robot.close();
  await expect(joinSwarm({ config, id: 'r7' })).rejects.toThrow("'r7'");
});
