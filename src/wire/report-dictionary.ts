/**
 * The dictionaries that let a report carry numbers instead of common field names and values.
 *
 * The numbers are part of the wire format, so only ever append to these lists. Other strings are
 * sent as text. In CBOR the first 24 numbers take one byte, and the next 232 take two.
 */
import { type MemberIndex, memberCount, memberId, type Roster } from '../protocol/index.ts';

/** Names of fields. */
export const FIELDS =
  `event seq boot age pad fence reason phase battery place leader epoch pads holder queue occupied
lease fault held power contact robot standing left member number urgency to sent heard dropped hello welcome request
token hold passed stuck enter admit refuse exit election answer claim vote coordinator beat report command reply echo
short oversized version foreign unknown-key unknown-source unknown-pad unknown-kind forged malformed unproven replayed
old-boot sequence-exhausted event-unsent noise charging alarm`.split(/\s+/);

/** The most frequent values. */
const COMMON_VALUES =
  `working requesting waiting approaching charging leaving free leased away docked enter exit body
request done released`.split(/\s+/);

/** Less frequent values. */
const RARE_VALUES =
  `boot stop token mint renew admit refuse release suspect trust election leader alarm fault joining
member outsider lease-over stopped restarted occupied stale quarantine contact lost-disk first-token holder-silent
holder-restarted token-stuck pad-lost-disk restart SIGTERM SIGINT parked`.split(/\s+/);

/** The value dictionary of one swarm: the common values, the members' ids, then the rare values. */
export function valuesOf(roster: Roster): readonly string[] {
  const ids = Array.from({ length: memberCount(roster) }, (_, member: MemberIndex) =>
    memberId(roster, member),
  );
  // An id may equal a listed value. Both then share the first number.
  return [...new Set([...COMMON_VALUES, ...ids, ...RARE_VALUES])];
}

export function numbersOf(words: readonly string[]): ReadonlyMap<string, number> {
  return new Map(words.map((word, number) => [word, number]));
}
