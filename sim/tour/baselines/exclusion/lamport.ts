/**
 * Lamport's mutual exclusion. Every robot keeps the same queue, ordered by logical clocks. The
 * first robot enters once it has a later message from every other, so that no older request can be
 * in flight.
 *
 * 3 (N - 1) messages per entry. Requires FIFO links.
 */
import { hear, START, tick } from '../../../run/lamport.ts';
import { type ExclusionAlgorithm, isBefore, type Timestamp } from './exclusion.ts';

type Message =
  | readonly ['request', time: number]
  | readonly ['acknowledge', time: number]
  | readonly ['release', time: number];

export const lamport: ExclusionAlgorithm<Message> = {
  name: 'Lamport',
  source:
    'Lamport, Time, clocks, and the ordering of events in a distributed system, CACM 21(7) 1978',
  kinds: ['request', 'acknowledge', 'release'],
  answered: ['request'],

  start({ self, robots, others, send }, enter) {
    let clock = START;
    /** By robot: its queued request. */
    const queue: (Timestamp | null)[] = Array.from({ length: robots }, () => null);
    /** By robot: the latest timestamp received from it. */
    const heard = Array.from({ length: robots }, () => 0);
    let isInside = false;

    const enterIfFirst = (): void => {
      const mine = queue[self];
      if (!mine || isInside) return;
      const isFirst = others.every((other) => {
        const theirs = queue[other];
        return heard[other]! > mine.time && !(theirs && isBefore(theirs, mine));
      });
      if (!isFirst) return;
      isInside = true;
      enter();
    };

    return {
      request() {
        clock = tick(clock);
        queue[self] = { time: clock, robot: self };
        send(others, ['request', clock]);
        enterIfFirst();
      },
      release() {
        isInside = false;
        queue[self] = null;
        clock = tick(clock);
        send(others, ['release', clock]);
      },
      receive(from, [kind, time]) {
        clock = hear(clock, time);
        heard[from] = time;
        if (kind === 'request') {
          queue[from] = { time, robot: from };
          send(from, ['acknowledge', clock]);
        }
        if (kind === 'release') queue[from] = null;
        enterIfFirst();
      },
    };
  },
};
