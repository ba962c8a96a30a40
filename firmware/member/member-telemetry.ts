/**
 * Selects how a member publishes telemetry and receives commands: over its own broker connection,
 * over the radio through a gateway, as the gateway for others, or not at all.
 */

import { isRobot, type MemberIndex, memberId, memberIds } from '../../src/protocol/index.ts';
import type { Timeline } from '../../src/radio/timeline.ts';
import type { FrameCounts } from '../../src/runtime/frame-counts.ts';
import { PROGRAM_CODES, type ProgramError, type Software } from '../../src/runtime/software.ts';
import type { TraceRecord } from '../../src/runtime/trace.ts';
import type { KeyRing } from '../../src/wire/keyring.ts';
import type { ServiceFrame } from '../../src/wire/service-frames.ts';
import { sharedId } from '../config/shared-id.ts';
import type { SwarmConfig } from '../config/swarm-config.ts';
import type { BrokerCredentials } from '../mqtt/broker-access.ts';
import { newProbeTopic } from '../mqtt/probe.ts';
import type { Log } from '../platform/log.ts';
import { startInterval, systemTimers } from '../platform/timer.ts';
import type { LinkStatus } from '../radio/link-status.ts';
import type { SharedChannel } from '../radio/transport.ts';
import { describeCommand } from '../telemetry/command.ts';
import type { Commands } from '../telemetry/commands.ts';
import { readDeployment } from '../telemetry/deployment.ts';
import { type RadioTelemetry, startRadioTelemetry } from '../telemetry/gateway/radio-telemetry.ts';
import type { MemberHealth } from '../telemetry/health.ts';
import type { NumberingSource } from '../telemetry/numbering-report.ts';
import { openTelemetry } from '../telemetry/open-telemetry.ts';
import type { OutputBuffer } from '../telemetry/output/buffer.ts';
import { outputResponder } from '../telemetry/output/messages.ts';
import { PublishedNames } from '../telemetry/published-names.ts';
import type { Telemetry, TelemetryPlatform } from '../telemetry/telemetry.ts';
import { updateListener } from '../update/listener.ts';
import type { MemberSettings } from './member-settings.ts';

interface MemberTelemetryOptions {
  readonly config: SwarmConfig;
  readonly self: MemberIndex;
  /** The version of Roost. */
  readonly version: string;
  /** The member's login at the broker. */
  readonly credentials: BrokerCredentials;
  readonly log: Log;
  readonly timeline: Timeline;
  /** Defaults to the system's. */
  readonly platform?: TelemetryPlatform;
  readonly clock: { wallMs(): number; monoMs(): number };
  /** Null unless the radio is serial. */
  readonly serial: SharedChannel | null;
  readonly commands: Commands;
  /** The keys that the member accepts now. */
  readonly ring: () => KeyRing;
  readonly settings: MemberSettings;
  readonly output?: OutputBuffer | null;
  /** Absent for identical robots, whose numbers never change. */
  readonly numbering?: NumberingSource;
  /** Encodes a service frame. Returns null while the member may not send. */
  readonly seal: (serviceFrame: ServiceFrame) => Uint8Array | null;
  /** Returns the current state (`Role.describe`). */
  readonly describe: () => Readonly<Record<string, unknown>>;
  readonly isProgramStarting?: () => boolean;
  readonly counts: () => FrameCounts;
  /** Returns the current communication health. */
  readonly health: () => MemberHealth;
  /** Returns the status of each link. Absent if there is only one. */
  readonly links?: (() => readonly LinkStatus[]) | undefined;
  readonly onDrop: (reason: string, bytes: number) => void;
}

/** Changes within this time are published together. */
const STATE_DELAY_MS = 50;
/** Overheard facts expire with time, also while no frame arrives. */
const RECHECK_MS = 5000;
const MAX_ERROR_CHARACTERS = 300;

export class MemberTelemetry {
  private readonly options: MemberTelemetryOptions;
  private readonly own: Telemetry | null;
  private readonly overRadio: RadioTelemetry | null;
  private readonly stopRecheck: () => void;
  private isPlanned = false;
  private software: Software;
  private programError: ProgramError | null = null;

  constructor(options: MemberTelemetryOptions) {
    const { config, self, serial, settings } = options;
    const { roster } = config;
    const gateway = config.telemetry?.gateway ?? null;
    this.options = options;
    const names = new PublishedNames(settings.current.names);
    this.software = softwareOf(options);
    settings.onChange(() => {
      names.set(settings.current.names);
      const { program } = this.software;
      this.software = softwareOf(options);
      if (this.software.program !== program) this.programError = null;
      this.changed();
    });
    const isGateway = gateway === memberId(roster, self);
    this.own = gateway === null || isGateway ? ownTelemetry(options, names) : null;
    this.overRadio =
      serial && gateway !== null ? radioTelemetry(options, serial, gateway, names) : null;
    const { timers = systemTimers } = options.platform ?? {};
    this.stopRecheck = this.own
      ? startInterval(timers, () => this.recheck(), RECHECK_MS)
      : () => {};
  }

