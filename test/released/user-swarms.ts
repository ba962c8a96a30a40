/**
 * Swarms of the programs in programs/, run by any checkout: a release records what the programs
 * observe (make-parts.ts), and every later version must give them the same.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startBroker } from '../../tools/up/broker.ts';

/** `lines`: the program protocol, over stdin and a socket. `library`: `joinSwarm`. */
export const USER_SWARMS = ['lines', 'library'] as const;
export type UserSwarmKind = (typeof USER_SWARMS)[number];

export interface UserSwarm {
  /** What the programs have observed so far, in order for each program, without variable numbers. */
  observed(): string[];
  /** The log of all processes. */
  log(): string;
  /** Resolves with the exit codes of the members' processes. */
  stop(signal: 'SIGTERM' | 'SIGKILL'): Promise<(number | null)[]>;
}

const LINES = join(import.meta.dirname, 'programs/lines.ts');
const JOIN = join(import.meta.dirname, 'programs/join.ts');
const PROGRAM = `program: ${JSON.stringify([process.execPath, LINES, '%id'])}`;
const OWN = `own: true, run: ${JSON.stringify([process.execPath, JOIN, '%id'])}`;
const BOARDS: Readonly<Record<UserSwarmKind, readonly [r1: string, r2: string, p1: string]>> = {
  lines: [PROGRAM, 'socket: ./r2.sock', PROGRAM],
  library: [OWN, OWN, OWN],
};

function swarmText(kind: UserSwarmKind, url: string): string {
  const [r1, r2, p1] = BOARDS[kind];
  return `swarm: ${kind}
zone: main
key: { file: ./swarm.key }
radio: { mqtt: "${url}" }
timing: { leaseMs: 4000 }
robots:
  - { id: r1, rank: 1, board: { ${r1}, leaveMs: 1900 } }
  - { id: r2, rank: 2, board: { ${r2}, leaveMs: 1900 } }
pads:
  - { id: p1, board: { ${p1} } }
`;
}

/** `home` holds swarm.key and, if the swarm has run before, its state folder. */
export async function startUserSwarm(
  kind: UserSwarmKind,
  checkout: string,
  home: string,
): Promise<UserSwarm> {
  const broker = await startBroker('127.0.0.1', 0);
  writeFileSync(join(home, 'swarm.yaml'), swarmText(kind, broker.url));
  const read = (name: string) =>
    existsSync(join(home, name)) ? readFileSync(join(home, name), 'utf8') : '';
  const linesOf = (name: string) => read(name).split('\n').slice(0, -1);
  const outputs = ['stdout', 'stderr'].map((name) => openSync(join(home, name), 'a'));
  const start = (...args: string[]) =>
    spawn(process.execPath, args, { cwd: home, env: {}, stdio: ['ignore', ...outputs] });
  const main = join(checkout, 'bin/main.ts');
  const members = [
    start(main, 'pad', 'p1'),
    start(main, 'robot', 'r1', '--trace', 'r1.ndjson', '--trace-frames'),
    start(main, 'robot', 'r2'),
  ];
  const programs = kind === 'lines' ? [start(LINES, 'r2', 'r2.sock')] : [];
  for (const output of outputs) closeSync(output);
  let closed: Promise<void> | undefined;

  const ordersOf = (id: string) =>
    linesOf(`${id}.heard`).flatMap((line) => {
      const { do: order, ...fields } = JSON.parse(line);
      const shown = Object.entries(fields).map(
        ([key, value]) => `${id} ${order} ${key}=${typeof value === 'number' ? 'number' : value}`,
      );
      return [`${id} ${order}`, ...shown];
    });
  return {
    observed: () =>
      kind === 'library' ? linesOf('observed') : ['r1', 'r2', 'p1'].flatMap(ordersOf),
    log: () => read('stderr'),
    async stop(signal) {
      const codes = await Promise.all(members.map((member) => end(member, signal)));
      await Promise.all(programs.map((program) => end(program, 'SIGKILL')));
      closed ??= broker.close();
      await closed;
      return codes;
    },
  };
}

async function end(child: ChildProcess, signal: NodeJS.Signals): Promise<number | null> {
  if (child.kill(signal)) await once(child, 'exit');
  return child.exitCode;
}
