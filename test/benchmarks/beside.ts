/**
 * `npm run bench -- --beside COMMIT` alternates between this checkout and an older commit, using
 * commands that both have. It measures CPU time, start-up included, because the machine may be
 * under other load.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { progress } from './contenders.ts';
import { type Figure, figure } from './figures.ts';

const ROOT = join(import.meta.dirname, '../..');
const RUNS = 5;

/** What each is measured by stands in its JSON. They take long enough for the start to weigh little. */
const COMMANDS = [
  { of: 'deliveries', command: 'sim --seeds 1..2 --robots 7 --faults all --threads 1' },
  { of: 'deliveries', command: 'sim --robots 16 --for 60m' },
  { of: 'deliveries', command: 'sim --robots 64 --for 20m' },
  { of: 'states', command: 'explore --depth 7' },
] as const;

export function beside(commit: string): Figure[] {
  const folder = mkdtempSync(join(tmpdir(), 'roost-beside-'));
  const git = (...argv: string[]) => execFileSync('git', ['-C', ROOT, ...argv]);
  git('worktree', 'add', '--quiet', '--detach', folder, commit);
  try {
    symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'));
    return COMMANDS.flatMap((each) => compare(each, commit, folder));
  } finally {
    git('worktree', 'remove', '--force', folder);
    rmSync(folder, { recursive: true, force: true });
  }
}

function compare(
  { of, command }: (typeof COMMANDS)[number],
  commit: string,
  folder: string,
): Figure[] {
  const rates: { before: number[]; now: number[] } = { before: [], now: [] };
  for (let run = 1; run <= RUNS; run += 1) {
    rates.before.push(rateOf(folder, command, of));
    rates.now.push(rateOf(ROOT, command, of));
    const [before, now] = [rates.before.at(-1)!, rates.now.at(-1)!];
    progress(
      `roost ${command}, ${run}/${RUNS}: ${before.toFixed(0)} before, ${now.toFixed(0)} now`,
    );
  }
  const name = `roost ${command}: ${of} per CPU second`;
  return [
    figure(`${name}, ${commit}`, '1/s', rates.before),
    figure(`${name}, now`, '1/s', rates.now),
  ];
}

function rateOf(folder: string, command: string, of: string): number {
  const roost = [process.execPath, join(folder, 'bin/main.ts'), ...command.split(' '), '--json'];
  const timed = 'TIMEFORMAT="%U %S"; time "$@"';
  const { stdout, stderr, status } = spawnSync('bash', ['-c', timed, 'bash', ...roost], {
    encoding: 'utf8',
  });
  if (status !== 0) throw new Error(`roost ${command} exited with code ${status}: ${stderr}`);
  const [user, system] = stderr.trim().split('\n').at(-1)!.split(' ').map(Number);
  return (JSON.parse(stdout) as Record<string, number>)[of]! / (user! + system!);
}
