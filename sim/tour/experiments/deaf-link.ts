/**
 * One robot cannot hear the highest-ranked robot, although all others can. No timeout fixes that.
 *
 * All robots still suspect the dead, and some live robot is suspected by none. Such detectors are
 * called eventually strong, and suffice for consensus if a majority is up (Chandra & Toueg 1996).
 * They do not suffice for Bully's rule that a robot leads if it suspects all above it, which gives
 * two leaders forever. A leader that needs a majority's votes is unique in its epoch.
 */

import type { Crypto } from '../../../src/wire/crypto.ts';
import type { Observer } from '../../world/observer.ts';
import { roost } from '../baselines/exclusion/contenders.ts';
import type { Process } from '../baselines/network.ts';
import { Processes } from '../baselines/processes.ts';
import { ExclusionRun } from '../exclusion/exclusion-run.ts';
import { timeoutDetector } from './suspicions.ts';
import { worldOf } from './world.ts';

const ROBOTS = 5;
const HIGHEST = ROBOTS - 1;
/** The robot that cannot hear the highest one. */
const DEAF = HIGHEST - 1;

type Beat = readonly ['beat'];

interface Candidate extends Process<Beat> {
  /** Whether this robot suspects all higher-ranked ones. */
  leads(): boolean;
}

/** The robots that lead after `forMs` under Bully's rule. A robot's number is its rank. */
export function bullies(seed: number, forMs: number): readonly number[] {
  const { schedule, ...world } = worldOf(ROBOTS, seed);
  const { beatMs } = world.timing;
  const robots = new Processes<Beat, Candidate>({
    ...world,
    schedule,
    acknowledged: false,
    kinds: ['beat'],
    start({ self, others, send, after }) {
      const above = others.filter((other) => other > self);
      const detectors = new Map(above.map((other) => [other, timeoutDetector(beatMs)]));
      const beat = (): void => {
        send(others, ['beat']);
        after(beatMs, beat);
      };
      after(0, beat);
      return {
        receive: (from) => detectors.get(from)?.hear(schedule.nowMs),
        leads: () =>
          [...detectors.values()].every((detector) => schedule.nowMs > detector.suspectsAtMs()),
      };
    },
  });
  robots.air.setLink(HIGHEST, DEAF, false);
  schedule.run(forMs);
  return Array.from({ length: ROBOTS }, (_, robot) => robot).filter((robot) =>
    robots.robot(robot)!.leads(),
  );
}

interface Voted {
  /** The leaders at the end of the run. */
  readonly leaders: readonly number[];
  /** The leaders of each epoch. */
  readonly epochs: ReadonlyMap<number, ReadonlySet<number>>;
  /** The robot of each visit to the pad. */
  readonly visits: readonly number[];
}

/** The same scenario in Roost, under full load. With `isDeaf` false, all links are up. */
export function voted(crypto: Crypto, seed: number, forMs: number, isDeaf = true): Voted {
  const world = worldOf(ROBOTS, seed);
  const following = new Map<number, number>();
  const epochs = new Map<number, Set<number>>();
  const observer: Observer = {
    onEvent({ index }, event) {
      if (event.event !== 'leader') return;
      following.set(index, event.leader);
      epochs.set(event.epoch, (epochs.get(event.epoch) ?? new Set()).add(event.leader));
    },
  };
  const contest = new ExclusionRun(
    roost(crypto, { prepare: ({ observers }) => void observers.push(observer) }),
    world,
    { wants: 'all', stayMs: 1000, pauseMs: 1000 },
  );
  contest.group.air.setLink(HIGHEST, DEAF, !isDeaf);
  world.schedule.run(forMs);
  return {
    leaders: [...following].filter(([robot, leader]) => robot === leader).map(([robot]) => robot),
    epochs,
    visits: contest.entries.map(({ robot }) => robot),
  };
}
