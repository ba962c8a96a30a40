/**
 * Measures a released member against bare Node.js of the same version: CPU time until it is ready,
 * and peak resident memory ten seconds later. A robot and a pad run with virtual boards, a real
 * Mosquitto, and a configuration compiled as on a board.
 */

import { execFileSync, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { compiledPath } from '../../firmware/config/compiled.ts';
import { writeNewKey } from '../../firmware/settings/key.ts';
import { quantile } from '../../sim/report/statistics.ts';
import { buildRelease } from '../../tools/release/build/build-release.ts';
import { startMosquitto } from '../support/mosquitto.ts';
import { until } from '../support/until.ts';
import { progress } from './contenders.ts';
import { type Figure, figure } from './figures.ts';

const RUNS = 7;
const RUN_MS = 10_000;
const START_MS = 30_000;

/** Bare Node.js that lives on, as a member does. */
const BARE = "require('fs').writeSync(2, 'ready'); setInterval(() => {}, 1000);";

interface Program {
  readonly name: string;
  readonly argv: readonly string[];
  readonly env: NodeJS.ProcessEnv;
  /** All of these stand in its log when it is ready. */
  readonly ready: readonly string[];
}

interface Cost {
  readonly userMs: number;
  readonly peakMb: number;
}

export async function firmware(): Promise<Figure[]> {
  const folder = mkdtempSync(join(tmpdir(), 'roost-firmware-'));
  const broker = await startMosquitto();
  try {
    const arch = process.arch === 'arm64' ? 'arm64' : 'amd64';
    const built = await buildRelease({ arch, log: progress });
    const { id } = built;
    // Unpacked as on a board: how a file was written decides how much of it the kernel maps at a time.
    const release = join(folder, 'release');
    mkdirSync(release);
    execFileSync('sh', ['-c', 'tar -c -C "$1" . | tar -x -C "$2"', 'sh', built.folder, release]);
    // As the release itself says it where a board keeps it.
    const env = { ...process.env, ROOST_RELEASE: id };
    const swarm = join(folder, 'swarm.yaml');
    writeFileSync(swarm, swarmFile(broker.url));
    writeNewKey(join(folder, 'swarm.key'));
    const roost = join(release, 'bin/roost');
    const argv = ['check', '-c', swarm, '--compile-for', swarm];
    // As the guard of a board has it made at each deployment, and its units name it.
    const onBoard = { ...env, NODE_COMPILE_CACHE: join(folder, 'cache') };
    writeFileSync(compiledPath(swarm), execFileSync(roost, argv, { env: onBoard }));
    return await measured(programsOf(release, swarm, env, onBoard));
  } finally {
    await broker.dispose();
    rmSync(folder, { recursive: true, force: true });
  }
}

function programsOf(
  release: string,
  swarm: string,
  env: NodeJS.ProcessEnv,
  onBoard: NodeJS.ProcessEnv,
): Program[] {
  const member = (role: string, id: string): Program => ({
    name: role,
    argv: [join(release, 'bin/roost'), role, id, '-c', swarm],
    // As in the units, which makes the member keep its health file and its evidence file.
    env: { ...onBoard, ROOST_HEALTH: `${swarm}.${id}.health`, ROOST_STATE: `${swarm}.${id}.state` },
    // With a broker this is when its loop begins, and systemd is told that it is ready.
    ready: ['radio: connected'],
  });
  const node = join(release, 'bin/node');
  const bare = { name: 'bare Node.js', argv: [node, '-e', BARE], env, ready: ['ready'] };
  return [bare, member('robot', 'r1'), member('pad', 'p1')];
}

/** Side by side, so that what else the machine does weighs on all of them. */
async function measured(programs: readonly Program[]): Promise<Figure[]> {
  const costs = programs.map((): Cost[] => []);
  for (let run = 1; run <= RUNS; run += 1) {
    const users: number[] = [];
    for (const program of programs) users.push(await userMsToReady(program));
    const peaks = await Promise.all(programs.map((program) => peakMemoryMb(program)));
    for (const [index, all] of costs.entries()) {
      all.push({ userMs: users[index]!, peakMb: peaks[index]! });
    }
    progress(`firmware, ${run}/${RUNS}: ${peaks.map((mb) => `${mb.toFixed(1)} MiB`).join(', ')}`);
  }
  const [bare] = costs;
  return (['peakMb', 'userMs'] as const).flatMap((what) => {
    const isMemory = what === 'peakMb';
    const title = isMemory
      ? 'firmware-rss, peak resident memory'
      : 'firmware-start, user CPU time until ready';
    const values = (index: number) => costs[index]!.map((cost) => cost[what]);
    const usual = quantile(
      bare!.map((cost) => cost[what]),
      0.5,
    );
    return programs.flatMap(({ name }, index) => [
      figure(`${title}: ${name}`, isMemory ? 'MiB' : 'ms', values(index)),
      ...(index === 0
        ? []
        : [
            figure(
              `${title}: ${name} relative to bare Node.js`,
              'times',
              values(index).map((value) => value / usual),
            ),
          ]),
    ]);
  });
}

/** Processor time in user mode of its own, until it is ready. It is killed then: the kernel tells exactly at the end. */
async function userMsToReady(program: Program): Promise<number> {
  const child = startUnder(
    ['bash', '-c', 'TIMEFORMAT=%U; { time "$@" 2>&3; } 2>&1', 'bash'],
    program,
  );
  await child.ready();
  const children = `/proc/${child.pid}/task/${child.pid}/children`;
  process.kill(Number(readFileSync(children, 'utf8')), 'SIGKILL');
  await child.ended;
  const seconds = /^(\d+[.,]\d+)$/m.exec(child.told())?.[1];
  if (seconds === undefined) throw new Error(`bash reported no CPU time: ${child.told()}`);
  return Number(seconds.replace(',', '.')) * 1000;
}

async function peakMemoryMb(program: Program): Promise<number> {
  const child = startUnder(['sh', '-c', 'exec "$@" 2>&3', 'sh'], program);
  await child.ready();
  await sleep(RUN_MS);
  const status = readFileSync(`/proc/${child.pid}/status`, 'utf8');
  process.kill(child.pid, 'SIGKILL');
  await child.ended;
  return Number(/^VmHWM:\s+(\d+) kB$/m.exec(status)![1]) / 1024;
}

/** Its log comes through the fourth descriptor, so that the shell around it can say something of its own. */
function startUnder(shell: readonly string[], { name, argv, env, ready }: Program) {
  const [file, ...rest] = [...shell, ...argv];
  const child = spawn(file!, rest, { env, stdio: ['ignore', 'pipe', 'inherit', 'pipe'] });
  const ended = new Promise((resolve) => child.once('close', resolve));
  let log = '';
  let output = '';
  child.stdout!.on('data', (chunk) => {
    output += chunk;
  });
  child.stdio[3]!.on('data', (chunk) => {
    log += chunk;
  });
  return {
    pid: child.pid!,
    ended,
    told: () => output,
    ready: () =>
      until(
        `${name} is ready: ${ready.join(', ')}`,
        () => {
          if (child.exitCode !== null) throw new Error(`${name} exited: ${log}`);
          return ready.every((argv) => log.includes(argv));
        },
        START_MS,
      ),
  };
}

function swarmFile(url: string): string {
  return `swarm: bench
zone: main
key: { file: ./swarm.key }
radio: { mqtt: "${url}" }
telemetry: { mqtt: "${url}" }
robots: [{ id: r1, rank: 1, board: { virtual: { speed: 600 } } }]
pads: [{ id: p1, board: virtual }]
`;
}
