/**
 * Groups frame kinds for colours and filters.
 *
 * Twenty kinds are too many to distinguish by colour, so they are grouped by purpose: requests,
 * token passing, admission, elections, heartbeats and joining.
 */
import type { MessageKind } from '../../src/protocol/index.ts';

export const GROUPS = [
  { id: 'asking', name: 'Requests' },
  { id: 'token', name: 'Token' },
  { id: 'admission', name: 'Admission' },
  { id: 'election', name: 'Election' },
  { id: 'beat', name: 'Heartbeats' },
  { id: 'joining', name: 'Joining and other' },
] as const;

export type KindGroup = (typeof GROUPS)[number]['id'];

const KINDS = {
  asking: ['request', 'forecast', 'deadline', 'obstructed', 'resting', 'waiting'],
  token: ['token', 'hold', 'passed', 'stuck'],
  admission: [
    'enter',
    'admit',
    'refuse',
    'exit',
    'present',
    'docking',
    'moved',
    'whereabouts',
    'mandate',
    'recall',
  ],
  election: ['election', 'answer', 'claim', 'vote', 'coordinator'],
  beat: ['beat', 'closed'],
  joining: ['hello', 'welcome', 'change', 'have', 'history', 'copy'],
} as const satisfies Record<KindGroup, readonly MessageKind[]>;

/** This fails to compile if a kind is in no group. */
const GROUP_OF: Readonly<Record<MessageKind, KindGroup>> = Object.fromEntries(
  GROUPS.flatMap(({ id }) => KINDS[id].map((kind) => [kind, id])),
) as Record<(typeof KINDS)[KindGroup][number], KindGroup>;

/** An unknown kind, from a newer version, goes into the last group. */
export function groupOf(kind: string): KindGroup {
  return Object.hasOwn(GROUP_OF, kind) ? GROUP_OF[kind as MessageKind] : 'joining';
}
