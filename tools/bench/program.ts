/** `roost bench` for a robot with its own program: manual commands, or the `--check` suite. */

import { programFolders, usablePads, withKeysHidden } from '../../firmware/body/index.ts';
import type { ProgramBoardConfig, SocketBoardConfig } from '../../firmware/config/index.ts';
import { clockTimer, monotonicClock } from '../../firmware/index.ts';
import { SocketPathError } from '../../hardware/program/socket-path.ts';
import { EXIT, type ExitCode, ExitError } from '../cli/errors.ts';
import { say as notify } from '../cli/say.ts';
import { runManualTest } from './manual-test.ts';
import type { TestContext } from './request.ts';
import { checkProgram } from './trial/cases.ts';
import { leaveAdvice, recommendedLeaveMs, type Verdict } from './trial/wording.ts';
import { TurnCanceled } from './turn/turns.ts';

type ProgramBoard = ProgramBoardConfig | SocketBoardConfig;

export interface CheckResult extends Pick<Verdict, 'measuredLeaveMs'> {
  readonly code: ExitCode;
}

export async function benchProgram(options: TestContext): Promise<ExitCode | CheckResult> {
  const { id, config, check, json, operator, turns, onEnd } = options;
  const board = config.boards.get(id) as ProgramBoard;
  const say = (text: string): void => operator.write(`${text}\n`);
  const pads = usablePads(config, id);
  const connection = board.kind === 'program' ? { ...board, ...programFolders(config, id) } : board;
  const clock = monotonicClock();
  const context = {
    connection: await withKeysHidden(connection, config),
    ports: { clock, makeTimer: (fire: () => void) => clockTimer(clock, fire) },
    leaveMs: board.leaveMs ?? config.leaveMs,
    turns,
  };
  const opened = <Result>(work: Promise<Result>): Promise<Result> =>
    work.catch((error: Error) => {
      if (error instanceof TurnCanceled) throw error;
      const code = error instanceof SocketPathError ? EXIT.config : EXIT.unreachable;
      throw new ExitError(`${id}: ${error.message}`, code);
    });
  if (!check) return await opened(runManualTest({ ...context, pads, operator, say }, onEnd));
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
    options,
    { subject: `the program of ${id}`, leaveMs: board.leaveMs },
    verdict,
  );
}

export function drivingNotice(id: string, pad: string): string {
  return `${id} will drive to ${pad}; press Ctrl-C to stop it`;
}

interface CheckedRobot {
  readonly subject: string;
  /** From the swarm file; null if it is not set. */
  readonly leaveMs: number | null;
}

export function printVerdict(
  { id, json, operator }: TestContext,
  { subject, leaveMs }: CheckedRobot,
  { mistakes, warnings, measuredLeaveMs: measuredMs }: Verdict,
): CheckResult {
  const say = (text: string): void => operator.write(`${text}\n`);
  const printList = (heading: string, items: readonly string[]): void => {
    if (items.length > 0) say(['', heading, ...items.map((item) => `- ${item}`)].join('\n'));
  };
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
  return { code: ok ? EXIT.done : EXIT.timeout, measuredLeaveMs: measuredMs };
}
