/**
 * S8: no robot drives to a pad that is known to be occupied.
 *
 * A pad is known to be occupied when a robot is really on it, the body has reported this to its
 * running process, and a frame about it has had time to arrive. S1 covers contact sensors.
 */
import type { BodyCommand, BodyReport } from '../../src/roles/index.ts';
import { type RobotBody, robotBodyOf } from '../world/body.ts';
import type { Host } from '../world/host.ts';
import { InformedCheck, type Records } from './check.ts';

/** A robot treats `docked` within this share of `settleMs` after `away` as signal bounce. */
const BOUNCE_SHARE = 1 / 6;

export class OccupiedPads extends InformedCheck {
  readonly guarantee = 'S8';
  /** By robot: since when its process has known that it is on a pad. */
  private readonly dockedAtMs = new Map<Host, number>();
  private readonly commands = new Map<Host, BodyCommand>();
  /** By robot: the pad that it was sent to. Survives one call-off, but no other command. */
  private readonly expected = new Map<Host, number>();
  /** By robot: the pad that it was last on, and when it left. */
  private readonly lastPads = new Map<Host, { readonly pad: number; awayAtMs: number | null }>();
  /** By robot: until when its dock signal may make it believe that it has arrived. */
  private readonly misledUntilMs = new Map<Host, number>();

  constructor(records: Records) {
    super(records);
    this.swarm.schedule.repeat(this.swarm.options.timing.beatMs, () => this.checkAll());
  }

  onDrive(host: Host, command: BodyCommand): void {
    const isCallOff = command.do === 'leave' && this.commands.get(host)?.do === 'approach';
    this.commands.set(host, command);
    if (!isCallOff) this.expected.delete(host);
    if (command.do !== 'approach') return;
    this.expected.set(host, command.pad);
    this.check(host, command.pad);
  }

  onDown(host: Host): void {
    this.dockedAtMs.delete(host);
    this.commands.delete(host);
    this.expected.delete(host);
  }

  onReport(host: Host, { place, pad }: BodyReport): void {
    const body = robotBodyOf(host)!;
    // Read before recording: a new docking replaces the pad that was just left.
    const assumed = this.padJustLeft(host) ?? this.expected.get(host);
    this.recordLastPad(host, body);
    if (body.onPad === null) {
      this.dockedAtMs.delete(host);
      this.noteFalseDocking(host, place === 'docked');
    } else this.misledUntilMs.delete(host);
    if (body.onPad === null || place !== 'docked' || this.dockedAtMs.has(host)) return;
    if (!host.alive || !this.stays.knowsPlace(host)) return;
    // A robot that cannot identify its pad assumes, for the whole stay, the one that it was sent to
    // or has just left.
    const isMistaken = pad === undefined && (assumed ?? body.onPad) !== body.onPad;
    this.dockedAtMs.set(host, isMistaken ? Number.POSITIVE_INFINITY : this.swarm.schedule.nowMs);
    this.swarm.schedule.after(this.deliveries.transitMs, () => this.checkAll());
  }

  private recordLastPad(host: Host, { onPad, dockState }: RobotBody): void {
    const last = this.lastPads.get(host);
    if (onPad !== null) this.lastPads.set(host, { pad: onPad, awayAtMs: null });
    else if (last && dockState === 'away') last.awayAtMs ??= this.swarm.schedule.nowMs;
  }

  /** The pad that the body left so recently that a new `docked` looks like signal bounce. */
  private padJustLeft(host: Host): number | undefined {
    const { schedule, options } = this.swarm;
    const last = this.lastPads.get(host);
    if (!last || last.awayAtMs === null) return undefined;
    const isRecent = schedule.nowMs - last.awayAtMs < BOUNCE_SHARE * options.charging.settleMs!;
    return isRecent ? last.pad : undefined;
  }

  /** A robot that wrongly believes that it has arrived has no approach to call off. */
  private noteFalseDocking(host: Host, isDocked: boolean): void {
    const { schedule, options } = this.swarm;
    if (isDocked) this.misledUntilMs.set(host, Number.POSITIVE_INFINITY);
    else if (this.misledUntilMs.get(host) === Number.POSITIVE_INFINITY)
      this.misledUntilMs.set(host, schedule.nowMs + options.charging.settleMs! / 2);
  }

  private checkAll(): void {
    for (const [host, command] of this.commands)
      if (command.do === 'approach' && robotBodyOf(host)!.dockState === 'approaching')
        this.check(host, command.pad);
  }

  private check(host: Host, pad: number): void {
    if (this.swarm.schedule.nowMs < (this.misledUntilMs.get(host) ?? 0)) return;
    for (const [other, sinceMs] of this.dockedAtMs) {
      const body = robotBodyOf(other)!;
      if (other === host || body.onPad !== pad || !this.isKnown(host, other, body, sinceMs))
        continue;
      const { id } = this.swarm.roster.pads[pad]!;
      const { alarms = [] } = other.role!.describe();
      if (alarms.some(({ code }) => code === 'dock-signal-erratic'))
        this.swarm.countException('erratic-signal', this.stays.of(other));
      else
        this.fail(
          `${host.name} was driving to ${id}, although ${other.name} was known to be on that pad`,
        );
    }
  }

  private isKnown(host: Host, occupant: Host, body: RobotBody, sinceMs: number): boolean {
    const { swarm, deliveries } = this;
    if (body.defects.dockInverted || !occupant.role || this.stays.of(occupant)?.isMistaken)
      return false;
    const agoMs = swarm.schedule.nowMs - sinceMs;
    // A lost announcement is repeated when the next frame of the approaching robot shows the loss.
    const repeatedMs = 2 * swarm.options.timing.leaseMs + deliveries.transitMs;
    return (
      agoMs >= deliveries.transitMs &&
      deliveries.contactMs([host, occupant], 'lossless') > repeatedMs
    );
  }
}
