/**
 * Records an election for a space-time diagram: the leader crashes, and the others agree on a new
 * one. Heartbeats are omitted.
 */
import type { Candidate } from '../baselines/election/candidates.ts';
import { TIMEOUT_BEATS } from '../election/election-run.ts';
import { LeadershipTracker } from '../election/leadership-tracker.ts';
import { PROFILES } from '../profiles.ts';
import { frameMsAt, worldOf } from '../world.ts';
import type { Bar, SpaceTime } from './story.ts';
import { recordMessages } from './story.ts';

/** This profile's timeouts are short relative to its latency, which keeps the diagram short. */
const PROFILE = PROFILES.mars[0]!;
const HOP_MS = frameMsAt(PROFILE);
/** A seed with which no vote is split. */
const SEED = 2;
const BEATS = ['alive', 'heartbeat', 'beat', 'hold'];

interface Belief {
  readonly leader: number;
  readonly sinceMs: number;
}

export function recordElection(candidate: Candidate, robots: number): SpaceTime {
  const { world } = worldOf({ profile: PROFILE, robots, medium: 'broadcast', seed: SEED });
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
  schedule.run(schedule.nowMs + HOP_MS);
  const shown = arrows.filter(({ kind, sentMs }) => sentMs >= crashedMs && !BEATS.includes(kind));
  const fromMs = Math.min(...shown.map(({ sentMs }) => sentMs)) - HOP_MS / 2;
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
    hopMs: HOP_MS,
    labels: {
      thick: 'Leader',
      thin: 'Follower',
      asks: 'Request',
      allows: 'Vote',
      tells: 'Notification',
    },
  };
}
