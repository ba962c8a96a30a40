/**
 * What must hold for a robot that is stranded on a pad or in front of one, by its true position and
 * charge: no robot drives there (S8), it reports a robot that waits (L5), and it gets power (L6).
 */

import { formatDuration } from '../../src/common/format.ts';
import { dockedLeaseOf } from '../../src/protocol/index.ts';
import type { BodyCommand } from '../../src/roles/index.ts';
import { serves } from '../faults/servable.ts';
import { robotBodyOf } from '../world/body.ts';
import type { Host } from '../world/host.ts';
import type { Observer } from '../world/observer.ts';
import type { Swarm } from '../world/swarm.ts';
import type { Deliveries } from './deliveries.ts';
import { isResponsive } from './mutual-exclusion.ts';

type Violations = Partial<Record<'L5' | 'L6', string | false | undefined>>;

/** The time that a robot takes to switch the power, in multiples of `settleMs`, with a margin. */
const REACTION_SETTLES = 60;

export class StrandedRobots implements Observer {
  private readonly swarm: Swarm;
  private readonly deliveries: Deliveries;
  /** By robot: the pad that it was sent to. A robot that was carried cannot tell pads apart. */
  private readonly sent = new Map<Host, number>();
  /** Since when a robot, by its name, has been stranded, and a violation, by its text, has lasted. */
  private sinceMs = new Map<string, number>();

  constructor(swarm: Swarm, deliveries: Deliveries) {
    this.swarm = swarm;
    this.deliveries = deliveries;
    swarm.schedule.repeat(swarm.options.timing.beatMs, () => this.poll());
  }

  onDrive(host: Host, command: BodyCommand): void {
    if (command.do === 'work' || command.do === 'wait') this.sent.delete(host);
    if (command.do !== 'approach') return;
    this.sent.set(host, command.pad);
    const { swarm, deliveries } = this;
    for (const other of swarm.robots) {
      const sinceMs = this.sinceMs.get(other.name) ?? swarm.schedule.nowMs;
      const knownMs = Math.min(
        swarm.schedule.nowMs - sinceMs,
        deliveries.padContactMs(host, command.pad, 'lossless'),
      );
      if (other !== host && knownMs > deliveries.newsMs && this.padOf(other) === command.pad)
        swarm.fail('S8', `${host.name} was sent to the pad at which ${other.name} was stranded`);
    }
  }

  onDown(host: Host): void {
    this.sent.delete(host);
  }

  /** The pad at which the robot is stranded, if it knows that and can tell the others. */
  private padOf(host: Host): number | null {
    const { swarm, deliveries } = this;
    const body = robotBodyOf(host);
    if (!body?.isStranded || body.defects.dockInverted || body.defects.driveFault) return null;
    const isKnown = swarm.roster.pads.length === 1 || this.sent.get(host) === body.pad;
    const isMember = swarm.members.robots.includes(host) && !swarm.members.isSplit;
    const isHeard =
      isResponsive(host) && deliveries.padContactMs(host, body.pad, 'usable') > deliveries.newsMs;
    return isKnown && isMember && isHeard ? body.pad : null;
  }

  private poll(): void {
    const { swarm, deliveries, sinceMs: before } = this;
    const { nowMs } = swarm.schedule;
    const { timing, charging } = swarm.options;
    const boundMs =
      deliveries.newsMs + 2 * dockedLeaseOf(timing) + REACTION_SETTLES * (charging.settleMs ?? 0);
    this.sinceMs = new Map();
    for (const host of swarm.robots) {
      const pad = this.padOf(host);
      if (pad === null) continue;
      this.sinceMs.set(host.name, before.get(host.name) ?? nowMs);
      for (const [guarantee, what] of Object.entries(this.violationsOf(host, pad))) {
        if (!what) continue;
        const sinceMs = before.get(what) ?? nowMs;
        this.sinceMs.set(what, sinceMs);
        if (nowMs - sinceMs > boundMs)
          swarm.fail(guarantee, `${what} for ${formatDuration(boundMs)}`);
      }
    }
  }

  private violationsOf(host: Host, pad: number): Violations {
    const { swarm } = this;
    const { id } = swarm.roster.pads[pad]!;
    const { onPad, batteryPercent, defects } = robotBodyOf(host)!;
    const codes = host.role!.describe().alarms?.map(({ code }) => code) ?? [];
    if (!serves(swarm, pad, host) || codes.includes('held-on-pad')) return {};
    const others = swarm.robots.filter((other) => other !== host);
    const waiter = swarm.members.robots.find(
      (other) => other !== host && isResponsive(other) && awaitedBy(other) === id,
    );
    const isAlone = others.every((other) => robotBodyOf(other)?.dockState === 'away');
    const misreads = defects.gaugeOffset > 0 || defects.gaugeFrozenAt !== null;
    const isLow = batteryPercent! <= host.charging.requestBelow && !misreads;
    const needsPower = onPad === pad && isLow && isAlone && host.fits(pad);
    return {
      L5:
        waiter &&
        !codes.includes('blocking-pad') &&
        `${host.name} was stranded at ${id}, and kept ${waiter.name} waiting without an alarm`,
      L6:
        needsPower &&
        !swarm.givesCharge(pad) &&
        `${host.name} was stranded on ${id} with a low battery, and got no power`,
    };
  }
}

/** The ID of the pad that the robot waits for. */
function awaitedBy({ role }: Host): string | undefined {
  return role?.describe().waiting?.pad;
}
