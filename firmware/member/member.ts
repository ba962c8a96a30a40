/**
 * Assembles one member. This is the only place that connects the machine's resources
 * (resources.ts), the radio, telemetry and commands to the driver loop.
 */

import type { EndReason } from '../../hardware/program/messages.ts';
import { type MemberIndex, memberCount, memberId, rollCallMs } from '../../src/protocol/index.ts';
import type { ChargingSettings } from '../../src/roles/charging/index.ts';
import {
  disabledText,
  type MemberStatus,
  type Role,
  type RoleInput,
} from '../../src/roles/index.ts';
import { Driver } from '../../src/runtime/driver.ts';
import { Health } from '../../src/runtime/health.ts';
import { createRole, type Incarnation } from '../../src/runtime/incarnation.ts';
import { stateFields } from '../../src/runtime/member-state.ts';
import type { Body } from '../../src/runtime/ports.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import type { ServiceFrame } from '../../src/wire/service-frames.ts';
import { type BrokerCredentials, memberCredentials } from '../mqtt/broker-access.ts';
import { clockTimer, type Timers } from '../platform/timer.ts';
import { loadRadio } from '../radio/open-radio.ts';
import type { RadioOpener } from '../radio/transport.ts';
import { robotCharging } from '../settings/defaults.ts';
import { sharedId } from '../settings/shared-id.ts';
import { type CommandedEnd, Commands } from '../telemetry/commands.ts';
import { loadIntegrations } from '../telemetry/integrations.ts';
import type { ListenAddress, Metrics, MetricsOptions } from '../telemetry/metrics.ts';
import type { Integration } from '../telemetry/open-telemetry.ts';
import { successorKeepsCharge } from '../update/flashed.ts';
import { withLevels } from '../update/live-settings.ts';
import { eventSink } from './member-events.ts';
import { MemberNumbering } from './member-numbering.ts';
import { MemberRadio } from './member-radio.ts';
import { MemberTelemetry } from './member-telemetry.ts';
import { assertionLogger } from './report-events.ts';
import {
  type MemberResources,
  openResources,
  type ResourceListener,
  type ResourceOptions,
} from './resources.ts';

interface MemberOptions extends ResourceOptions {
  /** Record frames in the trace, so that it can be replayed. */
  readonly traceFrames: boolean;
  /** The address of the Prometheus endpoint. Without it, there is none. */
  readonly metrics?: ListenAddress | null;
  /**
   * Prepares a move to another zone. Resolves to null if the member may exit for it, or to the
   * reason why not.
   */
  readonly prepareTravel?: (zone: string) => Promise<string | null>;
  /** Replaces the robot's role, for the bench. */
  readonly makeRole?: (incarnation: Incarnation) => Role;
  /** The radio's first link came up, or its last link went down. */
  onLink?(up: boolean, reason: string): void;
  onStopped(end: MemberEnd): void;
}

/**
 * Why a member stopped: gracefully, on a command, to restart because its boot has run out of
 * sequence numbers (`renew`), because another process uses its identity (`twin`), or because of a
 * bug (`failed`).
 */
export type MemberEnd =
  | CommandedEnd
  | { readonly how: 'in-order' | 'renew' }
  | { readonly how: 'twin'; readonly reason: string }
  | { readonly how: 'failed'; readonly error: Error };

export interface RunningMember {
  /**
   * Stops gracefully: a robot first leaves its pad. A second call stops without waiting for that.
   */
  stop(reason: string): void;
}

const END_REASONS: Partial<Record<MemberEnd['how'], EndReason>> = {
  'for-good': 'shut-down',
  twin: 'twin',
};
/** After this time a member starts without a link, because its body needs supervision. */
const LINK_TIMEOUT_MS = 1000;
/** After the last step, frames may still be in flight. Wait for the longer of these two times. */
const LINGER_MS = 150;
const LINGER_SLOTS = 4;
/** Added to the undocking time. A stopping robot that is not off the pad by then is stuck. */
const LEAVE_SLACK_MS = 5000;
/** The further time to pass the token on, disconnect from brokers and save. */
const END_MS = 10_000;

/**
 * Rejects if the member's resources cannot be opened, and with ConfigError if its key or broker
 * password cannot be read.
 */
