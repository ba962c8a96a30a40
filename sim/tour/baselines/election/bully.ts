/**
 * The Bully election. A robot asks all higher-ranked robots, and announces itself as leader if none
 * answers. Each robot that is asked starts its own election, so the highest live robot wins.
 *
 * About N^2 messages if the lowest starts, and N - 1 if the highest does. It relies on timely
 * answers: a lost answer creates a second leader.
 */
import type { ElectionAlgorithm } from './election.ts';

type Message = readonly ['election'] | readonly ['answer'] | readonly ['coordinator'];

export const bully: ElectionAlgorithm<Message> = {
  name: 'Bully',
  source:
    'Garcia-Molina, Elections in a distributed computing system, IEEE Transactions on Computers C-31(1) 1982; ' +
    'with the three messages of Coulouris et al., Distributed Systems, 5th edition 2012, section 15.3',
  kinds: ['election', 'answer', 'coordinator'],
  beat: null,
  isRing: false,

  start({ self, others, send, after }, { answersMs, follow }) {
    const above = others.filter((other) => other > self);
    const below = others.filter((other) => other < self);
    /** The pending query to higher-ranked robots, or null. */
    let asking: { isAnswered: boolean } | null = null;

    const begin = (): void => {
      if (asking) return;
      const question = { isAnswered: false };
      asking = question;
      send(above, ['election']);
      after(above.length === 0 ? 0 : answersMs, () => {
        if (asking !== question) return;
        asking = null;
        if (!question.isAnswered) lead();
      });
    };
    const lead = (): void => {
      follow(self);
      send(below, ['coordinator']);
    };

    return {
      begin,
      receive(from, [kind]) {
        if (kind === 'answer') {
          if (asking) asking.isAnswered = true;
        } else if (kind === 'election') {
          send(from, ['answer']);
          begin();
        } else if (from > self) {
          asking = null;
          follow(from);
        } else begin();
      },
    };
  },
};
