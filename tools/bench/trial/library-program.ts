/**
 * Connects the harness to a program that calls `joinSwarm` (`board: own`). The library finds the
 * harness's socket through a link in the state folder (firmware/library/bench.ts).
 */

import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { benchMemory } from '../../../firmware/library/index.ts';
import type { ProgramConnection } from '../../../hardware/program/link.ts';
import {
  type RunCommand,
  spawnRunCommand,
  startFailure,
  uncaughtError,
} from '../../up/run-command.ts';
import type { Turns } from '../turn/turns.ts';
import type { Launcher } from './harness.ts';

export interface BenchSocket {
  readonly connection: ProgramConnection;
  remove(): void;
}

/** As for a line program (hardware/program/process-link.ts). */
const END_WITHIN_MS = 2000;
/** Enough for a crash report of Node.js. */
const KEPT_LINES = 60;

/**
 * The socket is in a private temporary folder, because socket paths are limited to about 100
 * characters. The caller must hold the member's identity lock, which protects `link`.
 */
export function createBenchSocket(
  link: string,
  { wasAtPad }: Pick<Turns, 'wasAtPad'>,
): BenchSocket {
  const folder = mkdtempSync(join(tmpdir(), 'roost-bench-'));
  const path = join(folder, 'socket');
  if (wasAtPad) writeFileSync(benchMemory(path), Uint8Array.of(1));
  rmSync(link, { force: true });
  symlinkSync(path, link);
  return {
    connection: { kind: 'socket', path },
    remove() {
      rmSync(link, { force: true });
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

export function runLauncher(run: RunCommand): Launcher {
  return ({ onOutput, onExit }) => {
    const child = spawnRunCommand(run, 'pipe');
    const lines: string[] = [];
    for (const input of [child.stdout, child.stderr]) {
      createInterface({ input: input! }).on('line', (line) => {
        if (line.trim() !== '' && lines.push(line) > KEPT_LINES) lines.shift();
        onOutput(line);
      });
    }
    const exited = new Promise<string>((resolve) => {
      child.once('error', (error) => resolve(startFailure(run, error)));
      child.once('close', (code, signal) => {
        const how = signal === null ? `exit code ${code}` : `signal ${signal}`;
        const last = uncaughtError(lines) ?? lines.at(-1);
        resolve(`${run.command.join(' ')} has exited (${how})${last ? `: ${last}` : ''}`);
      });
    });
    let isStopping = false;
    void exited.then((reason) => isStopping || onExit(reason));
    return async () => {
      isStopping = true;
      child.kill('SIGTERM');
      const killer = setTimeout(() => child.kill('SIGKILL'), END_WITHIN_MS);
      await exited;
      clearTimeout(killer);
    };
  };
}
