/**
 * Robots without numbers cannot tell each other apart, so they throw dice: the highest throw on the ring wins, and those who
 * threw the same throw again. Who gets a message that has taken as many steps as there are robots, knows that it is its own.
 *
 * About N log N messages, as long as everybody knows exactly how many there are. No certain algorithm exists (Angluin 1980).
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
    /** It has thrown, and nobody has thrown higher. */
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
        /** Above 0 when it beats this robot's own: a later round counts more than a higher throw. */
        const ahead = theirRound - round || theirs - thrown;
        const isSame = isActive && ahead === 0;
        if (isActive && ahead < 0) return;
        if (steps >= ring.size) {
          // It is its own. Any other has been all round without being known: somebody has miscounted the ring.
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
