/** States for the tests that play a member. */
import type { MemberState } from '../../monitor/view/telemetry.ts';
import type { MemberStatus } from '../../src/roles/index.ts';
import type { WithOpenWords } from '../../src/runtime/received.ts';

/** A robot that has just started. */
export const STATUS: MemberStatus = {
  phase: 'working',
  fault: null,
  alarm: null,
  boot: 1,
  standing: 'member',
  leader: null,
  epoch: 0,
  pads: [],
};

/** What a member of any release may send. */
export type SentState = WithOpenWords<MemberState>;

/** Stands in for the monitor's ingest stage, which accepts any keyword. */
export function ingested(state: SentState): MemberState {
  return state as MemberState;
}
