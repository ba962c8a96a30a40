/**
 * Folds members' telemetry into one view of the swarm.
 *
 * A message updates its records immediately (fold/take-message.ts). Values derived from several records
 * or from the time are computed on demand. `changes` visits only the modified records, so its cost
 * depends on the traffic and not on the size of the swarm.
 */

import type { Fix } from '../../src/protocol/fix.ts';
import { AlarmBoard } from './fold/alarm-board.ts';
import { caveatOf, type PlannedCommand } from './fold/caveats.ts';
import type { AlarmContext, AlarmOptions, ExpiringCertificate } from './fold/condition.ts';
import { conditionsOf, HostileInput } from './fold/conditions.ts';
import { Figures } from './fold/figures.ts';
import {
  checkRetainedAge,
  forgetPresence,
  isAwaited,
  noteSignOfLife,
  takeAcknowledgment,
  updatePresence,
} from './fold/presence.ts';
import { forgetQueued } from './fold/queues.ts';
import { isOfRobot, Registry, type RegistryOptions } from './fold/registry.ts';
import { settle, settleMembership } from './fold/settle.ts';
import { detectOverlap, forgetStays } from './fold/stays.ts';
import { takeAvailability, takeEvent, takeState } from './fold/take-message.ts';
import { toPadView, toRobotView, toZoneView } from './fold/to-view.ts';
import { forgetGrants, noteController } from './fold/token.ts';
import { checkWaitForGap, forgetRequests, settleWaiting, waitStartsMs } from './fold/waits.ts';
import type { Changes, FoldRecords, Recollection } from './records.ts';
import type { Measurement, Message, Telemetry } from './telemetry.ts';
import type {
  AlarmView,
  BrokerView,
  FiguresView,
  MonitorView,
  PadView,
  RobotView,
  SwarmView,
  ZoneView,
} from './view.ts';
import type { HistoryFrame } from './wire.ts';

export interface FoldOptions extends AlarmOptions, RegistryOptions {
  readonly swarm: string;
  /** Roost's version. */
  readonly version: string;
  /** What it means for charging if this monitor goes silent, as a sentence. */
  readonly monitorOutageEffect?: string;
}

type MemberMessage = Message<'availability' | 'state' | 'event'>;

/**
 * Minimum intervals between alarm evaluations, and between updates of figures and expected waits.
 */
const EVALUATE_MS = 250;
const REFRESH_MS = 1000;
/** A longer list would be resent to every client on each change, and not be read. */
const MAX_LISTED_ALARMS = 300;

export class SwarmFold {
  private readonly options: FoldOptions;
  private readonly registry: Registry;
  private readonly figures: Figures;
  private readonly board = new AlarmBoard();
  private readonly hostile = new HostileInput();
  private nowMs: number;
  private evaluatedAtMs = Number.NEGATIVE_INFINITY;
  private refreshedAtMs = Number.NEGATIVE_INFINITY;
  private broker: BrokerView;
  /** When the connection was last lost; initially the start time. */
  private brokerLostAtMs: number;
  private certificate: ExpiringCertificate | null = null;
  private monitor: MonitorView;
  private shownFigures: FiguresView;
  private alarms: readonly AlarmView[] = [];
  private listed: Pick<SwarmView, 'alarms' | 'omittedAlarms'> = { alarms: [] };
  private readonly robots = new Views<RobotView>();
  private readonly pads = new Views<PadView>();
  private readonly zones = new Views<ZoneView>();
  /** Changed parts of the view that are sent whole. */
  private readonly changed = new Set<'broker' | 'alarms' | 'figures' | 'hub'>();

  constructor(options: FoldOptions) {
    const { startedAtMs, version, monitorOutageEffect: outageEffect } = options;
    this.options = options;
    this.registry = new Registry(options);
    this.nowMs = startedAtMs;
    this.brokerLostAtMs = startedAtMs;
    this.figures = new Figures(startedAtMs);
    this.shownFigures = this.figures.view(startedAtMs);
    this.broker = { up: false, sinceMs: startedAtMs, reason: null };
    this.monitor = {
      version,
      startedAtMs,
      ...(outageEffect && { outageEffect }),
      messages: 0,
      dropped: {},
      lost: 0,
      historyBytes: null,
      historySinceMs: null,
    };
  }

