/**
 * Assembles one member. This is the only place that connects the machine's resources
 * (resources.ts), the radio, keys, telemetry and commands to the driver loop.
 */

import type { Alarm } from '../../src/protocol/index.ts';
import { type MemberIndex, memberCount, memberId } from '../../src/protocol/index.ts';
import type { MemberStatus, Role, RoleInput } from '../../src/roles/index.ts';
import { withCode } from '../../src/roles/index.ts';
import { Driver } from '../../src/runtime/driver.ts';
import { Health } from '../../src/runtime/health.ts';
import { createRole, type Incarnation } from '../../src/runtime/incarnation.ts';
import type { Body } from '../../src/runtime/ports.ts';
import { isRecord, type TraceEvent, traceRecord } from '../../src/runtime/trace.ts';
import { FrameCodec, type FrameHeader } from '../../src/wire/frame.ts';
import { Link } from '../../src/wire/link.ts';
import { Repeater } from '../../src/wire/repeater.ts';
import { ADMINISTRATOR, isServiceFrame, type ServiceFrame } from '../../src/wire/service-frames.ts';
import { robotCharging } from '../config/defaults.ts';
import { memoryFolder, sharedId } from '../config/shared-id.ts';
import { type BrokerCredentials, memberCredentials } from '../mqtt/broker-access.ts';
import { nodeCrypto, nodeKeyWrap } from '../platform/crypto.ts';
import { realTimeline } from '../platform/timeline.ts';
import { clockTimer, type Timers } from '../platform/timer.ts';
import type { LinkStatus } from '../radio/link-status.ts';
import { loadRadio } from '../radio/open-radio.ts';
import type { OpenedRadio, RadioOpener } from '../radio/transport.ts';
import { type CommandedEnd, Commands } from '../telemetry/commands.ts';
import { type MemberHealth, memberHealth } from '../telemetry/health.ts';
import type { ListenAddress, Metrics, MetricsOptions } from '../telemetry/metrics.ts';
import { successorKeepsCharge } from '../update/flashed.ts';
import { withLevels } from '../update/live-settings.ts';
import { AlarmLimit } from './alarm-limit.ts';
import { type MemberKeys, openMemberKeys } from './member-keys.ts';
import { MemberNumbering } from './member-numbering.ts';
import { MemberTelemetry } from './member-telemetry.ts';
import { assertionLogger, assumedSourceText, EventLog } from './report-events.ts';
import {
  type MemberResources,
  openResources,
  type ResourceListener,
  type ResourceOptions,
} from './resources.ts';
import { type MemberSlots, openMemberSlots } from './slots/member-slots.ts';
import { loadStartKeys } from './start-keys.ts';
import { missingLockHint } from './unknown-numbers.ts';
import { WireVersions } from './wire-versions.ts';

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

/** Any holder of the swarm key may repeat the administrator's broadcasts. */
const ADMINISTRATORS_HEADER = { source: ADMINISTRATOR, boot: 0, sequence: 0 };
/** After this time a member starts without a link, because its body needs supervision. */
const LINK_TIMEOUT_MS = 1000;
/** After the last step, frames may still be in flight. Wait for the longer of these two times. */
const LINGER_MS = 150;
const LINGER_SLOTS = 4;
/** Added to the undocking time. A stopping robot that is not off the pad by then is stuck. */
const LEAVE_SLACK_MS = 5000;
/** The further time to pass the token on, disconnect from brokers and save. */
const END_MS = 10_000;
/** The administrator asks a member at most once every eight slots (tools/keys/roll-over.ts). */
const KEY_ANSWER_SLOTS = 4;

/**
 * Rejects if the member's resources cannot be opened, and with ConfigError if its key or broker
 * password cannot be read.
 */
