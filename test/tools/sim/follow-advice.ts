/** Runs `roost sim`, and then the command that it advises. */
import { expect } from 'vitest';
import { roostHere } from '../../bin/roost-here.ts';
import { writeSwarm } from './swarm-files.ts';

interface Result {
  readonly workShare: number;
  readonly outcomes: { readonly ranEmpty: number; readonly chargesInterrupted: number };
  readonly problems: readonly string[];
  readonly advice: readonly { change: string; effect: string; command: string }[];
}

export async function simIn(folder: string, line: string): Promise<Result> {
  const args = line.match(/'[^']*'|\S+/g)!.map((word) => word.replaceAll("'", ''));
  const { code, stdout, stderr } = await roostHere([...args.slice(1), '--json'], { cwd: folder });
  expect(code, stdout + stderr).toBe(0);
  return JSON.parse(stdout);
}

/** Applies the advice whose command matches, with its own seed and with another. */
export async function follow(folder: string, settings: object, options: string, named: RegExp) {
  writeSwarm(folder, 'swarm.yaml', settings);
  const line = `roost sim -c swarm.yaml ${options}`;
  const before = await simIn(folder, line);
  const advice = before.advice.find(({ command }) => named.test(command));
  expect(advice, JSON.stringify(before.advice)).toBeDefined();
  const after = await simIn(folder, advice!.command);
  const percent = ({ workShare }: Result) => `${(100 * workShare).toFixed(1)} %`;
  expect(advice!.effect).toMatch(new RegExp(`${percent(before)}\\D+${percent(after)}$`));
  // Several seeds are not searched for advice.
  const others = (command: string) =>
    simIn(folder, `${command.replace(/--seed \d/, '')} --seeds 4..5 --threads 1`);
  return {
    before,
    after,
    othersBefore: await others(line),
    othersAfter: await others(advice!.command),
  };
}
