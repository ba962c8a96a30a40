/** The state topic (docs/reference/mqtt.md): a role's status, and what the firmware adds to it. */
import type { MemberStatus, WithKnownKeys } from '../roles/index.ts';
import type { FrameCounts } from './frame-counts.ts';
import type { HealthReport } from './health.ts';
import type { ProgramError, Software } from './software.ts';

export type PublishedState = MemberStatus & {
  readonly v: 1;
  readonly id: string;
  /** The display name. */
  readonly name?: string;
  readonly zone: string;
  /** The member's wall and monotonic clocks at the time of sending. */
  readonly t?: number;
  readonly mono?: number;
  /** In the coordinates of the robot's own map. */
  readonly at?: Position;
  /** By pad or corridor: when the robot was admitted, on the clock of `t`. */
  readonly admittedAtMs?: Readonly<Record<string, number>>;
  /** The gateway that relays this state. */
  readonly via?: string;
  /** Both are absent behind a gateway. */
  readonly software?: Software;
  readonly programError?: ProgramError;
  /** Counted since the member's start. */
  readonly frames: FrameCounts;
  readonly health?: MemberHealth;
  /** Present if the member has several links. */
  readonly links?: readonly LinkStatus[];
};

export type StateKey = keyof PublishedState;

/** A position in metres. */
export type Position = readonly [x: number, y: number];

export interface MemberHealth extends HealthReport {
  /** By pad: the number of waiting robots. */
  readonly queueLengths: Readonly<Record<string, number>>;
  /** Frames queued for the radio. Always 0 for a radio without a queue. */
  readonly unsent: number;
}

export interface LinkStatus {
  /** Unique within the member, and without secrets: `udp`, `serial`, or a broker's URL. */
  readonly name: string;
  /** The name of the transport: `mqtt`, `udp` or `serial`. */
  readonly transport: string;
  /** False if the link is disconnected, or does not deliver what the other links deliver. */
  readonly up: boolean;
  /** Why the link is down. Null while it is up. */
  readonly reason: string | null;
}

/** The hub's link to another broker. It has no reason either until its first attempt has failed. */
export type BridgeStatus = Pick<LinkStatus, 'up' | 'reason'>;

/** Like `statusFields`, for the whole state. */
export function stateFields<Given extends Partial<PublishedState>>(
  fields: WithKnownKeys<Given, PublishedState>,
): Given {
  return fields;
}
