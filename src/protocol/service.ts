/**
 * Pads that an operator has taken out of service (docs/protocol.md, "Out of service"). A pad on
 * hold admits no robot. A draining pad admits only its guests: the robots that were already
 * waiting.
 *
 * This state is durable, because a pad under maintenance must stay closed after a power cut. Mutual
 * exclusion does not depend on it: it only adds refusals.
 *
 * For a passive pad all robots need the state, but only the leader receives the command. The leader
 * broadcasts it periodically in CLOSED, and every robot stores the newest version. A robot that
 * hears an older version answers with its own, which updates a leader or robot that was away. No
 * CLOSED is sent in a swarm that has never closed a passive pad.
 */

import type { Context } from './context.ts';
import type { Closures, Durable, Guests } from './durable.ts';
import { compareFences, NO_FENCE, next } from './fence.ts';
import type { ClosedPads, Refuse } from './message.ts';
import { hasController } from './pad-guards.ts';
import { isRetired, isRobot, type MemberIndex, type PadIndex } from './roster.ts';
import type { Service } from './step.ts';

const NO_CLOSURES: Closures = { at: NO_FENCE, guests: {} };
/** How many beats a robot that is not a guest avoids a draining pad. */
const TURNED_AWAY_BEATS = 20;
/** The leader repeats CLOSED after this many beats. */
const REPEAT_BEATS = 20;

/** A pad's service state according to the durable state. */
export function serviceOn({ closures }: Durable, pad: PadIndex): Service {
  const guests = closures?.guests[pad];
  if (guests === undefined) return 'open';
  return guests.length === 0 ? 'held' : 'draining';
}

export class Services {
  /**
   * When each guest was last known to be waiting. Only controllers use this, so there is one pad.
   */
  private readonly guestsNamedMs = new Map<MemberIndex, number>();
  private readonly context: Context;

  constructor(context: Context) {
    this.context = context;
  }

  of(pad: PadIndex): Service {
    return isRetired(this.context.roster, pad) ? 'held' : serviceOn(this.context.durable, pad);
  }

  /** The robots that an out-of-service pad still serves; null if the pad is in service. */
  guestsOf(pad: PadIndex): Guests | null {
    const { roster, durable } = this.context;
    return isRetired(roster, pad) ? [] : (durable.closures?.guests[pad] ?? null);
  }

  /** The refusal for `robot` if the pad is out of service for it; otherwise null. */
  refusalOf(
    pad: PadIndex,
    robot: MemberIndex,
  ): { readonly reason: 'held' | 'draining'; readonly waitMs: number } | null {
    const guests = this.guestsOf(pad);
    if (guests === null || guests === 'who-waits' || guests.includes(robot)) return null;
    const { beatMs, idleFactor } = this.context.timing;
    return guests.length === 0
      ? { reason: 'held', waitMs: beatMs * idleFactor }
      : { reason: 'draining', waitMs: TURNED_AWAY_BEATS * beatMs };
  }

  /** Takes a pad out of service for all but `guests`. Null returns it to service. */
  setGuests(pad: PadIndex, guests: Guests | null): void {
    const { durable } = this.context;
    const { at, guests: known } = durable.closures ?? NO_CLOSURES;
    const { epoch } = durable;
    const others = Object.entries(known).filter(([other]) => Number(other) !== pad);
    const all = guests === null ? others : [...others, [pad, guests] as const];
    this.saveClosures({
      at: at.epoch === epoch ? next(at) : { epoch, counter: 1 },
      guests: Object.fromEntries(all),
    });
  }

  /** Removes a guest whose turn is over. Its next request is refused like any other. */
  dropGuest(pad: PadIndex, robot: MemberIndex): void {
    const guests = this.guestsOf(pad);
    if (guests === null || guests === 'who-waits' || !guests.includes(robot)) return;
    this.setGuests(
      pad,
      guests.filter((guest) => guest !== robot),
    );
  }

  /** Starts draining: only the robots that are on the pad or waiting for it are still served. */
  drain(pad: PadIndex, present: readonly MemberIndex[]): void {
    this.guestsNamedMs.clear();
    this.setGuests(pad, this.isShared ? 'who-waits' : present);
  }

  /**
   * Updates the guests from a HOLD. A guest that has been neither named nor seen entering for two
   * idle beats has given up or failed, and is dropped.
   */
  noteWaiting(pad: PadIndex, waits: (robot: MemberIndex) => boolean): void {
    const guests = this.guestsOf(pad);
    if (guests === null || guests === 'who-waits') return;
    const { now, timing } = this.context;
    const timeoutMs = 2 * timing.beatMs * timing.idleFactor;
    for (const guest of guests) {
      // The timeout of a guest that has never been named starts now.
      const namedMs = waits(guest) ? now : (this.guestsNamedMs.get(guest) ?? now);
      this.guestsNamedMs.set(guest, namedMs);
      if (now - namedMs > timeoutMs) this.dropGuest(pad, guest);
    }
  }

