/**
 * The timing profile, from which the protocol derives all of its durations.
 *
 * Safety depends only on the lease lengths and `drift`. The other values are estimates about the
 * medium, and affect only speed (docs/protocol.md, "Problem and system model").
 */
export interface Timing {
  /** The leader's heartbeat interval while a robot wants a free pad or drives to one. */
  readonly beatMs: number;
  /** The heartbeat interval is multiplied by this while the swarm is idle. */
  readonly idleFactor: number;
  /** One time slot for slotted answers: longer than a frame takes to reach every member. */
  readonly slotMs: number;
  /** The initial wait before an unanswered frame is repeated. */
  readonly retryMs: number;
  /**
   * The gap between two members' answers to the same frame; 0 if the medium can carry simultaneous
   * answers.
   */
  readonly staggerMs: number;
  /** How long an admission lasts without renewal. */
  readonly leaseMs: number;
  /** The lease of a docked robot. If absent, a docked robot has the ordinary lease. */
  readonly dockedLeaseMs?: number;
  /** How long a returning higher rank listens before it takes the lead. */
  readonly stableMs: number;
  /** Bound on the rate error of any member's clock, as a fraction (rho). */
  readonly drift: number;
}

/** A docked lease of 180 s is renewed every 10 s, so nearly all of it is left when an outage begins. */
const DOCKED_RENEWALS = 18;
/** An ordinary lease is renewed after a third, which leaves a third to retry and a third to leave. */
const RENEWALS = 3;

/** The lease of a docked robot, which is never shorter than the ordinary one. */
export function dockedLeaseOf({ leaseMs, dockedLeaseMs = 0 }: Timing): number {
  return Math.max(leaseMs, dockedLeaseMs);
}

/**
 * The grant by which an acceptor promises to keep other robots out after a docked lease. Wire format
 * 1 has no room for a flag.
 */
export function reservedLeaseOf(timing: Timing): number {
  return dockedLeaseOf(timing) - 1;
}

/** How long after a grant of `grantedMs` the robot asks for a renewal: `minMs` or more, if the grant allows. */
export function renewAfterMs(grantedMs: number, { leaseMs }: Timing, minMs = 0): number {
  return Math.max(
    Math.min(grantedMs, Math.max(leaseMs, RENEWALS * minMs)) / RENEWALS,
    grantedMs / DOCKED_RENEWALS,
  );
}

/**
 * How long a robot may rely on a lease of `leaseMs`, on its own clock, from the
 * send time of the attempt: its clock may be slow while the acceptor's is fast (S1).
 */
export function beliefMs(leaseMs: number, drift: number): number {
  return (leaseMs * (1 - drift)) / (1 + drift);
}

/**
 * How long a restarted acceptor grants no new lease, on its own clock. A robot with a slower clock
 * may still rely on a lease from the previous incarnation (S1).
 */
export function quarantineMs(leaseMs: number, drift: number): number {
  return (leaseMs * (1 + drift)) / (1 - drift);
}

/** The beats within which members are back after an outage. MQTT clients reconnect within 5 s. */
export const RECONNECT_BEATS = 17;
