/** Times the commands and the library's entry points, each compared with `roost --version`. */

import { readFileSync } from 'node:fs';
import { buildProgram } from '../../../bin/program.ts';
import { type Figure, figure } from '../figures.ts';
import type { Site } from './site.ts';

const ROUNDS = 3;
const OWN = '-c own/swarm.yaml';
/** It takes many minutes with 60 robots, so only the small fleet runs it. */
const TEST = `roost test --seeds 1 --faults none --for 1s ${OWN}`;
const VERSION = 'roost --version';

/** Each round runs these in order, and leaves the swarm as it was. */
const REPEATED = [
  VERSION,
  'roost help',
  'roost completion bash',
  'roost schema',
  `roost check ${OWN}`,
  `roost plan ${OWN}`,
  'roost connect',
  'roost keygen -',
  `roost join r1 --out - ${OWN}`,
  'roost top --json',
  'roost logs r1',
  'roost clean --dry-run',
  'roost charge r1 --by 8h',
  'roost cancel r1',
  'roost hold r1',
  'roost park r1',
  'roost disable r1',
  "import 'roost'",
  // Without a floor it fails once it has loaded. `roost test` includes its connection.
  "import('roost/floor').catch(() => {})",
  "import 'roost/testing'",
  'python3 import roost_robot',
  'roost resume r1',
];

/** These take seconds, or change the swarm for good. FLEET stands for its size. */
const ONCE = [
  'roost init new --board program FLEET',
  'roost doctor',
  'roost sim -c swarm.yaml --for 10s --trace sim.ndjson',
  'roost view sim.ndjson',
  'roost replay sim.ndjson',
  'roost compare quorums',
  'roost explore --robots 2 --depth 4',
  TEST,
  "import { simulate } from 'roost/testing'; (await simulate({ config: 'own/swarm.yaml' })).close()",
  'roost charge r2',
  'roost lead r1',
  'roost release r2',
  'roost drain p1',
  'roost member relearn r1',
  'roost shutdown',
  'roost acknowledge r1',
];

/** By reason. The start of `monitor` is timed with each history. */
const LEFT_OUT = {
  'need a board': ['flash', 'bench', 'update-verify', 'rotate', 'revoke'],
  'run until they are stopped': ['monitor', 'up', 'demo', 'robot', 'pad', 'ether', 'board'],
  'downloads the runtime of each architecture': ['build'],
};

export function requireAllCommands(): void {
  const timed = [...REPEATED, ...ONCE].map((line) => /^roost (\S+)/.exec(line)?.[1]);
  const known = [...timed, ...Object.values(LEFT_OUT).flat()];
  const missing = buildProgram()
    .commands.map((command) => command.name())
    .filter((name) => !known.includes(name));
  if (missing.length > 0)
    throw new Error(`add ${missing.join(', ')} to REPEATED, ONCE or LEFT_OUT`);
}

interface Times {
  readonly wallMs: number;
  /** Leaves out the waits for a reply, and for other processes of the machine. */
  readonly cpuMs: number;
}

export async function timeCommands(site: Site): Promise<Figure[]> {
  const times = new Map<string, Times[]>();
  for (let round = 0; round < ROUNDS; round += 1)
    for (const line of REPEATED) times.getOrInsert(line, []).push(await time(site, line));
  for (const line of ONCE)
    if (line !== TEST || site.robots <= 3) times.set(line, [await time(site, line)]);
  const version = (key: keyof Times): number =>
    figure(
      VERSION,
      'ms',
      times.get(VERSION)!.map((run) => run[key]),
    ).median;
  return [...times].flatMap(([line, runs]) => {
    const values = (key: keyof Times, unit = 1): number[] => runs.map((run) => run[key] / unit);
    return [
      figure(line, 'ms', values('wallMs')),
      figure(line, 'x --version', values('wallMs', version('wallMs'))),
      figure(line, 'x --version, CPU', values('cpuMs', version('cpuMs'))),
    ];
  });
}

async function time(site: Site, line: string): Promise<Times> {
  const [startMs, startCpuMs] = [performance.now(), childrenCpuMs()];
  await site.run(wordsOf(site, line));
  return { wallMs: performance.now() - startMs, cpuMs: childrenCpuMs() - startCpuMs };
}

function wordsOf({ roost, initOptions }: Site, line: string): readonly string[] {
  const [first, ...words] = line.split(' ');
  if (line.startsWith('import')) return [process.execPath, '--input-type=module', '-e', line];
  if (first === 'python3')
    return ['env', 'PYTHONPATH=../node_modules/roost/python/src', first, '-c', words.join(' ')];
  return [roost, ...words.flatMap((word) => (word === 'FLEET' ? initOptions : word))];
}

/** Of the children that have exited: `cutime` and `cstime`, in hundredths of a second. */
function childrenCpuMs(): number {
  const fields = readFileSync('/proc/self/stat', 'utf8').split(') ').at(-1)!.split(' ');
  return 10 * (Number(fields[13]) + Number(fields[14]));
}
