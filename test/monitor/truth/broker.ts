/**
 * The broker of a simulated swarm. Members publish through the real state publisher, their messages
 * wait during Wi-Fi stalls, and a member that dies or is cut off is missed only at its keepalive.
 */
import type { Timers } from '../../../firmware/platform/timer.ts';
import { Admissions } from '../../../firmware/telemetry/admissions.ts';
import { StatePublisher } from '../../../firmware/telemetry/state-publisher.ts';
import type { DownReason } from '../../../sim/world/failure.ts';
import type { Host } from '../../../sim/world/host.ts';
import type { Observer } from '../../../sim/world/observer.ts';
import type { Swarm } from '../../../sim/world/swarm.ts';
import { isRecord, type TraceEvent, traceRecord } from '../../../src/runtime/trace.ts';

/** As in firmware/member/member-telemetry.ts and firmware/mqtt/broker-link.ts. */
const STATE_DELAY_MS = 50;
const RECHECK_MS = 5000;
const KEEPALIVE_MS = 15_000;

interface Client {
  readonly states: StatePublisher;
  readonly admissions: Admissions;
  isConnected: boolean;
  isPlanned: boolean;
  heardAtMs: number;
  seq: number;
}

export class SimulatedBroker implements Observer {
  private readonly clients = new Map<Host, Client>();
  private readonly swarm: Swarm;
  private readonly isSeparate: boolean;
  private isRunning = true;
  private readonly deliver: (topic: string, text: string) => void;

  /** With `isSeparate`, telemetry has a network that the faults of the radio do not affect. */
  constructor(swarm: Swarm, isSeparate: boolean, deliver: SimulatedBroker['deliver']) {
    this.swarm = swarm;
    this.isSeparate = isSeparate;
    this.deliver = deliver;
    this.recheck();
  }

  /** A broker that crashes sends no last wills. Its clients return at their next attempt. */
  setRunning(isRunning: boolean): void {
    this.isRunning = isRunning;
    for (const client of this.clients.values()) client.isConnected = false;
  }

  onStart(host: Host): void {
    const states = new StatePublisher({
      id: host.name,
      timers: this.timersOf(host),
      preferredRefreshMs: Number.POSITIVE_INFINITY,
      isUp: () => false,
      send: (state) => {
        const moment = `"t":${this.nowMs},"mono":${host.localMs()}`;
        return this.publish(host, 'state', `{${moment},${state.slice(1)}`) ? state.length : null;
      },
    });
    const client = {
      states,
      admissions: new Admissions(),
      isConnected: false,
      isPlanned: false,
      heardAtMs: this.nowMs,
      seq: 0,
    };
    this.clients.set(host, client);
    this.keepAlive(host, client);
  }

  onDown(host: Host, reason: DownReason): void {
    if (reason === 'stopped') this.disconnect(host, this.clients.get(host)!);
  }

  onEvent(host: Host, event: TraceEvent): void {
    if (isRecord(event.event)) return;
    const seq = ++this.clients.get(host)!.seq;
    const stamp = { t: this.nowMs, mono: host.localMs(), boot: host.driver?.bootNumber ?? 0, seq };
    const record = traceRecord(this.swarm.roster, host.index, event, stamp, (atMs) => atMs);
    this.clients.get(host)!.admissions.note(record);
    this.publish(host, 'event', JSON.stringify(record));
    this.changed(host);
  }

  onReport(host: Host): void {
    this.changed(host);
  }

  onPadReport(host: Host): void {
    this.changed(host);
  }

  private get nowMs(): number {
    return this.swarm.schedule.nowMs;
  }

  private recheck(): void {
    for (const [host, client] of this.clients) this.keepAlive(host, client);
    this.swarm.schedule.after(RECHECK_MS, () => this.recheck());
  }

  private keepAlive(host: Host, client: Client): void {
    if (!this.isReachable(host)) {
      if (this.nowMs - client.heardAtMs >= KEEPALIVE_MS) this.disconnect(host, client);
      return;
    }
    client.heardAtMs = this.nowMs;
    if (!client.isConnected) {
      client.isConnected = true;
      this.publish(host, 'availability', 'online');
      client.states.publish();
    }
    this.changed(host);
  }

  private disconnect(host: Host, client: Client): void {
    if (client.isConnected) this.transmit(host, 'availability', 'offline');
    client.isConnected = false;
  }

  /** The broker is at the network's last station, which no member uses. */
  private isReachable({ awake, station }: Host): boolean {
    const { network, hosts } = this.swarm;
    const isLinked =
      network.reaches(station, hosts.length) && network.reaches(hosts.length, station);
    return this.isRunning && awake && (this.isSeparate || isLinked);
  }

  private changed(host: Host): void {
    const client = this.clients.get(host);
    if (!client || client.isPlanned) return;
    client.isPlanned = true;
    this.swarm.schedule.after(STATE_DELAY_MS, () => {
      client.isPlanned = false;
      if (!host.role || !host.awake) return;
      const { zone } = this.swarm.options;
      const status = host.role.describe(host.localMs());
      const own = { frames: host.driver?.counts, software: { version: '0.7.0' } };
      const clock = { wallMs: () => this.nowMs, monoMs: () => host.localMs() };
      const state = {
        v: 1,
        id: host.name,
        zone,
        ...status,
        ...own,
        ...client.admissions.fields(clock),
      };
      client.states.update(state, JSON.stringify(state));
    });
  }

  private publish(host: Host, leaf: string, text: string): boolean {
    if (!this.clients.get(host)!.isConnected) return false;
    if (this.isReachable(host)) this.transmit(host, leaf, text);
    return true;
  }

  private transmit({ isRobot, name, station }: Host, leaf: string, text: string): void {
    const { options, network } = this.swarm;
    const { stalls } = network.airs[0]!;
    const topic = `roost/${options.zone}/${isRobot ? 'robots' : 'pads'}/${name}/${leaf}`;
    const release = () => this.deliver(topic, text);
    if (stalls?.isStalled(station)) stalls.hold(station, { release, drop: () => {} });
    else release();
  }

  /** The timers end with the host's current process. */
  private timersOf(host: Host): Timers {
    const { incarnation } = host;
    const pending = new Set<unknown>();
    return {
      setTimeout: (fire, ms) => {
        const timer = () => pending.delete(timer) && host.act(incarnation, fire);
        pending.add(timer);
        this.swarm.schedule.after(ms, timer);
        return timer;
      },
      clearTimeout: (timer) => void pending.delete(timer),
    };
  }
}
