/**
 * The Lamport clocks of a swarm that is recorded. Whoever records keeps them, beside the members: no decision of theirs
 * needs one, so their frames carry nothing for it.
 *
 * A member that starts anew goes on from its old time. Its disk hands on what it knew, and others may still hear what
 * it said before.
 */
import type { TraceEvent } from '../../src/runtime/trace.ts';
import { hear, START, tick } from './lamport.ts';

export class LogicalTimes {
  /** By member: the time of its latest event. */
  private readonly members = new Map<string, number>();
  /**
   * By name of a frame: when it was sent. Kept to the end, since somebody may play it again. A lost disk makes names
   * come again: the later time is right for both frames, as their sender's clock only rises.
   */
  private readonly frames = new Map<string, number>();

  /** A member's own event. One that names a frame of others has heard it, whether it believed it or not. */
  ofEvent(member: string, event: TraceEvent): number {
    const sent = 'frame' in event && event.frame ? this.frames.get(event.frame) : undefined;
    const time = hear(this.members.get(member) ?? START, sent ?? START);
    this.members.set(member, time);
    if (event.event === 'tx') this.frames.set(event.frame, time);
    return time;
  }

  /**
   * An event of the world. What befalls members comes after all that they did and before all that they do next. What
   * befalls nobody, the world only sees: it comes after everything so far, and nobody hears of it.
   */
  ofWorld(befallen: readonly string[]): number {
    const before =
      befallen.length === 0
        ? [...this.members.values()]
        : befallen.map((member) => this.members.get(member) ?? START);
    const time = tick(Math.max(START, ...before));
    for (const member of befallen) this.members.set(member, time);
    return time;
  }
}
