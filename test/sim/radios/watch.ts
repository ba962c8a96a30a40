/** The real monitor and notifier behind a simulated gateway. */

import type { SwarmConfig } from '../../../firmware/config/index.ts';
import { foldOptions } from '../../../monitor/host/new-fold.ts';
import { Ingest } from '../../../monitor/ingest/ingest.ts';
import { AlarmTracker } from '../../../monitor/notify/alarm-tracker.ts';
import { SwarmFold } from '../../../monitor/view/fold.ts';
import type { Host } from '../../../sim/world/host.ts';
import type { Observer, Relayed } from '../../../sim/world/observer.ts';
import type { Swarm } from '../../../sim/world/swarm.ts';
import { isRecord, type TraceEvent, traceRecord } from '../../../src/runtime/trace.ts';

const REFRESH_MS = 30_000;
/** The swarm has formed by then. */
const WARM_UP_MS = 600_000;

export class Watch implements Observer {
  /** The seconds of all robots together, and those in which the monitor showed another phase. */
  readonly seconds = { all: 0, wrong: 0 };
  readonly notified: { atMs: number; code: string; member: string | null }[] = [];
  /** The waits and stays whose length the monitor knows. */
  readonly measured = { wait: 0, stay: 0 };
  readonly fold: SwarmFold;
  private readonly swarm: Swarm;
  private readonly ingest = new Ingest({ swarm: 'yard' });
  private readonly tracker = new AlarmTracker({ info() {}, warn() {} });
  /** What each member's connection repeats. */
  private readonly states = new Map<Host, { payload: object; atMs: number }>();
  private events = 0;

  constructor(swarm: Swarm, config: SwarmConfig) {
    this.swarm = swarm;
    this.fold = new SwarmFold(foldOptions([config], 0));
    this.fold.setBroker(true, null, 0);
    this.publish(swarm.gateway!.host, 'availability', 'online');
    swarm.schedule.after(1000, () => this.tick());
  }

  onRelay(host: Host, news: Relayed): void {
    if (news.what === 'state') this.publishState(host, news.payload);
    else if (news.what === 'availability') {
      this.states.delete(host);
      this.publish(host, news.what, news.online ? 'online' : 'offline');
    } else this.publish(host, news.what, JSON.stringify(news.payload));
  }

  onEvent(host: Host, event: TraceEvent): void {
    if (host !== this.swarm.gateway!.host || isRecord(event.event)) return;
    this.events += 1;
    const stamp = { t: host.nowMs, mono: host.localMs(), boot: 1, seq: this.events };
    const record = traceRecord(this.swarm.roster, host.index, event, stamp, (ms) => ms);
    this.publish(host, 'event', JSON.stringify(record));
  }

  private tick(): void {
    const { swarm, fold, seconds } = this;
    const { host } = swarm.gateway!;
    const { nowMs } = host;
    if (host.role) {
      const own = { v: 1, id: host.name, zone: 'main', mono: host.localMs() };
      this.publishState(host, { ...own, ...host.role.describe() });
    }
    for (const [member, { payload, atMs }] of this.states)
      if (nowMs - atMs >= REFRESH_MS) this.publishState(member, payload);
    fold.tick(nowMs);
    swarm.schedule.after(1000, () => this.tick());
    if (nowMs < WARM_UP_MS) return;
    const view = fold.view();
    for (const { name, role } of swarm.robots) {
      seconds.all += 1;
      if (role && view.robots[name]?.phase !== role.describe().phase) seconds.wrong += 1;
    }
    const observation = { view, alarms: fold.allAlarms(), isPlanned: () => false };
    for (const { event, groups } of this.tracker.update(observation, nowMs))
      for (const { cause } of event === 'raised' ? groups : [])
        this.notified.push({ atMs: nowMs, code: cause.code, member: cause.member });
  }

  private publishState(host: Host, payload: object): void {
    this.states.set(host, { payload, atMs: host.nowMs });
    this.publish(host, 'state', JSON.stringify({ ...payload, t: host.nowMs }));
  }

  private publish({ isRobot, name, nowMs }: Host, leaf: string, payload: string): void {
    const topic = `roost/yard/${isRobot ? 'robots' : 'pads'}/${name}/${leaf}`;
    const telemetry = this.ingest.take(topic, new TextEncoder().encode(payload), false);
    if (telemetry === null) throw new Error(`the monitor refuses ${topic} ${payload}`);
    const measurement = this.fold.take(telemetry, nowMs);
    if (measurement?.lengthMs != null) this.measured[measurement.of] += 1;
  }
}
