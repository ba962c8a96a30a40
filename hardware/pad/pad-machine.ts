/**
 * The pure state machine that controls a pad's power. Its inputs are readings, commands and the
 * time; its outputs are the relay, dead-man grants, the LED and the report.
 *
 * Power flows only while the role's command lasts, the contact is steadily closed and there is no
 * fault. Every step checks all three, so losing one opens the relay immediately, independent of the
 * role. No grant outlasts the command, so power ends on time even if this process freezes.
 */

import type { PadCommand, PadReport } from '../../src/roles/index.ts';
import { problemFields, withCode } from '../../src/roles/index.ts';
import type { LedPattern } from '../drivers/led-patterns.ts';
import type { RelayFault } from '../drivers/relay.ts';
import { GRANT_EVERY_MS } from '../link/grants.ts';
import { type CurrentLimits, PadCurrent } from './pad-current.ts';
import { FlapWatch, PAD_MESSAGES, PadFaults } from './pad-faults.ts';

export interface PadReadings {
  /** Null if the pad has no contact. */
  readonly contact: {
    /** Debounced; null until the board has reported it. */
    readonly closed: boolean | null;
    /** False at the first sign of opening. */
    readonly steady: boolean;
    readonly openings: number;
  } | null;
  readonly relay: { readonly mayClose: boolean; readonly fault: RelayFault | null };
  /** Pins whose level the board has not reported yet. */
  readonly unread: readonly string[];
  /** Null without a sensor or a valid reading. */
  readonly amps: number | null;
  readonly currentFault: string | null;
  /** The dead-man has tripped, and has received no grant since. */
  readonly tripped: boolean;
}

export type PadInput =
  | { readonly type: 'up'; readonly readings: PadReadings }
  | { readonly type: 'down'; readonly reason: string }
  | { readonly type: 'readings'; readonly readings: PadReadings }
  /** The dead-man has just tripped. */
  | { readonly type: 'trip' }
  | { readonly type: 'command'; readonly command: PadCommand }
  | { readonly type: 'tick' };

export type PadOutput =
  | { readonly do: 'relay'; readonly closed: boolean }
  | { readonly do: 'grant'; readonly forMs: number }
  | { readonly do: 'led'; readonly pattern: LedPattern }
  | { readonly do: 'report'; readonly report: PadReport };

export interface PadMachineOptions extends CurrentLimits {
  readonly hasDeadMan: boolean;
  readonly hasContact: boolean;
  /** The longest single grant. */
  readonly grantMs: number;
}

const SEEN_BY_BOARD = ['unread', 'welded', 'leak', 'sensor'] as const;
/** A board reports its inputs within milliseconds, so this is a generous timeout. */
const READ_WITHIN_MS = 1000;
/** How far the board's clock may be ahead at the end of a command. */
const END_SLACK_MS = 100;
const WELDED_CALM_MS = 10_000;
const FLAPPING_CALM_MS = 10_000;
const SENSOR_CALM_MS = 1000;
const TRIPPED_CALM_MS = 1000;
/** The polling interval for the recovery of a tripped dead-man. */
const LOOK_EVERY_MS = 250;
/** After this long with power and no fault, the faults' backoff is reset. */
const HEALTHY_MS = 60_000;

export class PadMachine {
  private readonly options: PadMachineOptions;
  private readonly faults = new PadFaults();
  private readonly flaps = new FlapWatch();
  private readonly current: PadCurrent;
  /** Null while the board is down. */
  private readings: PadReadings | null = null;
  private upMs = 0;
  private contact: boolean | null = null;
  private untilMs: number | null = null;
  private closedSinceMs: number | null = null;
  private grantedUntilMs = 0;
  private nextGrantMs = 0;
  private outputs: PadOutput[] = [];
  private led: LedPattern = 'dark';
  private leakText: string | null = null;
  private underText: string | null = null;
  private lastReport: PadReport;

  constructor(options: PadMachineOptions) {
    this.options = options;
    this.current = new PadCurrent(options);
    this.faults.set('lost', PAD_MESSAGES.notYet, 0);
    if (!options.hasDeadMan) this.faults.set('no-dead-man', PAD_MESSAGES.noDeadMan, 0);
    this.lastReport = { contact: null, ...problemFields(this.faults.first(0), null) };
  }