export async function startMember(options: MemberOptions): Promise<RunningMember> {
  const { config, self, log } = options;
  const credentials = memberCredentials(config, sharedId(config, self));
  const [openRadio, integrations] = await Promise.all([
    loadRadio(config),
    loadIntegrations(config),
  ]);
  const resources = await openResources(options);
  try {
    const member = new MemberProcess({
      ...options,
      resources,
      credentials,
      openRadio,
      integrations,
    });
    const { swarm, zone, roster } = config;
    log.info(
      `starting ${resources.report().type === 'body' ? 'robot' : 'pad'} ${memberId(roster, self)} in swarm ${swarm}, zone ${zone} ` +
        `(${memberCount(roster)} members)`,
    );
    return member;
  } catch (error) {
    await resources.close();
    throw error;
  }
}

interface ProcessOptions extends MemberOptions {
  readonly resources: MemberResources;
  readonly credentials: BrokerCredentials;
  readonly openRadio: RadioOpener;
  readonly integrations: readonly Integration[];
}

class MemberProcess implements RunningMember, ResourceListener {
  private readonly options: ProcessOptions;
  private readonly resources: MemberResources;
  private readonly timers: Timers;
  private readonly role: Role;
  private readonly radio: MemberRadio;
  private readonly health: Health;
  private readonly numbering: MemberNumbering;
  private readonly driver: Driver;
  private readonly commands: Commands;
  private readonly telemetry: MemberTelemetry;
  private readonly takeEvent: ReturnType<typeof eventSink>;
  private metrics: Metrics | null = null;
  private readonly metricsOpen: Promise<void> | null;
  /** The longest time that the body needs to clear a pad. */
  private readonly undockMs: number;
  private begun = false;
  private readonly linkTimer: unknown;
  /** How a command asked the member to stop. */
  private commandedEnd: CommandedEnd | null = null;
  private stops = 0;
  private overdue: unknown;
  private closing = false;
  endReason: EndReason | undefined;

  constructor(options: ProcessOptions) {
    const { config, self, resources, makeRole = createRole } = options;
    const { roster } = config;
    const incarnation = incarnationOf(options);
    this.options = options;
    this.resources = resources;
    this.timers = resources.platform.timers;
    this.undockMs = incarnation.config.undockMs;

    this.role = makeRole(incarnation);
    this.radio = this.openRadio();
    this.health = new Health({ self, roster, onRoundTrip: (ms) => this.metrics?.roundTrip(ms) });
    this.numbering = new MemberNumbering(options, this.radio.keys.ring);
    this.driver = this.createDriver(incarnation);
    this.commands = this.createCommands();
    this.telemetry = this.openTelemetry();
    this.takeEvent = eventSink(options, this.telemetry);
    this.metricsOpen = options.metrics ? this.openMetrics(options.metrics) : null;

    resources.settings.onChange(() => this.onSettingsChange());
    resources.attach(this);
    this.linkTimer = this.timers.setTimeout(() => this.begin(), LINK_TIMEOUT_MS);
  }

  private openRadio(): MemberRadio {
    return new MemberRadio(this.options, {
      seal: (frame) => this.driver.sealServiceFrame(frame),
      onFrame: (frame) => this.onFrame(frame),
      onDrop: (reason, bytes) => this.driver.drop(reason, bytes),
      onLink: (up, reason) => this.onLink(up, reason),
      onChannel: (up) => this.telemetry.setLink(up),
      onLinksChanged: () => this.telemetry.changed(),
      onEvent: (event) => this.onEvent(event),
      onDuplicateIdentity: (reason) => void this.close({ how: 'twin', reason }),
    });
  }

  private createDriver(incarnation: Incarnation): Driver {
    const { config, self, log, resources, traceFrames } = this.options;
    const { service } = resources;
    const { clock, timers } = resources.platform;
    return new Driver(
      this.role,
      {
        clock,
        radio: this.radio.air.radio,
        body: resources.body,
        timer: service.watchTimer(clockTimer(clock, () => this.feed({ type: 'tick' }), timers)),
        store: this.numbering.watch(resources.store),
        link: this.radio.link,
      },
      {
        onEvent: (event) => this.onEvent(event),
        onReply: (ticket, error) => {
          if (error === null) this.telemetry.publishNow();
          this.commands.answered(ticket, error);
        },
        onFinished: (again) => this.onFinished(again),
        onServiceFrame: (from, frame, boot) => this.onServiceFrame(from, frame, boot),
        onHeard: (from) => {
          this.telemetry.heard(from);
          if (!this.radio.isLocal(from)) service.heard();
        },
        onDuplicateIdentity: (reason) => void this.close({ how: 'twin', reason }),
        onAssertionFailed: assertionLogger(log),
        onFailed: (error) => this.onFailed(error),
        onLearned: (learned) => resources.battery?.save(learned),
      },
      { self, roster: config.roster, traceFrames, life: incarnation, health: this.health },
    );
  }

