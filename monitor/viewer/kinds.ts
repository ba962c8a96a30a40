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

const GROUP_OF: Readonly<Record<MessageKind, KindGroup>> = {
  request: 'asking',
  forecast: 'asking',
  deadline: 'asking',
  obstructed: 'asking',
  resting: 'asking',
  waiting: 'asking',
  token: 'token',
  hold: 'token',
  passed: 'token',
  stuck: 'token',
  enter: 'admission',
  admit: 'admission',
  refuse: 'admission',
  exit: 'admission',
  present: 'admission',
  docking: 'admission',
  moved: 'admission',
  whereabouts: 'admission',
  mandate: 'admission',
  recall: 'admission',
  election: 'election',
  answer: 'election',
  claim: 'election',
  vote: 'election',
  coordinator: 'election',
  beat: 'beat',
  closed: 'beat',
  hello: 'joining',
  welcome: 'joining',
  change: 'joining',
  have: 'joining',
  history: 'joining',
  copy: 'joining',
};

/** An unknown kind, from a newer version, goes into the last group. */
export function groupOf(kind: string): KindGroup {
  return Object.hasOwn(GROUP_OF, kind) ? GROUP_OF[kind as MessageKind] : 'joining';
}
