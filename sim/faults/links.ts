/** Faults of one link among several: a broker that dies or hangs, or one member's connection. */

import { type FaultContext, inject, randomBeats, randomHost } from './context.ts';
import { lasting, link, member, optional } from './fields.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';

export const LINK_EVENTS = {
  'link-down': event({
    target: link('This link stops carrying frames. Link 1 is the radio.'),
    fields: { of: optional(member('Limits the outage to this member.'), null), for: lasting },
    describe: (it) => `link ${it.link} is down${it.member === null ? '' : ` for ${it.member}`}`,
    apply(it, effects) {
      const station = it.member === null ? null : effects.host(it.member)?.station;
      if (station === undefined) return;
      effects.endAfter(effects.swarm.network.beginOutage(it.link - 1, station), it.forMs);
    },
  }),
  'link-freeze': event({
    target: link('This link buffers its frames and delivers them when the fault ends.'),
    fields: { for: lasting },
    describe: (it) => `link ${it.link} is frozen`,
    apply: (it, effects) => effects.endAfter(effects.swarm.network.freeze(it.link - 1), it.forMs),
    repeats: () => true,
  }),
};

type Injected = EventOf<typeof LINK_EVENTS>;

export const LINK_FAULTS = {
  links: {
    description:
      'one link fails or freezes, for all members or for one, while the other links keep working',
    trigger: failLink,
    isOptIn: true,
    share: 0.2,
    repeats: true,
  },
} satisfies FaultTable<Injected>;

function failLink(context: FaultContext<Injected>): void {
  const { random, effects } = context;
  const link = 1 + random.below(effects.swarm.network.airs.length);
  const forMs = randomBeats(context, 0.6, 40);
  const kind = random.pick(['frozen', 'all', 'one', 'one'] as const);
  if (kind === 'frozen') inject(context, { do: 'link-freeze', link, forMs });
  else {
    const member = kind === 'all' ? null : randomHost(context).name;
    inject(context, { do: 'link-down', link, member, forMs });
  }
}
