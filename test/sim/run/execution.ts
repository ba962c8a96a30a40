/** Random executions of a few members, and happened-before by its definition: a way from one event to the other. */
import * as fc from 'fast-check';

export interface Event {
  readonly member: number;
  /** The place of the event whose frame is heard here; null for any other event. */
  readonly heard: number | null;
}

export const MEMBERS = 4;

/**
 * Events in an order in which they may have happened. Each may send a frame, and each later event may hear it: so
 * frames are lost, late, doubled, played again, and heard by their own sender.
 */
export const execution: fc.Arbitrary<readonly Event[]> = fc
  .array(fc.tuple(fc.nat(MEMBERS - 1), fc.option(fc.nat(40))), { maxLength: 40 })
  .map((events) =>
    events.map(([member, back], at) => ({
      member,
      heard: back === null || back >= at ? null : at - 1 - back,
    })),
  );

/** By event: all that it can be reached from, along the members' lines and the frames. */
export function pastsOf(events: readonly Event[]): readonly ReadonlySet<number>[] {
  const pasts: ReadonlySet<number>[] = [];
  events.forEach(({ member, heard }, at) => {
    const own = events.slice(0, at).findLastIndex((earlier) => earlier.member === member);
    const causes = [own, heard ?? -1].filter((cause) => cause >= 0);
    pasts.push(new Set(causes.flatMap((cause) => [cause, ...pasts[cause]!])));
  });
  return pasts;
}
