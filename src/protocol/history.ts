/** Names and compares histories, which are lists of committed changes (docs/protocol.md, "Forks"). */
import type { CommittedChange, RosterChange } from './changes.ts';

export type History = readonly CommittedChange[];

/** A repair skips this many epochs, in which the lost disks may have voted unheard (S2). */
const SKIPPED_EPOCHS = 1000;
/**
 * A join is a forced change whose epoch is a multiple of this. The wire format has no field
 * for that mark.
 */
const JOIN_EPOCHS = 2 ** 16;

const FNV_OFFSET = 0x811c9dc5;
const FNV_PRIME = 0x01000193;

/** The epoch of a forced change, given the newest epoch that its robot knows. */
export function forcedEpoch(known: number, kind: 'repair' | 'join'): number {
  const epoch = known + SKIPPED_EPOCHS;
  if (kind === 'join') return Math.ceil(epoch / JOIN_EPOCHS) * JOIN_EPOCHS;
  return epoch % JOIN_EPOCHS === 0 ? epoch + 1 : epoch;
}

/** A robot stores such an epoch, so that a repair after a restart still skips it by far (S2). */
export function isFarAhead(epoch: number, stored: number): boolean {
  return epoch - stored >= SKIPPED_EPOCHS / 2;
}

export function isJoin({ forced, epoch }: CommittedChange): boolean {
  return forced === true && epoch % JOIN_EPOCHS === 0;
}

/** The epoch of the last join, or 0. Of two conflicting histories, the higher one prevails. */
export function joinEpochOf(history: History): number {
  return history.findLast(isJoin)?.epoch ?? 0;
}

/** Histories without a forced change cannot conflict, unless most disks were lost (S7). */
export function isRepaired(history: History): boolean {
  return history.some(({ forced }) => forced);
}

/**
 * A 32-bit FNV-1a hash of the first `version` changes. It omits the epochs, because two leaders can
 * commit the same change.
 */
export function historyName(history: History, version = history.length): number {
  let hash = FNV_OFFSET;
  for (const { change } of history.slice(0, version))
    for (const character of `${valuesOf(change).join(' ')};`)
      hash = Math.imul(hash ^ character.charCodeAt(0), FNV_PRIME);
  return hash >>> 0;
}

/** Names a proposal together with the history that it extends, in 31 bits. */
export function proposalName(history: History, proposal: CommittedChange): number {
  return (historyName([...history, proposal]) ^ proposal.epoch) & 0x7fffffff;
}

export function isSameChange(one: RosterChange, other: RosterChange): boolean {
  return valuesOf(one).join(' ') === valuesOf(other).join(' ');
}

function valuesOf(change: RosterChange): readonly (string | number)[] {
  return [
    change.do,
    change.place,
    'id' in change ? change.id : '',
    'rank' in change ? change.rank : '',
    'disk' in change ? change.disk : '',
  ];
}
