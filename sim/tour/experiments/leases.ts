/**
 * The lease experiment. A lease is a lock that expires, so that a dead holder cannot keep it (Gray
 * & Cheriton 1989). But a live holder may not notice that its lease has expired.
 */

import { describeEvent } from '../../../monitor/viewer/describe-event.ts';
import { numberOf, textOf, WORLD } from '../../../monitor/viewer/fields.ts';
import type { TraceRecord } from '../../../src/runtime/trace.ts';
import type { Crypto } from '../../../src/wire/crypto.ts';
import { columns } from '../../report/columns.ts';
import { Recording } from '../../run/recording.ts';
import type { Swarm } from '../../world/swarm.ts';
import { roostGroup } from '../baselines/exclusion/roost-group.ts';
import {
  Occupants,
  type PauseResult,
  type PauseScenario,
  runPausedHolder,
  type StoryEvent,
} from './paused-holder.ts';
import { SEED, worldOf } from './world.ts';

const LEASE_MS = 2000;
const STORY_PAUSE_MS = 2500;
const PAUSES_MS = Array.from({ length: 41 }, (_, step) => 100 * step);

export function leases(crypto: Crypto): string {
  const ways: Readonly<Record<string, (accident: PauseScenario) => PauseResult>> = {
    'Lease only': (accident) => runPausedHolder(accident, false),
    'Lease with fencing token': (accident) => runPausedHolder(accident, true),
    Roost: (accident) => runLateAdmission(crypto, accident),
  };
  const after = (pauseMs: number): PauseScenario => ({ seed: SEED, leaseMs: LEASE_MS, pauseMs });
  const stories = Object.entries(ways).map(
    ([name, way]) => `${name}:\n${storyText(way(after(STORY_PAUSE_MS)).story)}`,
  );
  const rows = Object.entries(ways).map(([name, way]) => {
    const bad = PAUSES_MS.filter((pauseMs) => way(after(pauseMs)).together > 1);
    const range = bad.length === 0 ? 'none' : `${bad[0]! / 1000} to ${bad.at(-1)! / 1000} s`;
    return [name, range];
  });
  const head = ['method', 'unsafe pause lengths (0 to 4 s tested)'];
  return [...stories, columns(head, rows)].join('\n\n');
}

/** Times are relative to the first line. */
export function storyText(story: readonly StoryEvent[]): string {
  const beganMs = story[0]!.atMs;
  return story
    .map(({ atMs, text }) => `${((atMs - beganMs) / 1000).toFixed(3).padStart(6)} s  ${text}`)
    .join('\n');
}

const ROBOTS = 3;
const FIRST = 0;
const NEXT = 1;
const STAY_MS = 1000;

const STORY_EVENTS = new Set([
  'request',
  'freeze',
  'thaw',
  'mint',
  'admit',
  'refuse',
  'enter',
  'exit',
]);

/**
 * The paused-holder scenario in Roost. A robot asks the pad for admission and pauses before the
 * answer arrives. When it resumes, it finds an admission whose lease has expired.
 *
 * The robot detects this because it times the lease from its request. There is also no separate
 * lock service: the pad itself keeps the lease.
 */
export function runLateAdmission(
  crypto: Crypto,
  { seed, leaseMs, pauseMs }: PauseScenario,
): PauseResult {
  const world = worldOf(ROBOTS, seed, { leaseMs });
  const { schedule } = world;
  // A pad that has just started admits no robot for one lease.
  const beginMs = 2 * leaseMs;
  const story: StoryEvent[] = [];
  const occupants = new Occupants();
  let hasPaused = false;

  const prepare = (swarm: Swarm): void => {
    const log = (record: TraceRecord): void => {
      if (schedule.nowMs < beginMs || !STORY_EVENTS.has(record.event)) return;
      story.push({ atMs: schedule.nowMs, text: describeRecord(record, story[0]?.atMs ?? 0) });
    };
    swarm.observers.push(new Recording(swarm, log), {
      onSay({ index }, { kind }) {
        if (index !== FIRST || kind !== 'enter' || hasPaused) return;
        hasPaused = true;
        schedule.after(0, () => group.freeze(FIRST));
        schedule.after(pauseMs, () => group.thaw(FIRST));
      },
    });
  };
  const listener = {
    onEnter(robot: number): void {
      occupants.come(robot);
      schedule.after(STAY_MS, () => group.release(robot));
    },
    onExit: (robot: number): void => occupants.leave(robot),
  };
  const group = roostGroup(crypto, world, listener, { prepare });
  schedule.after(beginMs, () => group.request(FIRST));
  schedule.after(beginMs + 1, () => group.request(NEXT));
  schedule.run(beginMs + 3 * leaseMs + pauseMs);
  return { story, together: occupants.together };
}

/** Times within the text are also relative to `beganMs`. */
function describeRecord(record: TraceRecord, beganMs: number): string {
  const ofWorld = record.from === WORLD;
  const name = ofWorld ? textOf(record, 'member') : record.from;
  const until = (numberOf(record, 'until') ?? 0) - beganMs;
  return `${name} ${describeEvent({ ...record, until }, ofWorld)}`;
}
