/**
 * A body without navigation, as the ROS 2 driver reports it. It notices the loss when it tries to
 * move. It then stays on its pad, in front of it, or away from it.
 */
import type { BodyCommand, BodyReport, VirtualBody } from '../../src/roles/index.ts';

export interface NavigationLoss {
  /** An approach ends in front of the pad, where the body is in the way. */
  readonly near: boolean;
  /** The base docks unaided on the pad at which its drive has ended. */
  readonly docks: boolean;
}

const NEVER = Number.POSITIVE_INFINITY;
const STOP: BodyCommand = { do: 'stop' };

export class LostNavigation {
  /** When the driver knows of the loss. Until then, a docked body seems to be leaving. */
  noticedAtMs = NEVER;
  /** The pad on which the base can dock. */
  reachablePad: number | null = null;
  private isDocking = false;
  private readonly loss: NavigationLoss;

  constructor(loss: NavigationLoss) {
    this.loss = loss;
  }

  /** Passes on as much of `goal` as the body can do. `pad` is its destination or its last pad. */
  steer(model: VirtualBody, goal: BodyCommand, pad: number, nowMs: number): void {
    const { place } = model.report(nowMs);
    const isDriving = place === 'approaching' || place === 'leaving';
    const mayDock = goal.do === 'approach' && goal.pad === this.reachablePad;
    if (place === 'docked') {
      if (goal.do === 'leave') this.notice(nowMs + model.undockMs);
    } else if (isDriving || goal.do === 'approach') this.notice(nowMs);
    if (mayDock && place !== 'docked') {
      if (place === 'leaving') model.miss(nowMs);
      model.command(goal, nowMs);
      this.isDocking = true;
    } else if (isDriving) this.endDrive(model, pad, nowMs);
    else model.command(STOP, nowMs);
  }

  /** Stops a body that is on its way, or has just missed the contacts. */
  endDrive(model: VirtualBody, pad: number, nowMs: number): void {
    const isFar = model.report(nowMs).place === 'approaching' && !this.loss.near && !this.isDocking;
    if (isFar) model.command({ do: 'leave' }, nowMs);
    else model.putInFront(nowMs);
    model.command(STOP, nowMs);
    this.isDocking = false;
    if (this.loss.docks) this.reachablePad = pad;
  }

  private notice(atMs: number): void {
    this.noticedAtMs = Math.min(this.noticedAtMs, atMs);
  }

  /** Adds what the driver knows to a report. */
  extend(report: BodyReport, nowMs: number): BodyReport {
    const { noticedAtMs, reachablePad } = this;
    const isDocked = report.place === 'docked';
    if (nowMs < noticedAtMs)
      return isDocked && noticedAtMs < NEVER ? { ...report, place: 'leaving' } : report;
    return {
      ...report,
      isStranded: true,
      ...(reachablePad !== null && !isDocked && { reachablePad }),
      alarm: 'Nav2 is not running',
      alarmCode: 'navigation-unavailable',
    };
  }
}
