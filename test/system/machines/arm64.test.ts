/**
 * The package for the 64-bit ARM of Raspberry Pis: installed by dpkg into Debian for ARM, and run by its own runtime, which
 * the kernel hands to an emulator where this machine is none. Its robot is one of a swarm whose others are of this machine.
 */

import { spawn } from 'node:child_process';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { ReleaseTree } from '../../../tools/release/tree.ts';
import { ROOST } from '../../bin/run-roost.ts';
import { run } from '../../integration/processes/run.ts';
import { type Launch, withSwarm } from '../../integration/processes/swarm.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';
import { execute } from './execute.ts';
import { makeMachine } from './machine.ts';
import { must } from './must.ts';
import { realRelease } from './release.ts';
import { ARM_BOARD } from './root.ts';

/** Emulated, a start takes ten seconds on a busy machine. */
const TIMEOUT_MS = 120_000;
const ARM_ROBOT = 'r1';

const scratch = scratchFolder();
const board = makeMachine({ root: ARM_BOARD, name: 'arm' });
const mounted: string[] = [];
let release: ReleaseTree;

const say = (text: string) => process.stdout.write(`arm64: ${text}\n`);
const inside = (path: string) => join(board.folder, path);
const program = (path: string) => `/opt/roost/releases/${release.id}/${path}`;

/** What is here is there too, under the same path. */
function share(folder: string): void {
  mkdirSync(inside(folder), { recursive: true });
  must('mount', '--rbind', folder, inside(folder));
  must('mount', '--make-rslave', inside(folder));
  mounted.push(inside(folder));
}

beforeAll(async () => {
  const { tree, deb } = await realRelease('arm64');
  release = tree;
  board.copyIn(deb, '/root/roost.deb');
  say(await board.run('dpkg -i /root/roost.deb', { withinMs: 300_000 }));
}, 600_000);

afterAll(() => {
  for (const folder of mounted.splice(0).reverse()) must('umount', '--lazy', folder);
});

test('dpkg installs a complete release whose runtime starts on ARM', async () => {
  expect(await board.run('dpkg --print-architecture')).toBe('arm64');
  expect(await board.run('ls /opt/roost/releases')).toBe(release.id);
  await board.run(`cd ${program('')} && sha256sum --quiet --strict -c SHA256SUMS`);
  const machine = await board.run(`${program('bin/node')} -p process.arch,process.version`);
  expect(machine).toBe(`v${release.manifest.node}`);
  expect(await board.run(`${program('bin/roost')} --version`)).toBe(release.manifest.version);
});

/** From here on it is entered by chroot, which leaves signals and pipes to the programs themselves. */
function enter(): void {
  if (mounted.length === 0) for (const folder of ['/proc', '/dev']) share(folder);
}

test('an ARM robot charges in a swarm with native members', async () => {
  const launch: Launch = (id, args) =>
    id === ARM_ROBOT
      ? run(id, ['chroot', board.folder, '/usr/bin/env', '-C', '/', program('bin/roost'), ...args])
      : run(id, [ROOST, ...args]);
  const options = {
    name: 'arm64',
    robots: 3,
    speed: 600,
    launch,
    waitTimeoutMs: TIMEOUT_MS,
    timeoutMs: 885_000,
  };
  enter();
  await withSwarm(options, async (swarm) => {
    share(swarm.folder);
    swarm.startAll();
    await swarm.line(
      'the ARM robot is there',
      ({ from, event }) => from === ARM_ROBOT && event === 'boot',
      0,
    );
    await swarm.entries(1, swarm.robots, 0);
    const own = swarm.lines().filter(({ from }) => from === ARM_ROBOT);
    const enter = own.find(({ event }) => event === 'enter');
    say(
      `${ARM_ROBOT} entered ${enter?.pad} with fence ${enter?.fence}; ${swarm.lines().length} lines of traces`,
    );
    expect(enter?.pad).toBe('p1');
    must('umount', '--lazy', mounted.pop()!);
  });
});

test('the ARM serial port addon sends and receives through a pty', async () => {
  const [near, far] = [join(scratch, 'near'), join(scratch, 'far')];
  const socat = spawn('socat', [`pty,raw,echo=0,link=${near}`, `pty,raw,echo=0,link=${far}`]);
  try {
    await until('the ports are there', () => readdirSync(scratch).length === 2);
    enter();
    const device = must('readlink', '-f', near).trim();
    const chunk = readdirSync(inside(program('lib'))).find((name) =>
      /^serialport-[A-Z0-9]{8}\.mjs$/.test(name),
    );
    const script = `const { SerialPort } = await import(${JSON.stringify(program(`lib/${chunk}`))});
      const port = new SerialPort({ path: ${JSON.stringify(device)}, baudRate: 9600 });
      port.write('hello');
      port.on('data', () => port.close());`;
    const node = ['chroot', board.folder, program('bin/node'), '--input-type=module', '-e', script];
    const sent = run('port', node);
    onTestFinished(() => sent.signal('SIGKILL'));
    const reader = execute('head', ['-c', '5', far], { withinMs: TIMEOUT_MS });
    const early = sent.ended.then(() => sent.log());
    expect(await Promise.race([reader.then(({ stdout }) => stdout), early])).toBe('hello');
    writeFileSync(far, 'thanks');
    expect(await sent.ended, sent.log()).toEqual({ code: 0, signal: null });
  } finally {
    socat.kill();
  }
});