  report(): PadReport {
    return this.lastReport;
  }

  step(input: PadInput, nowMs: number): PadOutput[] {
    this.checkGrant(nowMs);
    this.take(input, nowMs);
    this.judge(nowMs);
    this.switch(nowMs);
    this.show(nowMs);
    const { outputs } = this;
    this.outputs = [];
    return outputs;
  }

  /** When the next tick is due without new input; null for never. */
  nextMs(nowMs: number): number | null {
    const isUp = this.readings !== null;
    const times = [
      this.faults.nextMs(),
      this.current.nextMs(nowMs),
      this.flaps.nextMs(nowMs),
      this.isWanted(nowMs) ? this.untilMs : null,
      this.closedSinceMs === null ? null : this.nextGrantMs,
      isUp && this.faults.has('tripped') ? nowMs + LOOK_EVERY_MS : null,
      isUp && this.faults.has('lost') ? this.upMs + READ_WITHIN_MS : null,
    ].filter((atMs) => atMs !== null);
    return times.length === 0 ? null : Math.min(...times);
  }

  /**
   * An expired grant means that the power is off. If it is still wanted, this process was frozen.
   */
  private checkGrant(nowMs: number): void {
    if (this.closedSinceMs === null || nowMs < this.grantedUntilMs) return;
    if (this.isWanted(nowMs)) this.trip(nowMs);
    else this.open();
  }

  private take(input: PadInput, nowMs: number): void {
    switch (input.type) {
      case 'up':
        this.closedSinceMs = null;
        this.readings = input.readings;
        this.led = 'dark';
        this.upMs = nowMs;
        this.flaps.begin();
        this.current.begin();
        break;
      case 'down':
        this.readings = null;
        this.closedSinceMs = null;
        this.faults.set('lost', input.reason, nowMs);
        // A hung board can look like a welded relay, so evaluate these again when it is back.
        for (const fault of SEEN_BY_BOARD) this.faults.forget(fault);
        break;
      case 'readings':
        if (this.readings !== null) this.readings = input.readings;
        break;
      case 'trip':
        this.handleTrip(nowMs);
        break;
      case 'command':
        this.applyCommand(input.command, nowMs);
        break;
      case 'tick':
        break;
    }
  }

  private applyCommand(command: PadCommand, nowMs: number): void {
    const untilMs = command.on ? command.untilMs : null;
    if (untilMs === this.untilMs) return;
    this.untilMs = untilMs;
    // Send a new grant now, in case the end has moved earlier.
    this.nextGrantMs = nowMs;
  }

  private handleTrip(nowMs: number): void {
    if (this.closedSinceMs === null) {
      this.open();
    } else if (this.isWanted(nowMs + END_SLACK_MS)) {
      this.trip(nowMs);
    } else {
      // At the end of a command the dead-man is expected to trip, so this is not a fault.
      this.untilMs = null;
      this.open();
    }
  }

  private trip(nowMs: number): void {
    this.faults.set('tripped', PAD_MESSAGES.tripped, nowMs);
    this.open();
  }

  private judge(nowMs: number): void {
    const { readings } = this;
    if (readings === null) return;
    this.judgeInputs(readings, nowMs);
    this.judgeContact(readings, nowMs);
    this.judgeRelay(readings, nowMs);
    this.judgeCurrent(readings, nowMs);
    const { faults } = this;
    if (!faults.has('tripped')) return;
    const isWell = !readings.tripped && this.closedSinceMs === null;
    faults.set('tripped', isWell ? null : PAD_MESSAGES.tripped, nowMs, TRIPPED_CALM_MS);
  }

  /** The board counts as lost until it has reported its inputs. */
  private judgeInputs({ unread }: PadReadings, nowMs: number): void {
    const isRead = unread.length === 0;
    if (isRead || nowMs - this.upMs >= READ_WITHIN_MS) this.faults.set('lost', null, nowMs);
    this.faults.set('unread', isRead ? null : PAD_MESSAGES.unread(unread), nowMs);
  }

  private judgeContact({ contact }: PadReadings, nowMs: number): void {
    if (contact === null) return;
    this.contact = contact.closed ?? this.contact;
    this.flaps.observe(contact.steady, contact.openings, nowMs);
    const text = this.flaps.flaps(nowMs) ? PAD_MESSAGES.flapping : null;
    this.faults.set('flapping', text, nowMs, FLAPPING_CALM_MS);
  }

