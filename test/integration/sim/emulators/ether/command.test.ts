/** `roost ether` as a person runs it. */
import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { SerialPort } from 'serialport';
import { afterEach, expect, onTestFinished, test } from 'vitest';
import { ROOST, roost } from '../../../../bin/run-roost.ts';
import { scratchFolder } from '../../../../support/scratch.ts';
import { until } from '../../../../support/until.ts';

const scratch = scratchFolder();
const running: ChildProcess[] = [];
let folders = 0;

afterEach(async () => {
  for (const child of running.splice(0)) child.kill('SIGKILL');
});

function swarmFile(): { folder: string; file: string } {
  folders += 1;
  const folder = join(scratch, `swarm${folders}`);
  mkdirSync(folder);
  const file = join(folder, 'swarm.yaml');
  writeFileSync(
    file,
    [
      'swarm: test',
      'zone: main',
      'key: { env: ROOST_KEY }',
      'radio: { serial: { driver: transparent, baud: 57600, path: ./%id.port } }',
      'timing: sik',
      'robots:',
      '  - { id: r1, rank: 1, board: virtual }',
      '  - { id: r2, rank: 2, board: virtual }',
      'pads:',
      '  - { id: p1, board: virtual, guard: controller }',
      '  - { id: p2, board: virtual, guard: robots }',
      '',
    ].join('\n'),
  );
  return { folder, file };
}

class Run {
  readonly child: ChildProcess;
  readonly ended: Promise<number | null>;
  out = '';
  err = '';

  constructor(file: string, args: readonly string[]) {
    this.child = spawn(ROOST, ['ether', '-c', file, ...args], { stdio: 'pipe' });
    running.push(this.child);
    this.child.stdout?.setEncoding('utf8').on('data', (text: string) => {
      this.out += text;
    });
    this.child.stderr?.setEncoding('utf8').on('data', (text: string) => {
      this.err += text;
    });
    this.ended = new Promise((resolve) => this.child.once('close', resolve));
  }

  async ready(): Promise<this> {
    await until('the ether is ready', () => /\b4\b/.test(this.err));
    return this;
  }

  type(line: string): void {
    this.child.stdin?.write(`${line}\n`);
  }

  documents(): Record<string, unknown>[] {
    const whole = this.out
      .slice(0, this.out.lastIndexOf('\n') + 1)
      .split('\n')
      .slice(0, -1);
    return whole.map((line) => JSON.parse(line) as Record<string, unknown>);
  }
}

const links = (folder: string) => readdirSync(folder).filter((name) => name.endsWith('.port'));

test('the ether carries frames, answers commands, and removes its ports on quit', async () => {
  const { folder, file } = swarmFile();
  const run = await new Run(file, ['--json']).ready();
  expect(links(folder)).toEqual(['administrator.port', 'p1.port', 'r1.port', 'r2.port']);
  const [a, b] = ['r1', 'r2'].map(
    (id) => new SerialPort({ path: join(folder, `${id}.port`), baudRate: 57_600 }),
  );
  onTestFinished(() => {
    for (const port of [a, b]) if (port?.isOpen) port.close();
  });
  let heard = '';
  b!.on('data', (bytes: Buffer) => {
    heard += bytes.toString('hex');
  });
  await until(
    'both are noticed',
    () => run.documents().filter((d) => d.event === 'open').length === 2,
  );
  a!.write(Buffer.from('00021100', 'hex'));
  await until('it is heard', () => heard === '00021100');
  for (const line of ['stats', 'dance', 'unplug r2']) run.type(line);
  await until(
    'all are answered',
    () => run.documents().filter((d) => d.event === 'answer').length === 3,
  );
  run.type('quit');
  expect(await run.ended).toBe(0);

  const documents = run.documents();
  for (const document of documents) expect(document.schemaVersion).toBe(1);
  expect(documents[0]).toMatchObject({
    event: 'ready',
    ports: ['r1', 'r2', 'p1', 'administrator'].map((id) => ({
      id,
      path: join(folder, `${id}.port`),
    })),
  });
  expect(documents.find(({ event }) => event === 'frame')).toMatchObject({ from: 'r1', bytes: 4 });
  expect(documents.filter(({ event }) => event === 'answer').slice(0, 3)).toMatchObject([
    { command: 'stats', ok: true, statistics: { frames: 1, collisions: 0 } },
    { command: 'dance', ok: false },
    { command: 'unplug r2', ok: true },
  ]);
  expect(documents.at(-1)).toMatchObject({ event: 'end', statistics: { frames: 1 } });
  expect(links(folder)).toEqual([]);
});

test.each(['SIGINT', 'SIGTERM'] as const)('%s stops the ether with a summary', async (signal) => {
  const { folder, file } = swarmFile();
  const run = await new Run(file, []).ready();
  run.child.stdin?.end();
  run.child.kill(signal);
  expect(await run.ended).toBe(0);
  expect(run.out).toContain(`r1  ${join(folder, 'r1.port')}\n`);
  expect(run.out).toMatch(/^0 .*\n0 /m);
  expect(links(folder)).toEqual([]);
});

test('an ether refuses the ports of a running one, and replaces those of a killed one', async () => {
  const { folder, file } = swarmFile();
  const first = await new Run(file, []).ready();
  const second = await roost(['ether', '-c', file]);
  expect(second.code).toBe(4);
  expect(second.stderr).toContain('r1.port');
  const changedAtMs = () => statSync(join(folder, 'r1.port'), { throwIfNoEntry: false })?.ctimeMs;
  const before = changedAtMs();
  first.child.kill('SIGKILL');
  await first.ended;
  expect(links(folder)).toHaveLength(4);
  // Another test may get a pty with the same number, so the path alone does not tell.
  await until('its ports are gone', () => changedAtMs() !== before);
  const third = await new Run(file, []).ready();
  expect(existsSync(join(folder, 'r1.port'))).toBe(true);
  third.type('quit');
  expect(await third.ended).toBe(0);
});

test('the ether exits with 4 and creates no ports if one path is taken', async () => {
  const { folder, file } = swarmFile();
  writeFileSync(join(folder, 'p1.port'), 'mine');
  const outcome = await roost(['ether', '-c', file]);
  expect(outcome.stderr).toContain('p1.port');
  expect(outcome.code).toBe(4);
  expect(links(folder)).toEqual(['p1.port']);
});
