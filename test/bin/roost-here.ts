/**
 * Runs a command of roost in this process, as bin/cli.ts does in one of its own: the same output and exit code
 * without the start. For commands that wait for a signal, and for those that run side by side, there is run-roost.ts.
 */
import { stop } from 'esbuild';
import { vi } from 'vitest';
import { buildProgram } from '../../bin/program.ts';
import { fail } from '../../tools/cli/errors.ts';
import { cleanEnvironment, type Outcome, type RunOptions } from './run-roost.ts';

class Ended extends Error {
  readonly code: number;

  constructor(code: unknown) {
    super('the command has ended');
    this.code = Number(code ?? process.exitCode ?? 0);
  }
}

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

let before: Promise<unknown> = Promise.resolve();

/** Begins when the commands before it have ended, also one that a test has given up. */
export function roostHere(
  args: readonly string[],
  options: Omit<RunOptions, 'command' | 'signal'> = {},
): Promise<Outcome> {
  const outcome = before.then(() => runHere(args, options));
  before = outcome.catch(() => {});
  return outcome;
}

async function runHere(
  args: readonly string[],
  { cwd = process.cwd(), env = {} }: RunOptions,
): Promise<Outcome> {
  const { exitCode } = process;
  const ownEnv = { ...process.env };
  const ownFolder = process.cwd();
  const ownListeners = new Set(SIGNALS.flatMap((signal) => process.listeners(signal)));
  const written = { stdout: '', stderr: '' };
  const spies = [
    vi.spyOn(process, 'exit').mockImplementation((code) => {
      throw new Ended(code);
    }),
    ...(['stdout', 'stderr'] as const).map((name) =>
      vi.spyOn(process[name], 'write').mockImplementation((text) => {
        written[name] += String(text);
        return true;
      }),
    ),
  ];
  setEnvironment({ ...cleanEnvironment(), ...env });
  process.exitCode = undefined;
  process.chdir(cwd);
  try {
    const code = await codeOf(args);
    return { code, ...written };
  } finally {
    process.chdir(ownFolder);
    process.exitCode = exitCode;
    setEnvironment(ownEnv);
    for (const spy of spies) spy.mockRestore();
    // Handlers would pile up from command to command, until Node.js warns in the output of one.
    for (const signal of SIGNALS)
      for (const listener of process.listeners(signal))
        if (!ownListeners.has(listener)) process.off(signal, listener);
    // It lives on in the folder of the command, which may soon be gone.
    await stop();
  }
}

/** In place: the system reads some of it by itself, such as HOME. */
function setEnvironment(env: NodeJS.ProcessEnv): void {
  for (const name of Object.keys(process.env)) if (!(name in env)) delete process.env[name];
  Object.assign(process.env, env);
}

async function codeOf(args: readonly string[]): Promise<number> {
  try {
    await buildProgram().parseAsync(args, { from: 'user' });
    return Number(process.exitCode ?? 0);
  } catch (error) {
    return error instanceof Ended ? error.code : failed(error);
  }
}

function failed(error: unknown): number {
  try {
    return fail(error);
  } catch (ended) {
    return (ended as Ended).code;
  }
}
