/** `roost bench` for a robot with its own program: manual commands, or the `--check` suite. */

import { programFolders, usablePads, withKeysHidden } from '../../../firmware/body/index.ts';
import type {
  OwnBoardConfig,
  ProgramBoardConfig,
  SocketBoardConfig,
  SwarmConfig,
} from '../../../firmware/config/index.ts';
import { clockTimer, monotonicClock } from '../../../firmware/index.ts';
import { benchLink } from '../../../firmware/library/index.ts';
import { SocketPathError } from '../../../hardware/program/socket-path.ts';
import { checkProgram } from '../../../tools/bench/trial/check.ts';
import type { HarnessOptions } from '../../../tools/bench/trial/harness.ts';
import { createBenchSocket, runLauncher } from '../../../tools/bench/trial/library-program.ts';
import {
  leaveAdvice,
  recommendedLeaveMs,
  type Verdict,
} from '../../../tools/bench/trial/verdict.ts';
import { runCommandOf } from '../../../tools/up/run-command.ts';
import { EXIT, type ExitCode, ExitError } from '../../errors.ts';
import { LIBRARY_URL } from '../../library-location.ts';
import { say as notify } from '../../terminal/say.ts';
import { runManualTest } from './manual-test.ts';

export type ProgramBoard = ProgramBoardConfig | SocketBoardConfig | OwnBoardConfig;

interface Options {
  readonly id: string;
  readonly config: SwarmConfig;
  /** The overrides with which `config` was loaded. */
  readonly set: readonly string[];
  readonly board: ProgramBoard;
  readonly check: boolean;
  readonly json: boolean;
  /** Registers a cleanup step that runs on every exit. */
  onEnd(close: () => unknown): void;
}

const say = (text: string): void => void process.stdout.write(`${text}\n`);

export async function benchProgram(options: Options): Promise<ExitCode> {
  const { id, config, board, check, json, onEnd } = options;
  const pads = usablePads(config, id);
  const clock = monotonicClock();
  const context = {
    ...(board.kind === 'own' ? libraryConnection(options) : await lineConnection(board, options)),
    ports: { clock, makeTimer: (fire: () => void) => clockTimer(clock, fire) },
    leaveMs: board.leaveMs ?? config.leaveMs,
  };
  const opened = <Result>(work: Promise<Result>): Promise<Result> =>
    work.catch((error: Error) => {
      const code = error instanceof SocketPathError ? EXIT.config : EXIT.unreachable;
      throw new ExitError(`${id}: ${error.message}`, code);
    });
  if (!check)
    return await opened(runManualTest({ ...context, pads, input: process.stdin, say }, onEnd));
  if (!json) notify(drivingNotice(id, pads[0]!));
  const verdict = await opened(
    checkProgram({
      ...context,
      pad: pads[0]!,
      onOpen: onEnd,
      say: json ? () => {} : say,
      onStderr: (line) => void process.stderr.write(`${id}: ${line}\n`),
    }),
  );
  return printVerdict(
    { id, subject: `the program of ${id}`, leaveMs: board.leaveMs },
    verdict,
    json,
  );
}

export function drivingNotice(id: string, pad: string): string {
  return `${id} will drive to ${pad} without waiting for a turn; press Ctrl-C to stop it`;
}

interface CheckedRobot {
  readonly id: string;
  readonly subject: string;
  /** From the swarm file; null if it is not set. */
  readonly leaveMs: number | null;
}

export function printVerdict(
  { id, subject, leaveMs }: CheckedRobot,
  { mistakes, warnings, measuredLeaveMs: measuredMs }: Verdict,
  json: boolean,
): ExitCode {
  const ok = mistakes.length === 0;
  if (json) {
    const recommendedMs = measuredMs === null ? null : recommendedLeaveMs(measuredMs);
    const leave = { measuredMs, configuredMs: leaveMs, recommendedMs };
    say(JSON.stringify({ schemaVersion: 1, ok, id, mistakes, warnings, leave }));
  } else {
    printList('Warnings:', warnings);
    if (measuredMs !== null) say(`\n${leaveAdvice(id, measuredMs, leaveMs)}`);
    printList(`Problems found in ${subject}:`, mistakes);
    if (ok) say(`${id} passed all checks${warnings.length > 0 ? ', with warnings' : ''}`);
  }
  return ok ? EXIT.done : EXIT.timeout;
}

function printList(heading: string, items: readonly string[]): void {
  if (items.length > 0) say(['', heading, ...items.map((item) => `- ${item}`)].join('\n'));
}

function libraryConnection({
  id,
  config,
  set,
  onEnd,
}: Options): Pick<HarnessOptions, 'connection' | 'library'> {
  const { connection, remove } = createBenchSocket(benchLink(config, id));
  onEnd(remove);
  const run = runCommandOf(config, id, set);
  if (run === null)
    notify(
      `start the program of ${id} now; joinSwarm will connect to roost bench instead of the swarm`,
    );
  return { connection, library: { launch: run && runLauncher(run, LIBRARY_URL) } };
}

async function lineConnection(
  board: ProgramBoardConfig | SocketBoardConfig,
  { id, config }: Options,
): Promise<Pick<HarnessOptions, 'connection'>> {
  const connection = board.kind === 'program' ? { ...board, ...programFolders(config, id) } : board;
  return { connection: await withKeysHidden(connection, config) };
}
