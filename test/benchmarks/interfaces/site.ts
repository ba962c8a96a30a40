/** The folders of `roost init` for one fleet, with a broker, running members and a monitor. */

import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { SwarmView } from '../../../monitor/view/view.ts';
import { killAll, type RunningProcess, run } from '../../integration/processes/run.ts';
import { type Mosquitto, startMosquitto } from '../../support/mosquitto.ts';
import { until } from '../../support/until.ts';
import { type Figure, figure } from '../figures.ts';

export const TOKEN = 'token-of-the-benchmark';
/** With the default timing, members that share one thread would hold one election after another. */
const TIMING = 'profile: wifi, slotMs: 1000, retryMs: 4000, beatMs: 5000';
const START_TIMEOUT_MS = 120_000;

/** In the running swarm of `folder`, only r1 has a program. In `folder/own`, every robot has one. */
export class Site implements AsyncDisposable {
  readonly roost: string;
  readonly folder: string;
  readonly robots: number;
  initOptions: readonly string[] = [];
  private broker: Mosquitto | null = null;
  private members: RunningProcess[] = [];
  private monitors: RunningProcess[] = [];

  constructor(roost: string, folder: string, robots: number) {
    this.robots = robots;
    this.roost = roost;
    this.folder = folder;
  }

  async start(pads: number): Promise<void> {
    this.broker = await startMosquitto();
    this.initOptions = [
      '--robots',
      `${this.robots}`,
      '--pads',
      `${pads}`,
      '--broker',
      this.broker.url,
    ];
    mkdirSync(this.folder);
    writeFileSync(join(this.folder, 'tokens'), `owner ${TOKEN}\n`, { mode: 0o600 });
    await this.run([
      this.roost,
      'init',
      '--board',
      'typescript',
      '--speed',
      '2',
      ...this.initOptions,
    ]);
    await this.run([this.roost, 'init', 'own', '--board', 'typescript', ...this.initOptions]);
    await this.run([this.roost, 'keygen', '--master', 'own/swarm.master']);
    const file = join(this.folder, 'swarm.yaml');
    writeFileSync(file, readFileSync(file, 'utf8').replace('profile: lan', TIMING));
    const script = join(import.meta.dirname, 'members.ts');
    this.members = [run('members', [process.execPath, script, file])];
  }

  /** Rejects unless the command succeeds. */
  async run([file, ...args]: readonly string[]): Promise<void> {
    await promisify(execFile)(file!, args, { cwd: this.folder, maxBuffer: 2 ** 26 });
  }

  /** Replaces the previous monitor. Resolves when it shows all robots online, with a leader. */
  async startMonitor(history: string): Promise<{ url: string; startup: Figure }> {
    await killAll(this.monitors);
    const startMs = performance.now();
    const monitor = run('monitor', [
      ...[this.roost, 'monitor', '-c', join(this.folder, 'swarm.yaml'), '--http', '0'],
      ...['--metrics', '--history', history, '--tokens', join(this.folder, 'tokens')],
    ]);
    this.monitors = [monitor];
    const urlOf = (): string | undefined => {
      for (const one of [monitor, ...this.members])
        if (!one.isAlive()) throw new Error(`the ${one.id} exited: ${one.log()}`);
      return /monitor: (http:\/\/[^/\s]+)/.exec(monitor.log())?.[1];
    };
    await until('the monitor listens', () => urlOf() !== undefined, START_TIMEOUT_MS);
    const startup = figure('monitor, until it listens', 'ms', [performance.now() - startMs]);
    const isRunning = async (): Promise<boolean> => {
      const { robots, zones } = (await (await fetch(`${urlOf()}/api/state`)).json()) as SwarmView;
      return Object.values(robots).every(({ online }) => online) && !!zones.main?.leader;
    };
    await until('the swarm runs', isRunning, START_TIMEOUT_MS);
    return { url: urlOf()!, startup };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await killAll([...this.monitors, ...this.members]);
    await this.broker?.dispose();
  }
}