  /**
   * The controller of a closed pad refuses a REQUEST immediately, long before the robot's turn. A
   * passive pad needs no such refusal, because every robot stores its state.
   */
  turnAway(pad: PadIndex, robot: MemberIndex): void {
    const refusal = this.refusalOf(pad, robot);
    if (refusal && !this.isShared) this.refuseUnasked(pad, robot, refusal);
  }

  /** Asks a robot on standby to leave. Its lease stays valid. */
  dismiss(pad: PadIndex, robot: MemberIndex): void {
    const waitMs = TURNED_AWAY_BEATS * this.context.timing.beatMs;
    this.refuseUnasked(pad, robot, { reason: 'draining', waitMs });
  }

  private refuseUnasked(
    pad: PadIndex,
    robot: MemberIndex,
    refusal: Pick<Refuse, 'reason' | 'waitMs'>,
  ): void {
    // The refusal answers no ENTER, so it names no entry.
    const entry = { fence: NO_FENCE, attempt: 0, highest: NO_FENCE };
    this.context.sendDurable({ kind: 'refuse', pad, robot, ...entry, ...refusal });
  }

  /** Saves new closures, and emits an event for each pad whose state changed. */
  private saveClosures(closures: Closures): void {
    const { context } = this;
    const { pads } = context.roster;
    const before = pads.map((_, pad) => this.of(pad));
    context.persist({ closures });
    pads.forEach((_, pad) => {
      const service = this.of(pad);
      if (service !== before[pad]) context.event({ event: 'service', pad, service });
    });
  }

  /** Robots share closures with each other. A controller keeps its own to itself. */
  private get isShared(): boolean {
    return isRobot(this.context.roster, this.context.self);
  }

  /** Broadcasts CLOSED. The leader also schedules its repetition. */
  sendClosed(leads: boolean): void {
    const { context } = this;
    const { closures } = context.durable;
    if (!closures || !this.isShared) return;
    const pads = Object.keys(closures.guests).map(Number);
    const are = (service: Service) => pads.filter((pad) => this.of(pad) === service);
    const { at } = closures;
    context.sendDurable({ kind: 'closed', at, held: are('held'), draining: are('draining') });
    if (leads) context.setTimer('closed', context.now + REPEAT_BEATS * context.timing.beatMs);
    else context.clearTimer('closed');
  }

  /**
   * Schedules CLOSED for a leader or peer that may be out of date. Hearing it from another robot
   * first cancels it.
   */
  scheduleClosed(): void {
    const { context } = this;
    if (!context.durable.closures || !this.isShared) return;
    const { slotMs } = context.timing;
    const turnMs = context.fraction() * context.roster.robots.length * slotMs;
    context.setTimer('closed', context.now + 2 * slotMs + turnMs + context.self * context.frameMs);
  }

  /** An acceptor that cannot hear the leader misses the end of a hold, but it hears this robot. */
  noteRefusal({ pad, robot, reason }: Refuse, leads: boolean): void {
    const { roster, self } = this.context;
    if (reason !== 'held' || robot !== self || hasController(roster.pads[pad]!)) return;
    if (this.of(pad) === 'open') this.sendClosed(leads);
  }

  handleClosed({ at, held, draining }: ClosedPads, leads: boolean): void {
    const { context } = this;
    if (!this.isShared) return;
    const order = compareFences(at, (context.durable.closures ?? NO_CLOSURES).at);
    if (order < 0) {
      this.scheduleClosed();
      return;
    }
    if (!leads) context.clearTimer('closed');
    if (order === 0) return;
    const guests = [
      ...held.map((pad) => [pad, []] as const),
      ...draining.map((pad) => [pad, 'who-waits'] as const),
    ];
    this.saveClosures({ at, guests: Object.fromEntries(guests) });
  }

  /**
   * Called by the leader at each beat. Puts a draining pad on hold once no robot is left to serve.
   */
  finishDraining(isQuiet: (pad: PadIndex) => boolean): void {
    const { context } = this;
    const { closures } = context.durable;
    if (!closures) return;
    // This robot has just become leader, so no repetition is scheduled yet.
    if (!context.timers.has('closed')) this.scheduleClosed();
    const drained = context.roster.pads
      .map((_, pad) => pad)
      .filter((pad) => closures.guests[pad] === 'who-waits' && isQuiet(pad));
    if (drained.length === 0) return;
    for (const pad of drained) this.setGuests(pad, []);
    this.sendClosed(true);
  }
}