  private recheck(): void {
    if (this.software.trial) this.software = softwareOf(this.options);
    this.changed();
  }

  /** Call when the state may have changed. */
  changed(): void {
    this.overRadio?.changed();
    if (!this.own || this.isPlanned) return;
    this.isPlanned = true;
    const { timeline } = this.options;
    timeline.at(timeline.nowMs + STATE_DELAY_MS, () => {
      this.isPlanned = false;
      const { config, self, describe, counts, links } = this.options;
      this.own?.state({
        v: 1,
        id: memberId(config.roster, self),
        zone: config.zone,
        ...describe(),
        software: this.software,
        ...(this.programError && { programError: this.programError }),
        frames: counts(),
        ...(links && { links: links() }),
      });
    });
  }

  /** Publishes an event. */
  note(record: TraceRecord): void {
    if (
      record.event === 'alarm' &&
      PROGRAM_CODES.has(record.code) &&
      !this.options.isProgramStarting?.()
    ) {
      const text = String(record.reason).slice(0, MAX_ERROR_CHARACTERS);
      this.programError = { text, atMs: Math.round(this.options.clock.wallMs()) };
    }
    this.own?.event(record);
    this.overRadio?.note(record);
    this.changed();
  }

  /** The radio's link came up or went down. */
  setLink(up: boolean): void {
    this.overRadio?.setLink(up);
  }

  /** A frame from this member was received, so the member is alive. */
  heard(from: MemberIndex): void {
    this.overRadio?.heard(from);
  }

  onServiceFrame(from: MemberIndex, serviceFrame: ServiceFrame, boot: number): void {
    this.overRadio?.onServiceFrame(from, serviceFrame, boot);
  }

  async close(): Promise<void> {
    this.stopRecheck();
    await Promise.all([this.own?.close(), this.overRadio?.close()]);
  }
}

function softwareOf({ config, self, version, settings }: MemberTelemetryOptions): Software {
  return {
    version,
    ...readDeployment(config.file, config.boards.get(memberId(config.roster, self))),
    ...(settings.shared && { settings: settings.shared }),
  };
}

function ownTelemetry(
  {
    config,
    self,
    version,
    credentials,
    log,
    clock,
    health,
    commands,
    numbering,
    platform,
    settings,
    ring,
    output,
    timeline,
  }: MemberTelemetryOptions,
  names: PublishedNames,
): Telemetry | null {
  if (config.telemetry === null) return null;
  const { roster, swarm, state, update } = config;
  const kind = isRobot(roster, self) ? 'robots' : 'pads';
  const owner = { swarm, kind, id: memberId(roster, self) } as const;
  const board = config.boards.get(owner.id);
  const nowMs = (): number => timeline.nowMs;
  const listening = {
    ...owner,
    version,
    state,
    board,
    settings,
    log,
    wallMs: () => clock.wallMs(),
  };
  return openTelemetry(config, {
    url: config.telemetry.urls,
    credentials,
    probeTopic: newProbeTopic(swarm, sharedId(config, self)),
    version,
    platform,
    names,
    ring,
    nowMs,
    ...owner,
    numbering,
    output: output ? outputResponder(owner, output, { ring, nowMs }) : undefined,
    updates: update === null ? undefined : updateListener({ ...listening, ...update }),
    log,
    moment: () => ({ t: clock.wallMs(), mono: clock.monoMs(), health: health() }),
    onCommand(command) {
      return new Promise((resolve) => {
        commands.run(command, (error) => {
          log.warn(describeCommand(command, error));
          resolve(error === null ? { status: 'ok' } : { status: 'error', error });
        });
      });
    },
  });
}

function radioTelemetry(
  options: MemberTelemetryOptions,
  serial: SharedChannel,
  gateway: string,
  names: PublishedNames,
): RadioTelemetry {
  const { config, commands, credentials, version, platform, ring, timeline } = options;
  const nowMs = () => timeline.nowMs;
  const { roster } = config;
  return startRadioTelemetry({
    ...options,
    roster,
    url: config.telemetry!.urls,
    swarm: config.swarm,
    zone: config.zone,
    gateway: memberIds(roster).indexOf(gateway),
    profile: serial.profile,
    hasRepeater: config.relays.length > 0,
    radio: serial.radio,
    open: (telemetry) =>
      openTelemetry(config, { ...telemetry, credentials, version, platform, names, ring, nowMs }),
    obey: (order, done) => commands.run(order, done),
  });
}
