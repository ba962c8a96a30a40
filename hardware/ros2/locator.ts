/** What a robot's pose, battery and dock sensor show about its position relative to the docks. */

import type { OffDockSource } from '../../src/roles/charging/index.ts';
import { ChargeDetector } from '../../src/roles/index.ts';
import type { BatteryReading } from './battery-reader.ts';
import type { Ros2Board } from './board.ts';
import { metersBetween, type Point } from './nav2.ts';

export type Evidence =
  /** The dock sensor, or a steady charge at a dock, shows contact. */
  | 'docked'
  /** The robot sees a powered dock, but does not touch its contacts. */
  | 'slipped'
  /** The robot is charging, and nothing contradicts a dock. */
  | 'charging'
  /** The robot is charging, and has no pose that would tell a dock from a cable. */
  | 'unlocated'
  /** The robot is charging away from every dock. */
  | 'cable'
  /** Only the pose shows a dock, which may have no power. */
  | 'at-dock'
  /** The robot could detect a dock, and detects none. */
  | 'outside'
  /** The pose is clear of every dock and its staging pose. */
  | 'far'
  /** The robot is not charging, and has no other way to detect a dock. */
  | 'discharging'
  | 'none';

/** Less than the distance to the staging pose, from where a person may have carried the robot. */
const AT_DOCK_METERS = 0.5;
/** More than an error of the localization or of a dock pose. */
const OFF_DOCK_METERS = 1;
const FAR_METERS = 2;
/** A base at its staging pose is nearer than `staged`, and sees a dock no further than `beam`. */
const IN_FRONT_METERS = { staged: 0.75, beam: 1 } as const;
/** AMCL publishes a pose every 0.25 m. A smaller change is only noise. */
const NEW_POSE_METERS = 0.2;
/** The dock status arrives once per second, and a change needs a second message. */
const CONFIRM_MS = 900;
/** The dock status may lag this far behind the result of a goal. */
const STATUS_LAG_MS = 3000;

interface DockDistance {
  readonly pad: string;
  readonly meters: number;
}

export class Locator {
  /** Outlasts a connection, because AMCL may not be running to repeat it. */
  private lastPosition: Point | null = null;
  private isPositionCurrent = false;
  /** The latest reading of the dock sensor; null without one. */
  contact: boolean | null = null;
  /** The base receives the beams of a dock. */
  seesDock = false;
  private readonly board: Ros2Board;
  private readonly knowsEveryDock: boolean;
  private readonly offDock: OffDockSource;
  private readonly chargeDetector = new ChargeDetector();
  private charge: 'unread' | 'no' | 'started' | 'steady' = 'unread';
  private status: { value: 'docked' | 'slipped' | null; fromMs: number } | null = null;
  private confirmed: 'docked' | 'slipped' | null = null;
  private ignoreStatusUntilMs = Number.NEGATIVE_INFINITY;
  /** A docking outweighs the pose until the pose has changed and the charge has stopped. */
  private sinceDocking = { hasMoved: true, hasStoppedCharging: true };
  /** The pose from which a person has carried the robot, until the localization leaves it. */
  private carriedFrom: Point | 'next-pose' | null = null;

  /** `pads` are the ids of the pads that the robot may use. */
  constructor(board: Ros2Board, pads: readonly string[], offDock: OffDockSource = 'cable') {
    this.offDock = offDock;
    this.board = board;
    this.knowsEveryDock = pads.every((pad) => board.dockPoses?.[pad] !== undefined);
  }

  /** Null until this connection has delivered a pose. */
  get position(): Point | null {
    return this.isPositionCurrent ? this.lastPosition : null;
  }

  /** The pose still shows the robot near the dock from which it was carried away. */
  get isPoseOutdated(): boolean {
    if (this.carriedFrom === null) return false;
    return this.distancesFrom(this.lastPosition).some(({ meters }) => meters <= FAR_METERS);
  }

  get evidence(): Evidence {
    if (this.confirmed === 'docked') return 'docked';
    const { hasMoved, hasStoppedCharging } = this.sinceDocking;
    const meters = hasMoved && hasStoppedCharging ? this.docks[0]?.meters : undefined;
    const isOnboard = this.offDock === 'onboard' && this.isOffDock(meters);
    const isCharging = !isOnboard && (this.charge === 'started' || this.charge === 'steady');
    if (isCharging && this.contact === null) return this.explainCharge(meters);
    if (meters !== undefined && meters > FAR_METERS && this.knowsEveryDock)
      return isCharging && !this.contact ? 'cable' : 'far';
    if (this.confirmed !== null) return this.confirmed;
    if (meters !== undefined && meters <= AT_DOCK_METERS) return 'at-dock';
    if (this.contact === false) return 'outside';
    if (this.charge === 'unread') return 'none';
    return this.knowsEveryDock && meters !== undefined ? 'outside' : 'discharging';
  }

  /** The charge has lasted too long to be a spike from braking. */
  get isChargeSteady(): boolean {
    return this.charge === 'steady';
  }

