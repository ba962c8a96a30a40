/** The simulator's edit sequences, applied with `roost up --yes` to real processes over Mosquitto. */

import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { connectAsync } from 'mqtt';
import { type TestContext, test } from 'vitest';
import { loadSwarm, type SwarmConfig } from '../../../firmware/config/index.ts';
import { writeNewKey } from '../../../firmware/settings/key.ts';
import { type ShownState, shownStateOf } from '../../../tools/client/zone-states.ts';
import type { FlashOptions } from '../../../tools/flash/context.ts';
import { createFlashReporter, terminalRun } from '../../../tools/flash/result.ts';
import { updateMembers } from '../../../tools/flash/run/members.ts';
import { ROOST } from '../../bin/run-roost.ts';
import {
  editSequence,
  type Lines,
  type Step,
  swarmFileText,
} from '../../sim/campaign/edit-sequences.ts';
import { startMosquitto } from '../../support/mosquitto.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { seedBlock } from '../../support/seed.ts';
import { until } from '../../support/until.ts';
import { killAll, type RunningProcess, run } from './run.ts';
import { STEPPED_CHARGING, STEPPED_TIMING, steppedBoard } from './stepped-robot.ts';

const scratch = scratchFolder();
const SETTINGS = `timing: ${STEPPED_TIMING}\ncharging: ${STEPPED_CHARGING}`;
const BOARD: unknown = JSON.parse(steppedBoard({ workMs: 4000 }));
const STEP_LIMIT_MS = 420_000;

/** A folder with a swarm file, and a broker whose messages show what the robots do. */
async function openLab({ onTestFinished }: TestContext) {
  const folder = mkdtempSync(join(scratch, 'lab-'));
  const file = join(folder, 'swarm.yaml');
  writeNewKey(join(folder, 'swarm.key'));
  const broker = await startMosquitto();
  const client = await connectAsync(broker.url);
  const runs: RunningProcess[] = [];
  const states = new Map<string, ShownState>();
  const charged = new Set<string>();
  const everListed = new Set<string>();
  onTestFinished(async ({ task }) => {
    if (task.result?.state === 'fail') console.error(runs.map((one) => one.log()).join('\n'));
    await killAll(runs);
    await client.endAsync(true);
    await broker.dispose();
  });
  client.on('message', (_, payload) => {
    if (payload.length === 0) return;
    const state = JSON.parse(String(payload));
    states.set(state.id, shownStateOf(state));
    if (state.phase === 'charging') charged.add(state.id);
  });
  await client.subscribeAsync('roost/lab/robots/+/state');
  return {
    states,
    charged,
    load: (): SwarmConfig => loadSwarm(file, { env: {} }),
    startByHand(id: string, ...options: string[]): RunningProcess {
      runs.push(run(id, [ROOST, 'robot', id, '-c', file, ...options]));
      return runs.at(-1)!;
    },
    up(lines: Lines, ...options: string[]): RunningProcess {
      writeFileSync(file, swarmFileText(lines, broker.url, SETTINGS, BOARD));
      states.clear();
      charged.clear();
      runs.push(run('up', [ROOST, 'up', '-c', file, ...options]));
      return runs.at(-1)!;
    },
    /** Only `up` runs members here, and no old card is kept, so these statements are true. */
    consentTo({ robots, pads }: Lines): string[] {
      for (const { id } of [...robots, ...pads]) everListed.add(id);
      const ids = [...everListed].join();
      return ['--yes', '--switched-off', ids, '--erased', ids];
    },
    replaceCard(id: string): void {
      const state = join(folder, 'state');
      for (const name of readdirSync(state).filter((one) => one.startsWith(`${id}.`)))
        rmSync(join(state, name));
    },
  };
}

type Lab = Awaited<ReturnType<typeof openLab>>;

/** Whether the listed robots, and no others, are voting members. */
function isReconciled({ states }: Lab, { robots }: Lines, initial: readonly string[]): boolean {
  const ids = robots.map(({ id }) => id).sort();
  return ids.every((id) => {
    const { standing, roster } = states.get(id) ?? {};
    const members = roster ? Object.keys(roster.robots) : initial;
    return standing === 'member' && isDeepStrictEqual(members.toSorted(), ids);
  });
}

async function untilAllCharge(lab: Lab, { robots }: Lines, up: RunningProcess): Promise<void> {
  lab.charged.clear();
  const isServed = (): boolean => robots.every(({ id }) => lab.charged.has(id));
  await whileRunning(up, 'every listed robot charges', isServed);
}

async function whileRunning(up: RunningProcess, what: string, isDone: () => boolean) {
  await until(what, () => isDone() || !up.isAlive(), STEP_LIMIT_MS);
  if (!up.isAlive()) throw new Error(`roost up has exited before ${what}`);
}

