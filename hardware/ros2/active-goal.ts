/** A goal in progress. rosbridge waits forever for a result, so Roost has to notice a dead server. */

import type { Ros2Board } from './board.ts';
import { CREATE3, type DockingInterface } from './docking-interfaces.ts';
import {
  BASE_CANNOT_DOCK,
  BASE_CANNOT_UNDOCK,
  BASE_SEES_NO_DOCK,
  type DockingStage,
  type Drive,
  isApproach,
  MAX_STAGING_MS,
  metersBetween,
  type Point,
  undockingTimeoutMs,
} from './nav2.ts';

interface ServerState {
  readonly servers: { readonly docking: DockingInterface; readonly canDock: boolean };
  /** How often in a row rosbridge has not found the docking server; null if it has not answered. */
  readonly serverMisses: number | null;
}

const ANSWER_TIMEOUT_MS = 10_000;
/** Feedback may be lost, and create3_republisher sends none, so a docking may stand still this long. */
const STANDSTILL_MS = 60_000;
const PROBE_EVERY_MS = 4000;
/** Discovery can lose a server briefly, so a single miss proves nothing. */
const MISSES_OF_CRASH = 2;
const SILENT =
  'Nav2 is not responding: check that its servers are running, and that rosbridge_suite is 2.0 or later';
const SILENT_BASE: Partial<Record<Drive, string>> = {
  dock: BASE_CANNOT_DOCK,
  undock: BASE_CANNOT_UNDOCK,
  turn: BASE_SEES_NO_DOCK,
};

export class ActiveGoal {
  readonly drive: Drive;
  readonly docking: DockingInterface;
  isCancelled = false;
  answerByMs: number;
  /** Null unless rosbridge found the docking server just before, and so can tell when it is gone. */
  probeAtMs: number | null;
  /** When the goal was sent, or the robot last moved. */
  private movedAtMs: number;
  /** The docking has passed the staging pose. */
  private hasEntered = false;
  /** From the first position in the navigation's feedback to the last. */
  drivenMeters = 0;
  private from: Point | null = null;

  constructor(
    drive: Drive,
    board: Ros2Board,
    { servers, serverMisses }: ServerState,
    nowMs: number,
  ) {
    this.drive = drive;
    this.docking = servers.docking;
    this.movedAtMs = nowMs;
    const hasFeedback = isApproach(drive) || drive === 'to-waiting-pose';
    this.answerByMs = nowMs + (hasFeedback ? 0 : undockingTimeoutMs(board)) + ANSWER_TIMEOUT_MS;
    const isProbed = drive === 'dock' && this.docking !== CREATE3 && serverMisses === 0;
    this.probeAtMs = isProbed ? nowMs + PROBE_EVERY_MS : null;
  }

  /** The alarm's text if the goal gets no answer. */
  get silence(): string {
    return (this.docking === CREATE3 && SILENT_BASE[this.drive]) || SILENT;
  }

  noteMotion(nowMs: number): void {
    this.movedAtMs = nowMs;
  }

  noteStage(stage: DockingStage, nowMs: number): void {
    this.hasEntered ||= stage === 'entering';
    // Nav2 sends one message for each earlier stage, and a steady stream once it enters the dock.
    this.expectAnswer(nowMs + (this.hasEntered ? 0 : MAX_STAGING_MS));
  }

  noteNavigation(position: Point | null, nowMs: number): void {
    this.expectAnswer(nowMs);
    if (position === null) return;
    this.from ??= position;
    this.drivenMeters = metersBetween(this.from, position);
  }

  noteProbe(nowMs: number): void {
    this.probeAtMs = nowMs + PROBE_EVERY_MS;
  }

  /** A docking gets no more time once its server is gone, and more while the robot moves. */
  noteServer({ servers, serverMisses }: ServerState, nowMs: number): void {
    if (this.drive !== 'dock' || this.isCancelled) return;
    const hasCrashed = this.probeAtMs !== null && (serverMisses ?? 0) >= MISSES_OF_CRASH;
    if (hasCrashed || !servers.canDock) this.answerByMs = nowMs;
    else if (nowMs >= this.answerByMs && !this.hasEntered) {
      const responds = this.docking === CREATE3 || serverMisses !== null;
      this.answerByMs = this.movedAtMs + (responds ? STANDSTILL_MS : ANSWER_TIMEOUT_MS);
    }
  }

  cancel(nowMs: number): void {
    this.expectAnswer(nowMs);
    this.isCancelled = true;
  }

  private expectAnswer(fromMs: number): void {
    if (!this.isCancelled) this.answerByMs = fromMs + ANSWER_TIMEOUT_MS;
  }
}