  /** Returns the wait or the stay that the message has ended. */
  take(telemetry: Telemetry, atMs: number): Measurement | null {
    this.advance(atMs);
    if (telemetry.what === 'cleared') this.takeCleared(telemetry);
    else if (telemetry.what === 'looked') takeAcknowledgment(this.registry, telemetry);
    else return this.takeFromMember(telemetry);
    return null;
  }

  private takeFromMember(telemetry: MemberMessage): Measurement | null {
    const { registry, figures, nowMs: atMs } = this;
    const member =
      telemetry.kind === 'robots' ? registry.robot(telemetry.id) : registry.pad(telemetry.id);
    if (!member) return null;
    const arrival = { registry, member, atMs };
    if (member.kind === 'pads') noteController(member);
    if (isSignOfLife(telemetry)) {
      noteSignOfLife(registry, member, atMs);
      // The availability may be an earlier last will, or a retained message that never came.
      if (member.online !== true && telemetry.what !== 'availability')
        takeAvailability(arrival, { online: true, retained: member.online === null });
    } else if (telemetry.what === 'state')
      checkRetainedAge(member, telemetry.state, this.context());
    let measurement: Measurement | null = null;
    if (telemetry.what === 'availability') takeAvailability(arrival, telemetry);
    else if (telemetry.what === 'state') {
      const { state, retained } = telemetry;
      const growth = takeState({ registry, member, atMs, state, retained });
      if (growth) figures.noteIncrease(growth, atMs);
    } else {
      const ofEvent = { registry, member, atMs, event: telemetry.event };
      if (isOfRobot(ofEvent)) checkWaitForGap(ofEvent, this.broker.sinceMs);
      measurement = takeEvent(ofEvent);
      if (measurement) figures.noteMeasurement(measurement, atMs);
    }
    if (member.kind === 'robots') settleWaiting(registry, member, atMs);
    return measurement;
  }

  /** Counts a frame that the monitor itself received. */
  takeFrame({ kind, bytes, atMs }: HistoryFrame): void {
    this.advance(atMs);
    this.figures.noteFrame(kind, bytes, this.nowMs);
  }

  setBroker(up: boolean, reason: string | null, atMs: number): void {
    this.advance(atMs);
    if (this.broker.up === up && this.broker.reason === reason) return;
    const sinceMs = this.broker.up === up ? this.broker.sinceMs : this.nowMs;
    if (this.broker.up && !up) {
      this.brokerLostAtMs = this.nowMs;
      this.board.noteGap();
    }
    const effect = up ? undefined : this.options.brokerOutageEffects?.join(' ');
    this.broker = { up, sinceMs, reason, ...(effect && { effect }) };
    this.changed.add('broker');
    this.evaluate();
  }

  /** Continues from what an earlier run knew. Call before the first message. */
  recall({ alarms, waits }: Recollection): void {
    this.board.recall(alarms);
    for (const { lengthMs, atMs } of waits) this.figures.recallWait(lengthMs, atMs);
  }

  /** All times are about to be shown this much later, which must not move recalled ones. */
  noteClockStep(byMs: number): void {
    this.board.noteClockStep(byMs);
    this.evaluate();
  }

  /** What the history needs beyond `changes`. */
  records(): FoldRecords {
    return { stays: this.registry.stayRecords.collect(), awaitedAlarms: this.board.awaitedKeys() };
  }

  setCertificate(certificate: ExpiringCertificate | null): void {
    this.certificate = certificate;
  }

  setMonitor(monitor: Partial<MonitorView>): void {
    this.monitor = { ...this.monitor, ...monitor };
    this.hostile.note(this.monitor.dropped, this.nowMs);
    this.changed.add('hub');
  }

