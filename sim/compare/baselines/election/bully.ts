/**
 * Ask all who are stronger; if none of them answers, tell all who are weaker that you lead. Whoever is asked asks in its turn, so
 * the strongest that is up wins.
 *
 * About N^2 messages when the weakest begins, N - 1 when the strongest does. Everything hangs on the answers' being in time: a lost one
 * makes a second leader.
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
    /** Its question to those above; null while it asks nothing. */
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
