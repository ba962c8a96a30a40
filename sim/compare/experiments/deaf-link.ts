/**
 * One robot does not hear the highest ranked one, and all others do: no patience of a detector helps.
 *
 * The dead are still suspected by all, and somebody alive by nobody. Such detectors are called eventually strong, and are enough
 * for consensus where a majority is up (Chandra & Toueg 1996). They are not for "whoever suspects all above itself leads", as
 * Bully has it: there are two leaders then, for ever. A leader that needs the votes of a majority, in an epoch of its own, is the
 * only one there.
 */
import type { Crypto } from '../../../src/wire/crypto.ts';
import type { Observer } from '../../world/observer.ts';
import { roost } from '../baselines/exclusion/contenders.ts';
import type { Process } from '../baselines/network.ts';
import { Processes } from '../baselines/processes.ts';
import { Contest } from '../exclusion/contest.ts';
import { patientDetector } from './suspicions.ts';
import { worldOf } from './world.ts';

export const ROBOTS = 5;
const HIGHEST = ROBOTS - 1;
/** It does not hear the highest one. */
const DEAF = HIGHEST - 1;

type Beat = readonly ['beat'];

interface Candidate extends Process<Beat> {
  /** It takes all above itself for dead. */
  leads(): boolean;
}

/** Who leads after a while, by the rule alone. Ranks are numbers of robots. */
export function bullies(seed: number, forMs: number): readonly number[] {
  const { schedule, ...world } = worldOf(ROBOTS, seed);
  const { beatMs } = world.timing;
  const robots = new Processes<Beat, Candidate>({
    ...{ ...world, schedule, acknowledged: false, kinds: ['beat'] },
    start({ self, others, send, after }) {
      const above = others.filter((other) => other > self);
      const detectors = new Map(above.map((other) => [other, patientDetector(beatMs)]));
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

export interface Voted {
  /** Who leads after a while. */
  readonly leaders: readonly number[];
  /** By epoch that was won: who led it. */
  readonly epochs: ReadonlyMap<number, ReadonlySet<number>>;
  /** By visit to the pad: the robot. */
  readonly visits: readonly number[];
}

/** The same in Roost, while all robots want the pad again and again; `isDeaf` false: with all links up. */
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
  const contest = new Contest(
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
