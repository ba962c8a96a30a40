/**
 * The contract tests for every election algorithm (sim/tour/baselines/election), with no
 * failures except that of the leader.
 */

import { describe, expect, test } from 'vitest';
import type { Candidate } from '../../sim/tour/baselines/election/candidates.ts';
import { type ElectionRun, startElectionRun } from '../../sim/tour/election/election-run.ts';
import { PROFILES } from '../../sim/tour/profiles.ts';
import type { RunSetup } from '../../sim/tour/world.ts';
import { sampled } from '../support/campaign.ts';

const SIZES = [3, 4, 5, 9, 16, 33, 64];

export function setupWith(parts: Partial<RunSetup> = {}): RunSetup {
  return { profile: PROFILES.lan[0]!, medium: 'broadcast', robots: 5, seed: 1, ...parts };
}

/** Crashes the leader, and returns its successor. */
function replaceLeader({ reign, schedule, timing }: ElectionRun): number | null {
  const { leader } = reign;
  reign.crash(leader!);
  reign.settle(schedule.nowMs + 20 * timing.beatMs);
  expect(reign.leader).not.toBe(leader);
  return reign.leader;
}

export function electionContract(candidate: Candidate): void {
  describe(`${candidate.name} elects one leader`, () => {
    sampled(test).each(SIZES)(
      '%i robots agree on one of them, and on another when it crashes',
      (robots) => {
        const electorate = startElectionRun(candidate, setupWith({ robots }));
        expect(electorate.reign.leader).not.toBeNull();
        electorate.pass(20);
        expect(replaceLeader(electorate)).not.toBeNull();
        electorate.pass(20);
        expect(electorate.reign.leader).not.toBeNull();
        expect(electorate.reign.doubleMs).toBeNull();
      },
    );

    test.each(['broadcast', 'unicast'] as const)(
      'replaces three crashed leaders in turn, and keeps a leader when they restart (%s)',
      (medium) => {
        const electorate = startElectionRun(candidate, setupWith({ robots: 7, medium }));
        const { reign, pass } = electorate;
        const crashed: number[] = [];
        for (let crashes = 0; crashes < 3; crashes += 1) {
          pass(10);
          crashed.push(reign.leader!);
          expect(replaceLeader(electorate)).not.toBeNull();
        }
        expect(new Set(crashed).size).toBe(3);
        expect(reign.doubleMs).toBeNull();
        for (const robot of crashed) reign.start(robot);
        pass(30);
        expect(reign.leader).not.toBeNull();
      },
    );

    test('sends no election frames while the leader is healthy', () => {
      const { reign, pass } = startElectionRun(candidate, setupWith());
      pass(20);
      const { leader, group } = reign;
      const { frames } = group.traffic;
      pass(20);
      expect(reign.leader).toBe(leader);
      expect(group.traffic.frames).toBe(frames);
    });
  });
}
