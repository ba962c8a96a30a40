/** Measures the cost of replacing a crashed leader, with no other faults. */
import type { Candidate } from '../baselines/election/candidates.ts';
import type { Order } from '../baselines/election/watch.ts';
import type { RunSetup } from '../world.ts';
import { type ElectionRun, startElectionRun, TIMEOUT_BEATS } from './election-run.ts';

interface Succession {
  readonly frames: number;
  readonly ms: number;
}

/** How many leaders crash in one group, each after the previous one has restarted. */
const REIGNS = 5;

/** A failed election is null and ends the list. */
export function successions(
  candidate: Candidate,
  setup: RunSetup,
  order?: Order,
): (Succession | null)[] {
  const electorate = startElectionRun(candidate, setup, order);
  const { reign, random, timing, pass } = electorate;
  const found: (Succession | null)[] = [];
  /** A restarted robot may take the lead again, in Roost only after `stableMs`. */
  const calmBeats = 10 + timing.stableMs / timing.beatMs;
  while (found.length < REIGNS && !found.includes(null)) {
    pass(calmBeats + random.between(0, 1));
    const { leader } = reign;
    found.push(leader === null ? null : succession(electorate, leader));
    if (leader !== null) reign.start(leader);
  }
  return found;
}

function succession({ reign, schedule, timing }: ElectionRun, leader: number): Succession | null {
  const crashedMs = schedule.nowMs;
  const before = reign.group.frames;
  reign.crash(leader);
  reign.settle(crashedMs + TIMEOUT_BEATS * timing.beatMs);
  if (!reign.isAgreed) return null;
  const ms = schedule.nowMs - crashedMs;
  // Count the frames that are still in flight.
  schedule.run(schedule.nowMs + timing.slotMs);
  return { frames: reign.group.frames - before, ms };
}
