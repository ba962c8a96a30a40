/**
 * A machine for a test: Debian in a container of systemd-nspawn, with its own init, units and journal.
 *
 *     const board = makeMachine();                  // of BOARD; or makeMachine({ root: CLOUD_BOARD })
 *     await board.boot();                           // about two seconds
 *     board.copyIn(deb, '/root/roost.deb');
 *     await board.run('dpkg -i /root/roost.deb');   // throws unless it ends with 0
 *     const { code, stdout } = await board.exec('systemctl is-active roost-robot');
 *     await board.powerCut(); await board.boot();
 *
 * Before `boot`, `run` and `exec` work too: as in a chroot, with no init. With `network: 'host'` (default) it has the
 * network of this machine: a broker on 127.0.0.1 is there, two machines can't listen on one port (sshd is off
 * by default), and member ids are locked across machines. With 'own' it has an address of its own, and finds
 * this machine at `host`. With `diskMegabytes` it has a disk of its own, and a power cut loses what wasn't synced.
 * All is removed at the end of the test file; what a killed run left is removed by the next.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll } from 'vitest';
import { inGroup } from './cgroup.ts';
import { loseUnwritten, makeDisk, mountDisk } from './disk.ts';
import { type Ended, type ExecOptions, execute } from './execute.ts';
import { clearAway, clearLeftOvers, killAllIn, LEFT_OVER } from './left-overs.ts';
import { mustBeRoot, PATH } from './must.ts';
import { type Addresses, addressesOf, giveAddresses, untilUnplugged } from './network.ts';
import { BOARD, type Root, unpackRoot } from './root.ts';

interface MachineOptions {
  readonly root?: Root;
  /** Also its host name. Up to nine letters and digits, different for each machine of a test with 'own'. */
  readonly name?: string;
  readonly network?: 'host' | 'own';
  readonly diskMegabytes?: number;
  /** Starts sshd on this port. */
  readonly sshPort?: number;
  /** Further arguments of systemd-nspawn, for instance `--bind=/dev/ttyUSB0`. */
  readonly nspawn?: readonly string[];
}

const BOOT_WITHIN_MS = 180_000;

export class Machine {
  /** Its root file system, seen from this machine. /run and /tmp are of its own while it runs. */
  readonly folder: string;
  /** 127.0.0.1 with the network of this machine. */
  readonly address: string;
  /** Where it finds this machine. */
  readonly host: string;
  readonly #scratch: string;
  readonly #options: MachineOptions;
  readonly #addresses: Addresses | null;
  #nspawn: ChildProcess | null = null;
  #leader: number | null = null;

