/** The parts of a baseline (make.ts) that record a release's interfaces to other programs. */

import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { build } from 'esbuild';
import semver from 'semver';
import { until } from '../support/until.ts';
import { runDay } from './days/day.ts';
import type { Outcome } from './days/outcome.ts';
import { PROGRAMS } from './days/programs.ts';
import type { Result } from './motors/result.ts';
import { runStyle } from './motors/run.ts';
import { STYLES } from './motors/styles.ts';
import { packed } from './packed.ts';
import { HABITS, type HabitName } from './programs/sloppy.ts';
import { chargeOnce } from './sloppy-swarms.ts';
import { startUserSwarm, USER_SWARMS, type UserSwarmKind } from './user-swarms.ts';

export interface Recording {
  readonly checkout: string;
  /** The folder of the baseline. */
  readonly out: string;
  readonly scratch: string;
}

const TIMEOUT_MS = 60_000;
/** A recording lasts until the programs have seen a full turn of each robot. */
const FULL_TURNS: Readonly<Record<UserSwarmKind, readonly string[]>> = {
  lines: [
    ...['r1', 'r2'].flatMap((id) => ['wait', 'approach', 'leave', 'work'].map((o) => `${id} ${o}`)),
    'p1 power on=false',
  ],
  library: ['wait p1 number', 'work', 'r1 over', 'r2 over', 'p1 off'],
};

/** The version that the release reports, and its list of public names. */
export function recordNames({ checkout, out }: Recording): void {
  const { version } = JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8'));
  writeFileSync(join(out, 'reported-version'), `${version}\n`);
  const list = readFileSync(join(checkout, 'scripts/promised/list.txt'));
  writeFileSync(join(out, 'promised.txt.br'), packed(list));
}

/** The code with which a board of the release decides whether to install an update. */
export async function recordUpdateCheck({ checkout, out }: Recording): Promise<void> {
  const contents = `export { takeUpdate } from './firmware/update/take.ts';`;
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: checkout },
    ...{ bundle: true, platform: 'node', format: 'esm', minify: true, write: false },
  });
  writeFileSync(join(out, 'take-update.mjs.br'), packed(outputFiles[0]!.contents));
}

export async function recordTypes({ checkout, out }: Recording): Promise<void> {
  const { packageTypes } = await import(join(checkout, 'scripts/package/types.ts'));
  writeFileSync(join(out, 'index.d.ts.br'), packed((await packageTypes())['index.d.ts']));
}

/** What each program that existed at the time gets from the release in a day. */
export async function recordDays({ checkout, out }: Recording): Promise<void> {
  const { version } = JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8'));
  const days: Record<string, Outcome> = {};
  for (const [name, program] of Object.entries(PROGRAMS))
    if (semver.gte(version, program.since)) days[name] = await runDay(checkout, program);
  writeFileSync(join(out, 'days.json'), `${JSON.stringify(days, null, 2)}\n`);
}

/** What each style of program gets from the release's `runRobot`. */
export async function recordMotors({ checkout, out }: Recording): Promise<void> {
  const results: Record<string, Result> = {};
  for (const [name, style] of Object.entries(STYLES))
    results[name] = await runStyle(checkout, style);
  writeFileSync(join(out, 'motors.json'), `${JSON.stringify(results, null, 2)}\n`);
}

/** What disturbs the charge of each sloppy program. */
export async function recordSloppyPrograms({ checkout, out, scratch }: Recording): Promise<void> {
  const runs = (Object.keys(HABITS) as HabitName[]).map(async (habit, index) => {
    // Simultaneous starts would delay the programs' replies.
    await sleep(index * 3000);
    return [habit, await chargeOnce(join(checkout, 'bin/roost'), habit, join(scratch, habit))];
  });
  const disturbances = Object.fromEntries(await Promise.all(runs));
  writeFileSync(join(out, 'sloppy.json'), `${JSON.stringify(disturbances, null, 2)}\n`);
}

/** What user programs observe, and the state after a power cut while r1 is docked and r2 is not. */
export async function recordUserSwarms(recording: Recording): Promise<void> {
  for (const kind of USER_SWARMS) {
    await recordPowerCut(kind, recording);
    await recordFullTurns(kind, recording);
  }
}

async function recordPowerCut(kind: UserSwarmKind, recording: Recording): Promise<void> {
  const home = makeHome(`${kind}-power-cut`, recording);
  const read = (path: string) => readFileSync(join(home, path));
  writeFileSync(join(home, 'r1.stay'), '');
  const swarm = await startUserSwarm(kind, recording.checkout, home);
  try {
    const isOnlyR1Docked = () =>
      read('r1.stay').length > 0 && read('state/r1.pad')[0] === 1 && read('state/r2.pad')[0] === 0;
    await until(`${kind}: r1 stays on the pad`, isOnlyR1Docked, TIMEOUT_MS);
  } finally {
    await swarm.stop('SIGKILL');
  }
  const states = ['p1.state', 'r1.state', 'r1.pad', 'r2.state', 'r2.pad'];
  for (const path of ['swarm.key', ...states.map((name) => `state/${name}`)])
    cpSync(join(home, path), join(recording.out, kind, path));
}

async function recordFullTurns(kind: UserSwarmKind, recording: Recording): Promise<void> {
  const { checkout, out } = recording;
  const home = makeHome(kind, recording);
  const swarm = await startUserSwarm(kind, checkout, home);
  try {
    const hasFullTurns = () => FULL_TURNS[kind].every((line) => swarm.observed().includes(line));
    await until(`${kind}: full turns`, hasFullTurns, TIMEOUT_MS);
  } finally {
    await swarm.stop('SIGKILL');
  }
  const observed = [...new Set(swarm.observed())].sort();
  writeFileSync(join(out, kind, 'observed.txt'), `${observed.join('\n')}\n`);
  if (kind !== 'lines') return;
  const trace = readFileSync(join(home, 'r1.ndjson'));
  writeFileSync(join(out, 'traces/program.ndjson.br'), packed(trace));
}

function makeHome(name: string, { checkout, scratch }: Recording): string {
  const home = join(scratch, name);
  mkdirSync(home);
  execFileSync(join(checkout, 'bin/roost'), ['keygen', 'swarm.key'], { cwd: home, stdio: 'pipe' });
  return home;
}
