/** The modes of the bench: a single command, piped commands, a JSON stream, or a panel. */

import { createInterface } from 'node:readline';
import type { PadBench } from '../../../tools/bench/boards/pad-bench.ts';
import { type BenchReadings, isComplete } from '../../../tools/bench/boards/readings.ts';
import type { RobotBench } from '../../../tools/bench/boards/robot-bench.ts';
import { type Ground, waitFor } from '../../../tools/bench/ground.ts';
import { LONGEST_SECONDS } from '../../../tools/bench/parse.ts';
import { padRows, type Row, robotRows } from '../../../tools/bench/rows.ts';
import { Session, type SessionTalk } from '../../../tools/bench/session.ts';
import { EXIT, type ExitCode, ExitError } from '../../errors.ts';
import { jsonTalk, readingsLine, rowsText, type Streams, textTalk } from './plain-talk.ts';
import { Terminal } from './terminal.ts';

export interface Bench {
  readonly id: string;
  /** The heading of the panel. */
  readonly title: string;
  readonly ground: Omit<Ground, 'talk' | 'isStopped'>;
  /** Sends all later board notices to this handler. */
  tellNotices(to: (text: string) => void): void;
  /** Registers a cleanup step that runs on every exit. */
  onEnd(close: () => void): void;
}

const JSON_EVERY_MS = 1000;
/** Every sensor has reported within this time. */
const FIRST_READINGS_MS = 1500;

const streams: Streams = {
  out: (text) => void process.stdout.write(text),
  err: (text) => void process.stderr.write(text),
};

/** Throws an ExitError if the command fails. */
export async function oneCommand(bench: Bench, line: string, json: boolean): Promise<ExitCode> {
  const session = new Session(bench.ground, plainTalk(bench, json));
  takeLines(session, bench);
  await settled(bench);
  const outcome = await session.one(line);
  if (!outcome.ok) throw new ExitError(outcome.text, EXIT[outcome.why]);
  // A relay that was closed for a number of seconds stays closed for that long.
  const isOver = () => !isPowered(bench.ground.bench.readings());
  await waitFor({ ...bench.ground, isStopped: () => false }, isOver, LONGEST_SECONDS * 1000);
  return EXIT.done;
}

/** Runs commands until stdin ends. Returns the exit code of the first failed command. */
export async function lines(bench: Bench): Promise<ExitCode> {
  const session = new Session(bench.ground, plainTalk(bench, false));
  takeLines(session, bench);
  await settled(bench);
  const failure = await session.run();
  return failure === null ? EXIT.done : EXIT[failure];
}

/** Prints readings until the process is interrupted. */
export async function jsonStream({ id, ground, onEnd }: Bench): Promise<never> {
  await settled({ ground });
  const tell = (): void => streams.out(readingsLine(id, ground.bench.readings(), Date.now()));
  tell();
  const timer = setInterval(tell, JSON_EVERY_MS);
  onEnd(() => clearInterval(timer));
  return await new Promise<never>(() => {});
}

/** Shows the panel until `quit` or Ctrl-C. */
export async function panel(bench: Bench): Promise<ExitCode> {
  const { ground, title } = bench;
  return await new Promise((resolve, reject) => {
    const terminal: Terminal = new Terminal({
      stdin: process.stdin,
      stdout: process.stdout,
      title,
      rows: () => rowsOf(ground.bench),
      onLine: (line) => session.type(line),
      onStop: () => session.stop(),
      onEnd: () => resolve(EXIT.done),
    });
    bench.onEnd(() => terminal.close());
    bench.tellNotices((text) => terminal.say(`board: ${text}`));
    const talk: SessionTalk = {
      say: (text) => terminal.say(text),
      show: (readings) => {
        for (const line of rowsText(rowsOf(ground.bench, readings)).trimEnd().split('\n'))
          terminal.say(line);
      },
      question: (text) => terminal.ask(text),
      failed: (text) => terminal.say(`! ${text}`),
    };
    const session = new Session(ground, talk);
    terminal.say('help lists the commands; Esc switches everything off; quit or Ctrl-C ends');
    session.run().then(() => resolve(EXIT.done), reject);
  });
}

function plainTalk({ id, ground }: Bench, json: boolean): SessionTalk {
  return json
    ? jsonTalk(streams, id, Date.now)
    : textTalk(streams, (readings) => rowsOf(ground.bench, readings));
}

function rowsOf(bench: RobotBench | PadBench, readings: BenchReadings = bench.readings()): Row[] {
  if (readings.role === 'robot') return robotRows(readings, (bench as RobotBench).board);
  return padRows(readings, (bench as PadBench).board);
}

function isPowered(readings: BenchReadings): boolean {
  return readings.role === 'pad' && readings.relay.closed;
}

async function settled({ ground }: Pick<Bench, 'ground'>): Promise<void> {
  const isSettled = () => isComplete(ground.bench.readings());
  await waitFor({ ...ground, isStopped: () => false }, isSettled, FIRST_READINGS_MS);
}

function takeLines(session: Session, { onEnd }: Bench): void {
  const input = createInterface({ input: process.stdin, terminal: false });
  input.on('line', (line) => session.type(line));
  input.on('close', () => session.end());
  onEnd(() => input.close());
}
