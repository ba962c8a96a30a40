/**
 * Assembles a member's telemetry over a serial radio. The member is either the gateway, or it
 * reports to the gateway.
 */

import {
  type MemberIndex,
  memberCount,
  memberIds,
  type Roster,
} from '../../../src/protocol/index.ts';
import type { SharedProfile } from '../../../src/radio/profile.ts';
import type { Radio } from '../../../src/runtime/ports.ts';
import type { ServiceFrame } from '../../../src/wire/service-frames.ts';
import type { BareCommand } from '../commands.ts';
import type { TelemetryExtension } from '../extension.ts';
import { type ExtensionContext, type LocalMember, openTelemetry } from '../open-telemetry.ts';
import { Gateway, type GatewayOptions } from './gateway.ts';
import { CommandReceiver } from './reports/command-receiver.ts';
import { ReportSource } from './reports/report-source.ts';
import { reportTimes } from './reports/times.ts';

interface RadioTelemetryOptions
  extends Pick<GatewayOptions, 'url' | 'swarm' | 'log' | 'open'>,
    Omit<LocalMember, 'serial' | 'commands'> {
  readonly zone: string;
  readonly roster: Roster;
  /** The version of Roost, if known. */
  readonly version?: string | undefined;
  /** The gateway, which may be this member. */
  readonly gateway: MemberIndex;
  readonly profile: SharedProfile;
  /** A repeater retransmits each frame. */
  readonly hasRepeater: boolean;
  readonly radio: Pick<Radio, 'send'> & {
    setReports(next: (() => Uint8Array | null) | null): void;
    wake(): void;
  };
  /** Executes a command. `done` is called once, with null or an error message. */
  readonly obey: (order: BareCommand, done: (error: string | null) => void) => void;
}

export function createExtension(context: ExtensionContext): TelemetryExtension | null {
  const { config, local, url, swarm, log } = context;
  const { roster, zone, relays, telemetry } = config;
  if (!local?.serial || !telemetry?.gateway) return null;
  // Proxied members get the same integrations, under the gateway's login and keys.
  const { integrations, credentials, version, platform, names, ring, nowMs } = context;
  const inherited = { integrations, credentials, version, platform, names, ring, nowMs };
  return startRadioTelemetry({
    ...local,
    ...local.serial,
    url,
    swarm,
    zone,
    roster,
    version,
    log,
    gateway: memberIds(roster).indexOf(telemetry.gateway),
    hasRepeater: relays.length > 0,
    open: (proxied) => openTelemetry(config, { ...proxied, ...inherited }),
    obey: (order, done) => local.commands.run(order, done),
  });
}

export function startRadioTelemetry(options: RadioTelemetryOptions): TelemetryExtension {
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
function startGateway(options: RadioTelemetryOptions): TelemetryExtension {
  const gateway = new Gateway({
    ...options,
    times: timesOf(options),
    say: serviceFrameSender(options),
  });
  return {
    onHeard: (from) => gateway.heard(from),
    onServiceFrame: (from, serviceFrame, boot) => gateway.onServiceFrame(from, serviceFrame, boot),
    close: () => gateway.close(),
  };
}

function startReporter(options: RadioTelemetryOptions): TelemetryExtension {
  const { onDrop, radio, self } = options;
  const source = new ReportSource({
    ...options,
    times: timesOf(options),
    wake: () => radio.wake(),
  });
  const receiver = new CommandReceiver({ ...options, say: serviceFrameSender(options) });
  radio.setReports(() => source.next());
  return {
    onChange: () => source.changed(),
    onEvent: (record) => source.note(record),
    onRadioLink: (up) => source.setLink(up),
    onServiceFrame(from, serviceFrame, boot) {
      if (serviceFrame.kind !== 'command' || serviceFrame.to !== self) return;
      if (!receiver.hear(from, boot, serviceFrame))
        onDrop('command-unheeded', serviceFrame.verb.length);
    },
    close() {
      source.setLink(false);
      radio.setReports(null);
    },
  };
}
