/** The manual's dispatcher runs three real robots for a day, with the login that `roost connect` prints. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { roostHere } from '../../bin/roost-here.ts';
import { ROOST } from '../../bin/run-roost.ts';
import { startSecuredBroker } from '../../support/secured-broker.ts';
import { until } from '../../support/until.ts';
import { killAll, type RunningProcess, run } from './run.ts';

const SPEED = 400;
const DAY_MS = 86_400_000 / SPEED;
const JOB_SECONDS = 2;
const ROBOTS = ['r1', 'r2', 'r3'];
const DISPATCHER = join(import.meta.dirname, '../../../examples/dispatcher.ts');

test('no job is interrupted, and each request has one result', {
  timeout: 3 * DAY_MS,
}, async () => {
  const broker = await startSecuredBroker(['--robots', '3', '--pads', '2']);
  const { folder, file } = broker;
  const children: RunningProcess[] = [];
  onTestFinished(async () => {
    await killAll(children);
    await broker.dispose();
  });
  const board = `board: { virtual: { speed: ${SPEED}, battery: 90 } }`;
  writeFileSync(file, readFileSync(file, 'utf8').replaceAll(/(?<=id: r.*)board: virtual/g, board));
  const start = (id: string) => {
    const role = ROBOTS.includes(id) ? 'robot' : 'pad';
    children.push(run(id, [ROOST, role, id, '-c', file, '--trace', join(folder, `${id}.ndjson`)]));
    return children.at(-1)!;
  };
  const trace = (id: string) =>
    readFileSync(join(folder, `${id}.ndjson`), 'utf8')
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
  const roost = (...args: string[]) => roostHere([...args, '-c', file], { cwd: folder });
  const [, , r1] = ['p1', 'p2', ...ROBOTS].map(start);

  const { stdout } = await roost('connect');
  const env = join(folder, 'software.env');
  writeFileSync(env, `${stdout}SHIFT_AT=30s\nJOB_SECONDS=${JOB_SECONDS}\n`);
  // The preload adds the time to each line.
  const stamp = 'data:text/javascript,const l=console.log;console.log=(...a)=>l(Date.now(),...a)';
  const command = [process.execPath, `--env-file=${env}`, '--import', stamp, DISPATCHER];
  const dispatcher = run('dispatcher', command, { keepOutput: true });
  children.push(dispatcher);
  const printed = (word: string) =>
    dispatcher
      .output()
      .map((line) => line.split(' '))
      .filter((words) => words[1] === word);

  await until('the first results arrive', () => printed('result').length >= 3, DAY_MS);
  // The broker is down when the second deadlines pass.
  await sleep(26_000);
  await broker.mosquitto.kill();
  await sleep(8000);
  await broker.mosquitto.restart();
  await sleep(DAY_MS / 4);
  await killAll([r1!]);
  start('r1');
  await sleep(DAY_MS / 2);
  dispatcher.signal('SIGKILL');
  const endMs = Date.now();

  for (const id of ROBOTS) {
    const lines = trace(id);
    const jobsMs = printed('job')
      .filter((words) => words[2] === id)
      .map(([time]) => Number(time));
    const leftMs = lines.filter(({ phase }) => phase === 'approaching').map(({ t }) => t);
    expect(jobsMs.length, dispatcher.log()).toBeGreaterThan(5);
    const isInterrupted = (atMs: number) =>
      leftMs.some((ms) => ms > atMs && ms < atMs + 1000 * JOB_SECONDS);
    expect(jobsMs.filter(isInterrupted), id).toEqual([]);
    const results = printed('result')
      .filter((words) => words[2] === id)
      .map((words) => `${words[3]} ${words[4]}`);
    const ended = lines.filter(
      ({ event, status, t }) => event === 'charge' && status !== 'late' && t < endMs - 1000,
    );
    expect(results.length).toBeGreaterThanOrEqual(5);
    expect(new Set(results.map((text) => text.split(' ')[0])).size).toBe(results.length);
    expect(results.slice(0, ended.length)).toEqual(
      ended.map(({ transaction, status }) => `${transaction} ${status}`),
    );
  }

  await roost('charge', 'r3', '--by', '1h');
  expect(await roost('cancel', 'r3')).toMatchObject({ code: 0 });
  const all = await roost('charge', '--all', '--to', '80', '--by', '20s', '--wait', '--json');
  expect(all.code, all.stderr).toBe(0);
  expect(JSON.parse(all.stdout).members).toMatchObject(
    ROBOTS.map((id) => ({ id, result: { status: 'reached' } })),
  );
  await roost('hold', 'r2');
  await sleep(3000);
  const missed = await roost('charge', 'r2', '--to', '100', '--by', '2s', '--wait', '--json');
  expect(missed.code).toBe(5);
  expect(JSON.parse(missed.stdout).result).toMatchObject({ status: 'missed', cause: 'held' });
});
