/** Composes the state that a member publishes, and passes it and the member's events to its telemetry. */

import { isRobot, type MemberIndex, memberId } from '../../src/protocol/index.ts';
import { stateFields } from '../../src/runtime/member-state.ts';
import { PROGRAM_CODES, type ProgramError, type Software } from '../../src/runtime/software.ts';
import type { TraceRecord } from '../../src/runtime/trace.ts';
import type { KeyRing } from '../../src/wire/keyring.ts';
import type { ServiceFrame } from '../../src/wire/service-frames.ts';
import type { BrokerCredentials } from '../mqtt/broker-access.ts';
import { newProbeTopic } from '../mqtt/probe.ts';
import type { Log } from '../platform/log.ts';
import { startInterval, systemTimers } from '../platform/timer.ts';
import { sharedId } from '../settings/shared-id.ts';
import { connectsToTelemetry, type SwarmConfig } from '../settings/swarm-config.ts';
import { Admissions } from '../telemetry/admissions.ts';
import { describeCommand } from '../telemetry/command.ts';
import type { TelemetryExtension } from '../telemetry/extension.ts';
import type { MetricsOptions } from '../telemetry/metrics.ts';
import { NumberingPublisher, type NumberingSource } from '../telemetry/numbering-report.ts';
import {
  type ExtendedTelemetry,
  type Integration,
  type LocalMember,
  openTelemetry,
  PublishedNames,
} from '../telemetry/open-telemetry.ts';
import type { OutputBuffer } from '../telemetry/output/buffer.ts';
import { outputResponder } from '../telemetry/output/messages.ts';
import type { TelemetryPlatform } from '../telemetry/telemetry.ts';
import type { TopicOwner } from '../telemetry/topics.ts';
import { updateListener } from '../update/listener.ts';
import { readDeployment } from './deployment.ts';
import type { Settings } from './member-settings.ts';

interface MemberTelemetryOptions extends LocalMember, Pick<MetricsOptions, 'health' | 'links'> {
  readonly config: SwarmConfig;
  readonly integrations: readonly Integration[];
  /** The version of Roost. */
  readonly version: string;
  /** The member's login at the broker. */
  readonly credentials: BrokerCredentials;
  readonly log: Log;
  /** Defaults to the system's. */
  readonly platform?: TelemetryPlatform;
  /** The keys that the member accepts now. */
  readonly ring: () => KeyRing;
  readonly settings: Settings;
  /** The members of this process, if there are several. The first receives the updates. */
  readonly group?: { readonly ids: readonly string[] } | undefined;
  readonly output?: OutputBuffer | null;
  /** Absent for identical robots, whose numbers never change. */
  readonly numbering?: NumberingSource;
}

/** Changes within this time are published together. */
const STATE_DELAY_MS = 50;
/** Overheard facts expire with time, also while no frame arrives. */
const RECHECK_MS = 5000;
const MAX_ERROR_CHARACTERS = 300;

export class MemberTelemetry {
  private readonly options: MemberTelemetryOptions;
  private readonly telemetry: ExtendedTelemetry | null;
  private readonly extensions: readonly TelemetryExtension[];
  private readonly stopRecheck: () => void;
  private readonly admissions = new Admissions();
  private isPlanned = false;
  private software: Software;
  private programError: ProgramError | null = null;

  constructor(options: MemberTelemetryOptions) {
    const { settings } = options;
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
    this.telemetry = openLocalTelemetry(options, names);
    this.extensions = this.telemetry?.extensions ?? [];
    const { timers = systemTimers } = options.platform ?? {};
    this.stopRecheck = this.telemetry?.hasConnection
      ? startInterval(timers, () => this.recheck(), RECHECK_MS)
      : () => {};
  }

  private recheck(): void {
    if (this.software.trial) this.software = softwareOf(this.options);
    this.changed();
  }

  /** Call when the state may have changed. */
  changed(): void {
    for (const each of this.extensions) each.onChange?.();
    if (!this.telemetry?.hasConnection || this.isPlanned) return;
    this.isPlanned = true;
    const { timeline } = this.options;
    timeline.at(timeline.nowMs + STATE_DELAY_MS, () => {
      this.isPlanned = false;
      this.setState(false);
    });
  }

