/** Executes one bench command. Expected failures are returned as an `Outcome`, not thrown. */

import { ConfigError, StoreError } from '../../firmware/index.ts';
import { BoardAway } from './boards/board-session.ts';
import type { PadBench } from './boards/pad-bench.ts';
import type { RobotBench } from './boards/robot-bench.ts';
import { calibrate, calibrateWork, zero } from './calibrate.ts';
import type { BenchContext } from './context.ts';
import { DONE, failed, type Outcome } from './dialog.ts';
import { closeRelay, dockPad, openRelay, testPadDeadMan } from './pad-commands.ts';
import { type BenchCommand, helpLines } from './parse.ts';
import { dockRobot, runMotors, testRobotDeadMan } from './robot-commands.ts';
import { TurnCanceled } from './turn/turns.ts';

/** The session handles `quit` and `stop` itself. */
type ExecutableCommand = Exclude<BenchCommand, { readonly do: 'stop' | 'quit' }>;

export async function executeCommand(
  command: ExecutableCommand,
  context: BenchContext,
): Promise<Outcome> {
  try {
    return await dispatch(command, context);
  } catch (error) {
    if (error instanceof BoardAway) return failed(error.message, 'unreachable');
    if (error instanceof TurnCanceled)
      return failed(error.message, context.isStopped() ? 'timeout' : 'usage');
    if (error instanceof ConfigError || error instanceof StoreError)
      return failed(error.message, 'config');
    throw error;
  }
}

/** The parser has already rejected commands that the board's role does not have. */
async function dispatch(command: ExecutableCommand, context: BenchContext): Promise<Outcome> {
  const { bench, dialog } = context;
  switch (command.do) {
    case 'read':
      dialog.show(bench.readings());
      return DONE;
    case 'help':
      for (const line of helpLines(bench.role)) dialog.print(line);
      return DONE;
    case 'led':
      if (bench.board.led === null) return failed('this board has no LED', 'usage');
      bench.led(command.pattern);
      dialog.print(`LED pattern set to ${command.pattern}`);
      return DONE;
    case 'zero':
      return zero(context);
    case 'dock':
      return bench.role === 'robot'
        ? dockRobot(asRobotContext(context))
        : dockPad(asPadContext(context));
    case 'deadman':
      return bench.role === 'robot'
        ? testRobotDeadMan(asRobotContext(context))
        : testPadDeadMan(asPadContext(context));
    case 'motor':
      return runMotors(asRobotContext(context), command);
    case 'calibrate':
      return calibrate(asRobotContext(context), command.volts);
    case 'calibrate-work':
      return calibrateWork(asRobotContext(context));
    case 'relay':
      return command.closed
        ? closeRelay(asPadContext(context), command.forMs)
        : openRelay(asPadContext(context));
  }
}

function asRobotContext(context: BenchContext): BenchContext<RobotBench> {
  return context as BenchContext<RobotBench>;
}

function asPadContext(context: BenchContext): BenchContext<PadBench> {
  return context as BenchContext<PadBench>;
}
