/** The bench for an Arduino or GPIO pins: a single command, piped commands, a JSON stream, or a panel. */

import { createInterface } from 'node:readline';
import { connectionOf, usablePads } from '../../firmware/body/index.ts';
import type { WiredBoardConfig } from '../../firmware/config/index.ts';
import { clockTimer, monotonicClock } from '../../firmware/index.ts';
import type { PadBoard, RobotBoard } from '../../hardware/board/board.ts';
import type { LinkPorts } from '../../hardware/link/connection.ts';
import { EXIT, type ExitCode, ExitError } from '../cli/errors.ts';
import { isTerminal } from '../cli/full-screen.ts';
import { PadBench } from './boards/pad-bench.ts';
import { type BenchReadings, isComplete } from './boards/readings.ts';
import { RobotBench } from './boards/robot-bench.ts';
import { type BenchContext, waitFor } from './context.ts';
import { MAX_ON_SECONDS, type Role } from './parse.ts';
import type { Operator, TestContext } from './request.ts';
import { padRows, type Row, robotRows } from './rows.ts';
import { Session, type SessionDialog } from './session.ts';
import { Terminal } from './terminal.ts';
import { WiredTurns } from './turn/turns.ts';

interface Bench {
  readonly id: string;
  /** The heading of the panel. */
  readonly title: string;
  readonly context: Omit<BenchContext, 'dialog' | 'isStopped'>;
  readonly operator: Operator;
  /** Sends all later board notices to this handler. */
  setNoticeHandler(to: (text: string) => void): void;
  /** Registers a cleanup step that runs on every exit. */
  onEnd(close: () => void): void;
}

const JSON_EVERY_MS = 1000;
/** Every sensor has reported within this time. */
const FIRST_READINGS_MS = 1500;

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

/** Throws an ExitError if the command fails. */
async function runOneCommand(bench: Bench, line: string, json: boolean): Promise<ExitCode> {
  const session = await plainSession(bench, { json });
  const outcome = await session.runLine(line);
  if (!outcome.ok) throw new ExitError(outcome.text, EXIT[outcome.why]);
  // A relay that was closed for a number of seconds stays closed for that long.
  const { bench: board } = bench.context;
  const isOver = () => board.role !== 'pad' || !board.readings().relay.closed;
  await waitFor({ ...bench.context, isStopped: () => false }, isOver, MAX_ON_SECONDS * 1000);
  return EXIT.done;
}

/** Runs commands until stdin ends. Returns the exit code of the first failed command. */
async function runPipedCommands(bench: Bench): Promise<ExitCode> {
  const session = await plainSession(bench, { json: false });
  const failure = await session.run();
  return failure === null ? EXIT.done : EXIT[failure];
}

/** Prints readings until the process is interrupted. */
async function streamJson({ id, context, operator, onEnd }: Bench): Promise<never> {
  await waitForReadings({ context });
  const printReadings = (): void => operator.write(readingsLine(id, context.bench.readings()));
  printReadings();
  const timer = setInterval(printReadings, JSON_EVERY_MS);
  onEnd(() => clearInterval(timer));
  return await new Promise<never>(() => {});
}

/** Shows the panel until `quit` or Ctrl-C. */
async function runPanel(bench: Bench): Promise<ExitCode> {
  const { context, title } = bench;
  return await new Promise((resolve, reject) => {
    const terminal: Terminal = new Terminal({
      stdin: process.stdin,
      stdout: process.stdout,
      title,
      rows: () => rowsOf(context.bench),
      onLine: (line) => session.type(line),
      onStop: () => session.stop(),
      onEnd: () => resolve(EXIT.done),
    });
    bench.onEnd(() => terminal.close());
    bench.setNoticeHandler((text) => terminal.say(`board: ${text}`));
    const output: SessionDialog = {
      print: (text) => terminal.say(text),
      show: (readings) => {
        for (const line of rowsText(rowsOf(context.bench, readings)).trimEnd().split('\n'))
          terminal.say(line);
      },
      question: (text) => terminal.ask(text),
      failed: (text) => terminal.say(`! ${text}`),
    };
    const session = new Session(context, output);
    terminal.say('Type help for commands. Esc switches all outputs off. Ctrl-C quits.');
    session.run().then(() => resolve(EXIT.done), reject);
  });
}

/** Data goes to the operator's stdout, as text or JSON lines. Questions and failures go to stderr. */
async function plainSession(
  { id, context, operator, onEnd }: Bench,
  { json }: { readonly json: boolean },
): Promise<Session> {
  const session = new Session(context, {
    print: (text) => operator.write(json ? jsonLine({ event: 'said', id, text }) : `${text}\n`),
    show: (readings) =>
      operator.write(json ? readingsLine(id, readings) : rowsText(rowsOf(context.bench, readings))),
    question: (text) => text !== null && process.stderr.write(`${text}\n`),
    failed: (text) => process.stderr.write(`roost: ${text}\n`),
  });
  const input = createInterface({ input: operator.input(), terminal: false });
  input.on('line', (line) => session.type(line));
  input.on('close', () => session.end());
  onEnd(() => input.close());
  await waitForReadings({ context });
  return session;
}

function rowsOf(bench: RobotBench | PadBench, readings: BenchReadings = bench.readings()): Row[] {
  if (readings.role === 'robot') return robotRows(readings, (bench as RobotBench).board);
  return padRows(readings, (bench as PadBench).board);
}

async function waitForReadings({ context }: Pick<Bench, 'context'>): Promise<void> {
  const isSettled = () => isComplete(context.bench.readings());
  await waitFor({ ...context, isStopped: () => false }, isSettled, FIRST_READINGS_MS);
}

export function rowsText(rows: readonly Row[]): string {
  const width = Math.max(...rows.map(({ label }) => label.length));
  return rows.map(({ label, text }) => `${label.padEnd(width)}  ${text}\n`).join('');
}

function readingsLine(id: string, readings: BenchReadings): string {
  return jsonLine({ event: 'readings', id, t: Date.now(), ...readings });
}

function jsonLine(fields: object): string {
  return `${JSON.stringify({ schemaVersion: 1, ...fields })}\n`;
}
