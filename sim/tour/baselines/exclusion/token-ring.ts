/**
 * The token ring: a token circulates, and its holder may enter.
 *
 * One message per entry under full load. The token also circulates when no robot wants the pad.
 */
import type { ExclusionAlgorithm } from './exclusion.ts';

type Message = readonly ['token'];

export const tokenRing: ExclusionAlgorithm<Message> = {
  name: 'token ring',
  source: 'Le Lann, Distributed systems: towards a formal approach, IFIP Congress 1977',
  kinds: ['token'],

  start({ self, robots, isFirstIncarnation, send, after }, enter) {
    let wants = false;
    const take = (): void => {
      if (wants) enter();
      else pass();
    };
    const pass = (): void => send((self + 1) % robots, ['token']);
    if (self === 0 && isFirstIncarnation) after(0, take);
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
