/**
 * A bench session runs typed commands in sequence. Only `stop` bypasses the queue: it switches
 * everything off immediately, even during another command.
 */

import { ConfigError, StoreError } from '../../firmware/index.ts';
import { BoardAway } from './boards/board-bench.ts';
import type { PadBench } from './boards/pad-bench.ts';
import type { RobotBench } from './boards/robot-bench.ts';
import { calibrate, calibrateWork, zero } from './calibrate.ts';
import {
  type BenchContext,
  type Dialog,
  DONE,
  type Failure,
  failed,
  type Outcome,
} from './context.ts';
import { closeRelay, dockPad, openRelay, testPadDeadMan } from './pad-commands.ts';
import { type BenchCommand, helpLines, parseBench } from './parse.ts';
import { dockRobot, runMotors, testRobotDeadMan } from './robot-commands.ts';
import { TurnCanceled } from './turn/turns.ts';

export interface SessionDialog extends Omit<Dialog, 'ask'> {
  /** Shows a question while its answer is awaited. Called with null once the answer arrives. */
  question(text: string | null): void;
  /** Reports a failed command. */
  failed(text: string): void;
}

export class Session {
  private readonly context: BenchContext;
  private readonly dialog: SessionDialog;
  private readonly lines = new LineQueue();
  private stopped = false;

  constructor(context: Omit<BenchContext, 'dialog' | 'isStopped'>, dialog: SessionDialog) {
    this.dialog = dialog;
    this.context = {
      ...context,
      dialog: { ...dialog, ask: (question) => this.ask(question) },
      isStopped: () => this.stopped,
    };
  }

  type(line: string): void {
    if (line.trim() === 'stop') this.stop();
    else this.lines.push(line);
  }

  /** Marks the end of input. Queued lines still run. */
  end(): void {
    this.lines.end();
  }

  stop(): void {
    this.stopped = true;
    this.lines.clear();
    const { bench } = this.context;
    try {
      if (bench.role === 'robot') bench.stop();
      else bench.openRelay();
      this.dialog.print('stopped; all outputs are off');
    } catch (error) {
      if (!(error instanceof BoardAway)) throw error;
      this.dialog.failed(error.message);
    }
  }

  /** Runs until `quit` or the end of input. Returns the first failure, or null. */
  async run(): Promise<Failure | null> {
    let first: Failure | null = null;
    for (;;) {
      const line = await this.lines.next();
      if (line === null || line.trim() === 'quit' || line.trim() === 'exit') return first;
      if (line.trim() === '') continue;
      const outcome = await this.runLine(line);
      if (outcome.ok) continue;
      this.dialog.failed(outcome.text);
      first ??= outcome.why;
    }
  }

  /** Parses and executes one line. Expected failures are returned, not thrown. */
  async runLine(line: string): Promise<Outcome> {
    this.stopped = false;
    const command = parseBench(line, this.context.bench.role);
    if (command.do === 'none') return failed(command.wrong, 'usage');
    if (command.do === 'stop' || command.do === 'quit')
      return failed('all outputs are off', 'usage');
    try {
      return await dispatch(command, this.context);
    } catch (error) {
      if (error instanceof BoardAway) return failed(error.message, 'unreachable');
      if (error instanceof TurnCanceled)
        return failed(error.message, this.stopped ? 'timeout' : 'usage');
      if (error instanceof ConfigError || error instanceof StoreError)
        return failed(error.message, 'config');
      throw error;
    }
  }

  private async ask(question: string): Promise<string> {
    this.dialog.question(question);
    const answer = await this.lines.next();
    this.dialog.question(null);
    return answer ?? '';
  }
}

/** Buffers typed lines until they are read as the next command or as the answer to a question. */
class LineQueue {
  private readonly lines: string[] = [];
  private taker: ((line: string | null) => void) | null = null;
  private hasEnded = false;

  push(line: string): void {
    if (this.taker === null) this.lines.push(line);
    else this.give(line);
  }

  /** Marks the end of input. */
  end(): void {
    this.hasEnded = true;
    if (this.taker !== null) this.give(null);
  }

  /** Discards type-ahead. A waiting reader gets an empty line. */
  clear(): void {
    this.lines.length = 0;
    if (this.taker !== null) this.give('');
  }

  /** Resolves to null at the end of input. Only one reader may wait at a time. */
  next(): Promise<string | null> {
    const line = this.lines.shift();
    if (line !== undefined) return Promise.resolve(line);
    if (this.hasEnded) return Promise.resolve(null);
    return new Promise((resolve) => {
      this.taker = resolve;
    });
  }

  private give(line: string | null): void {
    const { taker } = this;
    this.taker = null;
    taker?.(line);
  }
}

/** The session handles `quit` and `stop` itself. */
type ExecutableCommand = Exclude<BenchCommand, { readonly do: 'stop' | 'quit' }>;

/** The parser has already rejected commands that the board's role does not have. */
async function dispatch(command: ExecutableCommand, context: BenchContext): Promise<Outcome> {
  const { bench, dialog } = context;
  const robot = context as BenchContext<RobotBench>;
  const pad = context as BenchContext<PadBench>;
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
      return bench.role === 'robot' ? dockRobot(robot) : dockPad(pad);
    case 'deadman':
      return bench.role === 'robot' ? testRobotDeadMan(robot) : testPadDeadMan(pad);
    case 'motor':
      return runMotors(robot, command);
    case 'calibrate':
      return calibrate(robot, command.volts);
    case 'calibrate-work':
      return calibrateWork(robot);
    case 'relay':
      return command.closed ? closeRelay(pad, command.forMs) : openRelay(pad);
  }
}
