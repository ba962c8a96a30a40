/**
 * Telemetry over a serial radio, with the firmware's own code: every member reports to the gateway,
 * which relays the operator's commands. The observers stand in for the broker.
 */

import {
  type BareCommand,
  orderText,
  type RadioTelemetry,
  reportTimes,
  startRadioTelemetry,
} from '../../firmware/telemetry/gateway/index.ts';
import { memberCount, type Roster } from '../../src/protocol/index.ts';
import type { SharedProfile } from '../../src/radio/profile.ts';
import type { Verb } from '../../src/roles/index.ts';
import { isRecord, type TraceEvent, traceRecord } from '../../src/runtime/trace.ts';
import type { DropReason, Frame } from '../../src/wire/frame.ts';
import type { Received } from '../../src/wire/link.ts';
import type { ServiceFrame } from '../../src/wire/service-frames.ts';
import type { Host, Order } from './host.ts';
import type { Notify, Observer } from './observer.ts';
import type { SwarmOptions } from './swarm-options.ts';

/** Only its length matters, which must not differ between a run and its traced repetition. */
const VERSION = '0.7.0';
const SILENT = { info() {}, warn() {} };

interface Swarm {
  readonly options: SwarmOptions;
  readonly roster: Roster;
  readonly notify: Notify;
  hostOf(name: string): Host | null;
  padIndexOf(id: string): number;
  openSealed(bytes: Uint8Array): Frame | DropReason;
}

interface Process {
  readonly telemetry: RadioTelemetry;
  events: number;
  /** The commands that the role has not answered yet, such as a `lead` without a majority. */
  readonly running: Set<Verb>;
}

export class RadioGateway implements Observer {
  readonly host: Host;
  readonly times: ReturnType<typeof reportTimes>;
  private readonly swarm: Swarm;
  private readonly processes = new Map<Host, Process>();
  private readonly online = new Set<Host>();
  /** The commands whose reply the operator is waiting for. */
  private readonly awaited = new Set<string>();

  constructor(swarm: Swarm, host: Host) {
    this.swarm = swarm;
    this.host = host;
    this.times = reportTimes(swarm.options.radio as SharedProfile, memberCount(swarm.roster));
  }

  onStart(host: Host): void {
    const { roster, options } = this.swarm;
    const { driver, role, outlet } = host;
    const running = new Set<Verb>();
    const telemetry = startRadioTelemetry({
      url: '',
      swarm: 'simulated',
      zone: options.zone,
      version: VERSION,
      log: SILENT,
      roster,
      self: host.index,
      gateway: this.host.index,
      profile: options.radio as SharedProfile,
      hasRepeater: false,
      timeline: host.timeline(),
      clock: { wallMs: () => host.nowMs, monoMs: () => host.localMs() },
      radio: outlet!,
      seal: (frame) => this.seal(host, frame),
      describe: () => role!.describe(),
      counts: () => driver!.counts,
      onDrop: (reason, bytes) => driver!.drop(reason, bytes),
      obey: (command, done) => {
        const order = this.orderOf(command);
        running.add(order.verb);
        host.obey(order, (error) => {
          running.delete(order.verb);
          done(error);
        });
      },
      open: ({ id, moment }) => this.open(this.swarm.hostOf(id)!, moment),
    });
    this.processes.set(host, { telemetry, events: 0, running });
    telemetry.onRadioLink?.(true);
  }

  onDown(host: Host): void {
    this.processes.delete(host);
    if (host !== this.host) return;
    this.awaited.clear();
    for (const member of this.online) this.setOnline(member, false);
  }

  onEvent(host: Host, event: TraceEvent): void {
    const process = this.processes.get(host);
    if (!process?.telemetry.onEvent || isRecord(event.event)) return;
    process.events += 1;
    const { nowMs: t, driver, index } = host;
    const stamp = { t, mono: host.localMs(), boot: driver!.bootNumber, seq: process.events };
    process.telemetry.onEvent(traceRecord(this.swarm.roster, index, event, stamp, (ms) => ms));
    process.telemetry.onChange?.();
  }

  hear(host: Host, received: Received): void {
    const telemetry = this.processes.get(host)?.telemetry;
    if (received.type === 'message' && received.proven) telemetry?.onHeard?.(received.from);
    if (received.type === 'aside') {
      const { frame, aside } = received;
      this.swarm.notify('onServiceTake', host, frame);
      telemetry?.onServiceFrame?.(frame.source, aside, frame.boot);
    }
    telemetry?.onChange?.();
  }

  forward(host: Host, order: Order, done: (error: string | null) => void): boolean {
    const { verb, pad, moved, member } = order;
    if (host === this.host || member) return false;
    const padId = pad === undefined ? null : this.swarm.roster.pads[pad]!.id;
    const command: BareCommand = { verb, pad: padId, ...(moved && { moved }) };
    const name = `${host.name} ${orderText(command)}`;
    // Roost's commands send nothing to a member that is offline, and wait for their reply.
    if (!this.online.has(host) || !this.host.awake || this.awaited.has(name)) return true;
    this.awaited.add(name);
    const sinceMs = host.nowMs;
    this.processes.get(this.host)!.telemetry.ask!(host.index, command, (outcome, hasReplied) => {
      this.awaited.delete(name);
      if (hasReplied) done(outcome.status === 'ok' ? null : outcome.error);
      else if (!this.processes.get(host)?.running.has(verb))
        this.swarm.notify('onUnanswered', host, verb, sinceMs);
    });
    return true;
  }

  private orderOf({ verb, pad, moved }: BareCommand): Order {
    const index = pad === null ? undefined : this.swarm.padIndexOf(pad);
    return { verb: verb as Verb, pad: index, ...(moved && { moved }) };
  }

  private seal(host: Host, serviceFrame: ServiceFrame): Uint8Array | null {
    const bytes = host.driver?.sealServiceFrame(serviceFrame) ?? null;
    if (bytes === null) return null;
    const frame = this.swarm.openSealed(bytes) as Frame;
    this.swarm.notify('onServiceSay', host, frame);
    return bytes;
  }

  private open(host: Host, moment: (() => object) | undefined) {
    this.setOnline(host, true);
    return {
      state: (state: object) =>
        this.swarm.notify('onRelay', host, { what: 'state', payload: { ...state, ...moment?.() } }),
      event: (payload: object) => this.swarm.notify('onRelay', host, { what: 'event', payload }),
      close: () => void this.setOnline(host, false),
    };
  }

  private setOnline(host: Host, online: boolean): void {
    if (online) this.online.add(host);
    else this.online.delete(host);
    this.swarm.notify('onRelay', host, { what: 'availability', online });
  }
}
