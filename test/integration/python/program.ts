/** Runs the generated drive.py as a real process under the docking rules, with a motors.py that records its calls. */

import { once } from 'node:events';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import type { TestContext } from 'vitest';
import { monotonicClock } from '../../../firmware/platform/clock.ts';
import { clockTimer } from '../../../firmware/platform/timer.ts';
import { launch } from '../../../hardware/program/launch.ts';
import type { RobotOrder } from '../../../hardware/program/messages.ts';
import { ruledProgram } from '../../support/ruled-program.ts';
import { until } from '../../support/until.ts';

export const ROOT = join(import.meta.dirname, '../../..');

export const RECORDER = `
import os, subprocess, sys, threading, time
def note(text):
    with open("calls", "a") as file: file.write(text + "\\n")
def stop(): note("stop")
def battery(): return 50
`;

/** A motion lasts until the test creates its file. Later definitions replace these. */
export const BLOCKING = `${RECORDER}
import roost_robot as roost
def move(name):
    note(name)
    try:
        while not os.path.exists(name): roost.sleep(0.01)
        os.remove(name)
    finally: note("/" + name)
def dock(pad): move("dock")
def undock(): move("undock")
def work(): move("work")
`;

/** No exception ends this loop, which drives whenever it gets the processor. */
export const STUBBORN = `
def stubborn():
    while True:
        try:
            while True:
                try:
                    while True: note("on"); time.sleep(0.01)
                except BaseException: pass
        except BaseException: pass
`;

/** A board that answers each request with its text. A request for 3 takes `delayS`. */
export const serialPort = (delayS: number) => `
import asyncio, pty, tty
far, near = pty.openpty(); tty.setraw(near)
subprocess.Popen('while read a; do [ $a != 3 ] || sleep ${delayS}; echo $a; done', shell=True, stdin=far, stdout=far)
os.close(far)
port = open(near, "r+b", buffering=0)
`;

export const problems = ({ reports }: PythonProgram) =>
  reports.filter(({ fault, alarm }) => fault || alarm);

export const LAUNCHES = ['roost.run()', 'roost.start(); threading.Event().wait()'];

type Report = Record<string, unknown>;

export class PythonProgram {
  readonly folder = mkdtempSync(join(tmpdir(), 'roost-'));
  child!: ReturnType<typeof launch>;
  exited!: Promise<unknown[]>;
  reports: Report[] = [];
  log = '';
  /** What the member would log. */
  readonly notices: string[] = [];
  /** The rules would undo a command that the program has given itself. */
  bypassesRules = false;
  private obey!: (order: RobotOrder) => void;
  private readonly motors: string;

  constructor({ onTestFinished }: Pick<TestContext, 'onTestFinished'>, motors: string) {
    this.motors = motors;
    cpSync(join(ROOT, 'examples/drive.py'), join(this.folder, 'drive.py'));
    this.write('motors.py', motors);
    this.write('calls');
    onTestFinished(() => this.dispose());
  }

  async dispose(): Promise<void> {
    try {
      // The program's background processes would hold its output open.
      process.kill(-this.child.pid!, 'SIGKILL');
    } catch {
      // It has not started, or has left no process.
    }
    await this.exited;
    rmSync(this.folder, { recursive: true, force: true });
  }

  start(program = ['python3', 'drive.py']): this {
    const { folder } = this;
    this.child = launch({ kind: 'program', program, folder, dataFolder: join(folder, 'data') });
    this.exited = once(this.child, 'close');
    this.child.stderr.on('data', (chunk) => {
      this.log += chunk;
    });
    this.attach(this.child.stdout, this.child.stdin);
    return this;
  }

