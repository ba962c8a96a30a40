/** Faults of the guard `hub`: the loss of the hub's computer, and swarm files that disagree about it. */

import { dockedLeaseOf } from '../../src/protocol/index.ts';
import type { Host } from '../world/host.ts';
import { type FaultContext, inject, randomBeats, shuffled } from './context.ts';
import type { FaultEffects } from './effects.ts';
import { lasting, member } from './fields.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';
import type { PROCESS_EVENTS } from './processes.ts';

/** The share of outages from which the hub never returns. */
const PERMANENT_SHARE = 0.05;

export const HUB_EVENTS = {
  'old-guard': event({
    target: member('This member restarts with a swarm file that has the guard controller for hub.'),
    fields: { for: lasting },
    describe: (it) => `${it.member} uses the guard controller`,
    apply: (it, effects) =>
      effects.applyToMember(it, (host) => {
        deploy(effects, host, true);
        return () => deploy(effects, host, false);
      }),
  }),
};

/** The script events from which the random faults below are built. */
type Injected = EventOf<typeof HUB_EVENTS & typeof PROCESS_EVENTS>;

export const HUB_FAULTS = {
  'hub-outage': {
    description: 'the hub is off, with the controllers of all its pads',
    trigger(context) {
      const { random, effects } = context;
      const { swarm } = effects;
      const longMs = random.between(0, 2) * dockedLeaseOf(swarm.options.timing);
      const forMs = random.happens(PERMANENT_SHARE) ? null : randomBeats(context, 1, 10) + longMs;
      for (const { name } of swarm.padControllers.filter(({ alive }) => alive))
        inject(context, { do: 'crash', member: name, forMs, torn: false });
    },
    isOptIn: true,
    share: 0.1,
    isForHub: true,
  },
  'guard-changes': {
    description: 'some members return from the guard hub to controller, and later adopt it again',
    trigger: changeGuards,
    isOptIn: true,
    share: 0.05,
    isForHub: true,
  },
} satisfies FaultTable<Injected>;

function changeGuards(context: FaultContext<Injected>): void {
  const { random, effects } = context;
  const { processes, options } = effects.swarm;
  const hosts = shuffled(context, processes).slice(0, 1 + random.below(processes.length));
  for (const { name } of hosts.filter(({ hasOldGuard }) => !hasOldGuard)) {
    const forMs =
      randomBeats(context, 5, 20) + random.between(0, 2) * dockedLeaseOf(options.timing);
    inject(context, { do: 'old-guard', member: name, forMs });
  }
}

/** A member that is down finds the file at its next start. */
function deploy({ operator }: FaultEffects, host: Host, hasOldGuard: boolean): void {
  host.hasOldGuard = hasOldGuard;
  if (host.alive) operator.update(host)();
}
