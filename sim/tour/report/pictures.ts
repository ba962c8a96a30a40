/** Generates the space-time diagrams in docs/pictures/algorithms. */

import type { Crypto } from '../../../src/wire/crypto.ts';
import type { Schedule } from '../../world/schedule.ts';
import { type Candidate, candidates } from '../baselines/election/candidates.ts';
import { type Contender, contenders } from '../baselines/exclusion/contenders.ts';
import type { MessageObserver } from '../baselines/network.ts';
import { LeadershipTracker, TIMEOUT_BEATS } from '../election/election-run.ts';
import { PROFILES } from '../profiles.ts';
import { frameMsAt, worldOf } from '../world.ts';
import { type Arrow, type Bar, drawSpaceTime, type SpaceTime } from './space-time.ts';

const ROBOTS = 3;
/** The tree structure shows only if some robot is two edges from the root. */
const ROBOTS_IN_TREE = 4;
const VOTERS = 4;
const TONES = { asks: 'Request', tells: 'Notification' };

/** @returns SVG files by name. The output is deterministic. */
export function algorithmPictures(crypto: Crypto): ReadonlyMap<string, string> {
  const handOvers = contenders(crypto).map((contender) => {
    const robots = contender.name === 'Raymond' ? ROBOTS_IN_TREE : ROBOTS;
    return [fileOf(contender.name), recordHandOver(contender, robots)] as const;
  });
  const elections = candidates(crypto).map(
    (candidate) =>
      [fileOf(`election ${candidate.name}`), recordElection(candidate, VOTERS)] as const,
  );
  return new Map([...handOvers, ...elections].map(([file, story]) => [file, drawSpaceTime(story)]));
}

function fileOf(name: string): string {
  return `${name.toLowerCase().replaceAll(' ', '-')}.svg`;
}

const PROFILE = PROFILES.lan[0]!;
const HOP_MS = frameMsAt(PROFILE);

/** By then Roost has a leader and an idle token. */
const WARM_UP_MS = 8000;
const STAY_MS = 3 * HOP_MS;
/** The time between consecutive robots' requests. */
const APART_MS = 1.5 * HOP_MS;
/** Long enough for every algorithm. */
const LONGEST_MS = 200 * HOP_MS;

/**
 * Records a contended hand-over for a space-time diagram: one robot enters the pad, and the others
 * request it meanwhile.
 *
 * The network is fast and lossless, so that the diagram shows only the algorithm.
 */
export function recordHandOver({ name, make }: Contender, robots: number): SpaceTime {
  const { world } = worldOf({ profile: PROFILE, robots, medium: 'broadcast', seed: 1 });
  const { schedule } = world;
  const { observer, arrows } = recordMessages(schedule);
  const bars: Bar[] = [];
  /** By robot: when its current wait or stay began. */
  const since = new Map<number, number>();
  const end = (robot: number, look: Bar['look']): void => {
    bars.push({ station: robot, look, fromMs: since.get(robot)!, toMs: schedule.nowMs });
    since.set(robot, schedule.nowMs);
  };
  const group = make(
    { ...world, observer },
    {
      onEnter(robot) {
        end(robot, 'thin');
        schedule.after(STAY_MS, () => group.release(robot));
      },
      onExit: (robot) => end(robot, 'thick'),
    },
  );
  schedule.run(WARM_UP_MS);
  const fromMs = schedule.nowMs;
  for (let robot = 0; robot < robots; robot += 1)
    schedule.after(robot * APART_MS, () => {
      since.set(robot, schedule.nowMs);
      group.request(robot);
    });
  schedule.run(fromMs + LONGEST_MS, () => bars.length === 2 * robots);
  schedule.run(schedule.nowMs + HOP_MS);
  const shown = arrows.filter(({ sentMs }) => sentMs >= fromMs);
  const names = Array.from({ length: robots }, (_, robot) => `r${robot + 1}`);
  const hasPad = shown.some(({ from, to }) => from === robots || to === robots);
  return {
    title: name.replace(/^./, (letter) => letter.toUpperCase()),
    stations: hasPad ? [...names, 'pad'] : names,
    bars,
    arrows: shown,
    span: { fromMs, toMs: schedule.nowMs },
    hopMs: HOP_MS,
    labels: { ...TONES, thick: 'On the pad', thin: 'Waiting', allows: 'Grant' },
  };
}

