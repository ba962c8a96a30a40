/**
 * S9, for causes that a person has set: a parked robot is not told to work, and a robot that reports
 * its cable is not told to drive.
 */
import type { BodyCommand, BodyReport, Verb } from '../../src/roles/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import { robotBodyOf } from '../world/body.ts';
import type { Host } from '../world/host.ts';
import { Check } from './check.ts';
import { isResponsive, waitsForCorridor } from './mutual-exclusion.ts';

/** What one incarnation has been told. */
interface Knowledge {
  command: BodyCommand['do'] | 'make way' | null;
  parkedAtMs: number;
  pluggedAtMs: number;
  /** Since when the robot has been away with a working current sensor, which has read "off". */
  awaySinceMs: number;
  /** A sensor or a charger has misled the robot, or an operator or `offDock` has denied the cable. */
  mayDoubt: boolean;
}

const NEVER = Number.POSITIVE_INFINITY;
/** A reading counts after the settle time by the robot's clock, which may be slow. */
const SETTLE_MARGIN = 2;
/** A level has 21 minutes to rise, by the robot's clock, which may be fast. */
const RISE_WITHIN_MS = 20 * 60_000;

export class StandsStill extends Check {
  readonly guarantee = 'S9';
  private readonly known = new Map<Host, Knowledge>();

  private get settledMs(): number {
    return SETTLE_MARGIN * this.swarm.options.charging.settleMs!;
  }

  onStart(host: Host): void {
    if (!robotBodyOf(host)) return;
    const parkedAtMs = host.hasStoredPark ? Number.NEGATIVE_INFINITY : NEVER;
    // A robot must also recognize the cable on which it starts.
    const cable = { pluggedAtMs: NEVER, awaySinceMs: Number.NEGATIVE_INFINITY };
    const mayDoubt = host.charging.offDock === 'onboard';
    this.known.set(host, { ...cable, mayDoubt, command: null, parkedAtMs });
  }

  onEvent(host: Host, { event }: TraceEvent): void {
    if (event === 'stop') this.known.delete(host);
  }

  onDown(host: Host): void {
    this.known.delete(host);
  }

  onCommand(host: Host, verb: Verb, pad?: number): void {
    const known = this.known.get(host);
    if (!known || pad !== undefined) return;
    if (verb === 'park') known.parkedAtMs = Math.min(known.parkedAtMs, host.nowMs);
    if (verb === 'resume' || verb === 'enable') known.parkedAtMs = NEVER;
    known.mayDoubt ||= verb === 'release' && robotBodyOf(host)!.isPlugged;
  }

  onReport(host: Host, { place, charging }: BodyReport): void {
    const known = this.known.get(host);
    if (!known) return;
    const { isPlugged, defects } = robotBodyOf(host)!;
    const atMs = host.nowMs + host.slowMs;
    const misreads = defects.gaugeOffset !== 0 || defects.gaugeFrozenAt !== null;
    known.mayDoubt ||= defects.chargingInverted || defects.dockInverted || (isPlugged && misreads);
    if (place !== 'away' || host.program) known.awaySinceMs = NEVER;
    else if (charging === false) known.awaySinceMs = Math.min(known.awaySinceMs, atMs);
    known.pluggedAtMs = isPlugged && charging ? Math.min(known.pluggedAtMs, atMs) : NEVER;
    // A robot that works keeps reporting its level, so no timer is needed.
    this.check(host, known);
  }

  onDrive(host: Host, command: BodyCommand): void {
    const known = this.known.get(host);
    if (!known) return;
    known.command = command.do === 'stop' && 'makeWay' in command ? 'make way' : command.do;
    this.check(host, known);
  }

  private check(host: Host, known: Knowledge): void {
    const { command, parkedAtMs, pluggedAtMs, awaySinceMs, mayDoubt } = known;
    if (command === 'stop' || command === 'leave' || !isResponsive(host)) return;
    const { settledMs } = this;
    const hasLasted = (sinceMs: number): boolean =>
      host.nowMs > Math.max(sinceMs, host.awakeSinceMs) + settledMs;
    const fail = (cause: string): void =>
      this.fail(`${host.name} was commanded to ${command ?? 'work'}, although ${cause}`);
    // A robot that has started on a pad gets no command until it has its corridors.
    const works = command === null ? !waitsForCorridor(this.swarm, host, null) : command === 'work';
    if (works && hasLasted(parkedAtMs)) fail('it was parked');
    if (mayDoubt || !hasLasted(pluggedAtMs)) return;
    known.mayDoubt = this.isChargerTooSlow(host, pluggedAtMs);
    if (known.mayDoubt) this.swarm.countException('slow-charger');
    else if (pluggedAtMs > awaySinceMs + settledMs) fail('it was on a cable');
  }

  private isChargerTooSlow(host: Host, pluggedAtMs: number): boolean {
    const isRiseDue = host.nowMs >= pluggedAtMs + RISE_WITHIN_MS;
    return isRiseDue && !!robotBodyOf(host)!.battery?.hasSlowed(host.nowMs);
  }
}
