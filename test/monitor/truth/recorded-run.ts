/** A simulated run with the whole monitor and its history file, which can be stopped and misdated. */
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { parseCommand } from '../../../firmware/telemetry/index.ts';
import { History } from '../../../monitor/history/history.ts';
import { foldOptions } from '../../../monitor/host/new-fold.ts';
import { Ingest } from '../../../monitor/ingest/ingest.ts';
import { Monitor } from '../../../monitor/server/monitor.ts';
import type { MonitorLinkOptions, MonitorPorts } from '../../../monitor/server/ports.ts';
import { SteadyFold } from '../../../monitor/server/steady-fold.ts';
import { SwarmFold } from '../../../monitor/view/fold.ts';
import { Run } from '../../../sim/run/run.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import type { Observer } from '../../../sim/world/observer.ts';
import type { Swarm } from '../../../sim/world/swarm.ts';
import { SimulatedBroker } from './broker.ts';
import { configOf } from './monitored-run.ts';

/** The true wall clock at the start of a run, by default. */
export const START_MS = Date.UTC(2027, 2, 1, 18);

interface Process {
  readonly monitor: Monitor;
  readonly history: History;
  readonly link: MonitorLinkOptions;
}

export class RecordedRun {
  readonly swarm: Swarm;
  /** The battery levels that have reached a running monitor, with their true times. */
  readonly heard: { readonly robot: string; readonly atMs: number; readonly level: number }[] = [];
  /** The error of the monitor's wall clock. */
  aheadMs = 0;
  process: Process | null = null;
  private readonly run: Run;
  private readonly path: string;
  private readonly startMs: number;
  private readonly retained = new Map<string, string>();
  private broker!: SimulatedBroker;
  private isBrokerRunning = true;

  constructor(
    scenario: Scenario,
    path: string,
    { observer = {} as Observer, startMs = START_MS } = {},
  ) {
    this.startMs = startMs;
    this.path = path;
    this.run = new Run(scenario, {
      crypto: nodeCrypto,
      observe: (swarm) => {
        this.broker = new SimulatedBroker(swarm, true, (topic, text) => this.deliver(topic, text));
        return [this.broker, observer];
      },
    });
    this.swarm = this.run.zones[0]!.swarm;
    this.startMonitor();
  }

  /** The true wall clock. */
  get nowMs(): number {
    return this.startMs + Math.floor(this.swarm.schedule.nowMs);
  }

  advance(forMs: number): void {
    this.run.advance(this.swarm.schedule.nowMs + forMs);
    if (this.run.failure) throw new Error(JSON.stringify(this.run.failure));
  }

  startMonitor(): void {
    const wallMs = () => this.nowMs + this.aheadMs;
    const monoMs = () => this.nowMs;
    const history = new History({
      ...{ path: this.path, keepMs: null, maxBytes: 1e9, wallMs, monoMs },
      onWarning(text) {
        throw new Error(text);
      },
    });
    let link!: MonitorLinkOptions;
    const after: MonitorPorts['after'] = (delayMs, act) => {
      this.swarm.schedule.after(delayMs, () => this.process?.history === history && act());
      return () => {};
    };
    const every: MonitorPorts['every'] = (periodMs, act) =>
      after(periodMs, () => {
        act();
        every(periodMs, act);
      });
    const monitor = new Monitor({
      ...{ swarm: 'z1', version: '1.2.3', name: 'here:1', history, radios: [], parseCommand },
      ...{ commands: false, replyWithinMs: 5000, log: { info() {}, warn() {} } },
      ingest: new Ingest({ swarm: 'z1' }),
      fold: new SteadyFold(new SwarmFold(foldOptions([configOf(this.swarm)], wallMs())), monoMs),
      zones: new Map(this.swarm.hosts.map(({ name }) => [name, 'z1'])),
      ports: {
        ...{ wallMs, after, newTransaction: () => 't' },
        // Half as many rounds keep days affordable.
        every: (periodMs, act) => every(periodMs < 10_000 ? 2 * periodMs : periodMs, act),
        usage: () => ({ cpuMs: 0, memoryBytes: 0 }),
        openLink: (options) => {
          link = options;
          return { publish: () => true, close: async () => {} };
        },
      },
    });
    this.process = { monitor, history, link };
    if (this.isBrokerRunning) this.connect();
    else link.onDown('refused');
  }

  /** A crash loses what has not been written. */
  async stopMonitor({ isCrash = false } = {}): Promise<void> {
    const { monitor, history } = this.process!;
    this.process = null;
    if (isCrash) (history as unknown as { file: { close(): void } }).file.close();
    else await monitor.close();
  }

  stopBroker({ keepsRetained = true } = {}): void {
    this.isBrokerRunning = false;
    this.broker.setRunning(false);
    if (!keepsRetained) this.retained.clear();
    this.process?.link.onDown('lost');
  }

  startBroker(): void {
    this.isBrokerRunning = true;
    this.broker.setRunning(true);
    this.connect();
  }

  private connect(): void {
    const link = this.process?.link;
    link?.onUp();
    for (const [topic, text] of this.retained) link?.onMessage(topic, Buffer.from(text), true);
  }

  private deliver(topic: string, given: string): void {
    // The simulator's members count their wall clocks from zero.
    const text = given.replace(/(?<="t":|"admittedAtMs":\{"\w+":)[\d.]+/g, (ms) =>
      String(this.startMs + Math.floor(Number(ms))),
    );
    if (!topic.endsWith('/event')) this.retained.set(topic, text);
    if (!this.process) return;
    this.process.link.onMessage(topic, Buffer.from(text), false);
    const { id: robot, battery } = topic.endsWith('/state') ? JSON.parse(text) : ({} as never);
    if (typeof battery === 'number')
      this.heard.push({ robot, atMs: this.nowMs, level: Math.round(battery) });
  }
}