/** Resolves to the exit code, which is 6 if two robots were ever on one pad. */
async function stop(up: RunningProcess): Promise<number | null> {
  up.signal('SIGTERM');
  return (await up.ended).code;
}

async function take(lab: Lab, { file, newCards, interruption }: Step) {
  for (const id of newCards) lab.replaceCard(id);
  const up = lab.up(file, ...lab.consentTo(file));
  await whileRunning(up, 'a robot reports', () => lab.states.size > 0);
  const initial = lab.load().roster.robots.map(({ id }) => id);
  let interruptAtMs = Number.POSITIVE_INFINITY;
  const isInterrupted = (): boolean => {
    if (interruption && up.log().split('roost: done: ').length > interruption.changes)
      interruptAtMs = Math.min(interruptAtMs, performance.now() + interruption.afterMs);
    return performance.now() >= interruptAtMs;
  };
  const isOver = (): boolean => isInterrupted() || isReconciled(lab, file, initial);
  await whileRunning(up, 'the members match the file', isOver);
  if (!interruption) await untilAllCharge(lab, file, up);
  return stop(up);
}

test.concurrent.for(seedBlock(10))(
  'edit sequence %i converges',
  { timeout: 5 * STEP_LIMIT_MS },
  async (seed, context) => {
    const lab = await openLab(context);
    const { first, steps } = editSequence(seed);
    for (const step of [{ edits: [], file: first, newCards: [], interruption: null }, ...steps])
      context.expect(await take(lab, step), JSON.stringify(step)).toBe(0);
  },
);

test.concurrent.for([
  ['controller', 'r1 r2', 't1 r2'],
  ['robots', 'r1 r2', 't1 r2'],
  ['robots', 'r1 r2', 't1 t2'],
] as const)(
  'a script must name the absent robots with guard: %s after %s become %s',
  { timeout: 2 * STEP_LIMIT_MS },
  async ([guard, ...files], context) => {
    const lab = await openLab(context);
    const linesOf = (ids: string) => ({
      robots: ids.split(' ').map((id, at) => ({ id, rank: at + 1 })),
      pads: [{ id: 'p1', guard }],
    });
    const [before, after] = [linesOf(files[0]), linesOf(files[1])];
    const charge = async (file: Lines, ...options: string[]) => {
      const up = lab.up(file, ...options);
      await untilAllCharge(lab, file, up);
      context.expect(await stop(up)).toBe(0);
    };
    await charge(before);
    context.expect((await lab.up(after).ended).code).toBe(3);
    const unnamed = lab.up(after, '--yes');
    const isRefused = (): boolean => unnamed.log().includes('add --switched-off r1');
    await until('up names the option', isRefused, STEP_LIMIT_MS);
    context.expect(await stop(unnamed)).toBe(5);
    await charge(after, '--switched-off', 'r1,r2');
  },
);

test.concurrent('with --yes, a robot that cannot be added fails the command with a fix that works', {
  timeout: 4 * STEP_LIMIT_MS,
}, async (context) => {
  const { expect } = context;
  const lab = await openLab(context);
  const fileOf = (...ids: string[]): Lines => ({
    robots: ids.map((id, at) => ({ id, rank: at + 1 })),
    pads: [{ id: 'p1', guard: 'robots' }],
  });
  const fix = 'hear r1: check its link';
  const first = lab.up(fileOf('r1'));
  await untilAllCharge(lab, fileOf('r1'), first);
  await stop(first);
  const elsewhere = await startMosquitto();
  context.onTestFinished(() => elsewhere.dispose());
  lab.charged.clear();
  const r1 = lab.startByHand('r1', '--set', `radio.mqtt=${elsewhere.url}`);
  await untilAllCharge(lab, fileOf('r1'), r1);

  const beside = lab.up(fileOf('r1', 't1'), '--yes');
  await whileRunning(beside, 'it reports the error', () => beside.log().includes(fix));
  const flash = (options: Partial<FlashOptions>) => {
    const reporter = { ...createFlashReporter({}), log: () => {}, warn: () => {} };
    const command = { all: true, ...options } as FlashOptions;
    return updateMembers({ ...terminalRun(command, context.signal), reporter }, lab.load(), []);
  };
  await expect(flash({ yes: true })).rejects.toThrow(fix);
  await expect(flash({})).resolves.toBeUndefined();
  expect(beside.isAlive()).toBe(true);
  expect(await stop(beside)).toBe(5);

  const alone = lab.up(fileOf('t1'), '--yes', '--switched-off', 'r1');
  expect((await alone.ended).code).toBe(5);
  expect(alone.log()).toContain(fix);

  await stop(r1);
  const fixed = lab.up(fileOf('t1'), '--switched-off', 'r1');
  await untilAllCharge(lab, fileOf('t1'), fixed);
  expect(await stop(fixed)).toBe(0);
});
