/** A simulated run with the monitor's real ingest, alarm logic and notifier, in virtual time. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { loadSwarm } from '../../../firmware/config/load.ts';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import type { SwarmConfig } from '../../../firmware/settings/swarm-config.ts';
import { foldOptions } from '../../../monitor/host/new-fold.ts';
import { Ingest } from '../../../monitor/ingest/ingest.ts';
import type { Notification } from '../../../monitor/notify/notification.ts';
import type { Notifier, NotifierState } from '../../../monitor/notify/notifier.ts';
import { SwarmFold } from '../../../monitor/view/fold.ts';
import { Run } from '../../../sim/run/run.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import type { Observer } from '../../../sim/world/observer.ts';
import type { Swarm } from '../../../sim/world/swarm.ts';
import { newNotifier } from '../notify/stage.ts';
import { SimulatedBroker } from './broker.ts';

/** The longest step that the notifier counts in full. */
const TICK_MS = 2000;

export class MonitoredRun {
  readonly notifications: Notification[] = [];
  /** How many alarms were notified and not cleared. */
  activeAlarms = 0;
  fold!: SwarmFold;
  readonly swarm: Swarm;
  private readonly run: Run;
  private notifier!: Notifier;
  private ingest!: Ingest;
  private saved: NotifierState | null = null;
  private readonly retained = new Map<string, string>();

  constructor(scenario: Scenario, hasSeparateTelemetry = false) {
    const deliver = (topic: string, text: string) => {
      if (!topic.endsWith('/event')) this.retained.set(topic, text);
      this.take(topic, text, false);
    };
    // The monitor learns of `roost shutdown` from each member's reply.
    const onEvent: Observer['onEvent'] = ({ isShutDown, name }, { event }) => {
      if (isShutDown && event === 'stop') this.notifier.onStopAccepted(name);
    };
    this.run = new Run(scenario, {
      crypto: nodeCrypto,
      observe: (swarm) => [new SimulatedBroker(swarm, hasSeparateTelemetry, deliver), { onEvent }],
    });
    this.swarm = this.run.zones[0]!.swarm;
    this.startMonitor();
  }

  /** Starts the monitor anew. Its broker may have restarted too, and lost its retained messages. */
  startMonitor({ hasRetained = true } = {}): void {
    this.ingest = new Ingest({ swarm: 'z1' });
    this.fold = new SwarmFold(foldOptions([configOf(this.swarm)], this.nowMs));
    this.fold.setBroker(true, null, this.nowMs);
    if (!hasRetained) this.retained.clear();
    for (const [topic, text] of this.retained) this.take(topic, text, true);
    const send = async (notification: Notification) => {
      this.notifications.push(notification);
      return null;
    };
    this.notifier = newNotifier(() => this.nowMs, [{ label: 'the owner', send }], {
      swarm: 'z1',
      listed: this.swarm.hosts.map(({ name }) => name),
      saved: this.saved,
      save: (state) => {
        this.saved = state;
      },
      onActive: ({ length }) => {
        this.activeAlarms = length;
      },
    });
  }

  private take(topic: string, text: string, isRetained: boolean): void {
    const telemetry = this.ingest.take(topic, Buffer.from(text), isRetained);
    if (telemetry) this.fold.take(telemetry, this.nowMs);
    else this.fold.setMonitor({ dropped: { ...this.ingest.dropped } });
  }

  get nowMs(): number {
    return this.swarm.schedule.nowMs;
  }

  /** Throws if the swarm violates a guarantee. */
  async advance(forMs: number, isDone = () => false): Promise<void> {
    const { run, fold, notifier } = this;
    const endMs = Math.min(this.nowMs + forMs, run.scenario.forMs);
    while (this.nowMs < endMs && !isDone()) {
      run.advance(this.nowMs + TICK_MS);
      if (run.failure) throw new Error(JSON.stringify(run.failure));
      fold.tick(this.nowMs);
      const sent = this.notifications.length;
      notifier.update(fold.allAlarms(), fold.view());
      // The outbox sends asynchronously.
      if (this.notifications.length > sent) await setImmediate();
    }
  }
}

/** The swarm file that the owner of the simulated swarm would give the monitor. */
export function configOf({ roster, options: { timing, charging, fleet } }: Swarm): SwarmConfig {
  const { requestBelow, chargeTo, criticalBelow } = charging;
  const broker = { mqtt: 'mqtt://127.0.0.1' };
  const file = {
    swarm: 'z1',
    zone: 'z1',
    key: { file: './key' },
    radio: broker,
    telemetry: broker,
    charging: { requestBelow, chargeTo, criticalBelow },
    robots: roster.robots.map(({ id, rank }) => ({
      id,
      rank,
      board: 'virtual',
      charging: fleet?.[id]?.charging,
    })),
    pads: roster.pads.map(({ id }) => ({ id, board: 'virtual' })),
  };
  const folder = mkdtempSync(join(tmpdir(), 'roost-truth-'));
  try {
    writeFileSync(join(folder, 'swarm.yaml'), JSON.stringify(file));
    return { ...loadSwarm(join(folder, 'swarm.yaml'), { env: {} }), roster, timing };
  } finally {
    rmSync(folder, { recursive: true });
  }
}
