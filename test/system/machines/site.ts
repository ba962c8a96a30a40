/**
 * An owner's site: a computer with the packed package in its home directory, and boards as First
 * charge requires them. They find each other with mDNS, on a network with no route out.
 */

import { execFileSync } from 'node:child_process';
import { appendFileSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, expect } from 'vitest';
import { Namespaces } from '../../integration/processes/namespaces.ts';
import { killAll, type RunningProcess, run } from '../../integration/processes/run.ts';
import { linkRuntime, packPackage } from '../../support/installed-package.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { type Ended, execute } from './execute.ts';
import { type Machine, makeMachine } from './machine.ts';
import { must, PATH } from './must.ts';
import { poll } from './poll.ts';
import { aptRepository, MDNS_BOARD, type Root } from './root.ts';

export const ADDRESSES = {
  computer: '10.0.0.1',
  p1: '10.0.0.2',
  r1: '10.0.0.3',
  r2: '10.0.0.4',
  r3: '10.0.0.5',
};
export type BoardId = Exclude<keyof typeof ADDRESSES, 'computer'>;
export const NOTIFY_URL = `http://${ADDRESSES.computer}/notify`;

interface Notification {
  readonly event: string;
  readonly text: string;
  readonly url?: string;
  readonly alarms: readonly { readonly code: string; readonly member: string | null }[];
}

/** Boots p1, r1 and r2 for all tests of a file. p1 runs `suite`, and the robots run Bookworm. */
export function useSite(suite: Root['suite']): Site {
  const site = new Site(scratchFolder(), suite);
  beforeAll(() => site.open());
  // Each test builds on the previous one, and would only wait for its timeouts after a failure.
  let failed: string | undefined;
  beforeEach(() => {
    if (failed !== undefined) throw new Error(`an earlier test failed: ${failed}`);
  });
  afterEach(async ({ task }) => {
    if (task.result?.state !== 'fail' || failed !== undefined) return;
    failed = task.name;
    await site.printJournals();
  });
  afterAll(() => site.close());
  return site;
}

export class Site {
  readonly home: string;
  /** The owner's working directory, which is empty at first. */
  readonly folder: string;
  readonly #controllerRoot: Root;
  readonly #boards = new Map<BoardId, Machine>();
  readonly #cleanups: (() => Promise<void>)[] = [];
  #network!: Namespaces;
  #server!: RunningProcess;

  constructor(home: string, suite: Root['suite']) {
    this.home = home;
    this.folder = join(home, 'lab');
    this.#controllerRoot = { ...MDNS_BOARD, suite };
  }

  async open(): Promise<void> {
    const repository = aptRepository({ ...this.#controllerRoot, packages: ['mosquitto'] });
    this.#network = await Namespaces.create(Object.keys(ADDRESSES), (dispose) =>
      this.#cleanups.push(dispose),
    );
    for (const [host, address] of Object.entries(ADDRESSES)) {
      // Without the namespace's firewall rule, a DNS query fails immediately.
      const script = `ip address add ${address}/24 dev eth0; nft flush chain inet test input`;
      this.#network.sh(host, script);
    }
    await this.#prepareComputer();
    const server = join(import.meta.dirname, 'site-server.ts');
    this.#server = this.start(
      `'${process.execPath}' '${server}' ${ADDRESSES.computer} '${repository}'`,
    );
    const [archive] = await Promise.all([
      packPackage(join(this.home, 'staging')),
      ...(['p1', 'r1', 'r2'] as const).map((id) => this.insertBlankCard(id)),
    ]);
    renameSync(archive, join(this.home, basename(archive)));
  }

