/** `roost bench` for an Arduino or GPIO pins. */

import { connectionOf, usablePads } from '../../firmware/body/index.ts';
import type { WiredBoardConfig } from '../../firmware/config/index.ts';
import { clockTimer, monotonicClock } from '../../firmware/index.ts';
import type { PadBoard, RobotBoard } from '../../hardware/board/board.ts';
import type { LinkPorts } from '../../hardware/link/connection.ts';
import type { ExitCode } from '../cli/errors.ts';
import { isTerminal } from '../cli/full-screen.ts';
import { PadBench } from './boards/pad-bench.ts';
import { RobotBench } from './boards/robot-bench.ts';
import { type Bench, runOneCommand, runPanel, runPipedCommands, streamJson } from './modes.ts';
import type { Role } from './parse.ts';
import type { TestContext } from './request.ts';
import { WiredTurns } from './turn/wired-turns.ts';

const REPORT_EVERY_MS = 100;

export async function benchWired(
  test: TestContext,
  role: Role,
  board: WiredBoardConfig,
): Promise<ExitCode> {
  const { args, json = false } = test;
  const line = args.join(' ');
  const bench = await openBench(test, role, board);
  if (line !== '') return await runOneCommand(bench, line, json);
  if (json) return await streamJson(bench);
  return isTerminal() ? await runPanel(bench) : await runPipedCommands(bench);
}

/** Rejects if the board is unreachable or cannot be driven from this machine. */
async function openBench(test: TestContext, role: Role, board: WiredBoardConfig): Promise<Bench> {
  const { id, config, operator, onEnd } = test;
  let notice = (text: string): void => void process.stderr.write(`bench: ${text}\n`);
  const clock = monotonicClock();
  const ports: LinkPorts = {
    clock,
    makeTimer: (fire) => clockTimer(clock, fire),
    onNotice: (text) => notice(text),
  };
  const connection = await connectionOf(board);
  const bench =
    role === 'robot'
      ? await RobotBench.open(connection, board.board as RobotBoard, ports)
      : await PadBench.open(connection, board.board as PadBoard, ports);
  onEnd(() => bench.close());
  const at = board.kind === 'firmata' ? board.port : "this machine's GPIO pins";
  return {
    id,
    title: `${id} (${role}) on ${at}`,
    context: {
      bench,
      file: { id, role, file: board.file, swarmFile: config.file },
      answers: test,
      isAttended: operator.isPresent,
      ...(bench.role === 'robot' && { turns: followRobot(test, bench) }),
      clock,
      makeTimer: ports.makeTimer,
    },
    setNoticeHandler: (to) => {
      notice = to;
    },
    operator,
    onEnd,
  };
}

function followRobot({ id, config, turns, onEnd }: TestContext, bench: RobotBench): WiredTurns {
  const wired = new WiredTurns(turns, usablePads(config, id), bench);
  const timer = setInterval(() => wired.report(), REPORT_EVERY_MS);
  onEnd(() => clearInterval(timer));
  return wired;
}
