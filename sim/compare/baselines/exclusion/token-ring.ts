/**
 * A token goes round; whoever has it may enter.
 *
 * One message an entry when everybody wants to enter. When nobody does, the token goes round all the same.
 */
import type { ExclusionAlgorithm } from './exclusion.ts';

type Message = readonly ['token'];

export const tokenRing: ExclusionAlgorithm<Message> = {
  name: 'token ring',
  source: 'Le Lann, Distributed systems: towards a formal approach, IFIP Congress 1977',
  kinds: ['token'],

  start({ self, robots, isFirstLife, send, after }, enter) {
    let wants = false;
    const take = (): void => {
      if (wants) enter();
      else pass();
    };
    const pass = (): void => send((self + 1) % robots, ['token']);
    if (self === 0 && isFirstLife) after(0, take);
    return {
      request() {
        wants = true;
      },
      release() {
        wants = false;
        pass();
      },
      receive: take,
    };
  },
};