  async close(): Promise<void> {
    for (const board of this.#boards.values()) await board.dispose();
    for (const cleanup of this.#cleanups.reverse()) await cleanup();
  }

  /** Puts the sources of 0.7.0 in `~/old`. Its baseline in test/released has only a member. */
  checkOutOldRelease(): string {
    const [checkout, old] = [join(import.meta.dirname, '../../..'), join(this.home, 'old')];
    mkdirSync(old);
    must('git', '-C', checkout, 'archive', '-o', `${old}.tar`, 'b38fdd9');
    must('tar', '-xf', `${old}.tar`, '-C', old);
    // It pins another Node.js, and other libraries.
    execFileSync('npm', ['ci', '--ignore-scripts'], { cwd: old, stdio: 'pipe' });
    return old;
  }

  /** Like `run`, and counts the starts of ssh, including the one that closes the connection. */
  async countSsh(commandLine: string): Promise<number> {
    writeFileSync(
      join(this.home, 'counting-ssh'),
      '#!/bin/sh\nprintf . >>~/ssh-count\nexec ssh "$@"\n',
      { mode: 0o755 },
    );
    this.write('../ssh-count', '');
    await this.run(`ROOST_SSH=~/counting-ssh ${commandLine}`);
    return this.read('../ssh-count').length;
  }

  board(id: BoardId): Machine {
    return this.#boards.get(id)!;
  }

  /** A robot's `ROOST_DATA`, as seen from this machine. */
  dataFolder(id: BoardId): string {
    return join(this.board(id).folder, 'var/lib/roost-data');
  }

  /** Replaces a board's system with one that has never booted, and has no user. */
  async replaceBoard(id: BoardId, ...nspawn: string[]): Promise<Machine> {
    await this.#boards.get(id)?.dispose();
    const board = makeMachine({
      root: id === 'p1' ? this.#controllerRoot : MDNS_BOARD,
      name: id,
      sshPort: 22,
      nspawn: [
        `--network-namespace-path=${this.#network.pathOf(id)}`,
        `--machine=${id}-${process.pid}`,
        ...nspawn,
      ],
    });
    this.#boards.set(id, board);
    await board.run(
      `set -e; cd /etc
       rm ssh/ssh_host_*; ssh-keygen -q -t ed25519 -N '' -f ssh/ssh_host_ed25519_key
       printf '127.0.0.1 localhost\\n127.0.1.1 ${id}\\n' >hosts
       echo 'nameserver 127.0.0.1' >resolv.conf
       echo 'deb [trusted=yes] http://${ADDRESSES.computer}/ ./' >apt/sources.list`,
    );
    return board;
  }

  /** Boots a fresh system with the user pi. Like a real card, it has a new SSH host key. */
  async insertBlankCard(id: BoardId): Promise<void> {
    const board = await this.replaceBoard(id);
    await board.boot();
    await board.run(
      `useradd -m pi && echo 'pi ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/pi &&
       mkdir /home/pi/.ssh && cat >/home/pi/.ssh/authorized_keys`,
      { input: this.read('../.ssh/id_ed25519.pub') },
    );
    await poll(
      `${id}.local resolves`,
      async () => (await this.exec(`getent ahostsv4 ${id}.local`)).code === 0,
    );
  }

  setAddress(id: BoardId, address: string): void {
    this.#network.sh(id, `ip -4 address flush dev eth0; ip address add ${address}/24 dev eth0`);
  }

  /** Replaces a host's nftables rules for incoming packets. */
  setFirewall(host: keyof typeof ADDRESSES, ...rules: string[]): void {
    const additions = rules.map((rule) => `nft 'add rule inet test input ${rule}'`);
    this.#network.sh(host, ['nft flush chain inet test input', ...additions].join('\n'));
  }

  /** Runs a command line on the owner's computer. */
  exec(commandLine: string): Promise<Ended> {
    const [program, ...args] = this.#onComputer(commandLine);
    return execute(program!, args, { withinMs: 600_000 });
  }

  /** Like `exec`, for a command that must succeed. */
  async run(commandLine: string): Promise<Ended> {
    const ended = await this.exec(commandLine);
    expect(ended.code, `${commandLine}\n${ended.stderr}${ended.stdout}`).toBe(0);
    if (commandLine.startsWith('npm install'))
      linkRuntime(join(this.home, 'npm/lib/node_modules/roost'));
    return ended;
  }

  /** Prefixes a command so that it runs in the network of the owner's computer. */
  inComputersNetwork(command: readonly string[]): string[] {
    return this.#network.on('computer', command);
  }

  /** Starts a command in the background on the owner's computer. */
  start(command: string): RunningProcess {
    const child = run('computer', this.#onComputer(`exec ${command}`), { keepOutput: true });
    this.#cleanups.push(() => killAll([child]));
    return child;
  }

  read(file: string): string {
    return readFileSync(join(this.folder, file), 'utf8');
  }

  write(file: string, text: string): void {
    writeFileSync(join(this.folder, file), text, { mode: 0o600 });
  }

  append(file: string, text: string): void {
    appendFileSync(join(this.folder, file), text);
  }

  editSwarmFile(from: string | RegExp, to: string): void {
    expect(this.read('swarm.yaml')).toMatch(from);
    this.write('swarm.yaml', this.read('swarm.yaml').replace(from, to));
  }

  /** Everything that has arrived at `NOTIFY_URL`. */
  notifications(): Notification[] {
    return this.#server.output().map((line) => JSON.parse(line));
  }

  /** A text for each board that changes with its deployment, its broker's files or a restart. */
  fingerprints(...ids: BoardId[]): Promise<string[]> {
    const script = `readlink /opt/roost/current
      for unit in robot pad monitor broker; do systemctl show -p Id,MainPID roost-$unit; done
      find /etc/roost/ /etc/roost-broker/ -type f -exec sha256sum {} + | sort`;
    return Promise.all(ids.map((id) => this.board(id).run(script)));
  }

  async printJournals(): Promise<void> {
    for (const [id, board] of this.#boards) {
      console.log(`${id}:\n${(await board.exec("journalctl -q -n 40 -u 'roost-*'")).stdout}`);
    }
  }

  async #prepareComputer(): Promise<void> {
    mkdirSync(this.folder);
    mkdirSync(join(this.home, '.ssh'));
    // The owner accepts unknown hosts. Compression would only cost CPU time here.
    this.write('../.ssh/config', 'StrictHostKeyChecking accept-new\nCompression no\n');
    // ssh finds the home directory in passwd, not in HOME.
    const users = readFileSync('/etc/passwd', 'utf8');
    this.write('../passwd', users.replace(':/root:', `:${this.home}:`));
    this.write('../nsswitch.conf', 'passwd: files\ngroup: files\nhosts: files mdns4_minimal\n');
    this.write('../avahi.conf', '[server]\nhost-name=computer\nenable-dbus=no\n');
    this.#network.setHostsFile('computer', ['127.0.0.1 localhost']);
    await this.run(
      `set -e; mount -t tmpfs none /run
       for file in passwd nsswitch.conf; do mount --bind ~/$file /etc/$file; done
       ssh-keygen -q -t ed25519 -N '' -f ~/.ssh/id_ed25519`,
    );
    this.start('avahi-daemon --no-drop-root --no-chroot --no-rlimits -f ~/avahi.conf');
  }

  #onComputer(commandLine: string): string[] {
    const environment = [
      `HOME=${this.home}`,
      `PATH=${this.home}/npm/bin:${PATH}`,
      `XDG_CACHE_HOME=${process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache')}`,
      `npm_config_prefix=${this.home}/npm`,
      'npm_config_offline=true',
    ];
    const command = ['env', '-i', '-C', this.folder, ...environment, 'sh', '-c', commandLine];
    return this.#network.on('computer', command);
  }
}
