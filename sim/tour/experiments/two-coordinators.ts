/**
 * The obvious but unsafe way to survive a partition: silent robots are presumed dead, and the
 * highest remaining robot admits the others. Each half then has its own coordinator.
 */
import type { ExclusionAlgorithm } from '../baselines/exclusion/exclusion.ts';

type Message = readonly [kind: 'beat' | 'request' | 'grant' | 'release'];

const BEAT_MS = 50;
/** A robot is presumed dead after this many missed heartbeats. */
const MISSES = 3;

export const twoCoordinators: ExclusionAlgorithm<Message> = {
  name: 'highest reachable robot',
  source:
    'Garcia-Molina, Elections in a distributed computing system, 1982: the Bully algorithm, which treats an unresponsive process as crashed',
  kinds: ['beat', 'request', 'grant', 'release'],

  start({ self, others, send, after }, enter) {
    /** By robot: beats since it was heard last. */
    const silence = new Map(others.map((other) => [other, 0]));
    const isHeard = (robot: number): boolean => (silence.get(robot) ?? 0) < MISSES;
    let isWaiting = false;
    /** The robot that admitted this one. */
    let coordinator = self;
    /** The requests to this robot as coordinator. The first robot is on the pad. */
    let queue: readonly number[] = [];

    const setQueue = (next: readonly number[]): void => {
      const first = queue[0];
      queue = next;
      if (next[0] !== undefined && next[0] !== first) send(next[0], ['grant']);
    };
    const beat = (): void => {
      for (const [other, beats] of silence) silence.set(other, beats + 1);
      setQueue(queue.filter(isHeard));
      send(others, ['beat']);
      if (isWaiting) send(Math.max(self, ...others.filter(isHeard)), ['request']);
      after(BEAT_MS, beat);
    };
    after(0, beat);

    return {
      request() {
        isWaiting = true;
      },
      release: () => send(coordinator, ['release']),
      receive(from, [kind]) {
        if (from !== self) silence.set(from, 0);
        if (kind === 'request' && !queue.includes(from)) setQueue([...queue, from]);
        if (kind === 'release') setQueue(queue.filter((robot) => robot !== from));
        if (kind !== 'grant') return;
        if (isWaiting) {
          isWaiting = false;
          coordinator = from;
          enter();
        } else send(from, ['release']);
      },
    };
  },
};
