/**
 * Tells peers that run a release before 0.6.0 from newer ones. Wire format 1 has no room for a flag,
 * so the upper half of a newer HELLO's nonce follows from its boot number (docs/inside/wire.md).
 *
 * A peer accepts this member's frames only after its HELLO was answered, so an update or a rollback
 * is known before it matters.
 */
import type { Context } from './context.ts';
import type { MemberIndex } from './roster.ts';

/** No process has boot 0, so no nonce looks like a lease report. */
const MARK = 0xc1ea;
const HALF = 2 ** 16;

export function markedNonce(boot: number, random: number): number {
  return (boot ^ MARK) * HALF + (random % HALF);
}

export function releaseOf(
  { self, durable }: Context,
  member: MemberIndex,
): 'current' | 'older' | 'unknown' {
  if (member === self) return 'current';
  const hello = durable.peers[member]?.hello;
  if (!hello) return 'unknown';
  return hello.nonce === markedNonce(hello.boot, hello.nonce) ? 'current' : 'older';
}