  private judgeRelay({ relay }: PadReadings, nowMs: number): void {
    const { faults } = this;
    const text = relay.fault === 'welded' ? PAD_MESSAGES.welded : null;
    faults.set('welded', text, nowMs, WELDED_CALM_MS);
    if (relay.fault === 'silent' && this.closedSinceMs !== null)
      faults.raiseWithBackOff('silent', PAD_MESSAGES.silent, nowMs);
  }

  private judgeCurrent({ amps, currentFault }: PadReadings, nowMs: number): void {
    const { faults, current } = this;
    // If the configured sensor fails, a short circuit would go undetected.
    faults.set('sensor', currentFault, nowMs, SENSOR_CALM_MS);
    const isClosed = this.closedSinceMs !== null;
    current.observe(amps, isClosed, nowMs);
    const verdict = current.verdict(nowMs);
    // Keep the first message, so that sensor noise does not cause new reports.
    if (verdict !== 'leak' || amps === null || faults.has('welded')) this.leakText = null;
    else this.leakText ??= PAD_MESSAGES.leak(amps);
    faults.set('leak', this.leakText, nowMs, WELDED_CALM_MS);
    if (verdict !== 'under' || amps === null) this.underText = null;
    else this.underText ??= PAD_MESSAGES.under(amps);
    if (verdict === 'over' && isClosed && amps !== null)
      faults.raiseWithBackOff('over-current', PAD_MESSAGES.over(amps, this.options.maxAmps), nowMs);
  }

  private switch(nowMs: number): void {
    if (!this.mayFlow(nowMs)) {
      if (this.closedSinceMs !== null) this.open();
      return;
    }
    if (this.closedSinceMs === null) {
      if (!this.readings?.relay.mayClose) return;
      this.closedSinceMs = nowMs;
      this.grant(nowMs);
      this.outputs.push({ do: 'relay', closed: true });
      return;
    }
    if (nowMs >= this.nextGrantMs) this.grant(nowMs);
    if (nowMs - this.closedSinceMs >= HEALTHY_MS) this.faults.resetBackOff();
  }

  private mayFlow(nowMs: number): boolean {
    const { readings } = this;
    if (readings === null || !this.isWanted(nowMs) || this.faults.first(nowMs) !== null)
      return false;
    return readings.contact === null || readings.contact.steady;
  }

  private isWanted(nowMs: number): boolean {
    return this.untilMs !== null && nowMs < this.untilMs;
  }

  private grant(nowMs: number): void {
    const forMs = Math.min(this.options.grantMs, (this.untilMs ?? nowMs) - nowMs);
    this.grantedUntilMs = nowMs + forMs;
    this.nextGrantMs = nowMs + GRANT_EVERY_MS;
    this.outputs.push({ do: 'grant', forMs });
  }

  /** Opens the relay and also revokes the grant, in case one of the two fails. */
  private open(): void {
    this.closedSinceMs = null;
    if (this.readings === null) return;
    this.outputs.push({ do: 'relay', closed: false }, { do: 'grant', forMs: 0 });
  }

  private show(nowMs: number): void {
    const fault = this.faults.first(nowMs);
    const pattern = this.pattern(fault !== null, nowMs);
    if (pattern !== this.led && this.readings !== null) {
      this.led = pattern;
      this.outputs.push({ do: 'led', pattern });
    }
    const contact = this.options.hasContact ? this.contact : null;
    const report: PadReport = {
      contact,
      ...problemFields(fault, withCode('low-current', this.underText)),
      ...(this.underText !== null && { isNoLoad: true }),
    };
    const { lastReport } = this;
    if (
      contact === lastReport.contact &&
      report.fault === lastReport.fault &&
      report.alarm === lastReport.alarm
    )
      return;
    this.lastReport = report;
    this.outputs.push({ do: 'report', report });
  }

  private pattern(hasFault: boolean, nowMs: number): LedPattern {
    if (hasFault) return 'fault';
    if (this.closedSinceMs !== null) return 'solid';
    return this.isWanted(nowMs) ? 'double' : 'slow';
  }
}
