/** The contract tests for every mutual exclusion algorithm: the baselines and Roost. */
import { describe, expect, test } from 'vitest';
import type { Contender } from '../../sim/tour/baselines/exclusion/contenders.ts';
import { MEDIA } from '../../sim/tour/names.ts';
import { PROFILES } from '../../sim/tour/profiles.ts';
import { frameMsAt, type RunSetup, stageOf } from '../../sim/tour/world.ts';
import { sampled } from '../support/campaign.ts';

const [LAN] = PROFILES.lan;
const [LORA] = PROFILES['lora-sf7'];
const HOUR_MS = 3_600_000;

export function exclusionContract(contender: Contender): void {
  const stage = (setup: Partial<RunSetup>, wants: 'all' | 'one', stayMs = 0) => {
    const full: RunSetup = { profile: LAN!, robots: 5, medium: 'broadcast', seed: 1, ...setup };
    return stageOf(contender, full, { wants, stayMs, pauseMs: frameMsAt(full.profile) });
  };

  describe(`${contender.name} provides mutual exclusion`, () => {
    const setups = [2, 7, 3, 16, 40].flatMap((robots) =>
      MEDIA.map((medium) => ({ medium, robots })),
    );
    sampled(test, 2 * MEDIA.length).each(setups)(
      '$robots robots, $medium: all robots enter repeatedly, one at a time',
      (setup) => {
        const { contest, until } = stage(setup, 'all');
        until(6 * setup.robots, HOUR_MS);
        expect(contest.overlapMs).toBeNull();
        const times = Array.from(
          { length: setup.robots },
          (_, robot) => contest.entries.filter((entry) => entry.robot === robot).length,
        );
        expect(Math.min(...times)).toBeGreaterThanOrEqual(2);
      },
    );

    test('a single requester enters repeatedly', () => {
      const { contest, until } = stage({}, 'one');
      until(50, HOUR_MS);
      expect(contest.entries).toHaveLength(50);
      expect(contest.overlapMs).toBeNull();
    });

    test('no robot enters while another is on the pad', () => {
      const { contest, until } = stage({}, 'all', 500);
      until(20, HOUR_MS);
      expect(contest.overlapMs).toBeNull();
      const times = contest.entries.map(({ enteredMs }) => enteredMs);
      const gaps = times.slice(1).map((time, index) => time - times[index]!);
      expect(Math.min(...gaps)).toBeGreaterThanOrEqual(500);
    });

    sampled(test).each([1, 2, 3])(
      'all robots enter although 30 percent of frames are lost, seed %i',
      (seed) => {
        const setup = { seed, mayLose: true, impairments: { loss: 0.3 } };
        const { contest, until } = stage(setup, 'all', 200);
        until(40, HOUR_MS);
        expect(contest.overlapMs).toBeNull();
        expect(new Set(contest.entries.map(({ robot }) => robot)).size).toBe(5);
      },
    );

    test('all robots enter on a channel with collisions', () => {
      const { contest, until } = stage({ profile: LORA! }, 'all');
      until(40, HOUR_MS);
      expect(contest.overlapMs).toBeNull();
      expect(new Set(contest.entries.map(({ robot }) => robot)).size).toBe(5);
    });
  });
}