  attach(output: Readable, input: Writable): void {
    this.reports = [];
    input.on('error', () => {});
    const clock = monotonicClock();
    // Like a member, the test gives its commands once the program has reported.
    const early: RobotOrder[] = [];
    const send = (order: RobotOrder) => input.write(`${JSON.stringify(order)}\n`);
    const { rules, write } = ruledProgram(
      {
        clock,
        makeTimer: (fire) => clockTimer(clock, fire),
        warn: (text) => this.notices.push(text),
      },
      send,
      (values) => {
        this.reports.push({ ...values });
        for (const order of early.splice(0)) rules.obey(order);
      },
    );
    this.obey = (order) => (rules.docking ? rules.obey(order) : void early.push(order));
    if (this.bypassesRules) this.obey = send;
    const hear = this.bypassesRules ? (line: string) => this.reports.push(JSON.parse(line)) : write;
    createInterface({ input: output })
      .on('error', () => {})
      .on('close', () => queueMicrotask(() => rules.lost()))
      .on('line', (line) => (line.startsWith('{"') ? hear(line) : this.reports.push({ line })));
  }

  kill(signal: NodeJS.Signals = 'SIGKILL'): Promise<unknown[]> {
    this.child.kill(signal);
    return this.exited;
  }

  /** Waits for the exit code. */
  async exits(): Promise<unknown> {
    await this.until('the exit', () => this.child.exitCode !== null);
    return (await this.exited)[0];
  }

  write(name: string, text = ''): void {
    writeFileSync(join(this.folder, name), text);
  }

  read(name: string): string {
    return readFileSync(join(this.folder, name), 'utf8');
  }

  remove(name: string): void {
    rmSync(join(this.folder, name));
  }

  send(command: string, keys: object = {}): void {
    this.obey({ do: command, pad: 'p1', ...keys } as RobotOrder);
  }

  get calls(): string {
    return this.read('calls').trim().replaceAll('\n', ' ');
  }

  get motions(): string {
    return this.calls.replace(/ ?stop/g, '').trim();
  }

  /** Matches the file and line of the code that ends with `# here`. */
  get markedLine(): RegExp {
    const index = this.motors.split('\n').findIndex((line) => line.endsWith('# here'));
    return new RegExp(String.raw`motors\.py:${index + 1}\b`);
  }

  called(pattern: RegExp): Promise<void> {
    return this.until(`${pattern}`, () => pattern.test(this.calls));
  }

  /** Waits until the latest report has these values. */
  shows(wanted: Report): Promise<void> {
    return this.until(Object.entries(wanted).join(' '), () =>
      Object.entries(wanted).every(([key, value]) => {
        const actual = this.reports.at(-1)?.[key];
        return value instanceof RegExp ? value.test(String(actual ?? '')) : actual === value;
      }),
    );
  }

  async dock(): Promise<void> {
    this.write('dock');
    this.send('approach');
    await this.shows({ place: 'docked' });
  }

  private async until(what: string, holds: () => boolean): Promise<void> {
    await until(what, holds).catch(({ message }) => {
      throw new Error(
        [message, this.calls, JSON.stringify(this.reports.at(-1)), this.log].join('\n'),
      );
    });
  }
}

/** Starts a main script, whose work() runs `body`. In it, cancel() gives the robot its turn. */
export function startWork(
  context: TestContext,
  head: string,
  body: string,
  launch = LAUNCHES[0],
): PythonProgram {
  const code = `import asyncio, queue
def cancel(): roost._shared.events.put(lambda: roost._api._robot.hear({"do": "approach"}))
${head}
${body.includes('await ') ? 'async ' : ''}def work():
${body.replace(/^/gm, '  ')}
if __name__ == "__main__": ${launch}`;
  const robot = new PythonProgram(context, BLOCKING + code);
  robot.bypassesRules = true;
  robot.start(['python3', 'motors.py']).send('work');
  return robot;
}

/** Starts a program, and waits for its first report. */
export async function start(
  context: TestContext,
  code = '',
  base = BLOCKING,
): Promise<PythonProgram> {
  const robot = new PythonProgram(context, `${base}${code}\n`).start();
  await robot.shows({ place: /./ });
  return robot;
}
