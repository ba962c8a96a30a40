/**
 * The body of a pad whose charger is powered through a smart plug.
 *
 * The plug's own timer is the dead-man. Each renewal sets it to end shortly before the lease, so
 * the charger stays on through an outage and is off in time even if this process dies. A plug
 * detects a robot only by its power draw, so the contact is closed while a robot charges, and
 * unknown otherwise.
 */

import { isDeepStrictEqual } from 'node:util';
import type { Alarm } from '../../src/protocol/index.ts';
import type { PadCommand, PadReport } from '../../src/roles/index.ts';
import { problemFields, withCode } from '../../src/roles/index.ts';
import type { PadBody, ReportPorts, Timer } from '../../src/runtime/ports.ts';
import type { PlugBoard } from './board.ts';
import { Breaker } from './breaker.ts';
import type { Dialect, Message, PlugUpdate } from './dialect.ts';
import { shelly } from './shelly.ts';
import { tasmota } from './tasmota.ts';

interface PlugBroker {
  /** Sends immediately or drops the message. Nothing is queued. */
  send(message: Message): void;
  close(): Promise<void>;
}

export interface BrokerListener {
  onUp(): void;
  /** `reason` is a user-facing message. */
  onDown(reason: string): void;
  onMessage(text: string): void;
}

export interface PlugPorts extends ReportPorts<PadReport> {
  /** The plug's timer is never longer. Power that is allowed for longer is refreshed. */
  readonly maxTimerMs: number;
  /** Must not call the listener before returning. */
  openBroker(topics: readonly string[], listener: BrokerListener): PlugBroker;
}

/** A reachable plug responds within this time. */
const STARTUP_TIMEOUT_MS = 4000;
const ASK_EVERY_MS = 1000;
const NOT_YET = 'the plug has not responded yet';
/** Three unanswered polls. */
const SILENT_MS = 3500;
/** Longer than a Wi-Fi stall. This much silence is a fault while off, and an alarm while on. */
const OUTAGE_MS = 10_000;
/** The timer starts when the message arrives, so it is shorter than the lease by this share. */
const DELAY_SHARE = 1 / 20;
const MIN_DELAY_MS = 200;
/** How often the timer is restarted if it cannot cover the whole lease. */
const REFRESH_MS = 10_000;
/** The command to switch off needs time to arrive as well. */
const OFF_EARLY_MS = 30;
/** A robot that has arrived and draws no power for this long is an alarm. */
const NO_LOAD_MS = 60_000;
/**
 * The same limit before any sign of arrival: power is on from admission, and the trip may be long.
 */
const NO_ARRIVAL_MS = 30 * 60_000;
export const DIALECTS = { shelly, tasmota };

/**
 * Resolves when the plug has responded, or after a timeout with a fault in the report. The pad
 * keeps trying in that case.
 */
export async function openPlugPad(board: PlugBoard, ports: PlugPorts): Promise<PadBody> {
  const pad = new PlugPad(board, ports);
  await pad.ready.promise;
  return pad;
}

class PlugPad implements PadBody {
  readonly ready = Promise.withResolvers<void>();
  private readonly board: PlugBoard;
  private readonly ports: PlugPorts;
  private readonly dialect: Dialect;
  private readonly broker: PlugBroker;
  private readonly breaker = new Breaker();
  private readonly switchTimer: Timer;
  private readonly pollTimer: Timer;
  private readonly reportTimer: Timer;
  private readonly startupTimer: Timer;
  /** Why the broker or the plug does not answer. */
  private lost: string | null = NOT_YET;
  private lostAtMs = 0;
  /** The plug was lost while it was on, and no robot was seen to draw power since. */
  private isAssumedOccupied = false;
  private plugFault: string | null = null;
  private isSetUp = false;
  /** Silent time, summed per poll, so that a frozen process does not blame the plug. */
  private silentMs = 0;
  /** Until when power is wanted; null while it is not. */
  private untilMs: number | null = null;
  private grantedUntilMs = 0;
  private grantAgainMs = 0;
  private isOn = false;
  private watts: number | null = null;
  /** The robot has the docked lease, or has drawn power. */
  private hasArrived = false;
  /**
   * Since when the plug has been on without a load, and since when on although it should be off.
   */
  private idleSinceMs: number | null = null;
  private strayFromMs: number | null = null;
  /** Null until the first report is known. */
  private lastReport: PadReport | null = null;
  private isOpen = true;

  constructor(board: PlugBoard, ports: PlugPorts) {
    const { clock, makeTimer } = ports;
    this.board = board;
    this.ports = ports;
    this.dialect = DIALECTS[board.plug](board.topic, board.outlet);
    this.switchTimer = makeTimer(() => this.reconcile());
    this.pollTimer = makeTimer(() => this.ask());
    this.reportTimer = makeTimer(() => this.emitReport());
    this.startupTimer = makeTimer(() => this.markReady());
    this.startupTimer.set(clock.nowMs() + STARTUP_TIMEOUT_MS);
    this.broker = ports.openBroker(this.dialect.topics, {
      onUp: () => this.up(),
      onDown: (reason) => {
        this.pollTimer.set(null);
        this.lose(reason);
      },
      onMessage: (text) => this.hear(this.dialect.hear(text)),
    });
  }

