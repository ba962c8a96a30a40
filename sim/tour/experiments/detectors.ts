/** The failure detector experiment: how often detectors are wrong, and the effect on elections. */

import { noteSign, startWatch, suspectAtMs } from '../../../src/protocol/index.ts';
import { LAN_TIMING } from '../../../src/radio/timing.ts';
import type { Crypto } from '../../../src/wire/crypto.ts';
import { columns } from '../../report/columns.ts';
import type { Observer } from '../../world/observer.ts';
import { RandomStream } from '../../world/random-stream.ts';
import { roost } from '../baselines/exclusion/contenders.ts';
import type { Process } from '../baselines/network.ts';
import { Processes } from '../baselines/processes.ts';
import { ExclusionRun } from '../exclusion/exclusion-run.ts';
import { timeText } from '../text.ts';
import { SEED, worldOf } from './world.ts';

const HOURS = 4;
const LINK_MS = 5 * 60_000;

export function detectors(crypto: Crypto): string {
  return `${suspicionsText()}\n\n${leadersText(crypto)}`;
}

function suspicionsText(): string {
  const rows = (Object.keys(DETECTORS) as DetectorName[]).map((name) => {
    const { mistakes, noticedMs } = watch(name, SEED, HOURS);
    return [name, ...mistakes, timeText(noticedMs)];
  });
  const hours = Array.from({ length: HOURS }, (_, hour) => `hour ${hour + 1}`);
  return (
    'False suspicions of a live member per hour, and the time to detect a real crash:\n\n' +
    columns(['timeout', ...hours, 'detection time'], rows)
  );
}

function leadersText(crypto: Crypto): string {
  const roost = [true, false].map((isDeaf) => {
    const { leaders, epochs, visits } = voted(crypto, SEED, LINK_MS, isDeaf);
    const max = Math.max(...[...epochs.values()].map(({ size }) => size));
    const name = isDeaf ? 'Roost' : 'Roost, all links up';
    return [name, namesOf(leaders), epochs.size, max, visits.length];
  });
  const bully = ['Bully rule', namesOf(bullies(SEED, LINK_MS)), null, null, null];
  const head = ['algorithm', 'leaders', 'epochs', 'leaders per epoch', 'entries'];
  return `Leaders after ${timeText(LINK_MS)} in which r4 receives nothing from r5:\n\n${columns(head, [bully, ...roost])}`;
}

function namesOf(robots: readonly number[]): string {
  return robots.map((robot) => `r${robot + 1}`).join(' and ');
}

interface Detector {
  /** Records a sign of life. */
  hear(nowMs: number): void;
  /** When the member will be suspected if nothing more arrives. */
  suspectsAtMs(): number;
}

const { beatMs, slotMs } = LAN_TIMING;

const DETECTORS = {
  'fixed (3 heartbeats)': () => timeoutDetector(0),
  'increasing (+1 per mistake)': () => timeoutDetector(beatMs),
  Roost: (): Detector => {
    const watch = startWatch(0, beatMs);
    const suspectsAtMs = (): number => suspectAtMs(watch, slotMs);
    return {
      suspectsAtMs,
      hear(nowMs) {
        watch.suspected = nowMs > suspectsAtMs();
        noteSign(watch, nowMs, beatMs);
      },
    };
  },
} as const;

/** Waits for three beats, and for `stepMs` more after each mistake. */
function timeoutDetector(stepMs: number): Detector {
  let heardAtMs = 0;
  let waitMs = 3 * beatMs;
  return {
    suspectsAtMs: () => heardAtMs + waitMs,
    hear(nowMs) {
      if (nowMs > heardAtMs + waitMs) waitMs += stepMs;
      heardAtMs = nowMs;
    },
  };
}

type DetectorName = keyof typeof DETECTORS;

interface Watched {
  /** False suspicions in each hour. */
  readonly mistakes: readonly number[];
  /** The time from the member's last heartbeat until its crash is detected. */
  readonly noticedMs: number;
}

const HOUR_MS = 3_600_000;
const MAX_PAUSE_MS = 2000;

/**
 * Measures false suspicions. A failure detector cannot tell a dead member from a slow one; it can
 * only wait and adapt.
 *
 * If it lengthens its timeout after each mistake, and pauses have some bound, known or not, it
 * eventually makes no more mistakes: it is eventually perfect (Chandra & Toueg 1996, figure 10).
 * The price is slower detection of real crashes.
 *
 * A member sends heartbeats for some hours, pauses before about one in a hundred, and dies.
 */
export function watch(name: DetectorName, seed: number, hours: number): Watched {
  const random = new RandomStream(seed, 'pauses');
  const detector = DETECTORS[name]();
  const mistakes = Array.from({ length: hours }, () => 0);
  let nowMs = 0;
  for (;;) {
    const pauseMs = random.happens(0.01) ? random.between(0, MAX_PAUSE_MS) : 0;
    const nextMs = nowMs + beatMs + pauseMs;
    const suspectsAtMs = detector.suspectsAtMs();
    if (nextMs >= hours * HOUR_MS) return { mistakes, noticedMs: suspectsAtMs - nowMs };
    if (nextMs > suspectsAtMs) mistakes[Math.floor(nextMs / HOUR_MS)]! += 1;
    detector.hear(nextMs);
    nowMs = nextMs;
  }
}

const ROBOTS = 5;
const HIGHEST = ROBOTS - 1;
/** The robot that cannot hear the highest one. */
const DEAF = HIGHEST - 1;

type Beat = readonly ['beat'];

interface Candidate extends Process<Beat> {
  /** Whether this robot suspects all higher-ranked ones. */
  leads(): boolean;
}

/**
 * One robot cannot hear the highest-ranked robot, although all others can. No timeout fixes that.
 *
 * All robots still suspect the dead, and some live robot is suspected by none. Such detectors are
 * called eventually strong, and suffice for consensus if a majority is up (Chandra & Toueg 1996).
 * They do not suffice for Bully's rule that a robot leads if it suspects all above it, which gives
 * two leaders forever. A leader that needs a majority's votes is unique in its epoch.
 *
 * The robots that lead after `forMs` under Bully's rule. A robot's number is its rank.
 */
export function bullies(seed: number, forMs: number): readonly number[] {
  const world = worldOf(ROBOTS, seed);
  const { schedule } = world;
  const robots = new Processes<Beat, Candidate>({
    ...world,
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
