// Follows docs/start/first-charge.md from the packed package, on a network with no route out.
// The commands, the broker's configuration and the monitor's address all come from the page.

import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, join } from 'node:path';
import { expect, onTestFailed, onTestFinished, test } from 'vitest';
import type { SwarmView } from '../../../monitor/view/view.ts';
import { Namespaces } from '../../integration/processes/namespaces.ts';
import { killAll, type RunningProcess, run } from '../../integration/processes/run.ts';
import { linkRuntime, packPackage } from '../../support/installed-package.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { type Machine, makeMachine } from './machine.ts';
import { addressesOf } from './network.ts';
import { poll } from './poll.ts';
import { BROKER_BOARD, PYTHON_BOARD } from './root.ts';

const page = readFileSync(join(import.meta.dirname, '../../../docs/start/first-charge.md'), 'utf8');
const blocks = [...page.matchAll(/^```(.+)\n([^`]*)\n```$/gm)].map(([, kind, text]) => ({
  kind: kind!,
  text: text!,
}));

const home = scratchFolder();
const prefix = join(home, 'npm');
const sshKey = join(home, 'id');
const ADDRESSES = { computer: '10.0.0.1', r1: '10.0.0.2', r2: '10.0.0.3', p1: '10.0.0.4' };
/** Stands in for mDNS. */
const HOSTS = [
  '127.0.0.1 localhost',
  ...Object.entries(ADDRESSES).map(([name, address]) => `${address} ${name}.local ${name}`),
];

/** Prints the monitor's state five times per second, once the monitor is listening. */
const WATCH = `setInterval(() => fetch(process.argv[1] + '/api/state')
  .then((response) => response.json())
  .then((view) => console.log(JSON.stringify(view)), () => {}), 200)`;

async function prepareComputer(network: Namespaces): Promise<void> {
  network.setHostsFile('computer', HOSTS);
  network.sh('computer', `ip address add ${ADDRESSES.computer}/24 dev eth0`);
  // The owner's SSH settings. Compression would only cost CPU time here.
  mkdirSync(join(prefix, 'bin'), { recursive: true });
  writeFileSync(
    join(prefix, 'bin/ssh'),
    `#!/bin/sh\nexec /usr/bin/ssh -F none -i '${sshKey}' -o IdentitiesOnly=yes -o Compression=no ` +
      `-o UserKnownHostsFile='${home}/known' -o StrictHostKeyChecking=accept-new "$@"\n`,
    { mode: 0o755 },
  );
  mkdirSync(join(home, 'empty'));
  const archive = await packPackage(join(home, 'staging'));
  renameSync(archive, join(home, basename(archive)));
}

async function prepareBoard(network: Namespaces, name: 'r1' | 'r2' | 'p1'): Promise<Machine> {
  const root = name === 'p1' ? BROKER_BOARD : PYTHON_BOARD;
  const board = makeMachine({ root, name, network: 'own', sshPort: 22 });
  writeFileSync(join(board.folder, 'etc/hosts'), `${HOSTS.join('\n')}\n`);
  await board.boot();
  network.attach(`ve-${addressesOf(name).device}`);
  await board.run(
    `ip address add ${ADDRESSES[name]}/24 dev host0 &&
     useradd -m pi && echo 'pi ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/pi &&
     mkdir /home/pi/.ssh && cat >/home/pi/.ssh/authorized_keys`,
    { input: readFileSync(`${sshKey}.pub`, 'utf8') },
  );
  return board;
}

/** Starts a command on the owner's computer. */
function start(network: Namespaces, ...command: string[]): RunningProcess {
  const environment = [
    `HOME=${home}`,
    `PATH=${prefix}/bin:${process.env.PATH}`,
    `XDG_CACHE_HOME=${process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache')}`,
    `npm_config_prefix=${prefix}`,
    'npm_config_offline=true',
  ];
  const line = ['env', '-i', '-C', join(home, 'empty'), ...environment, ...command];
  const child = run('computer', network.on('computer', line), { keepOutput: true });
  onTestFinished(() => killAll([child]));
  onTestFailed(() => console.log(command.at(-1), child.log(), child.output().at(-1)));
  return child;
}

/** Whether the robot charged, and later worked with more than the 50 % that it started with. */
function hasCharged(views: readonly SwarmView[], id: string): boolean {
  const states = views.map(({ robots }) => robots[id]);
  const docked = states.findIndex((state) => state?.phase === 'charging');
  return (
    docked >= 0 &&
    states.slice(docked).some((state) => state?.phase === 'working' && state.battery! > 50)
  );
}

test('the page has at most six commands and 1,800 words, and no protocol terms', () => {
  const shell = blocks.filter(({ kind }) => kind.startsWith('sh'));
  expect(shell.flatMap(({ text }) => text.split(/[\n;&|]+/)).length).toBeLessThanOrEqual(6);
  expect(page.split(/\s+/).length).toBeLessThanOrEqual(1800);
  expect(page).not.toMatch(/\b(token|lease|vote|epoch)/i);
});

test('both robots charge after the owner has followed the page', async () => {
  execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', sshKey]);
  const network = await Namespaces.create(['computer']);
  const [, p1] = await Promise.all([
    prepareComputer(network),
    prepareBoard(network, 'p1'),
    prepareBoard(network, 'r1'),
    prepareBoard(network, 'r2'),
  ]);

  for (const { kind, text } of blocks.slice(0, -1)) {
    if (kind === 'conf') {
      await p1.run(`cat >${/create `(\/etc\/.+?)`/.exec(page)![1]}`, { input: `${text}\n` });
      continue;
    }
    const shell = kind === 'sh on p1' ? ['ssh', 'pi@p1.local'] : ['sh', '-c'];
    const step = start(network, ...shell, text);
    expect((await step.ended).code, text).toBe(0);
    if (text.startsWith('npm install')) linkRuntime(join(prefix, 'lib/node_modules/roost'));
  }

  const monitor = start(network, 'sh', '-c', `exec ${blocks.at(-1)!.text}`);
  const browser = start(network, process.execPath, '-e', WATCH, /Open <(.+?)>/.exec(page)![1]!);
  const views: SwarmView[] = [];
  await poll('the monitor shows that both robots have charged', () => {
    expect(monitor.isAlive()).toBe(true);
    for (const line of browser.output().slice(views.length)) views.push(JSON.parse(line));
    return hasCharged(views, 'r1') && hasCharged(views, 'r2');
  });
}, 900_000);
