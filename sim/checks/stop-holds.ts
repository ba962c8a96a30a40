/**
 * S9: a robot that must not move gets `stop`, and no other command until the cause is gone. The
 * causes are a drive fault, an unknown battery level outside a turn, and a critical level outside a
 * queue.
 */
import type { BodyCommand, BodyReport } from '../../src/roles/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import { type RobotBody, robotBodyOf } from '../world/body.ts';
import type { Host } from '../world/host.ts';
import type { Swarm } from '../world/swarm.ts';
import type { Check } from './check.ts';
import { waitsForCorridor } from './corridors.ts';
import { isResponsive } from './mutual-exclusion.ts';

interface Knowledge {
  /** The last command of this incarnation. */
  command: BodyCommand['do'] | null;
  mayMakeWay?: boolean;
  /** Since when each cause has been reported without a break; null while it is not. */
  faultSinceMs: number | null;
  unknownSinceMs: number | null;
  criticalSinceMs: number | null;
  /** Like `criticalSinceMs`, but the reading may differ from the true level. */
  readsCriticalSinceMs: number | null;
  /** The process has seen a level, so null is no longer a gauge that has yet to start. */
  hasSeenLevel: boolean;
}

/** A reading counts after the settle time by the robot's clock, which may be slow. */
const SETTLE_MARGIN = 2;
/** In settle times: how long a robot may work on if its gauge has come back from a gap before. */
const MAX_GAP_SETTLES = 200;
/** In settle times: how long a critical reading may pass for a sag, which is a minute by default. */
const MAX_SAG_SETTLES = 20;

export class StopHolds implements Check {
  readonly guarantee = 'S9';
  private readonly swarm: Swarm;
  private readonly known = new Map<Host, Knowledge>();
  /** A robot remembers such a gap across restarts. */
  private readonly hadGap = new Set<Host>();

  constructor(swarm: Swarm) {
    this.swarm = swarm;
    this.poll();
  }

  onStart(host: Host): void {
    const body = robotBodyOf(host);
    if (!body) return;
    const causes = {
      faultSinceMs: null,
      unknownSinceMs: null,
      criticalSinceMs: null,
      readsCriticalSinceMs: null,
    };
    this.known.set(host, { ...causes, command: null, hasSeenLevel: false });
    this.onReport(host, body.report());
  }

  /** A role that has finished commands nothing, although its process lingers. */
  onEvent(host: Host, event: TraceEvent): void {
    if (event.event === 'stop') this.known.delete(host);
    const known = this.known.get(host);
    if (!known || event.event !== 'body') return;
    // A program's own fault explains a missing level, as one of the body does.
    if (host.hasFault && known.unknownSinceMs !== null) known.unknownSinceMs = host.nowMs;
  }

  onDown(host: Host): void {
    this.known.delete(host);
  }

  onReport(host: Host, { fault, batteryPercent, alarm }: BodyReport): void {
    const known = this.known.get(host);
    if (!known) return;
    const { schedule } = this.swarm;
    // A slow process reads the report that much later.
    const since = (isSo: boolean, sinceMs: number | null): number | null =>
      isSo ? (sinceMs ?? schedule.nowMs + host.slowMs) : null;
    const percent = robotBodyOf(host)!.batteryPercent!;
    const readsCritical = batteryPercent !== null && batteryPercent <= host.charging.criticalBelow;
    const isCritical = readsCritical && batteryPercent === percent;
    const isUnknown = batteryPercent === null && (known.hasSeenLevel || alarm !== null);
    if (known.unknownSinceMs !== null && batteryPercent !== null) this.hadGap.add(host);
    known.hasSeenLevel ||= batteryPercent !== null;
    known.faultSinceMs = since(fault !== null, known.faultSinceMs);
    known.unknownSinceMs = since(isUnknown && fault === null, known.unknownSinceMs);
    known.criticalSinceMs = since(isCritical, known.criticalSinceMs);
    known.readsCriticalSinceMs = since(readsCritical, known.readsCriticalSinceMs);
  }

  onDrive(host: Host, command: BodyCommand): void {
    const known = this.known.get(host);
    if (!known) return;
    known.command = command.do;
    known.mayMakeWay = 'makeWay' in command;
    this.check(host, known);
  }

  private poll(): void {
    for (const [host, known] of this.known) this.check(host, known);
    this.swarm.schedule.after(this.swarm.options.timing.beatMs, () => this.poll());
  }

  private check(host: Host, known: Knowledge): void {
    if ((known.command === 'stop' && !known.mayMakeWay) || !isResponsive(host)) return;
    const cause = this.causeToStop(host, robotBodyOf(host)!, known);
    if (cause === null) return;
    const command = known.command === 'stop' ? 'make way' : (known.command ?? 'work');
    this.swarm.fail('S9', `${host.name} was commanded to ${command}, although ${cause}`);
  }

  private causeToStop(host: Host, body: RobotBody, known: Knowledge): string | null {
    const { schedule, options } = this.swarm;
    const hasLasted = (sinceMs: number | null, forMs: number): boolean =>
      sinceMs !== null && schedule.nowMs > Math.max(sinceMs, host.awakeSinceMs) + forMs;
    if (hasLasted(known.faultSinceMs, 0)) return 'it had a drive fault';
    // The robot has to clear the pad and its lane before it parks.
    if (known.command === 'stop') return null;
    if (known.command === 'leave' || waitsForCorridor(this.swarm, host, known.command)) return null;
    const settledMs = SETTLE_MARGIN * options.charging.settleMs!;
    const mayBridge = this.hadGap.has(host) && !body.defects.gaugeLost;
    const isLost = hasLasted(known.unknownSinceMs, (mayBridge ? MAX_GAP_SETTLES : 1) * settledMs);
    if (isLost && known.command !== 'approach') return 'its battery level was unknown';
    const works = (known.command ?? 'work') === 'work';
    if (works && hasLasted(known.criticalSinceMs, settledMs))
      return `its battery was at ${body.batteryPercent} %`;
    if (
      works &&
      hasLasted(known.readsCriticalSinceMs, MAX_SAG_SETTLES * options.charging.settleMs!)
    )
      return 'its gauge kept showing a critical level';
    return null;
  }
}
