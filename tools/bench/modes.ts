/** The modes of the bench: a single command, piped commands, a JSON stream, or a panel. */

import { createInterface } from 'node:readline';
import { EXIT, type ExitCode, ExitError } from '../cli/errors.ts';
import type { PadBench } from './boards/pad-bench.ts';
import { type BenchReadings, isComplete } from './boards/readings.ts';
import type { RobotBench } from './boards/robot-bench.ts';
import { type BenchContext, waitFor } from './context.ts';
import { MAX_ON_SECONDS } from './parse.ts';
import type { Operator } from './request.ts';
import { padRows, type Row, robotRows } from './rows.ts';
import { Session, type SessionDialog } from './session.ts';
import { Terminal } from './terminal.ts';

export interface Bench {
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

/** Throws an ExitError if the command fails. */
export async function runOneCommand(bench: Bench, line: string, json: boolean): Promise<ExitCode> {
  const session = new Session(bench.context, plainOutput(bench, { json }));
  takeLines(session, bench);
  await waitForReadings(bench);
  const outcome = await session.runLine(line);
  if (!outcome.ok) throw new ExitError(outcome.text, EXIT[outcome.why]);
  // A relay that was closed for a number of seconds stays closed for that long.
  const isOver = () => !isPowered(bench.context.bench.readings());
  await waitFor({ ...bench.context, isStopped: () => false }, isOver, MAX_ON_SECONDS * 1000);
  return EXIT.done;
}

/** Runs commands until stdin ends. Returns the exit code of the first failed command. */
export async function runPipedCommands(bench: Bench): Promise<ExitCode> {
  const session = new Session(bench.context, plainOutput(bench, { json: false }));
  takeLines(session, bench);
  await waitForReadings(bench);
  const failure = await session.run();
  return failure === null ? EXIT.done : EXIT[failure];
}

/** Prints readings until the process is interrupted. */
export async function streamJson({ id, context, operator, onEnd }: Bench): Promise<never> {
  await waitForReadings({ context });
  const printReadings = (): void => operator.write(readingsLine(id, context.bench.readings()));
  printReadings();
  const timer = setInterval(printReadings, JSON_EVERY_MS);
  onEnd(() => clearInterval(timer));
  return await new Promise<never>(() => {});
}

/** Shows the panel until `quit` or Ctrl-C. */
export async function runPanel(bench: Bench): Promise<ExitCode> {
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
function plainOutput(
  { id, context, operator }: Bench,
  { json }: { readonly json: boolean },
): SessionDialog {
  return {
    print: (text) => operator.write(json ? jsonLine({ event: 'said', id, text }) : `${text}\n`),
    show: (readings) =>
      operator.write(json ? readingsLine(id, readings) : rowsText(rowsOf(context.bench, readings))),
    question: (text) => text !== null && process.stderr.write(`${text}\n`),
    failed: (text) => process.stderr.write(`roost: ${text}\n`),
  };
}

function rowsOf(bench: RobotBench | PadBench, readings: BenchReadings = bench.readings()): Row[] {
  if (readings.role === 'robot') return robotRows(readings, (bench as RobotBench).board);
  return padRows(readings, (bench as PadBench).board);
}

function isPowered(readings: BenchReadings): boolean {
  return readings.role === 'pad' && readings.relay.closed;
}

async function waitForReadings({ context }: Pick<Bench, 'context'>): Promise<void> {
  const isSettled = () => isComplete(context.bench.readings());
  await waitFor({ ...context, isStopped: () => false }, isSettled, FIRST_READINGS_MS);
}

function takeLines(session: Session, { operator, onEnd }: Bench): void {
  const input = createInterface({ input: operator.input(), terminal: false });
  input.on('line', (line) => session.type(line));
  input.on('close', () => session.end());
  onEnd(() => input.close());
}

export function rowsText(rows: readonly Row[]): string {
  const width = Math.max(...rows.map(({ label }) => label.length));
  return rows.map(({ label, text }) => `${label.padEnd(width)}  ${text}\n`).join('');
}

export function readingsLine(id: string, readings: BenchReadings): string {
  return jsonLine({ event: 'readings', id, t: Date.now(), ...readings });
}

function jsonLine(fields: object): string {
  return `${JSON.stringify({ schemaVersion: 1, ...fields })}\n`;
}
