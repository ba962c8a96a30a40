/**
 * A swarm of `roost init` as real processes. Its robots have no dock sensor, and the file ID.at names
 * the pad that one is truly on or driving to.
 */

import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, type TestContext } from 'vitest';
import { cleanEnvironment, ROOST, roost } from '../../bin/run-roost.ts';
import { installMember } from '../../released/install-member.ts';
import { RELEASES } from '../../released/releases.ts';
import { writeTree } from '../../support/file-tree.ts';
import { type Mosquitto, startMosquitto } from '../../support/mosquitto.ts';
import { until } from '../../support/until.ts';

const WITHIN_MS = 150_000;

/** While ID.slow exists, an approach does not arrive. */
const LINE_PROGRAM = `import json, sys
from pathlib import Path
me, place = sys.argv[1], "away"
at, battery = Path(f"{me}.at"), Path(f"{me}.battery")
for line in sys.stdin:
    order = json.loads(line)
    if order["do"] == "approach":
        at.write_text(order["pad"])
        Path(f"{me}.visited").write_text(order["pad"])
        if any(other != at and other.read_text() == order["pad"] for other in Path().glob("*.at")):
            Path("collision").write_text(me)
        place = "approaching"
    if order["do"] == "leave":
        at.write_text("")
        place = "away"
    if place == "approaching" and not Path(f"{me}.slow").exists():
        place = "docked"
    print(json.dumps({"place": place, "battery": int(battery.read_text() or 80)}), flush=True)
`;

const LIBRARY_PROGRAM = `import { readFileSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { runRobot } from 'roost';
const robot = await runRobot({
  async driveTo(pad, { signal }) {
    for (const file of ['r1.at', 'r1.visited']) writeFileSync(file, pad);
    if (readFileSync('r2.at', 'utf8') === pad) writeFileSync('collision', 'r1');
    await sleep(2000, null, { signal });
  },
  async backOff() { writeFileSync('r1.at', ''); },
  stop() {},
  battery: () => 80,
});
await robot.ended;
process.exit();
`;

export const LIBRARY_BOARD = '{ program: [node, ./rover.mjs], leaveMs: 10000 }';

export interface YardOptions {
  readonly init?: readonly string[];
  /** The board of r1. */
  readonly board?: string;
  readonly edit?: readonly [from: string | RegExp, to: string];
  /** All members but r1 run this release. */
  readonly release?: string;
  /** The members to start. */
  readonly members?: readonly string[];
}

export interface Started {
  readonly child: ChildProcessWithoutNullStreams;
  readonly code: Promise<number | null>;
  output(): string;
  shows(text: string): Promise<void>;
  type(line: string): void;
}

export async function openYard(context: TestContext, options: YardOptions = {}): Promise<Yard> {
  const yard = new Yard(await startMosquitto());
  context.onTestFinished(() => yard.close());
  await yard.open(options);
  return yard;
}

export class Yard {
  readonly folder: string = mkdtempSync(join(tmpdir(), 'roost-yard-'));
  readonly broker: Mosquitto;
  private readonly processes: Started[] = [];
  private readonly members = new Map<string, Started>();
  private others = [ROOST];

  constructor(broker: Mosquitto) {
    this.broker = broker;
  }