  /** Use makeMachine. */
  constructor(options: MachineOptions) {
    mustBeRoot();
    clearLeftOvers();
    this.#options = options;
    this.#addresses = options.network === 'own' ? addressesOf(this.#name) : null;
    this.address = this.#addresses?.machine ?? '127.0.0.1';
    this.host = this.#addresses?.host ?? '127.0.0.1';
    this.#scratch = mkdtempSync(join(tmpdir(), `${LEFT_OVER}${process.pid}-`));
    this.folder = join(this.#scratch, 'root');
    mkdirSync(this.folder);
    if (options.diskMegabytes !== undefined) {
      makeDisk(this.#image, this.folder, options.diskMegabytes);
    }
    unpackRoot(options.root ?? BOARD, this.folder);
    writeFileSync(join(this.folder, 'etc/hostname'), `${this.#name}\n`);
    if (existsSync(join(this.folder, 'etc/ssh'))) this.#setUpSsh();
  }

  /** Resolves when all units are up. Throws with what was on its console when that takes too long. */
  async boot(): Promise<void> {
    if (this.#nspawn !== null) throw new Error(`${this.#name} runs already`);
    if (this.#addresses !== null) await untilUnplugged(this.#addresses);
    const nspawn = spawn(...this.command('--boot'), {
      // Debian 13 refuses the cgroups of version 1 that older hosts have.
      env: { ...process.env, PATH, SYSTEMD_NSPAWN_UNIFIED_HIERARCHY: '1' },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    this.#nspawn = nspawn;
    let console = '';
    const hear = (chunk: Buffer) => {
      console = `${console}${chunk}`.slice(-4000);
    };
    nspawn.stdout?.on('data', hear);
    nspawn.stderr?.on('data', hear);
    let failure: string | null = null;
    nspawn.once('error', (error) => {
      failure = error.message;
    });
    nspawn.once('exit', (code) => {
      failure = `systemd-nspawn ended with ${code}${code === 127 ? '; run scripts/provision' : ''}`;
    });
    const deadlineMs = performance.now() + BOOT_WITHIN_MS;
    while (!(await this.#isUp())) {
      if (failure === null && performance.now() < deadlineMs) await sleep(250);
      else throw new Error(`${this.#name} doesn't boot: ${failure ?? 'time-out'}\n${console}`);
    }
    if (this.#addresses !== null) await giveAddresses(this.#addresses, this);
  }

  /** A command line for `sh -c`, as root; inside the running system, else as in a chroot. */
  exec(commandLine: string, options: ExecOptions = {}): Promise<Ended> {
    const command = ['/bin/sh', '-c', commandLine];
    if (this.#leader !== null) {
      return execute('nsenter', ['-t', `${this.#leader}`, '-a', '--', ...inside(command)], options);
    }
    if (this.#nspawn !== null) throw new Error(`${this.#name} is not up yet`);
    return execute(...this.command('--pipe', inside(command)), options);
  }

  /** Its standard output without white space around it. Throws when it doesn't end with 0. */
  async run(commandLine: string, options: ExecOptions = {}): Promise<string> {
    const { code, stdout, stderr } = await this.exec(commandLine, options);
    if (code === 0) return stdout.trim();
    throw new Error(`${this.#name}: ${commandLine} ended with ${code}: ${stderr}${stdout}`);
  }

  /** A file or a folder; not to /run or /tmp, which are of the running system. */
  copyIn(from: string, to: string): void {
    cpSync(from, join(this.folder, to), { recursive: true });
  }

  /** An orderly stop. */
  async powerOff(): Promise<void> {
    const nspawn = this.#nspawn;
    if (nspawn === null) return;
    const gone = new Promise((resolve) => nspawn.once('exit', resolve));
    await this.exec('systemctl poweroff');
    await Promise.race([gone, sleep(30_000, null, { ref: false })]);
    await this.#kill();
  }

  async reboot(): Promise<void> {
    await this.powerOff();
    await this.boot();
  }

  /** Everything stops at once. With a disk of its own, what wasn't synced is lost. */
  async powerCut(): Promise<void> {
    await this.#kill();
    if (this.#options.diskMegabytes === undefined) return;
    loseUnwritten(this.#image, this.folder);
    mountDisk(this.#image, this.folder);
  }

  async dispose(): Promise<void> {
    await this.#kill();
    clearAway(this.#scratch);
  }

  get #name(): string {
    return this.#options.name ?? 'board';
  }

  get #image(): string {
    return join(this.#scratch, 'disk.img');
  }

  /** The program and arguments that start this machine with `command` as its init or only process. */
  command(mode: '--boot' | '--pipe', command: readonly string[] = []): [string, string[]] {
    const network = this.#options.network === 'own' ? ['--network-veth'] : [];
    return inGroup(basename(this.#scratch), [
      'systemd-nspawn',
      mode,
      '--quiet',
      '--register=no',
      '--keep-unit',
      // Two tests may have machines of one name at a time: the kernel's names of network devices differ.
      `--machine=${this.#addresses?.device ?? this.#name}`,
      `--hostname=${this.#name}`,
      `--directory=${this.folder}`,
      ...network,
      ...(this.#options.nspawn ?? []),
      ...command,
    ]);
  }

  async #isUp(): Promise<boolean> {
    const leader = childOf(this.#nspawn?.pid);
    if (leader === null) return false;
    this.#leader = leader;
    // Both are asked, since it says "running" as long as nothing is queued yet.
    const { stdout } = await this.exec('systemctl is-system-running', { withinMs: 10_000 });
    return /^(running|degraded)$/m.test(stdout);
  }

  async #kill(): Promise<void> {
    // The container outlives systemd-nspawn: its own init has to go.
    killAllIn(this.folder);
    const nspawn = this.#nspawn;
    this.#nspawn = null;
    this.#leader = null;
    if (nspawn === null || nspawn.exitCode !== null || nspawn.signalCode !== null) return;
    const gone = new Promise((resolve) => nspawn.once('exit', resolve));
    nspawn.kill('SIGKILL');
    await gone;
  }

  #setUpSsh(): void {
    const { sshPort } = this.#options;
    const wanted = join(this.folder, 'etc/systemd/system/multi-user.target.wants/ssh.service');
    if (sshPort === undefined) rmSync(wanted, { recursive: true, force: true });
    else writeFileSync(join(this.folder, 'etc/ssh/sshd_config.d/port.conf'), `Port ${sshPort}\n`);
  }
}

/** Call it inside a test file, where tests are described or in one: it is removed at the file's end. */
export function makeMachine(options: MachineOptions = {}): Machine {
  const machine = new Machine(options);
  made.push(machine);
  return machine;
}

const made: Machine[] = [];
// A benchmark has no test runner, and disposes of its machines itself.
if (process.env.VITEST)
  afterAll(async () => {
    for (const machine of made.splice(0)) await machine.dispose();
  });

const CLEAN = ['PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin', 'HOME=/root'];

function inside(command: readonly string[]): string[] {
  return ['/usr/bin/env', '-i', ...CLEAN, 'LANG=C.UTF-8', ...command];
}

/** The init of the container. */
function childOf(pid: number | undefined): number | null {
  try {
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').trim();
    return children === '' ? null : Number(children.split(' ')[0]);
  } catch {
    return null;
  }
}
