/** A process that takes commands on its stdin and tells what happens on its stdout, a JSON document a line. */

import { ROOST } from '../../bin/run-roost.ts';
import { until } from '../../support/until.ts';
import { type RunningProcess, run } from './run.ts';

export interface Answer {
  readonly event: 'answer';
  readonly ok: boolean;
  readonly text: string;
}

export interface ScriptedRobot<Line> {
  /** Types a command, and waits for its answer. */
  send(command: string): Promise<Answer & Line>;
  /** Everything that it told so far. */
  lines(): readonly Line[];
  readonly process: RunningProcess;
  dispose(): Promise<void>;
}

/** Resolves when the process answers commands, which it does once its ports exist. */
export async function startScripted<Line>(
  name: string,
  args: readonly string[],
): Promise<ScriptedRobot<Line>> {
  const child: RunningProcess = run(name, [ROOST, ...args, '--json'], { keepOutput: true });
  const parsed: (Line & { readonly event?: string })[] = [];
  const lines = () => {
    for (const line of child.output().slice(parsed.length)) parsed.push(JSON.parse(line));
    return parsed;
  };
  const answers = () => lines().filter(({ event }) => event === 'answer');
  const send = async (command: string) => {
    const before = answers().length;
    child.send(command);
    const isAnswered = () => {
      if (answers().length > before) return true;
      if (!child.isAlive()) throw new Error(`${name} has ended: ${child.log()}`);
      return false;
    };
    await until(`${name} answers ${command}`, isAnswered, 30_000);
    const answer = answers().at(-1)! as unknown as Answer & Line;
    if (!answer.ok) throw new Error(`${name}: ${command}: ${answer.text}`);
    return answer;
  };
  const dispose = async () => {
    child.signal('SIGTERM');
    await child.ended;
  };
  await send('stats').catch(async (error: unknown) => {
    await dispose();
    throw error;
  });
  return { send, lines, process: child, dispose };
}
