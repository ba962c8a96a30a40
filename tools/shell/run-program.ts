/**
 * Runs a child process for a `BoardShell`: feeds stdin, collects output, and kills it on Ctrl-C.
 */

import { spawn } from 'node:child_process';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import type { CommandResult, RunOptions } from './board-shell.ts';
import { FlashError } from './flash-error.ts';

/** Limit on collected output per stream, in characters. The rest is dropped. */
const MAX_OUTPUT_CHARS = 4_000_000;

/**
 * Rejects with a FlashError if the program cannot be started. `onStderr` receives stderr as it
 * arrives. Aborting `signal` kills the program.
 */
export async function runProgram(
  [program, ...args]: readonly [string, ...string[]],
  options: Pick<RunOptions, 'input' | 'onLine'> & {
    readonly signal?: AbortSignal | undefined;
    readonly onStderr?: (text: string) => void;
    readonly env?: NodeJS.ProcessEnv;
    /** Written to stdin before `input`, such as a sudo password. */
    readonly first?: string;
  },
): Promise<Omit<CommandResult, 'isCut'>> {
  const { input, onLine, onStderr, signal, env = process.env, first = '' } = options;
  const child = spawn(program, args, { env, stdio: ['pipe', 'pipe', 'pipe'] });
  const kill = () => {
    child.kill('SIGTERM');
    // An ssh control master may hold the pipes open for as long as the remote command runs.
    for (const stream of [child.stdin, child.stdout, child.stderr]) stream.destroy();
  };
  signal?.addEventListener('abort', kill, { once: true });
  const ended = new Promise<number | null>((resolve, reject) => {
    child.once('error', ({ message }) =>
      reject(
        new FlashError(
          'unreachable',
          `cannot run ${program}: ${message}; check that it is installed`,
        ),
      ),
    );
    child.once('close', resolve);
  });
  let [stdout, stderr, partialLine] = ['', '', ''];
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    if (stdout.length < MAX_OUTPUT_CHARS) stdout += text;
    if (onLine === undefined) return;
    const lines = (partialLine + text).split('\n');
    partialLine = lines.pop()!;
    for (const line of lines) onLine(line);
  });
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    if (stderr.length < MAX_OUTPUT_CHARS) stderr += text;
    onStderr?.(text);
  });
  const source = input instanceof Readable ? input : Readable.from(input ? [input] : []);
  if (first !== '') child.stdin.write(first);
  // Ignore a broken pipe. The exit code reports a program that stopped reading.
  const fed = pipeline(source, child.stdin).catch(() => {});
  try {
    const code = await ended;
    source.destroy();
    await fed;
    if (partialLine !== '') onLine?.(partialLine);
    return { code, stdout, stderr };
  } finally {
    signal?.removeEventListener('abort', kill);
  }
}