  /** Call before a reply, so that the sender's next command starts from the result. */
  publishNow(): void {
    if (this.telemetry?.hasConnection) this.setState(true);
  }

  private setState(isAwaited: boolean): void {
    const { config, self, describe, counts, links, clock } = this.options;
    this.telemetry?.state(
      stateFields({
        v: 1,
        id: memberId(config.roster, self),
        zone: config.zone,
        ...describe(),
        ...this.admissions.fields(clock),
        software: this.software,
        ...(this.programError && { programError: this.programError }),
        frames: counts(),
        ...(links && { links: links() }),
      }),
      isAwaited,
    );
  }

  /** Publishes an event. */
  note(record: TraceRecord): void {
    this.admissions.note(record);
    if (record.event === 'alarm' && PROGRAM_CODES.has(record.code)) {
      const text = String(record.reason).slice(0, MAX_ERROR_CHARACTERS);
      this.programError = { text, atMs: Math.round(this.options.clock.wallMs()) };
    }
    this.telemetry?.event(record);
    for (const each of this.extensions) each.onEvent?.(record);
    this.changed();
  }

  /** The radio's link came up or went down. */
  setLink(up: boolean): void {
    for (const each of this.extensions) each.onRadioLink?.(up);
  }

  /** A frame from this member was received, so the member is alive. */
  heard(from: MemberIndex): void {
    for (const each of this.extensions) each.onHeard?.(from);
  }

  onServiceFrame(from: MemberIndex, serviceFrame: ServiceFrame, boot: number): void {
    for (const each of this.extensions) each.onServiceFrame?.(from, serviceFrame, boot);
  }

  async close(): Promise<void> {
    this.stopRecheck();
    await this.telemetry?.close();
  }
}

function softwareOf({ config, self, version, settings }: MemberTelemetryOptions): Software {
  return {
    version,
    ...readDeployment(config.file, config.boards.get(memberId(config.roster, self))),
    ...(settings.shared && { settings: settings.shared }),
  };
}

function openLocalTelemetry(
  options: MemberTelemetryOptions,
  names: PublishedNames,
): ExtendedTelemetry | null {
  const { config, self, version, credentials, integrations, platform, ring } = options;
  const { log, clock, health, commands, timeline } = options;
  if (config.telemetry === null) return null;
  const { roster, swarm } = config;
  const kind = isRobot(roster, self) ? 'robots' : 'pads';
  const owner: TopicOwner = { swarm, kind, id: memberId(roster, self) };
  return openTelemetry(config, {
    ...owner,
    url: config.telemetry.urls,
    credentials,
    ...(connectsToTelemetry(config, owner.id) && {
      probeTopic: newProbeTopic(swarm, sharedId(config, self)),
      extensions: builtInExtensions(options, owner),
    }),
    integrations,
    local: options,
    version,
    platform,
    names,
    ring,
    nowMs: () => timeline.nowMs,
    timeZone: () => options.settings.current.timeZone,
    log,
    moment: () => stateFields({ t: clock.wallMs(), mono: clock.monoMs(), health: health() }),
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

/** These need the member's own connection, so a gateway does not offer them for others. */
function builtInExtensions(
  options: MemberTelemetryOptions,
  owner: TopicOwner,
): TelemetryExtension[] {
  const { config, version, settings, log, clock, timeline, ring, output, numbering } = options;
  const { state, zone } = config;
  const update = (options.group?.ids[0] ?? owner.id) === owner.id ? config.update : null;
  const board = config.boards.get(owner.id);
  const wallMs = (): number => clock.wallMs();
  return [
    update && updateListener({ ...owner, ...update, version, state, board, settings, log, wallMs }),
    output && outputResponder(owner, output, { ring, nowMs: () => timeline.nowMs }),
    numbering && new NumberingPublisher({ ...owner, zone }, numbering),
  ].flatMap((extension) => extension ?? []);
}