  report(): PadReport {
    const { fault } = this;
    const isWanted = this.untilMs !== null && fault === null;
    const alarm = this.alarm();
    const rest = { ...problemFields(fault, alarm), ...(alarm === NO_LOAD && { isNoLoad: true }) };
    return isWanted && (this.draws || this.isAssumedOccupied)
      ? { contact: true, byPower: true, ...rest }
      : { contact: null, ...rest };
  }

  private get draws(): boolean {
    return this.isOn && this.watts !== null && this.watts >= this.board.minWatts;
  }

  /** The plug's own timer is running, so it is safe without a connection. */
  private get isTimed(): boolean {
    return this.ports.clock.nowMs() < this.grantedUntilMs;
  }

  private get fault(): Alarm | null {
    const lost = this.isTimed ? null : this.lost;
    const tripped = this.breaker.fault(this.ports.clock.nowMs());
    return (
      withCode('plug-unavailable', lost) ??
      withCode('plug-tripped', tripped) ??
      withCode('plug-error', this.plugFault) ??
      withCode('plug-unavailable', this.isSetUp ? null : NOT_YET)
    );
  }

  command(command: PadCommand): void {
    if (!this.isOpen) return;
    const untilMs = command.on ? (command.leaseEndMs ?? command.untilMs) : null;
    if (command.on && command.leaseEndMs !== undefined) this.arrive();
    if (untilMs === this.untilMs) return;
    // A lost plug waits for the next renewal: only a fresh lease gives the timer its usual length.
    const isShorter = untilMs !== null && untilMs < this.grantedUntilMs;
    if (isShorter || this.lost === null) this.grantAgainMs = 0;
    this.untilMs = untilMs;
    if (untilMs === null) this.off();
    this.reconcile();
  }

  async close(): Promise<void> {
    if (!this.isOpen) return;
    this.untilMs = null;
    this.off();
    this.isOpen = false;
    for (const timer of [this.switchTimer, this.pollTimer, this.reportTimer, this.startupTimer])
      timer.set(null);
    this.markReady();
    await this.broker.close();
  }

  private up(): void {
    this.silentMs = 0;
    if (!this.isTimed) {
      this.isSetUp = false;
      // The plug may have been switched on while it was unreachable.
      this.off();
    }
    this.ask();
  }

  private ask(): void {
    const nowMs = this.ports.clock.nowMs();
    if (this.breaker.poll(ASK_EVERY_MS, nowMs)) this.off();
    if (!this.isSetUp) this.send(this.dialect.setUp());
    this.send(this.dialect.ask());
    this.pollTimer.set(nowMs + ASK_EVERY_MS);
    this.silentMs += ASK_EVERY_MS;
    if (this.strayFromMs !== null) this.off();
    const isSafelyOff = this.lost === null && !this.isOn && !this.isTimed;
    if (this.silentMs >= (isSafelyOff ? OUTAGE_MS : SILENT_MS)) this.lose(this.silence());
    else this.reconcile();
  }

  private hear(update: PlugUpdate | null): void {
    if (!this.isOpen || update === null) return;
    this.silentMs = 0;
    if (update.isSetUp !== undefined) this.isSetUp = update.isSetUp;
    if (update.on !== undefined) this.isOn = update.on;
    if (update.watts !== undefined) this.watts = update.watts;
    if (update.fault !== undefined) this.plugFault = update.fault;
    if (this.draws) this.isAssumedOccupied = false;
    if (this.draws && this.isTimed) this.arrive();
    this.supervise(update);
    if ((this.isSetUp || this.plugFault !== null) && this.lost !== null) {
      this.lost = null;
      this.ports.onBoard?.(true);
    }
    if (this.lost === null) this.markReady();
    this.reconcile();
  }

  private supervise({ on, timerMs, tripped }: PlugUpdate): void {
    const nowMs = this.ports.clock.nowMs();
    if (on !== undefined) this.breaker.observe(on, this.grantedUntilMs, nowMs);
    const isUntimed = this.isOn && timerMs === null;
    if (!this.isTimed || (tripped === undefined && !isUntimed)) return;
    this.breaker.coolDown(tripped === undefined ? NO_TIMER : selfProtection(tripped), nowMs);
    this.off();
  }

  private arrive(): void {
    if (!this.hasArrived) this.idleSinceMs = null;
    this.hasArrived = true;
  }

  private lose(reason: string): void {
    if (this.lost === null) this.lostAtMs = this.ports.clock.nowMs();
    this.lost = reason;
    // A closed contact blocks the next robot from the end of the lease until the fault is reported.
    if (this.isTimed) this.isAssumedOccupied = true;
    else this.isSetUp = false;
    this.ports.onBoard?.(false);
    this.reconcile();
  }

