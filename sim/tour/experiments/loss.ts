/**
 * The frame loss experiment. With loss probability p, a message takes 1 / (1 - p) transmissions on
 * average until it is received, and 1 / (1 - p)^2 until it is acknowledged.
 */

import { columns } from '../../report/columns.ts';
import { RandomStream } from '../../world/random-stream.ts';
import { Schedule } from '../../world/schedule.ts';
import { ACKNOWLEDGEMENT, Link } from '../baselines/link.ts';
import { SEED } from './world.ts';

const LOSSES = [0, 0.05, 0.1, 0.2, 0.3];
const MESSAGES = 20_000;

interface Repeats {
  /** The mean number of transmissions until the message is received. */
  readonly untilHeard: number;
  /** The mean number of transmissions until it is acknowledged. */
  readonly untilKnown: number;
}

/** Sends messages between two stations, losing each frame with probability `loss`. */
export function repeatsAt(loss: number, seed: number): Repeats {
  const schedule = new Schedule();
  const random = new RandomStream(seed, 'loss');
  let sent = 0;
  let sentBefore = 0;
  let untilHeard = 0;
  const links: Link[] = [0, 1].map(
    (self) =>
      new Link({
        self,
        robots: 2,
        frameMs: 1,
        retryMs: 10,
        tries: Number.POSITIVE_INFINITY,
        random: () => 0,
        after: (delayMs, act) => schedule.after(delayMs, act),
        deliver: () => {
          untilHeard += sent - sentBefore;
        },
        send: (_to, kind, parts) => {
          if (kind !== ACKNOWLEDGEMENT) sent += 1;
          const letter = { from: self, boot: 1, sequence: 0, address: 1 - self, kind, parts };
          if (!random.happens(loss)) schedule.after(1, () => links[1 - self]!.hear(letter));
        },
      }),
  );
  for (let message = 0; message < MESSAGES; message += 1) {
    sentBefore = sent;
    links[0]!.send([1], 1, []);
    schedule.run(schedule.nowMs + 1000);
  }
  return { untilHeard: untilHeard / MESSAGES, untilKnown: sent / MESSAGES };
}

export function loss(): string {
  const rows = LOSSES.map((share) => {
    const { untilHeard, untilKnown } = repeatsAt(share, SEED);
    const sure = 1 / (1 - share);
    return [`${100 * share} %`, untilHeard, sure, untilKnown, sure ** 2];
  });
  const head = [
    'loss rate p',
    'sends until received',
    '1 / (1 - p)',
    'sends until acknowledged',
    '1 / (1 - p)^2',
  ];
  return columns(head, rows);
}
