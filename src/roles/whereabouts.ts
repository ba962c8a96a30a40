/** The order of evidence for a robot's place (docs/run/supervision.md, "Where a robot is"). */
import type { BodyReport, DockState } from './body.ts';

export interface PlaceEvidence {
  /** A sensor reports closed contacts now. */
  readonly hasContact: boolean;
  /** A sensor shows the robot in a lane, or at rest outside every lane. Null if none can tell. */
  readonly isInLane: boolean | null;
  /** A person has stated that they carried the robot clear of the pads during this stay. */
  readonly isMoved: boolean;
  /** What follows from the robot's last move. */
  readonly remembered: DockState;
}

/** Sensors outrank a person's statement, which outranks the robot's memory. */
export function placeFrom({ hasContact, isInLane, isMoved, remembered }: PlaceEvidence): DockState {
  if (hasContact) return 'docked';
  if (isInLane !== null) return isInLane ? remembered : 'away';
  return isMoved ? 'away' : remembered;
}

/** Whether a report rests on closed contacts, and not on a memory or a guess. */
export function feelsContacts(report: BodyReport): boolean {
  const { place, isPlaceGuessed, isPlaceRemembered, hasContact } = report;
  return place === 'docked' && !isPlaceGuessed && (!isPlaceRemembered || !!hasContact);
}

/** Whether a sensor would show that a docked robot has been carried away. */
export function sensesPad(report: BodyReport): boolean {
  return feelsContacts(report) || report.charging !== null;
}