  private createCommands(): Commands {
    const { config, self, prepareTravel } = this.options;
    const id = memberId(config.roster, self);
    return new Commands(config.roster, {
      feed: (input) => this.feed(input),
      prepareTravel: async (zone) => {
        // Each zone has its own stored state, in which the robot is not disabled.
        if (this.describe().disabled) return disabledText(id);
        return prepareTravel ? prepareTravel(zone) : `${id} cannot travel to other zones`;
      },
      end: (end) => this.endOnCommand(end),
    });
  }

  private openTelemetry(): MemberTelemetry {
    const { options, resources, radio } = this;
    const { platform, spot } = resources;
    return new MemberTelemetry({
      ...options,
      ...this.figures(),
      platform,
      timeline: radio.timeline,
      clock: { wallMs: platform.wallMs, monoMs: () => platform.clock.monoMs() },
      serial: radio.air.serial,
      commands: this.commands,
      ring: radio.keys.ring,
      settings: resources.settings,
      output: resources.output,
      ...(!options.config.anonymous && { numbering: this.numbering }),
      seal: (frame) => this.driver.sealServiceFrame(frame),
      describe: () => stateFields({ ...this.describe(), ...(spot.at && { at: spot.at }) }),
      onDrop: (reason, bytes) => this.driver.drop(reason, bytes),
    });
  }

  /** Imports the HTTP server only for members that serve metrics. The start does not wait for it. */
  private async openMetrics(at: ListenAddress): Promise<void> {
    const { config, self, log, version } = this.options;
    const { swarm, zone, roster } = config;
    const member = { swarm, zone, id: memberId(roster, self), version, ...this.figures() };
    const { openMetrics } = await import('../telemetry/metrics.ts');
    this.metrics = await openMetrics({ ...member, at, log, describe: () => this.describe() });
  }

  /** What both telemetry and metrics report. */
  private figures(): Pick<MetricsOptions, 'counts' | 'health' | 'links'> {
    const { watch, serial } = this.radio.air;
    return {
      counts: () => this.driver.counts,
      health: () => ({
        ...this.health.report(this.resources.platform.clock.nowMs()),
        queueLengths: Object.fromEntries(
          this.describe().pads.map(({ pad, queue }) => [pad, queue.length]),
        ),
        unsent: serial?.radio.unsent ?? 0,
      }),
      ...(watch && { links: () => watch.statuses() }),
    };
  }

  feed(input: RoleInput): void {
    this.driver.feed(input);
  }

  moved(): void {
    this.telemetry.changed();
  }

  describe(): MemberStatus {
    const status = this.role.describe(this.resources.platform.clock.nowMs());
    const alarms = [...(status.alarms ?? []), ...this.radio.alarms()];
    const [first] = alarms;
    return first ? { ...status, alarm: first.reason, alarmCode: first.code, alarms } : status;
  }

  stop(reason: string): void {
    this.begin();
    this.radio.air.watch?.stop();
    this.stops += 1;
    this.options.log.info(`stopping: ${reason}`);
    const leaveMs = this.undockMs + LEAVE_SLACK_MS;
    this.resources.service.stopping(leaveMs + this.lingerMs + END_MS);
    const { platform, body } = this.resources;
    const mustUndock = (body as Body).mustUndock || this.commandedEnd?.how === 'travel';
    const byGuard = this.commandedEnd ? undefined : successorKeepsCharge(platform.disk);
    const keepsCharge = !mustUndock && byGuard;
    const charge = keepsCharge !== undefined && { keepsCharge };
    // The monitor recognizes maintenance by this reason.
    const published = byGuard === undefined ? reason : 'update';
    this.feed({ type: 'stop', reason: published, now: this.stops > 1, ...charge });
    if (this.stops > 1) return;
    this.overdue = this.timers.setTimeout(() => {
      this.options.log.warn(stopOverdueText(leaveMs));
      this.feed({ type: 'stop', reason, now: true });
    }, leaveMs);
  }

  closeForProgram(): void {
    // A second `stop` would not wait for the body to leave.
    if (this.stops === 0 && !this.closing) this.stop('its program has closed it');
  }

