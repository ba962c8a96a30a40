/**
 * Runs each program of programs/sloppy.ts through one charge, with any checkout. A release records
 * which programs work with it (make-parts.ts), and they must work with every later version.
 */

import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startBroker } from '../../tools/up/broker.ts';
import { until } from '../support/until.ts';
import type { HabitName } from './programs/sloppy.ts';

const SLOPPY = join(import.meta.dirname, 'programs/sloppy.ts');
/** A program that does not answer is restarted after three polls. */
const POLLS_AFTER_CHARGE = 4;
const TIMEOUT_MS = 120_000;

/** The robot guards both pads alone, and chooses p1. */
const swarmText = (url: string, habit: HabitName): string => `swarm: sloppy
zone: main
key: { file: ./swarm.key }
radio: { mqtt: "${url}" }
robots:
  - { id: r1, board: { program: ${JSON.stringify([process.execPath, SLOPPY, 'r1', habit])} } }
pads:
  - { id: p1, board: virtual, guard: robots }
  - { id: p2, board: virtual, guard: robots }
`;

/** `roost` is the command to run. Returns what disturbed the charge, which is nothing if the program works. */
export async function chargeOnce(roost: string, habit: HabitName, home: string): Promise<string[]> {
  mkdirSync(home);
  const broker = await startBroker('127.0.0.1', 0);
  writeFileSync(join(home, 'swarm.yaml'), swarmText(broker.url, habit));
  writeFileSync(join(home, 'swarm.key'), randomBytes(32).toString('hex'), { mode: 0o600 });
  const member = spawn(roost, ['robot', 'r1', '--trace', 'r1.ndjson'], {
    cwd: home,
    stdio: 'ignore',
  });
  const exited = once(member, 'exit');
  const read = (name: string) => {
    const text = existsSync(join(home, name)) ? readFileSync(join(home, name), 'utf8') : '';
    return text
      .split('\n')
      .slice(0, -1)
      .map((line) => JSON.parse(line));
  };
  const commands = (): string[] => read('r1.heard').map((command) => command.do);
  const disturbances = (): string[] => {
    const count = (name: string) => commands().filter((each) => each === name).length;
    const alarms = read('r1.ndjson').filter(({ event }) => event === 'alarm');
    return [
      ...alarms.map(({ code, reason }) => `alarm: ${code ?? reason}`),
      ...(count('start') > 1 ? ['restart'] : []),
      ...(member.exitCode === null ? [] : [`exit code ${member.exitCode}`]),
      ...(count('stop') > 0 ? ['stop'] : []),
    ];
  };
  const isOver = (): boolean => {
    const names = commands();
    const afterLeave = names.slice(names.indexOf('leave'), -1);
    const polls = afterLeave.filter((name) => name === 'report').length;
    return (
      disturbances().length > 0 || (afterLeave.includes('work') && polls >= POLLS_AFTER_CHARGE)
    );
  };
  try {
    await until(`a charge of the program with ${habit}`, isOver, TIMEOUT_MS);
    return disturbances();
  } finally {
    member.kill('SIGKILL');
    await exited;
    await broker.close();
  }
}