  get nearestPad(): string | null {
    return this.docks[0]?.pad ?? null;
  }

  /** The pad that the robot is on, if the pose matches exactly one. */
  get pad(): string | null {
    const near = this.docks.filter(({ meters }) => meters <= AT_DOCK_METERS);
    return near.length === 1 ? near[0]!.pad : null;
  }

  /** The pad in front of which the robot last was, if the pose matches exactly one. */
  get padInFront(): string | null {
    for (const limit of [IN_FRONT_METERS.staged, IN_FRONT_METERS.beam]) {
      const near = this.docksFrom(this.lastPosition).filter(({ meters }) => meters <= limit);
      if (near.length === 1) return near[0]!.pad;
    }
    return null;
  }

  /** Returns whether the robot has moved. */
  notePosition(position: Point | null): boolean {
    const before = this.position;
    this.isPositionCurrent = true;
    this.lastPosition = position;
    const hasMoved = before !== null && position !== null && metersBetween(before, position) > 0;
    this.sinceDocking.hasMoved ||= hasMoved;
    if (position !== null && this.carriedFrom !== null) {
      if (this.carriedFrom === 'next-pose') this.carriedFrom = position;
      else if (metersBetween(this.carriedFrom, position) > NEW_POSE_METERS) this.carriedFrom = null;
    }
    return hasMoved;
  }

  noteBattery(reading: BatteryReading, nowMs: number): void {
    this.charge = this.chargeDetector.update(reading, nowMs);
    this.sinceDocking.hasStoppedCharging ||= reading.charging !== true;
  }

  noteDockStatus(isDocked: boolean, seesDock: boolean, nowMs: number): void {
    if (nowMs < this.ignoreStatusUntilMs && isDocked !== this.contact) return;
    if (this.contact && !isDocked) this.forgetCharge();
    this.contact = isDocked;
    this.seesDock = seesDock;
    const value = isDocked ? 'docked' : seesDock ? 'slipped' : null;
    this.status ??= { value, fromMs: nowMs };
    if (this.status.value !== value) this.status = { value, fromMs: nowMs + CONFIRM_MS };
    if (nowMs >= this.status.fromMs) this.confirmed = value;
  }

  /** The base may have turned out of the beams since its last dock status. */
  noteTurn(): void {
    this.seesDock = false;
  }

  /** The robot is driving into a dock. */
  noteEntering(): void {
    this.sinceDocking = { hasMoved: false, hasStoppedCharging: false };
  }

  /** A goal has taken the robot into a dock or out of it. */
  noteResult(isDocked: boolean, nowMs: number): void {
    if (isDocked) {
      this.noteEntering();
      this.carriedFrom = null;
    } else this.forgetCharge();
    if (this.contact === null) return;
    this.status = null;
    this.seesDock = false;
    this.contact = isDocked;
    this.confirmed = isDocked ? 'docked' : null;
    this.ignoreStatusUntilMs = nowMs + STATUS_LAG_MS;
  }

  /** A person has carried the robot off the docks. Only new readings can show a dock again. */
  noteCarried(): void {
    this.carriedFrom = this.lastPosition ?? 'next-pose';
    this.sinceDocking = { hasMoved: true, hasStoppedCharging: true };
    this.contact &&= false;
    this.seesDock = false;
    this.status = null;
    this.confirmed = null;
    this.ignoreStatusUntilMs = Number.NEGATIVE_INFINITY;
    this.charge = 'unread';
  }

  /** The robot may move while there is no connection. */
  disconnect(): void {
    this.isPositionCurrent = false;
    this.contact = null;
    this.seesDock = false;
    this.status = null;
    this.confirmed = null;
    this.charge = 'unread';
  }

  private forgetCharge(): void {
    this.chargeDetector.reset();
    this.charge = 'no';
  }

  private explainCharge(meters: number | undefined): Evidence {
    const { detectDocking, dockPoses } = this.board;
    if (detectDocking ?? this.pad !== null) return this.isChargeSteady ? 'docked' : 'charging';
    if (dockPoses === undefined) return 'charging';
    if (this.isOffDock(meters)) return 'cable';
    return meters === undefined ? 'unlocated' : 'charging';
  }

  private isOffDock(meters = 0): boolean {
    return this.isPoseOutdated || (meters > OFF_DOCK_METERS && this.knowsEveryDock);
  }

  private get docks(): DockDistance[] {
    return this.docksFrom(this.position);
  }

  private docksFrom(position: Point | null): DockDistance[] {
    return this.isPoseOutdated ? [] : this.distancesFrom(position);
  }

  /** The nearest first. Empty without a pose. */
  private distancesFrom(position: Point | null): DockDistance[] {
    if (position === null) return [];
    return Object.entries(this.board.dockPoses ?? {})
      .map(([pad, pose]) => ({ pad, meters: metersBetween(position, pose) }))
      .sort((a, b) => a.meters - b.meters);
  }
}