  /** Starts the loop, once the radio's link is up or its timeout has passed. */
  private begin(): void {
    if (this.begun) return;
    this.begun = true;
    this.timers.clearTimeout(this.linkTimer);
    const { durable, service } = this.resources;
    const input = this.resources.report();
    const offPad = input.type === 'body' && input.report.place === 'away';
    const reason = durable.boot === 0 ? 'first start' : 'restart';
    this.feed({ type: 'start', offPad, reason, ...this.resources.startSchedule() });
    this.feed(this.resources.report());
    this.resources.noteRoleStarted();
    const { roster, timing } = this.options.config;
    service.watchPeers({
      timers: this.timers,
      rollCallMs: rollCallMs(roster, timing),
      call: () => this.feed({ type: 'call' }),
    });
    service.running();
  }

  private get lingerMs(): number {
    return Math.max(LINGER_MS, LINGER_SLOTS * this.options.config.timing.slotMs);
  }

  private onSettingsChange(): void {
    this.begin();
    this.feed({ type: 'charging', charging: chargingOf(this.options) });
  }

  private onEvent(event: TraceEvent): void {
    this.takeEvent(event, this.driver.bootNumber);
  }

  private onFrame(frame: Uint8Array): void {
    this.driver.hear(frame);
    if (this.begun) this.radio.versions.hear(frame);
    this.telemetry.changed();
  }

  private onLink(up: boolean, reason: string): void {
    this.options.onLink?.(up, reason);
    if (up) this.begin();
  }

  private onServiceFrame(from: MemberIndex, frame: ServiceFrame, boot: number): void {
    this.radio.onServiceFrame(frame);
    this.telemetry.onServiceFrame(from, frame, boot);
  }

  private endOnCommand(end: CommandedEnd): void {
    // A second `stop` would not wait for the body to leave.
    if (this.commandedEnd) return;
    this.commandedEnd = end;
    this.stop(end.how === 'travel' ? `travels to zone ${end.zone}` : 'the swarm is shut down');
  }

  private onFinished(again: boolean): void {
    this.timers.clearTimeout(this.overdue);
    if (this.commandedEnd?.how === 'for-good') this.feed({ type: 'rest' });
    const end = this.commandedEnd ?? { how: again ? 'renew' : 'in-order' };
    this.timers.setTimeout(() => void this.close(end), this.lingerMs);
  }

  private onFailed(error: Error): void {
    this.options.log.error(
      `stopping because of a bug in Roost; please report it: ${error.message}`,
    );
    void this.close({ how: 'failed', error });
  }

  private async close(end: MemberEnd): Promise<void> {
    if (this.closing) return;
    this.closing = true;
    this.endReason = END_REASONS[end.how];
    this.timers.clearTimeout(this.overdue);
    this.timers.clearTimeout(this.linkTimer);
    this.driver.close();
    await this.metricsOpen;
    // Close in parallel, because each may be slow.
    await this.radio.close(Promise.all([this.metrics?.close(), this.telemetry.close()]));
    await this.resources.close();
    this.options.onStopped(end);
  }
}

/** The complete initial state of this incarnation. */
function incarnationOf(options: ProcessOptions): Incarnation {
  const { config, self, version, resources } = options;
  const { roster, timing, queue } = config;
  const charging = chargingOf(options);
  const { durable, platform, body } = resources;
  const input = resources.report();
  const { undockMs = 0, staleMs } = body as Partial<Body>;
  const start = {
    roost: version,
    config: { roster, timing, self, maxOvertakes: queue.maxOvertakes, undockMs },
    durable,
    seed: platform.random.uint32(),
  };
  return input.type === 'body'
    ? {
        ...start,
        role: 'robot',
        charging: { ...charging, ...(staleMs && { staleMs }) },
        report: input.report,
        learned: resources.battery?.learned,
      }
    : {
        ...start,
        role: 'pad',
        report: input.report,
        standbyPower: charging.standbyPower,
        approachMs: charging.approachMs,
      };
}

function chargingOf({ config, self, resources }: ProcessOptions): ChargingSettings {
  return withLevels(
    robotCharging(config, memberId(config.roster, self)),
    resources.settings.current,
  );
}

export function stopOverdueText(leaveMs: number): string {
  const seconds = Math.ceil(leaveMs / 1000);
  return `the robot has not confirmed leaving the pad after ${seconds} s; stopping anyway`;
}