  /** Advances the time, and evaluates alarms every `evaluateMs`. A few calls a second are enough. */
  tick(atMs: number, evaluateMs = EVALUATE_MS): void {
    this.advance(atMs);
    if (this.nowMs - this.evaluatedAtMs >= evaluateMs) this.evaluate();
  }

  /** The complete view, as of the last message or tick. */
  view(): SwarmView {
    this.refresh();
    return {
      schemaVersion: 1,
      swarm: this.options.swarm,
      atMs: this.nowMs,
      broker: this.broker,
      zones: Object.fromEntries(this.zones.byId),
      robots: Object.fromEntries(this.robots.byId),
      pads: Object.fromEntries(this.pads.byId),
      ...this.listed,
      figures: this.shownFigures,
      hub: this.monitor,
    };
  }

  /** Every raised alarm, including those that the view omits. The same array until one changes. */
  allAlarms(): readonly AlarmView[] {
    return this.alarms;
  }

  /** What would keep the member from obeying this command, with its fix. */
  caveatOf(command: PlannedCommand): Fix | null {
    const caveat = caveatOf(command, this.context(), () => this.view());
    return caveat && this.registry.names.inFix(caveat);
  }

  /** The members that the broker lists as online, but whose retained states look out of date. */
  awaitedMembers(): string[] {
    const { robots, pads } = this.registry;
    return [...robots.values(), ...pads.values()]
      .filter((one) => one.member && isAwaited(one))
      .map(({ id }) => id);
  }

  /** What has changed since the last call, or null for nothing. */
  changes(): Changes | null {
    this.refresh();
    const { zones, robots, pads, changed } = this;
    const changes: { -readonly [Key in keyof Changes]: Changes[Key] } = { atMs: this.nowMs };
    if (zones.hasChanged) changes.zones = zones.publish();
    if (robots.hasChanged) changes.robots = robots.publish();
    if (pads.hasChanged) changes.pads = pads.publish();
    if (changed.has('broker')) changes.broker = this.broker;
    if (changed.has('alarms')) Object.assign(changes, this.listed);
    if (changed.has('figures')) changes.figures = this.shownFigures;
    if (changed.has('hub')) changes.hub = this.monitor;
    changed.clear();
    return Object.keys(changes).length > 1 ? changes : null;
  }

  /** The fold's time never goes backwards. */
  private advance(atMs: number): void {
    if (atMs > this.nowMs) this.nowMs = atMs;
  }

  private takeCleared({ kind, id }: Message<'cleared'>): void {
    const member = this.registry[kind].get(id);
    if (!member) return;
    if (member.expected) forgetPresence(this.registry, member);
    else {
      this.registry.forget(member);
      for (const forget of [forgetStays, forgetRequests, forgetQueued, forgetGrants])
        forget(this.registry, member);
    }
  }

  /** Evaluates alarms, and periodically refreshes values that depend only on the time. */
  private evaluate(): void {
    const { registry, nowMs } = this;
    this.evaluatedAtMs = nowMs;
    const context = this.context();
    // An outage concerns only the zone's current members.
    for (const zone of registry.dirtyZones) settleMembership(registry, zone);
    updatePresence(context);
    for (const pad of registry.pads.values()) {
      if (pad.guests.size > 1) detectOverlap(registry, pad, nowMs);
      if (pad.guests.size > 0 || pad.occupant) registry.dirtyPads.add(pad);
    }
    for (const robot of registry.robots.values())
      if (robot.waiting?.secondsLeft) settleWaiting(registry, robot, nowMs);
    const isRefreshDue = nowMs - this.refreshedAtMs >= REFRESH_MS;
    if (isRefreshDue) {
      this.refreshedAtMs = nowMs;
      for (const pad of registry.pads.values())
        if (pad.queue.length > 0) registry.dirtyPads.add(pad);
      this.updateFigures();
    }
    settle(registry, nowMs);
    this.settleNames();
    if (this.board.update(conditionsOf(context), nowMs, this.broker)) this.listAlarms();
    if (!isRefreshDue) return;
    for (const robot of registry.robots.values()) registry.stayRecords.settle(robot, nowMs);
    this.board.settleAwaited(() => this.view());
  }