export async function startMember(options: MemberOptions): Promise<RunningMember> {
  const { config, self, log } = options;
  const credentials = memberCredentials(config, sharedId(config, self));
  const openRadio = await loadRadio(config);
  const resources = await openResources(options);
  try {
    const member = new MemberProcess(options, resources, credentials, openRadio);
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

class MemberProcess implements RunningMember, ResourceListener {
  private readonly options: MemberOptions;
  private readonly resources: MemberResources;
  private readonly timers: Timers;
  private readonly eventLog: EventLog;
  private readonly role: Role;
  private readonly driver: Driver;
  private readonly health: Health;
  private readonly codec: FrameCodec;
  private readonly link: Link;
  private readonly versions: WireVersions;
  private readonly timeline: ReturnType<typeof realTimeline>;
  private readonly air: OpenedRadio;
  private readonly keys: MemberKeys;
  private readonly numbering: MemberNumbering;
  private readonly slots: MemberSlots | null;
  private readonly commands: Commands;
  private readonly telemetry: MemberTelemetry;
  private metrics: Metrics | null = null;
  private readonly metricsOpen: Promise<void> | null;
  /** The longest time that the body needs to clear a pad. */
  private readonly undockMs: number;
  private readonly alarmLimit = new AlarmLimit();
  /** The number of events traced so far. */
  private events = 0;
  private begun = false;
  private readonly linkTimer: unknown;
  /** How a command asked the member to stop. */
  private commandedEnd: CommandedEnd | null = null;
  private stops = 0;
  private overdue: unknown;
  private closing = false;

  constructor(
    options: MemberOptions,
    resources: MemberResources,
    credentials: BrokerCredentials,
    openRadio: RadioOpener,
  ) {
    const { config, self, log, version } = options;
    const { roster, timing, swarm, zone } = config;
    const { platform, service } = resources;
    const { clock, timers, random, disk } = platform;
    const id = memberId(roster, self);
    const folder = memoryFolder(config, self);
    const { ring, kek, warning } = loadStartKeys(
      { ...config, state: folder },
      sharedId(config, self),
      process.env,
      disk,
    );
    if (warning) log.error(warning);

    this.options = options;
    this.resources = resources;
    this.timers = timers;
    this.eventLog = new EventLog(log, roster);
    const incarnation = incarnationOf(options, resources);
    this.undockMs = incarnation.config.undockMs;
    this.role = (options.makeRole ?? createRole)(incarnation);
    const kekOf = (member: MemberIndex) => (member === self ? kek : null);
    this.codec = new FrameCodec({ crypto: nodeCrypto, ring, kekOf, swarm, zone, roster });
    this.versions = new WireVersions({
      namespace: ring.namespace,
      clock,
      onAlarm: (reason, wire) =>
        this.onEvent({ event: 'alarm', code: 'wire-version-mismatch', reason, wire }),
    });
    const repeater = config.relays.includes(id)
      ? new Repeater({ codec: this.codec, self, clock, unreadEveryMs: timing.slotMs })
      : null;
    this.timeline = realTimeline(clock, timers);
    this.air = openRadio({
      config,
      id: sharedId(config, self),
      credentials,
      platform,
      timeline: this.timeline,
      onNotice: (text) => log.warn(`radio: ${text}`),
      onUnsent: (reason, bytes) => this.driver.drop(`unsent-${reason}`, bytes),
      repeats: repeater ? (frame) => repeater.repeats(frame) : undefined,
      frames: {
        open: (bytes) => this.codec.open(bytes),
        newest: (peer) => this.link.newest(peer),
        seal: (frame) => this.driver.sealServiceFrame(frame),
      },
      redundancy: {
        memory: resources.links,
        authenticate: (frame) => this.peerHeaderOf(frame),
        onConnection: (name, up, isShared) => this.onLinkConnection(name, up, isShared),
        onChange: (link) => this.onRedundancyChange(link),
      },
      listener: {
        onFrame: (frame) => this.onFrame(frame),
        onDrop: (reason, bytes) => this.driver.drop(reason, bytes),
        onLink: (up, reason) => this.onLink(up, reason),
      },
    });
    const makeTimer = (ring: () => void) => clockTimer(clock, ring, timers);
    this.keys = openMemberKeys({
      self,
      id,
      swarm,
      zone,
      folder,
      ring,
      kek,
      wrap: nodeKeyWrap,
      codec: this.codec,
      clock,
      makeTimer,
      answerEveryMs: KEY_ANSWER_SLOTS * timing.slotMs,
      log,
      files: disk,
      answer: (keyed) => this.send(this.driver.sealServiceFrame(keyed)),
      roll: (keyId) => this.send(this.codec.seal(ADMINISTRATORS_HEADER, { kind: 'roll', keyId })),
    });
    this.slots = openMemberSlots({
      config,
      self,
      log,
      clock,
      random,
      codec: this.codec,
      makeTimer,
      files: disk,
      timers,
      send: (frame) => this.send(frame),
      onDuplicateIdentity: (reason) => void this.close({ how: 'twin', reason }),
    });
    this.health = new Health({
      self,
      roster,
      onRoundTrip: (ms) => this.metrics?.roundTrip(ms),
    });
    this.numbering = new MemberNumbering({
      config,
      id,
      durable: resources.durable,
      ring: this.keys.ring,
      isDeployed: resources.settings.configuration !== null,
    });
    this.link = new Link(this.codec, self, this.keys.watch);
    this.driver = new Driver(
      this.role,
      {
        clock,
        radio: this.air.radio,
        body: resources.body,
        timer: service.watchTimer(makeTimer(() => this.feed({ type: 'tick' }))),
        store: this.numbering.watch(resources.store),
        link: this.link,
      },
      {
        onEvent: (event) => this.onEvent(event),
        onReply: (ticket, error) => this.commands.answered(ticket, error),
        onFinished: (again) => this.onFinished(again),
        onServiceFrame: (from, frame, boot) => this.onServiceFrame(from, frame, boot),
        onHeard: (from) => {
          this.telemetry.heard(from);
          service.heard();
        },
        onDuplicateIdentity: (reason) => void this.close({ how: 'twin', reason }),
        onAssertionFailed: assertionLogger(log),
        onSourceAssumed: (source) => log.warn(assumedSourceText(source)),
        onFailed: (error) => this.onFailed(error),
        onLearned: (learned) => resources.battery?.save(learned),
      },
      { self, roster, traceFrames: options.traceFrames, life: incarnation, health: this.health },
    );
    this.commands = new Commands(roster, {
      feed: (input) => this.feed(input),
      prepareTravel: options.prepareTravel ?? (async () => `${id} cannot travel to other zones`),
      end: (end) => this.endOnCommand(end),
    });
    const { watch } = this.air;
    const figures = {
      counts: () => this.driver.counts,
      health: () => this.healthNow(),
      ...(watch && { links: () => watch.statuses() }),
    };
    this.telemetry = new MemberTelemetry({
      config,
      self,
      version,
      credentials,
      log,
      platform,
      timeline: this.timeline,
      ...figures,
      clock: { wallMs: platform.wallMs, monoMs: () => clock.monoMs() },
      serial: this.air.serial,
      commands: this.commands,
      isProgramStarting: () => resources.report().report.isStarting === true,
      ring: this.keys.ring,
      settings: resources.settings,
      output: resources.output,
      ...(!config.anonymous && { numbering: this.numbering }),
      seal: (frame) => this.driver.sealServiceFrame(frame),
      describe: () => ({ ...this.describe(), ...(resources.spot.at && { at: resources.spot.at }) }),
      onDrop: (reason, bytes) => this.driver.drop(reason, bytes),
    });
    // The member starts without waiting for the metrics server.
    this.metricsOpen = options.metrics
      ? this.openMetrics({
          at: options.metrics,
          swarm,
          zone,
          id,
          log,
          version,
          ...figures,
          describe: () => this.describe(),
        })
      : null;
    resources.settings.onChange(() => {
      const charging = withLevels(robotCharging(config, id), resources.settings.current);
      this.begin();
      this.feed({ type: 'charging', charging });
    });
    resources.attach(this);
    this.linkTimer = timers.setTimeout(() => this.begin(), LINK_TIMEOUT_MS);
  }

  /** Imports the HTTP server only for members that serve metrics. */
  private async openMetrics(options: MetricsOptions): Promise<void> {
    this.metrics = await (await import('../telemetry/metrics.ts')).openMetrics(options);
  }

  feed(input: RoleInput): void {
    this.driver.feed(input);
  }

  moved(): void {
    this.telemetry.changed();
  }

  describe(): MemberStatus {
    const status = this.role.describe(this.resources.platform.clock.nowMs());
    // Lost redundancy stops no charge, so every other alarm comes first.
    const more = [withCode('wire-version-mismatch', this.versions.alarm), this.linkAlarm()];
    const alarms = [...(status.alarms ?? []), ...more.filter((alarm) => alarm !== null)];
    const [first] = alarms;
    return first ? { ...status, alarm: first.reason, alarmCode: first.code, alarms } : status;
  }

  private linkAlarm(): Alarm | null {
    const { watch } = this.air;
    if (!watch || watch.lost.length === 0) return null;
    return withCode(watch.isCutOff ? 'all-links-down' : 'link-down', watch.alarm);
  }

  stop(reason: string): void {
    this.begin();
    this.air.watch?.stop();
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

  /** Starts the loop, once the radio's link is up or its timeout has passed. */
  private begin(): void {
    if (this.begun) return;
    this.begun = true;
    this.timers.clearTimeout(this.linkTimer);
    const { durable, service } = this.resources;
    const input = this.resources.report();
    const offPad = input.type === 'body' && input.report.place === 'away';
    const reason = durable.boot === 0 ? 'first start' : 'restart';
    const levels = this.resources.startSchedule();
    this.feed({ type: 'start', offPad, reason, ...(levels && { levels }) });
    this.feed(this.resources.report());
    this.resources.noteRoleStarted();
    service.running();
  }

  private get lingerMs(): number {
    return Math.max(LINGER_MS, LINGER_SLOTS * this.options.config.timing.slotMs);
  }

  private healthNow(): MemberHealth {
    return memberHealth({
      health: this.health,
      clock: this.resources.platform.clock,
      pads: () => this.describe().pads,
      unsent: () => this.air.serial?.radio.unsent ?? 0,
    });
  }

  private send(frame: Uint8Array | null): void {
    if (frame) this.air.radio.send(frame);
  }

  private onFrame(frame: Uint8Array): void {
    this.driver.hear(frame);
    if (this.begun) this.versions.hear(frame);
    this.telemetry.changed();
  }

  private onLink(up: boolean, reason: string): void {
    const { log } = this.options;
    if (up) log.info('radio: connected');
    else log.warn(`radio: ${reason}`);
    if (!this.air.watch) this.telemetry.setLink(up);
    this.resources.service.setLink(up);
    this.options.onLink?.(up, reason);
    if (up) this.begin();
  }

  /** Service frames are excluded, because telemetry reports travel only on the serial link. */
  private peerHeaderOf(bytes: Uint8Array): FrameHeader | null {
    const frame = this.codec.open(bytes);
    if (typeof frame === 'string' || isServiceFrame(frame.message)) return null;
    return frame.source === this.options.self ? null : frame;
  }

  private onLinkConnection(name: string, up: boolean, isSharedChannel: boolean): void {
    if (up) this.options.log.info(linkConnectedText(name));
    if (isSharedChannel) this.telemetry.setLink(up);
    this.telemetry.changed();
  }

  private onRedundancyChange(link: LinkStatus | null): void {
    const { log } = this.options;
    const { alarm, lost, blocked } = this.air.watch!;
    if (link?.up)
      log.info(`radio: ${link.name} is working again; ${alarm ?? 'redundancy is restored'}`);
    else if (link) log.warn(`radio: ${alarm} (${link.reason})`);
    this.resources.service.setLostLinks(lost, blocked);
    this.telemetry.changed();
  }

  private onEvent(event: TraceEvent): void {
    const { config, log, traceFrames } = this.options;
    const { platform, trace, service } = this.resources;
    const { clock, wallMs } = platform;
    const isLimited = event.event === 'alarm' && !this.alarmLimit.allows(event, clock.nowMs(), log);
    if (isLimited) this.telemetry.changed();
    // A skipped number would count as a lost event, but a replay needs every event in the trace.
    if (isLimited && !traceFrames) return;
    this.events += 1;
    const mono = clock.monoMs();
    const sleptMs = clock.nowMs() - mono;
    const stamp = { t: wallMs(), mono, boot: this.driver.bootNumber, seq: this.events };
    const { roster } = config;
    const record = traceRecord(roster, this.options.self, event, stamp, (atMs) => atMs - sleptMs);
    trace?.write(record);
    if (isLimited || isRecord(event.event)) return;
    this.eventLog.take(record);
    this.telemetry.note(record);
    if (event.event === 'alarm') service.alarmRaised(event);
    // The others may remember a different disk because this is another member's number.
    const hint = event.event === 'alarm' && event.code === 'state-lost' && missingLockHint(config);
    if (hint) log.warn(hint);
    service.changed();
  }

  private onServiceFrame(from: MemberIndex, frame: ServiceFrame, boot: number): void {
    this.keys.take(frame);
    this.slots?.take(frame);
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
    this.timers.clearTimeout(this.overdue);
    this.timers.clearTimeout(this.linkTimer);
    this.driver.close();
    await this.metricsOpen;
    // Close in parallel, because each may be slow.
    await Promise.all([
      this.metrics?.close(),
      this.telemetry.close(),
      this.keys.close(),
      this.slots?.close(),
    ]);
    await this.air.radio.close();
    this.timeline.close();
    await this.resources.close();
    this.options.onStopped(end);
  }
}

/** The complete initial state of this incarnation. */
function incarnationOf(
  { config, self, version }: MemberOptions,
  resources: MemberResources,
): Incarnation {
  const { roster, timing, queue } = config;
  const charging = withLevels(
    robotCharging(config, memberId(roster, self)),
    resources.settings.current,
  );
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

export function stopOverdueText(leaveMs: number): string {
  const seconds = Math.ceil(leaveMs / 1000);
  return `the robot has not confirmed leaving the pad after ${seconds} s; stopping anyway`;
}

export function linkConnectedText(name: string): string {
  return `radio: connected to ${name}`;
}
