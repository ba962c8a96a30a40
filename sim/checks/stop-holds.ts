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
import { Check } from './check.ts';
import { isResponsive, waitsForCorridor } from './mutual-exclusion.ts';

type Cause = 'fault' | 'unknown' | 'critical' | 'readsCritical';

interface Knowledge {
  /** The last command of this incarnation. */
  command: BodyCommand['do'] | null;
  mayMakeWay?: boolean;
  /**
   * Since when each cause has been reported without a break; absent while it is not. `readsCritical`
   * is like `critical`, but the reading may differ from the true level.
   */
  readonly sinceMs: Partial<Record<Cause, number | undefined>>;
  /** The process has seen a level, so null is no longer a gauge that has yet to start. */
  hasSeenLevel: boolean;
}

/** A reading counts after the settle time by the robot's clock, which may be slow. */
const SETTLE_MARGIN = 2;
/** In settle times: how long a robot may work on if its gauge has come back from a gap before. */
const MAX_GAP_SETTLES = 200;
/** In settle times: how long a critical reading may pass for a sag, which is a minute by default. */
const MAX_SAG_SETTLES = 20;

export class StopHolds extends Check {
  readonly guarantee = 'S9';
  private readonly known = new Map<Host, Knowledge>();
  /** A robot remembers such a gap across restarts. */
  private readonly hadGap = new Set<Host>();

  constructor(swarm: Swarm) {
    super(swarm);
    swarm.schedule.repeat(swarm.options.timing.beatMs, () => {
      for (const [host, known] of this.known) this.check(host, known);
    });
  }

  onStart(host: Host): void {
    const body = robotBodyOf(host);
    if (!body) return;
    this.known.set(host, { sinceMs: {}, command: null, hasSeenLevel: false });
    this.onReport(host, body.report());
  }

  /** A role that has finished commands nothing, although its process lingers. */
  onEvent(host: Host, event: TraceEvent): void {
    if (event.event === 'stop') this.known.delete(host);
    const known = this.known.get(host);
    if (!known || event.event !== 'body') return;
    // A program's own fault explains a missing level, as one of the body does.
    if (host.hasFault && known.sinceMs.unknown !== undefined) known.sinceMs.unknown = host.nowMs;
  }

  onDown(host: Host): void {
    this.known.delete(host);
  }

  onReport(host: Host, { fault, batteryPercent, alarm }: BodyReport): void {
    const known = this.known.get(host);
    if (!known) return;
    const { sinceMs } = known;
    // A slow process reads the report that much later.
    const since = (cause: Cause, isSo: boolean): number | undefined =>
      isSo ? (sinceMs[cause] ?? host.nowMs + host.slowMs) : undefined;
    const percent = robotBodyOf(host)!.batteryPercent!;
    const readsCritical = batteryPercent !== null && batteryPercent <= host.charging.criticalBelow;
    const isCritical = readsCritical && batteryPercent === percent;
    const isUnknown = batteryPercent === null && (known.hasSeenLevel || alarm !== null);
    if (sinceMs.unknown !== undefined && batteryPercent !== null) this.hadGap.add(host);
    known.hasSeenLevel ||= batteryPercent !== null;
    sinceMs.fault = since('fault', fault !== null);
    sinceMs.unknown = since('unknown', isUnknown && fault === null);
    sinceMs.critical = since('critical', isCritical);
    sinceMs.readsCritical = since('readsCritical', readsCritical);
  }

  onDrive(host: Host, command: BodyCommand): void {
    const known = this.known.get(host);
    if (!known) return;
    known.command = command.do;
    known.mayMakeWay = 'makeWay' in command;
    this.check(host, known);
  }

  private check(host: Host, known: Knowledge): void {
    if ((known.command === 'stop' && !known.mayMakeWay) || !isResponsive(host)) return;
    const cause = this.causeToStop(host, robotBodyOf(host)!, known);
    if (cause === null) return;
    const command = known.command === 'stop' ? 'make way' : (known.command ?? 'work');
    this.fail(`${host.name} was commanded to ${command}, although ${cause}`);
  }

  private causeToStop(host: Host, body: RobotBody, known: Knowledge): string | null {
    const { options } = this.swarm;
    const hasLasted = (cause: Cause, forMs: number): boolean =>
      host.nowMs >
      Math.max(known.sinceMs[cause] ?? Number.POSITIVE_INFINITY, host.awakeSinceMs) + forMs;
    if (hasLasted('fault', 0)) return 'it had a drive fault';
    // The robot has to clear the pad and its lane before it parks.
    if (known.command === 'stop') return null;
    if (known.command === 'leave' || waitsForCorridor(this.swarm, host, known.command)) return null;
    const settledMs = SETTLE_MARGIN * options.charging.settleMs!;
    const mayBridge = this.hadGap.has(host) && !body.defects.gaugeLost;
    const isLost = hasLasted('unknown', (mayBridge ? MAX_GAP_SETTLES : 1) * settledMs);
    if (isLost && known.command !== 'approach') return 'its battery level was unknown';
    const works = (known.command ?? 'work') === 'work';
    if (works && hasLasted('critical', settledMs))
      return `its battery was at ${body.batteryPercent} %`;
    if (works && hasLasted('readsCritical', MAX_SAG_SETTLES * options.charging.settleMs!))
      return 'its gauge kept showing a critical level';
    return null;
  }
}