  private listAlarms(): void {
    this.alarms = this.board.alarms().map((alarm) => this.registry.names.inAlarm(alarm));
    this.listed = capped(this.alarms);
    this.changed.add('alarms');
  }

  /** A name also appears in the alarms of other members. */
  private settleNames(): void {
    const { robots, pads, names } = this.registry;
    if (!names.settle(robots.values(), pads.values())) return;
    for (const member of [...robots.values(), ...pads.values()]) {
      const { id, alarms } = member;
      const shown = (this.robots.byId.get(id) ?? this.pads.byId.get(id))?.name ?? id;
      if (alarms.length > 0 || shown !== names.of(id)) this.registry.touch(member);
    }
    if (this.alarms.length > 0) this.listAlarms();
  }

  private context(): AlarmContext {
    const { options, registry, broker, brokerLostAtMs, certificate, nowMs } = this;
    const thrownAway = this.hostile.lately(nowMs);
    const { isRaised } = this.board;
    return {
      ...options,
      isRaised,
      registry,
      broker,
      brokerLostAtMs,
      certificate,
      bridge: this.monitor.bridge,
      thrownAway,
      nowMs,
    };
  }

  private updateFigures(): void {
    settle(this.registry, this.nowMs);
    // Without the broker, it is unknown whether the robots are still waiting.
    const startsMs = this.broker.up ? waitStartsMs(this.registry, this.nowMs) : [];
    const figures = this.figures.view(this.nowMs, startsMs);
    if (JSON.stringify(figures) === JSON.stringify(this.shownFigures)) return;
    this.shownFigures = figures;
    this.changed.add('figures');
  }

  private refresh(): void {
    const { robots, pads, zones, names, touched } = this.registry;
    settle(this.registry, this.nowMs);
    this.settleNames();
    this.robots.renew(touched.robots, robots, (one) => !one.isGone && toRobotView(one, names.of));
    this.pads.renew(touched.pads, pads, (one) => !one.isGone && toPadView(one, names.of));
    this.zones.renew(touched.zones, zones, toZoneView);
  }
}

/** Omits consequences before causes, so that one large outage cannot hide another problem. */
function capped(all: readonly AlarmView[]): Pick<SwarmView, 'alarms' | 'omittedAlarms'> {
  if (all.length <= MAX_LISTED_ALARMS) return { alarms: all };
  let room = MAX_LISTED_ALARMS - all.filter(({ causedBy }) => causedBy === undefined).length;
  const alarms = all
    .filter(({ causedBy }) => causedBy === undefined || room-- > 0)
    .slice(0, MAX_LISTED_ALARMS);
  return { alarms, omittedAlarms: all.length - alarms.length };
}

/** A retained message has an unknown age, and `offline` usually comes from the broker. */
function isSignOfLife(telemetry: MemberMessage): boolean {
  if (telemetry.what === 'event') return true;
  return !telemetry.retained && (telemetry.what === 'state' || telemetry.online);
}

/** The views of one kind of record. */
class Views<View> {
  readonly byId = new Map<string, View>();
  /** Ids of records that were rebuilt but not yet returned by `publish`. */
  private readonly unpublished = new Set<string>();

  get hasChanged(): boolean {
    return this.unpublished.size > 0;
  }

  renew<Facts>(touched: Set<string>, all: Map<string, Facts>, show: (one: Facts) => View | false) {
    const { byId, unpublished } = this;
    for (const id of touched) {
      const facts = all.get(id);
      const view = facts && show(facts);
      if (view) byId.set(id, view);
      // The record was removed before it was ever published.
      else if (!byId.delete(id)) continue;
      unpublished.add(id);
    }
    touched.clear();
  }

  publish(): Record<string, View | null> {
    const changed = [...this.unpublished].map((id) => [id, this.byId.get(id) ?? null] as const);
    this.unpublished.clear();
    return Object.fromEntries(changed);
  }
}
