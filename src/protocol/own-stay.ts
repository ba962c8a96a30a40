/**
 * A robot's side of "I have moved it". The robot stores when its last stay began, so that a
 * statement that arrives late cannot clear a later one. removals.ts is the acceptor's side.
 */
import type { Context } from './context.ts';
import { type Removal, type Stay, withNotes } from './durable.ts';
import { isNewer } from './fence.ts';
import type { Moved, Whereabouts } from './message.ts';
import type { Presence } from './presence.ts';
import { corridorsTo, isCorridor } from './roster.ts';

/** The time in which a body reports whether its sensors agree with a statement. */
export const BODY_ANSWER_MS = 1000;

/** Guards keep only the newest statement about a robot, so few older ones can still arrive. */
const MAX_ANSWERED = 8;

/** The robot has been admitted, or finds itself on a pad without a turn. */
export function beginStay(context: Context, turn?: Stay['turn']): void {
  const stay = { boot: context.durable.boot, ...(turn && { turn }) };
  context.persist(withNotes(context.durable, { stay, refuted: undefined, accepted: undefined }));
}

/** A statement of unknown age may be older than anything that the robot has done. */
export function madeAtMsOf(ageMs: number | null, nowMs: number): number {
  return ageMs === null ? Number.NEGATIVE_INFINITY : nowMs - ageMs;
}

export class OwnStay {
  private refutedBy: Whereabouts['answer'] = 'contacts';
  private readonly context: Context;
  private readonly presence: Presence;

  constructor(context: Context, presence: Presence) {
    this.context = context;
    this.presence = presence;
  }

  /** Handles MOVED. Returns the answer that was sent, or null if the role has to ask the body. */
  handleMoved(removal: Moved): Whereabouts | null {
    const { context } = this;
    const { id, robot } = removal;
    if (robot !== context.self) return null;
    const { refuted, accepted } = context.notes;
    // The contacts may have opened since, with the robot still in the lane.
    if (refuted?.includes(id)) return this.answer(id, this.refutedBy);
    // The robot may have set out again, and lost power before it had stored that stay.
    if (accepted?.includes(id)) return this.answer(id, 'clear');
    if (!this.isAboutThisStay(removal)) return this.answer(id, 'later-stay');
    const madeAtMs = madeAtMsOf(removal.ageMs, context.now);
    context.output({ do: 'moved', id, pad: removal.left, madeAtMs });
    return null;
  }

  answer(id: number, answer: Whereabouts['answer']): Whereabouts {
    const { context } = this;
    const message = { kind: 'whereabouts', id, answer } as const;
    context.send(message);
    if (answer === 'contacts' || answer === 'lane') this.refute(id, answer);
    else if (answer === 'clear') this.remember('accepted', id);
    return message;
  }

  private refute(id: number, answer: Whereabouts['answer']): void {
    const { context, presence } = this;
    this.refutedBy = answer;
    if (context.notes.refuted?.includes(id)) return;
    // An acceptor that has cleared the robot records it again. Each PRESENT may provoke a MOVED.
    if (presence.announced.pads.length > 0) presence.repeat();
    this.remember('refuted', id);
  }

  private remember(list: 'accepted' | 'refuted', id: number): void {
    const { context } = this;
    const ids = context.notes[list] ?? [];
    if (ids.includes(id)) return;
    context.persist(withNotes(context.durable, { [list]: [...ids, id].slice(-MAX_ANSWERED) }));
  }

  private isAboutThisStay({ boot, left, fence, sequence }: Removal): boolean {
    const { notes, roster } = this.context;
    const { stay } = notes;
    if (!stay) return true;
    const { turn } = stay;
    if (stay.boot > boot) return false;
    if (isCorridor(roster, left)) return !turn || corridorsTo(roster, turn.pad).includes(left);
    if (turn?.pad === left) return stay.boot < boot || !isNewer(turn.fence, fence);
    // After a restart, a robot that cannot name its pad announces them all.
    if (turn && !this.presence.announced.pads.includes(left)) return false;
    return stay.boot < boot || sequence !== null;
  }
}