  /** Brings the plug into the desired state, and schedules the next update. */
  private reconcile(): void {
    if (!this.isOpen) return;
    const nowMs = this.ports.clock.nowMs();
    if (this.untilMs !== null && nowMs >= this.untilMs - OFF_EARLY_MS) {
      this.untilMs = null;
      this.off();
    }
    const { untilMs } = this;
    const mayFlow = untilMs !== null && this.fault === null;
    // A grant to a silent plug might arrive at any later time.
    const mayGrant = this.lost === null && this.silentMs < SILENT_MS && !this.breaker.isWaiting;
    if (mayFlow && mayGrant && nowMs >= this.grantAgainMs) this.grant(untilMs, nowMs);
    this.watch(mayFlow, nowMs);
    const next =
      this.lost === null ? [this.grantAgainMs] : [this.grantedUntilMs, this.lostAtMs + OUTAGE_MS];
    const dues = [
      ...(mayFlow ? [untilMs - OFF_EARLY_MS, ...next] : []),
      this.breaker.retryAtMs,
    ].filter((atMs) => atMs > nowMs);
    this.switchTimer.set(dues.length === 0 ? null : Math.min(...dues));
    // Deferred, so that the role receives the report as a separate input.
    this.reportTimer.set(nowMs);
  }

  private grant(untilMs: number, nowMs: number): void {
    const { maxTimerMs } = this.ports;
    const spanMs = Math.min(untilMs - nowMs, maxTimerMs);
    const { timerLagMs } = this.dialect;
    const delayedMs = spanMs - Math.max(MIN_DELAY_MS, DELAY_SHARE * spanMs);
    // A lease shorter than twice the lag has no room for all of it.
    const laggedMs = Math.max(spanMs - timerLagMs, timerLagMs);
    const forMs = this.dialect.timerMs(Math.min(delayedMs, laggedMs));
    const isCapped = untilMs - nowMs > maxTimerMs + REFRESH_MS;
    const againMs = Math.min((2 * forMs) / 3, isCapped ? REFRESH_MS : forMs);
    // If too little time remains for a timer, the last grant covers it. Zero would disable the
    // timer.
    this.grantAgainMs = forMs > 0 ? nowMs + againMs : untilMs;
    if (forMs <= 0) return;
    this.grantedUntilMs = nowMs + forMs;
    this.breaker.switchedOn(this.isOn, this.grantedUntilMs);
    this.send(this.dialect.grant(forMs));
  }

  /** Tracks idle and unwanted power. The button or a delayed message may switch the plug on. */
  private watch(mayFlow: boolean, nowMs: number): void {
    const isStray = this.isOn && !mayFlow && this.lost === null;
    const isIdle = mayFlow && this.isOn && this.watts !== null && !this.draws;
    this.idleSinceMs = isIdle ? (this.idleSinceMs ?? nowMs) : null;
    if (!isStray) this.strayFromMs = null;
    else if (this.strayFromMs === null) {
      this.strayFromMs = nowMs;
      this.off();
    }
  }

  private alarm(): Alarm | null {
    const nowMs = this.ports.clock.nowMs();
    if (this.strayFromMs !== null && nowMs - this.strayFromMs >= SILENT_MS) return STAYS_ON;
    if (this.lost !== null && this.isTimed)
      return nowMs - this.lostAtMs >= OUTAGE_MS ? withCode('plug-unavailable', this.lost) : null;
    const limitMs = this.hasArrived ? NO_LOAD_MS : NO_ARRIVAL_MS;
    return this.idleSinceMs !== null && nowMs - this.idleSinceMs >= limitMs ? NO_LOAD : null;
  }

  private off(): void {
    this.grantedUntilMs = 0;
    this.grantAgainMs = 0;
    this.isAssumedOccupied = false;
    this.hasArrived = false;
    this.breaker.switchedOff();
    this.send(this.dialect.off());
  }

  private send(messages: readonly Message[]): void {
    for (const message of messages) this.broker.send(message);
  }

  private silence(): string {
    const { topic } = this.board;
    return `no plug is responding on topic ${topic}; check that it is plugged in and uses this broker and topic`;
  }

  private emitReport(): void {
    const report = this.report();
    if (this.lastReport === null || isDeepStrictEqual(report, this.lastReport)) return;
    this.lastReport = report;
    this.ports.onReport(report);
  }

  private markReady(): void {
    if (this.lastReport !== null) return;
    this.startupTimer.set(null);
    this.lastReport = this.report();
    this.ready.resolve();
  }
}

const selfProtection = (reason: string): string => `the plug has switched itself off: ${reason}`;
const NO_TIMER = 'the plug is on without an auto-off timer; update its firmware';
const STAYS_ON: Alarm = {
  code: 'plug-stuck-on',
  reason: 'the plug does not switch off although no robot has a lease; unplug it',
};
const NO_LOAD: Alarm = {
  code: 'low-current',
  reason:
    'the charger is on but draws almost no power: check the contacts, unless the battery is full',
};
