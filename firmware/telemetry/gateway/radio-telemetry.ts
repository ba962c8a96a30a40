/**
 * Assembles a member's telemetry over a serial radio. The member is either the gateway, or it
 * reports to the gateway.
 */

import { type MemberIndex, memberCount, type Roster } from '../../../src/protocol/index.ts';
import type { SharedProfile } from '../../../src/radio/profile.ts';
import type { ReportPoll } from '../../../src/radio/transmit.ts';
import type { Radio } from '../../../src/runtime/ports.ts';
import type { BareCommand } from '../commands.ts';
import type { TelemetryExtension } from '../extension.ts';
import type { LocalMember } from '../open-telemetry.ts';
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
    setReports(next: ReportPoll | null): void;
    wake(): void;
  };
  /** Executes a command. `done` is called once, with null or an error message. */
  readonly obey: (order: BareCommand, done: (error: string | null) => void) => void;
}

type Paced = RadioTelemetryOptions & Pick<GatewayOptions, 'times' | 'wake'>;

export interface RadioTelemetry extends TelemetryExtension {
  /** Only the gateway has this. */
  readonly ask?: Gateway['ask'];
}

export function startRadioTelemetry(options: RadioTelemetryOptions): RadioTelemetry {
  const { self, gateway, profile, roster, hasRepeater, radio } = options;
  const times = reportTimes(profile, memberCount(roster), hasRepeater);
  const paced = { ...options, times, wake: () => radio.wake() };
  return self === gateway ? startGateway(paced) : startReporter(paced);
}

/** The gateway's own state and events go directly to the broker, not through this object. */
function startGateway(options: Paced): RadioTelemetry {
  const { radio, seal } = options;
  const gateway = new Gateway(options);
  radio.setReports((priority) => {
    const command = priority === 'command' ? gateway.nextCommand() : null;
    return command && seal(command);
  });
  return {
    ask: (to, order, done) => gateway.ask(to, order, done),
    onHeard: (from) => gateway.heard(from),
    onServiceFrame: (from, serviceFrame, boot) => gateway.onServiceFrame(from, serviceFrame, boot),
    close() {
      radio.setReports(null);
      return gateway.close();
    },
  };
}

function startReporter(options: Paced): TelemetryExtension {
  const { onDrop, radio, seal, self } = options;
  const source = new ReportSource(options);
  const receiver = new CommandReceiver({
    ...options,
    // The gateway leaves room for the reply, so it goes ahead of all reports.
    say(reply) {
      const frame = seal(reply);
      if (frame) radio.send(frame);
    },
  });
  radio.setReports((priority) => source.next(priority));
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
