/** Idle, busy and needy programs, and a mixed fleet, as real processes on a real broker. */

import { cpSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import type { RobotFields } from '../../../hardware/program/messages.ts';
import { stays, type TraceLine } from './judge.ts';
import { steppedBoard } from './stepped-robot.ts';
import { withSwarm } from './swarm.ts';

const MOTORS = join(import.meta.dirname, '../../released/programs/generated/motors.py');
const PROGRAM = join(import.meta.dirname, 'own/job_file.py');

const is = (id: string, event: string) => (line: TraceLine) =>
  line.from === id && line.event === event;

test.concurrent('a Python program tops up while idle, leaves for a job, and gives way', async () => {
  const options = { name: 'jobs', robots: 3, tireless: ['r2', 'r3'] };
  await withSwarm(options, async (swarm) => {
    const at = (name: string): string => join(swarm.folder, name);
    const report = (job: RobotFields): number => {
      const since = swarm.mark();
      writeFileSync(at('job.new'), JSON.stringify(job));
      renameSync(at('job.new'), at('job.json'));
      return since;
    };
    const tasks = (): { ready?: number; place: string }[] =>
      readFileSync(at('tasks.ndjson'), 'utf8')
        .split('\n')
        .slice(0, -1)
        .map((line) => JSON.parse(line));
    // The battery fills as fast as in the example, but lasts however slow the machine is.
    writeFileSync(at('motors.py'), readFileSync(MOTORS, 'utf8').replace('else -2', 'else 0'));
    cpSync(PROGRAM, at('job_file.py'));
    writeFileSync(at('tasks.ndjson'), '');
    report({ activity: 'idle' });
    swarm.start('r1', {
      set: ['robots.r1.board={ program: [python3, ./job_file.py], leaveMs: 900 }'],
    });
    swarm.startAll(['r2', 'r3', 'p1']);

    // The battery starts at 50 %, above requestBelow, and is full after 2.5 s on the pad.
    const isDocked = (line: TraceLine) => is('r1', 'body')(line) && line.phase === 'charging';
    await swarm.line('r1 tops up', isDocked, 0);
    await sleep(4000);
    expect(swarm.lines().filter(is('r1', 'exit'))).toEqual([]);

    await swarm.line('r1 leaves when busy', is('r1', 'exit'), report({ activity: 'busy' }));

    // The gauge is overridden, as if the job had drained the battery.
    const drained = report({ activity: 'idle', battery: 60 });
    await swarm.line('r1 tops up again', isDocked, drained);
    const needy = report({ activity: 'idle' });
    await swarm.kill('r2');
    swarm.start('r2', {
      set: [`robots.r2.board=${steppedBoard({ battery: 30, workMs: 3_600_000 })}`],
    });
    await swarm.line('r1 gives way to r2', is('r2', 'enter'), needy);

    const waiting = report({ activity: null, need: 95, battery: 70 });
    await swarm.line('r1 charges for its job', isDocked, waiting);
    expect(tasks().filter(({ ready }) => ready !== undefined)).toEqual([]);
    report({ activity: null, need: 95 });
    await swarm.until('r1 is ready', () => tasks().at(-1)?.ready === 95);
    expect(tasks().at(-1)).toMatchObject({ place: 'away' });
    expect(swarm.judge()).toEqual([]);
  });
});

test.concurrent('each robot of a mixed fleet uses only its pads, and its own levels', async () => {
  const set = [
    'pads=[{ id: p1, board: virtual }, { id: p2, board: virtual }]',
    ...['robots.r1.pads=[p1]', 'robots.r2.pads=[p1]', 'robots.r3.pads=[p2]'],
    'robots.r3.charging={ requestBelow: 70, chargeTo: 100 }',
    `robots.r3.board=${steppedBoard({ low: 70, charged: [95, 100] })}`,
  ];
  await withSwarm({ name: 'mixed', robots: 3 }, async (swarm) => {
    for (const id of [...swarm.members, 'p2']) swarm.start(id, { set });
    await swarm.entries(3, swarm.robots, 0);
    const pairs = stays(swarm.lines()).map(({ robot, pad }) => `${robot} on ${pad}`);
    expect(new Set(pairs)).toEqual(new Set(['r1 on p1', 'r2 on p1', 'r3 on p2']));
    const levels = swarm.lines().filter(is('r3', 'body'));
    expect(Math.max(...levels.map(({ battery }) => battery ?? 0))).toBe(100);
    expect(swarm.judge()).toEqual([]);
  });
});
