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
import type { ServiceFrame } from '../../../src/wire/service-frames.ts';
import type { Order } from '../commands.ts';
import { Gateway, type GatewayDrop, type GatewayOptions } from './gateway.ts';
import { CommandReceiver } from './reports/command-receiver.ts';
import { ReportSource } from './reports/report-source.ts';
import { reportTimes } from './reports/times.ts';

interface RadioTelemetryOptions
  extends Pick<GatewayOptions, 'url' | 'swarm' | 'clock' | 'log' | 'open'> {
  readonly zone: string;
  readonly roster: Roster;
  readonly self: MemberIndex;
  /** The gateway, which may be this member. */
  readonly gateway: MemberIndex;
  readonly profile: SharedProfile;
  /** A repeater retransmits each frame. */
  readonly hasRepeater: boolean;
  readonly timeline: Timeline;
  readonly radio: Pick<Radio, 'send'> & {
    setReports(next: (() => Uint8Array | null) | null): void;
    wake(): void;
  };
  /** Encodes a service frame. Returns null while the member may not send. */
  readonly seal: (serviceFrame: ServiceFrame) => Uint8Array | null;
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
  onServiceFrame(from: MemberIndex, serviceFrame: ServiceFrame, boot: number): void;
  close(): Promise<void>;
}

export function startRadioTelemetry(options: RadioTelemetryOptions): RadioTelemetry {
  return options.self === options.gateway ? startGateway(options) : startReporter(options);
}

/** Sends a service frame once, ahead of all reports, because an operator is waiting for it. */
function serviceFrameSender({
  radio,
  seal,
}: RadioTelemetryOptions): (serviceFrame: ServiceFrame) => void {
  return (serviceFrame) => {
    const frame = seal(serviceFrame);
    if (frame) radio.send(frame);
  };
}

function timesOf({ profile, roster, hasRepeater }: RadioTelemetryOptions) {
  return reportTimes(profile, memberCount(roster), hasRepeater);
}

/** The gateway's own state and events go directly to the broker, not through this object. */
function startGateway(options: RadioTelemetryOptions): RadioTelemetry {
  const gateway = new Gateway({
    ...options,
    times: timesOf(options),
    say: serviceFrameSender(options),
  });
  return {
    changed() {},
    note() {},
    setLink() {},
    heard: (from) => gateway.heard(from),
    onServiceFrame: (from, serviceFrame, boot) => gateway.onServiceFrame(from, serviceFrame, boot),
    close: () => gateway.close(),
  };
}

function startReporter(options: RadioTelemetryOptions): RadioTelemetry {
  const { onDrop, radio, self } = options;
  const source = new ReportSource({
    ...options,
    times: timesOf(options),
    wake: () => radio.wake(),
  });
  const receiver = new CommandReceiver({ ...options, say: serviceFrameSender(options) });
  radio.setReports(() => source.next());
  return {
    changed: () => source.changed(),
    note: (record) => source.note(record),
    setLink: (up) => source.setLink(up),
    heard() {},
    onServiceFrame(from, serviceFrame, boot) {
      if (serviceFrame.kind !== 'command' || serviceFrame.to !== self) return;
      if (!receiver.hear(from, boot, serviceFrame))
        onDrop('command-unheeded', serviceFrame.verb.length);
    },
    async close() {
      source.setLink(false);
      radio.setReports(null);
    },
  };
}
