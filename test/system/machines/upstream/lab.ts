/**
 * A Debian container that has only a loopback interface, with the packed package and a new swarm.
 * The robots' batteries drain only when a test says so, however slowly the machine runs.
 */

import { appendFileSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, onTestFinished } from 'vitest';
import { installPackage } from '../../../support/installed-package.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { type Machine, makeMachine } from '../machine.ts';
import { poll, TIMEOUT_MS } from '../poll.ts';
import { type Root, tarball } from '../root.ts';
import type { BoardId } from '../site.ts';
import { expectTurns, recordCharges } from '../site-charges.ts';

const CHECKOUT = join(import.meta.dirname, '../../../..');
const RUNTIME = join(CHECKOUT, `node_modules/node-linux-${process.arch}`);
const FOLDER = '/srv/orchard';
export const PACKAGE = '/opt/npm/node_modules/roost';
/** Options for `expect.poll`. */
export const EVENTUALLY = { timeout: TIMEOUT_MS, interval: 1000 };

const STEPPED_BATTERY = `

ACTIVE = RESTING = load = 0
charge, _record = 60.0, _advance


def _advance():
    global charge
    with lock:
        if at == 0.0 and (_data / "level").exists():
            charge = float((_data / "level").read_text())
            (_data / "level").unlink()
        _record()
`;

/** The first match of `pattern` in a page of the manual. */
export function fromManual(page: string, pattern: RegExp): string {
  const text = readFileSync(join(CHECKOUT, 'docs', page), 'utf8');
  expect(text, page).toMatch(pattern);
  return pattern.exec(text)![0];
}

/** Packs Roost once for a test file, and returns a function that boots a lab for one test. */
export function useLabs(root: Root, ...robots: BoardId[]): () => Promise<Lab> {
  const project = scratchFolder();
  const releaseCache = scratchFolder();
  // The first download takes minutes, which must not count toward a test's timeout.
  beforeAll(() => tarball(root), 1_800_000);
  beforeAll(() => installPackage(project));
  return async () => {
    const machine = makeMachine({
      root,
      nspawn: [
        '--private-network',
        `--machine=lab-${process.pid}`,
        `--bind-ro=${project}:/opt/npm`,
        `--bind-ro=${RUNTIME}`,
        `--bind=${releaseCache}:/root/.cache`,
      ],
    });
    onTestFinished(async ({ task }) => {
      if (task.result?.state === 'fail') console.log(await machine.run('journalctl -q -n 150'));
      await machine.dispose();
    });
    const lab = new Lab(machine, robots);
    await lab.open();
    return lab;
  };
}

export class Lab {
  readonly machine: Machine;
  readonly #robots: readonly BoardId[];

  constructor(machine: Machine, robots: readonly BoardId[]) {
    this.machine = machine;
    this.#robots = robots;
  }

  async open(): Promise<void> {
    // Each test starts only the servers that it uses.
    await this.machine.run(
      `set -e; rm /etc/systemd/system/multi-user.target.wants/* /etc/systemd/system/timers.target.wants/*
       printf '127.0.0.1 localhost board hub.local\\n127.0.0.2 office.local\\n' >/etc/hosts
       echo 'nameserver 127.0.0.1' >/etc/resolv.conf
       ln -s '${RUNTIME}/bin/node' /opt/npm/node_modules/.bin/roost /usr/local/bin
       mkdir ${FOLDER}`,
    );
    await this.machine.boot();
    await this.#expectIsolation();
    // The servers run as different users, and share one certificate.
    await this.run(
      `roost init --robots ${this.#robots.length} --board program --mosquitto broker --broker mqtts://hub.local:8883
       install -D -m 644 -t /etc/tls broker/ca.crt broker/server.crt broker/server.key`,
    );
    recordCharges(this);
    this.append('hardware.py', STEPPED_BATTERY);
  }

  /** Runs commands in the swarm's directory, and throws if one fails. */
  run(script: string): Promise<string> {
    return this.machine.run(`set -e; cd ${FOLDER}\n${script}`, { withinMs: 600_000 });
  }

  /** Runs a command in the background, as the systemd service `unit`. */
  async start(unit: string, command: string): Promise<void> {
    await this.run(`systemd-run --same-dir --unit ${unit} ${command}`);
  }

  async startMember(id: BoardId, options = ''): Promise<void> {
    const command = id === 'p1' ? 'roost pad' : `env ROOST_DATA=${this.#dataPath(id)} roost robot`;
    await this.start(id, `${command} ${id} ${options}`);
  }

  async startMembers(): Promise<void> {
    for (const id of ['p1', ...this.#robots] as const) await this.startMember(id);
  }

  /** Installs the broker with the commands from the README that `roost init` wrote. */
  async startMosquitto(): Promise<void> {
    const steps = /sudo install -d.*?restart mosquitto/s.exec(this.read('broker/README.txt'))![0];
    await this.run(`cd broker\n${steps}`);
  }

  untilListening(port: number): Promise<void> {
    return poll(
      `port ${port} opens`,
      async () => (await this.run(`ss -Hltun sport ${port}`)) !== '',
    );
  }

  /** Sets a robot's true charge, as soon as it is away from the pad. */
  setCharge(id: BoardId, percent: number): void {
    const file = join(this.dataFolder(id), 'level');
    mkdirSync(this.dataFolder(id), { recursive: true });
    writeFileSync(`${file}.new`, `${percent}`);
    renameSync(`${file}.new`, file);
  }

  /** Drains all batteries, and waits until the robots have charged one after another. */
  expectCharging(): Promise<void> {
    for (const id of this.#robots) this.setCharge(id, 25);
    return expectTurns(this, ...this.#robots);
  }

  dataFolder(id: BoardId): string {
    return this.#hostPath(this.#dataPath(id));
  }

  password(user: string, broker = 'broker'): string {
    return this.read(`${broker}/passwords/${user}.password`).trim();
  }

  /** The options with which Mosquitto's clients log in at hub.local. */
  account(user: string, password: string = this.password(user)): string {
    return `-h hub.local -p 8883 --cafile /etc/tls/ca.crt -u ${user} -P '${password}'`;
  }

  read(file: string): string {
    return readFileSync(this.#hostPath(file), 'utf8');
  }

  write(file: string, text: string): void {
    writeFileSync(this.#hostPath(file), text);
  }

  append(file: string, text: string): void {
    appendFileSync(this.#hostPath(file), text);
  }

  edit(file: string, from: string | RegExp, to: string): void {
    expect(this.read(file)).toMatch(from);
    this.write(file, this.read(file).replace(from, to));
  }

  #hostPath(file: string): string {
    return join(this.machine.folder, file.startsWith('/') ? '' : FOLDER, file);
  }

  /** r1 has the directory of the shipped unit, so that a test can flash it. */
  #dataPath(id: BoardId): string {
    return id === 'r1' ? '/var/lib/roost-data' : `/var/lib/${id}-data`;
  }

  async #expectIsolation(): Promise<void> {
    // Some kernels put inactive tunnel devices into every namespace.
    const links: { ifname?: string }[] = JSON.parse(await this.run('ip -json link show up'));
    expect(links.flatMap(({ ifname }) => ifname ?? [])).toEqual(['lo']);
    const routes: { dev: string }[] = JSON.parse(await this.run('ip -json route show table all'));
    expect(new Set(routes.map(({ dev }) => dev))).toEqual(new Set(['lo']));
  }
}
