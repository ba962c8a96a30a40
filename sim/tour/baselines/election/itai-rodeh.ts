/**
 * The Itai-Rodeh election for anonymous rings. Robots without ids draw random numbers: the highest
 * wins, and tied robots draw again. A robot recognizes its own message by a hop count equal to the
 * ring size.
 *
 * About N log N messages, provided that every robot knows the exact ring size. No deterministic
 * algorithm exists (Angluin 1980).
 */
import type { ElectionAlgorithm } from './election.ts';

type Message =
  | readonly ['throw', round: number, thrown: number, steps: number, isUnique: boolean]
  | readonly ['elected', steps: number];

export const itaiRodeh: ElectionAlgorithm<Message> = {
  name: 'Itai-Rodeh',
  source:
    'Itai & Rodeh, Symmetry breaking in distributed networks, Information and Computation 88(1) 1990 (FOCS 1981)',
  kinds: ['throw', 'elected'],
  beat: null,
  isRing: true,

  start({ send, random }, { ring, follow }) {
    let round = 0;
    let thrown = 0;
    /** This robot has drawn a number and has seen no higher one. */
    let isActive = false;

    const begin = (): void => {
      isActive = true;
      round += 1;
      thrown = 1 + Math.floor(random() * ring.size);
      send(ring.next, ['throw', round, thrown, 1, true]);
    };
    const lead = (): void => {
      isActive = false;
      follow(ring.back(0));
      send(ring.next, ['elected', 1]);
    };

    return {
      begin,
      receive(_, message) {
        if (message[0] === 'elected') {
          const [, steps] = message;
          isActive = false;
          if (steps >= ring.size) return;
          follow(ring.back(steps));
          send(ring.next, ['elected', steps + 1]);
          return;
        }
        const [, theirRound, theirs, steps, isUnique] = message;
        /** Positive if the message beats this robot's draw. The round takes precedence. */
        const ahead = theirRound - round || theirs - thrown;
        const isSame = isActive && ahead === 0;
        if (isActive && ahead < 0) return;
        if (steps >= ring.size) {
          // The robot's own message is back. Any other message means that the ring size is wrong.
          if (isSame && isUnique) lead();
          else if (isSame) begin();
          return;
        }
        if (ahead > 0) {
          isActive = false;
          round = theirRound;
        }
        send(ring.next, ['throw', theirRound, theirs, steps + 1, isUnique && !isSame]);
      },
    };
  },
};