  async open({
    init = [],
    board,
    edit,
    release,
    members = ['p1', 'r1', 'r2'],
  }: YardOptions): Promise<void> {
    const swarm = ['--swarm', 'yard', '--robots', '2', '--board', 'program'];
    await this.command('init', ...swarm, '--broker', this.broker.url, ...init);
    writeTree(this.folder, {
      'drive.py': LINE_PROGRAM,
      'rover.mjs': LIBRARY_PROGRAM,
      'r1.battery': '80',
      'r2.battery': '80',
      'r2.at': '',
    });
    this.edit(/drive\.py\]/g, 'drive.py, "%id"]');
    if (edit) this.edit(...edit);
    if (release) {
      const installed = installMember(
        RELEASES.find(({ name }) => name === release)!,
        join(this.folder, 'old'),
      );
      this.others = [process.execPath, installed];
      this.edit(', offDock: cable', '');
      this.edit('id: p1,', 'id: p1, waitUntilClear: true,');
    }
    for (const id of members) this.start(id);
    for (const id of members.filter((member) => member.startsWith('r')))
      await this.traces(id, /"event":"leader"/);
    if (board) this.edit(/\{ program: .*? \}/, board);
  }

  async close(): Promise<void> {
    for (const { child } of this.processes) child.kill('SIGKILL');
    await Promise.all([this.broker.dispose(), ...this.processes.map(({ code }) => code)]);
    const collision = this.read('collision');
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 });
    expect(collision, 'the robot that drove onto another').toBe('');
  }

  read(name: string): string {
    const path = join(this.folder, name);
    return existsSync(path) ? readFileSync(path, 'utf8') : '';
  }

  write(name: string, text: string): void {
    writeFileSync(join(this.folder, name), text);
  }

  edit(from: string | RegExp, to: string): void {
    expect(this.read('swarm.yaml')).toMatch(from);
    this.write('swarm.yaml', this.read('swarm.yaml').replace(from, to));
  }

  /** Returns the stdout of a command that must succeed. */
  async command(...args: string[]): Promise<string> {
    const { code, stdout, stderr } = await roost(args, { cwd: this.folder });
    expect(code, stderr).toBe(0);
    return stdout;
  }

  start(id: string, ...options: string[]): void {
    const args = [id.startsWith('r') ? 'robot' : 'pad', id, '--trace', `${id}.trace`, ...options];
    this.members.set(id, this.spawn([...(id === 'r1' ? [ROOST] : this.others), ...args]));
  }

  async stop(id: string): Promise<void> {
    const { child, code } = this.members.get(id)!;
    child.kill('SIGTERM');
    await code;
  }

  signal(id: string, signal: NodeJS.Signals): void {
    this.members.get(id)!.child.kill(signal);
  }

  bench(...args: string[]): Started {
    return this.spawn([ROOST, 'bench', 'r1', ...args]);
  }

  benchOnTerminal(args = ''): Started {
    return this.spawn(['script', '-qfec', `exec ${ROOST} bench r1 ${args}`, '/dev/null']);
  }

  /** An empty `pad` means that the robot is clear. */
  reaches(id: string, pad: string): Promise<void> {
    return this.until(`${id} is at '${pad}'`, () => this.read(`${id}.at`) === pad);
  }

  async dockR2(pad = 'p1'): Promise<void> {
    this.write('r2.battery', '25');
    await this.reaches('r2', pad);
  }

  /** Waits until the pad has noticed that its occupant is gone, and still keeps r2 out. */
  async keepsR2Out(): Promise<void> {
    this.write('r2.battery', '25');
    await this.traces('r2', /"reason":"(occupant-silent|pad-blocked|no-majority)"|"event":"enter"/);
    expect(this.read('r2.trace')).not.toContain('"event":"enter"');
    expect(this.read('r2.visited')).toBe('');
  }

  traces(id: string, pattern: RegExp): Promise<void> {
    return this.until(`${id} traces ${pattern}`, () => pattern.test(this.read(`${id}.trace`)));
  }

  async until(what: string, holds: () => boolean): Promise<void> {
    await until(what, holds, WITHIN_MS).catch(({ message }: Error) => {
      const tails = this.processes.toReversed().map(({ output }) => output().slice(-900));
      throw new Error([message, ...tails].join('\n---\n'));
    });
  }

  spawn(command: readonly string[], env: NodeJS.ProcessEnv = {}): Started {
    const child = spawn('setpriv', ['--pdeathsig', 'KILL', ...command], {
      cwd: this.folder,
      env: { ...cleanEnvironment(), HOME: this.folder, XDG_STATE_HOME: this.folder, ...env },
    });
    let output = '';
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (text) => (output += text));
    child.stdin.on('error', () => {});
    const started: Started = {
      child,
      code: once(child, 'exit').then(([code]) => code),
      output: () => output,
      shows: (text) => this.until(`the output has "${text}"`, () => output.includes(text)),
      type: (line) => void child.stdin.write(`${line}\n`),
    };
    this.processes.push(started);
    return started;
  }
}
