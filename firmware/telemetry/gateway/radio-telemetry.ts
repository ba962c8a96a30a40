/**
 * Assembles a member's telemetry over a serial radio. The member is either the gateway, or it
 * reports to the gateway.
 */
import { type MemberIndex, memberCount, type Roster } from '../../../src/protocol/index.ts';
import type { SharedProfile } from '../../../src/radio/profile.ts';
import type { Timeline } from '../../../src/radio/timeline.ts';
import type { FrameCounts } from '../../../src/runtime/frame-counts.ts';
import type { Radio } from '../../../src/runtime/ports.ts';
import type { TraceRecord } from '../../../src/runtime/trace.ts';
import type { Aside } from '../../../src/wire/aside.ts';
import type { Order } from '../commands.ts';
import { Obeying } from '../reports/obey.ts';
import { ReportSource } from '../reports/report-source.ts';
import { reportTimes } from '../reports/times.ts';
import { Gateway, type GatewayDrop, type GatewayOptions } from './gateway.ts';

export interface RadioTelemetryOptions
  extends Pick<GatewayOptions, 'url' | 'swarm' | 'clock' | 'log' | 'open'> {
  readonly zone: string;
  readonly roster: Roster;
  readonly self: MemberIndex;
  /** The gateway, which may be this member. */
  readonly gateway: MemberIndex;
  readonly profile: SharedProfile;
  /** A repeater retransmits each frame. */
  readonly relayed: boolean;
  readonly timeline: Timeline;
  readonly radio: Pick<Radio, 'send'> & {
    setReports(next: (() => Uint8Array | null) | null): void;
    wake(): void;
  };
  /** Encodes a service frame. Returns null while the member may not send. */
  readonly seal: (aside: Aside) => Uint8Array | null;
  /** Returns the current state (`Role.describe`). */
  readonly describe: () => Readonly<Record<string, unknown>>;
  readonly counts: () => FrameCounts;
  /** Executes a command. `done` is called once, with null or an error message. */
  readonly obey: (order: Order, done: (error: string | null) => void) => void;
  /** Counts a received frame that could not be used. */
  readonly onDrop: (reason: GatewayDrop | 'command-unheeded', bytes: number) => void;
}

export interface RadioTelemetry {
  /** Call when the state may have changed. */
  changed(): void;
  /** Queues an event for the event topic. */
  note(record: TraceRecord): void;
  /** The radio's link came up or went down. */
  setLink(up: boolean): void;
  /** Any authenticated frame from this member was received. */
  heard(from: MemberIndex): void;
  /** Handles reports, commands and replies that `from` sent in its incarnation `boot`. */
  onAside(from: MemberIndex, aside: Aside, boot: number): void;
  close(): Promise<void>;
}

export function startRadioTelemetry(options: RadioTelemetryOptions): RadioTelemetry {
  return options.self === options.gateway ? speaking(options) : reporting(options);
}

/** Sends a service frame once, ahead of all reports, because an operator is waiting for it. */
function sayer({ radio, seal }: RadioTelemetryOptions): (aside: Aside) => void {
  return (aside) => {
    const frame = seal(aside);
    if (frame) radio.send(frame);
  };
}

function timesOf({ profile, roster, relayed }: RadioTelemetryOptions) {
  return reportTimes(profile, memberCount(roster), relayed);
}

/** The gateway's own state and events go directly to the broker, not through this object. */
function speaking(options: RadioTelemetryOptions): RadioTelemetry {
  const gateway = new Gateway({ ...options, times: timesOf(options), say: sayer(options) });
  return {
    changed() {},
    note() {},
    setLink() {},
    heard: (from) => gateway.heard(from),
    onAside: (from, aside, boot) => gateway.onAside(from, aside, boot),
    close: () => gateway.close(),
  };
}

function reporting(options: RadioTelemetryOptions): RadioTelemetry {
  const { onDrop, radio, self } = options;
  const source = new ReportSource({
    ...options,
    times: timesOf(options),
    wake: () => radio.wake(),
  });
  const obeying = new Obeying({ ...options, say: sayer(options) });
  radio.setReports(() => source.next());
  return {
    changed: () => source.changed(),
    note: (record) => source.note(record),
    setLink: (up) => source.setLink(up),
    heard() {},
    onAside(from, aside, boot) {
      if (aside.kind !== 'command' || aside.to !== self) return;
      if (!obeying.hear(from, boot, aside)) onDrop('command-unheeded', aside.verb.length);
    },
    async close() {
      source.setLink(false);
      radio.setReports(null);
    },
  };
}
