/**
 * The paused-holder scenario with a plain lock service. A robot checks its lease and then pauses
 * before acting, as in a garbage collection or a sleep. When it resumes, the lease has expired and
 * another robot is on the pad. Checking again does not help: a pause can always follow the check.
 *
 * The fix is a fence: a number that increases with each lease, and a pad that refuses older ones
 * (Kleppmann 2016).
 */

import type { Network, Process } from '../baselines/network.ts';
import { Processes } from '../baselines/processes.ts';
import { worldOf } from './world.ts';

export interface PauseScenario {
  readonly seed: number;
  readonly leaseMs: number;
  /** How long the first robot is paused. */
  readonly pauseMs: number;
}

export interface StoryEvent {
  readonly atMs: number;
  readonly text: string;
}

export interface PauseResult {
  readonly story: readonly StoryEvent[];
  /** The maximum number of robots on the pad at once. */
  readonly together: number;
}

/** Tracks the robots on the pad. */
export class Occupants {
  together = 0;
  private readonly inside = new Set<number>();

  come(robot: number): void {
    this.inside.add(robot);
    this.together = Math.max(this.together, this.inside.size);
  }

  leave(robot: number): void {
    this.inside.delete(robot);
  }
}

type Message =
  | readonly ['lock']
  | readonly ['lease', fence: number, forMs: number]
  | readonly ['enter', fence: number]
  | readonly ['come']
  | readonly ['leave'];

type Log = (text: string) => void;

const FIRST = 0;
/** Stations 0 and 1 are robots. Then come the lock service and the pad, which knows no leases. */
const SERVICE = 2;
const PAD = 3;
/** The time to drive onto or off the pad. */
const DRIVE_MS = 500;
const STAY_MS = 1000;

/** With `fenced`, the pad checks fences. */
export function runPausedHolder(
  { seed, leaseMs, pauseMs }: PauseScenario,
  fenced: boolean,
): PauseResult {
  const world = worldOf(PAD, seed);
  const { schedule } = world;
  const story: StoryEvent[] = [];
  const log: Log = (text) => void story.push({ atMs: schedule.nowMs, text });
  const occupants = new Occupants();
  const pause = (): void => {
    log('r1 freezes');
    processes.freeze(FIRST);
    schedule.after(pauseMs, () => {
      log('r1 resumes');
      processes.thaw(FIRST);
    });
  };
  const processes = new Processes<Message, Process<Message>>({
    ...world,
    acknowledged: false,
    kinds: ['lock', 'lease', 'enter', 'come', 'leave'],
    start(network) {
      if (network.self === SERVICE) return lockService(network, leaseMs);
      return robot(network, log, () => schedule.nowMs, network.self === FIRST ? pause : () => {});
    },
    startPad: (network) => pad(network, log, occupants, fenced),
  });
  schedule.run(3 * leaseMs + pauseMs);
  return { story, together: occupants.together };
}

/** Grants one lease at a time, and the next when that has expired. */
function lockService({ send, after }: Network<Message>, leaseMs: number): Process<Message> {
  const queue: number[] = [];
  let fence = 0;
  const grant = (): void => {
    fence += 1;
    send(queue[0]!, ['lease', fence, leaseMs]);
    after(leaseMs, () => {
      queue.shift();
      if (queue.length > 0) grant();
    });
  };
  return {
    receive(from) {
      queue.push(from);
      if (queue.length === 1) grant();
    },
  };
}

function robot(
  { self, send, after }: Network<Message>,
  log: Log,
  nowMs: () => number,
  beforeEntry: () => void,
): Process<Message> {
  const name = `r${self + 1}`;
  let untilMs = 0;
  // The first robot asks first.
  after(self, () => send(SERVICE, ['lock']));
  return {
    receive(_, message) {
      if (message[0] === 'come') {
        const leftMs = Math.max(0, untilMs - DRIVE_MS - nowMs());
        after(Math.min(STAY_MS, leftMs) + DRIVE_MS, () => send(PAD, ['leave']));
      }
      if (message[0] !== 'lease') return;
      const [, fence, forMs] = message;
      untilMs = nowMs() + forMs;
      log(`${name} acquires the lease (fencing token ${fence})`);
      after(DRIVE_MS, () => {
        if (nowMs() >= untilMs) return;
        log(`${name} reaches the pad and confirms that its lease is valid`);
        after(0, () => send(PAD, ['enter', fence]));
        beforeEntry();
      });
    },
  };
}

function pad(
  { send }: Network<Message>,
  log: Log,
  occupants: Occupants,
  fenced: boolean,
): Process<Message> {
  let highest = 0;
  return {
    receive(from, message) {
      const name = `r${from + 1}`;
      if (message[0] === 'leave') {
        occupants.leave(from);
        log(`${name} leaves the pad`);
      }
      if (message[0] !== 'enter') return;
      const [, fence] = message;
      if (fenced && fence < highest) {
        log(`the pad refuses ${name}: fencing token ${fence} is older than ${highest}`);
        return;
      }
      highest = Math.max(highest, fence);
      occupants.come(from);
      log(`${name} enters the pad`);
      send(from, ['come']);
    },
  };
}
