/**
 * Measures the time from a one-line edit to the program's first print, on container boards in one
 * swarm. Both versions are installed from their packages: r1 runs this one, and r2 runs 0.7.0. A
 * second comparison has Python on r1 and TypeScript on r2. Needs root.
 */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { installPackage } from '../support/installed-package.ts';
import { type BoardId, Site } from '../system/machines/site.ts';
import { progress } from './contenders.ts';
import { type Figure, figure } from './figures.ts';

const PAIRS = 7;

interface Cost {
  readonly seconds: number;
  readonly commands: number;
}

export async function edit(): Promise<Figure[]> {
  const site = new Site(mkdtempSync(join(tmpdir(), 'roost-edit-')), 'bookworm');
  try {
    const oldRoost = await install(site);
    const [old, now]: [Cost[], Cost[]] = [[], []];
    for (let pair = 1; pair <= PAIRS; pair += 1) {
      old.push(await measure(site, oldRoost, 'r2'));
      now.push(await measure(site, 'roost', 'r1'));
      progress(
        `edit, ${pair}/${PAIRS}: ${old.at(-1)!.seconds} s with 0.7.0, ${now.at(-1)!.seconds} s now`,
      );
    }
    const ratios = now.map(({ seconds }, pair) => seconds / old[pair]!.seconds);
    return [
      ...figuresOf('0.7.0', old),
      ...figuresOf('now', now),
      figure('edit to first print, relative to 0.7.0', 'times', ratios),
    ];
  } finally {
    await site.close();
    rmSync(site.home, { recursive: true, force: true });
  }
}

export async function editTypeScript(): Promise<Figure[]> {
  const site = new Site(mkdtempSync(join(tmpdir(), 'roost-edit-')), 'bookworm');
  try {
    await installBothLanguages(site);
    const [python, typeScript]: [Cost[], Cost[]] = [[], []];
    for (let pair = 1; pair <= PAIRS; pair += 1) {
      python.push(await measure(site, 'roost', 'r1'));
      typeScript.push(await measure(site, 'roost', 'r2', 'motors.ts'));
    }
    const ratios = typeScript.map(({ seconds }, pair) => seconds / python[pair]!.seconds);
    return [
      ...figuresOf('Python', python),
      ...figuresOf('TypeScript', typeScript),
      figure('edit to first print, TypeScript relative to Python', 'times', ratios),
      figure('member and program, Python', 'MiB', [await memoryOf(site, 'r1')]),
      figure('member and program, TypeScript with johnny-five', 'MiB', [
        await memoryOf(site, 'r2'),
      ]),
    ];
  } finally {
    await site.close();
    rmSync(site.home, { recursive: true, force: true });
  }
}

/** The boards have no Arduino, so r2 runs the simulated sample, and also loads johnny-five. */
async function installBothLanguages(site: Site): Promise<void> {
  await site.open();
  await site.run('npm install -g ~/roost-*.tgz');
  await site.run('roost init --robots 2 --board program --hub p1 --ssh pi@%id.local');
  await site.run(
    'roost init ../other --board typescript && cp ../other/*.ts ../other/package.json .',
  );
  site.editSwarmFile(/(?<=id: r2.*)python3, \.\/drive\.py/, 'node, ./rover.ts');
  site.append('motors.py', '\n\ndef battery():\n    return 80\n');
  site.write(
    'hardware.ts',
    site.read('hardware.ts').replace('return advance().charge;', 'return 80;'),
  );
  site.append('motors.ts', "import 'johnny-five';\n");
  await site.run('roost flash --all');
}

/** The proportional set size of all processes of the robot's service. */
async function memoryOf(site: Site, id: BoardId): Promise<number> {
  const script = `for pid in $(cat /sys/fs/cgroup/system.slice/roost-robot.service/cgroup.procs); do
    grep ^Pss: /proc/$pid/smaps_rollup; done`;
  const sizes = (await site.board(id).run(script)).match(/\d+/g)!;
  return sizes.reduce((sum, kib) => sum + Number(kib), 0) / 1024;
}

/** Returns the command of 0.7.0. */
async function install(site: Site): Promise<string> {
  await site.open();
  const old = await installPackage(join(site.home, 'project'), {
    checkout: site.checkOutOldRelease(),
  });
  await site.run('npm install -g ~/roost-*.tgz');
  await site.run(`${old} init --robots 2 --board program --hub p1 --ssh pi@%id.local`);
  // Either version would wait for a robot that is docking.
  site.append('motors.py', '\n\ndef battery():\n    return 80\n');
  await site.run(`${old} flash --all`);
  await site.run('roost flash r1');
  return old;
}

/** The boards share this machine's clock. */
async function measure(site: Site, roost: string, id: BoardId, file = 'motors.py'): Promise<Cost> {
  const editedAtMs = Date.now();
  const [print, now] = file.endsWith('.py')
    ? ['print', 'round(time.time() * 1000)']
    : ['console.log', 'Date.now().toString()'];
  site.append(file, `${print}("${editedAtMs} at", ${now})\n`);
  const commands = await site.countSsh(`${roost} flash ${id}`);
  const log = await site.board(id).run('journalctl -q -o cat -u roost-robot');
  const printedAtMs = Number(new RegExp(`${editedAtMs} at (\\d+)`).exec(log)![1]);
  return { seconds: (printedAtMs - editedAtMs) / 1000, commands };
}

function figuresOf(version: string, costs: readonly Cost[]): Figure[] {
  const values = (key: keyof Cost): number[] => costs.map((cost) => cost[key]);
  return [
    figure(`edit to first print, ${version}`, 's', values('seconds')),
    figure(`SSH commands, ${version}`, 'count', values('commands')),
  ];
}