/** This profile's timeouts are short relative to its latency, which keeps the diagram short. */
const SLOW_PROFILE = PROFILES.mars[0]!;
const SLOW_HOP_MS = frameMsAt(SLOW_PROFILE);
/** A seed with which no vote is split. */
const SEED = 2;
const BEATS = ['alive', 'heartbeat', 'beat', 'hold'];

interface Belief {
  readonly leader: number;
  readonly sinceMs: number;
}

/**
 * Records an election for a space-time diagram: the leader crashes, and the others agree on a new
 * one. Heartbeats are omitted.
 */
export function recordElection(candidate: Candidate, robots: number): SpaceTime {
  const { world } = worldOf({ profile: SLOW_PROFILE, robots, medium: 'broadcast', seed: SEED });
  const { schedule, timing } = world;
  const { observer, arrows } = recordMessages(schedule);
  /** By robot: the leader that it believes in now, and since when. */
  const beliefs = new Map<number, Belief>();
  const watched: Candidate = {
    ...candidate,
    make: (given, listener) =>
      candidate.make(given, (robot, leadership) => {
        const { leader } = leadership;
        if (beliefs.get(robot)?.leader !== leader)
          beliefs.set(robot, { leader, sinceMs: schedule.nowMs });
        listener(robot, leadership);
      }),
  };
  const ring = Array.from({ length: robots }, (_, robot) => robot);
  const order = { ring, looks: ring.map((robot) => robot / robots) };
  const reign = new LeadershipTracker(watched, { ...world, observer, order });
  const timeoutMs = TIMEOUT_BEATS * timing.beatMs;
  reign.settle(timeoutMs);
  schedule.run(schedule.nowMs + 2 * timing.stableMs);

  const crashed = reign.leader!;
  const crashedMs = schedule.nowMs;
  reign.crash(crashed);
  reign.settle(crashedMs + timeoutMs);
  schedule.run(schedule.nowMs + SLOW_HOP_MS);
  const shown = arrows.filter(({ kind, sentMs }) => sentMs >= crashedMs && !BEATS.includes(kind));
  const fromMs = Math.min(...shown.map(({ sentMs }) => sentMs)) - SLOW_HOP_MS / 2;
  const toMs = schedule.nowMs;
  const bars = [...beliefs]
    .filter(([, { sinceMs }]) => sinceMs >= crashedMs)
    .map(([station, { leader, sinceMs }]): Bar => {
      return { station, look: station === leader ? 'thick' : 'thin', fromMs: sinceMs, toMs };
    });
  return {
    title: candidate.name,
    stations: ring.map((robot) => `r${robot + 1}${robot === crashed ? ' (crashed)' : ''}`),
    bars,
    arrows: shown,
    span: { fromMs, toMs },
    hopMs: SLOW_HOP_MS,
    labels: { ...TONES, thick: 'Leader', thin: 'Follower', allows: 'Vote' },
  };
}

interface Recorded {
  readonly observer: MessageObserver;
  /** In order of arrival. Lost messages have no arrow. */
  readonly arrows: readonly Arrow[];
}

/** Records a run's messages as arrows from each send to each delivery. */
function recordMessages(schedule: Schedule): Recorded {
  const said = new Map<string, Pick<Arrow, 'message' | 'kind' | 'from' | 'sentMs'>>();
  const arrows: Arrow[] = [];
  return {
    arrows,
    observer: {
      onSend: (from, kind, message) =>
        said.set(message, { message, kind, from, sentMs: schedule.nowMs }),
      onDeliver: (to, message) =>
        arrows.push({ ...said.get(message)!, to, heardMs: schedule.nowMs }),
    },
  };
}
