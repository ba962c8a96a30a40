/** Machine faults: clock errors, exhausted duty cycles and slow processes. */

import { formatDuration } from '../../src/common/format.ts';
import { robotsAccept } from '../../src/protocol/index.ts';
import {
  type FaultContext,
  inject,
  injectLater,
  randomBeats,
  randomHost,
  shuffled,
} from './context.ts';
import { lasting, late, MAX_DRIFT, member, rate, shift } from './fields.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';
import type { PROCESS_EVENTS } from './processes.ts';

const by = late('The delay.');

export const MACHINE_EVENTS = {
  slow: event({
    target: member('This member handles every event with a delay.'),
    fields: { by, for: lasting },
    describe: (it) => `${it.member} responds with a delay of ${formatDuration(it.byMs)}`,
    validate: (it, scriptState) => scriptState.beginAwake(it, 'slow'),
    apply: (it, effects) =>
      effects.applyToMember(it, (host) => {
        host.slowMs = it.byMs;
        return () => {
          host.slowMs = 0;
        };
      }),
  }),
  drift: event({
    target: member('The clock of this member starts to drift.'),
    fields: {
      rate: rate('The drift as a fraction. A negative value makes the clock run slow.', MAX_DRIFT),
    },
    describe: (it) =>
      `the clock of ${it.member} runs at ${(1 + it.rate).toFixed(4)} times the correct rate`,
    apply: (it, effects) =>
      effects.host(it.member)?.changeClock((clock) => clock.setRate(1 + it.rate)),
    breaksClocks: (it, _, bound) => Math.abs(it.rate) > bound,
  }),
  step: event({
    target: member('The monotonic clock of this member jumps.'),
    fields: { by: shift('The size of the jump. A negative value sets the clock back.') },
    describe: (it) => `the clock of ${it.member} jumps by ${formatDuration(it.byMs)}`,
    apply: (it, effects) => effects.host(it.member)?.changeClock((clock) => clock.step(it.byMs)),
    breaksClocks: (it, swarm) => robotsAccept(swarm) || it.byMs < 0,
  }),
  exhaust: event({
    target: member('The radio of this member reaches its duty-cycle limit.'),
    fields: {},
    describe: (it) => `the radio of ${it.member} reaches its duty-cycle limit`,
    apply(it, effects) {
      const host = effects.host(it.member);
      if (host) for (const air of effects.swarm.network.airs) air.exhaustDutyCycle(host.station);
    },
  }),
};

/** The script events from which the random faults below are built. */
type Injected = EventOf<typeof MACHINE_EVENTS & typeof PROCESS_EVENTS>;

export const MACHINE_FAULTS = {
  drift: {
    description: 'a clock starts to run fast or slow, within the drift limit',
    trigger(context) {
      const bound = context.effects.swarm.options.drift;
      const { name } = randomHost(context);
      inject(context, { do: 'drift', member: name, rate: context.random.between(-bound, bound) });
    },
  },
  'clock-step': {
    description: "a robot's clock jumps ahead",
    // Only if that clock grants no leases and a sensor detects the body. Any other step would
    // violate the drift bound.
    trigger(context) {
      const { effects, random } = context;
      const { options, sensorless } = effects.swarm;
      if (robotsAccept(options) || options.padSensors === false || sensorless.size > 0) return;
      const { name } = random.pick(effects.swarm.robots);
      inject(context, { do: 'step', member: name, byMs: randomBeats(context, 0.1, 30) });
    },
  },
  'duty-cycle': {
    description: 'a radio reaches its legal duty-cycle limit and cannot send',
    trigger: (context) => inject(context, { do: 'exhaust', member: randomHost(context).name }),
  },
  'restart-storm': {
    description: 'several members restart repeatedly at the same time',
    trigger: restartStorm,
  },
  'slow-member': {
    description: 'a member handles every event with a delay',
    trigger: (context) =>
      inject(context, {
        do: 'slow',
        member: randomHost(context).name,
        byMs: randomBeats(context, 0.02, 0.8),
        forMs: randomBeats(context, 1, 30),
      }),
  },
} satisfies FaultTable<Injected>;

function restartStorm(context: FaultContext<Injected>): void {
  const { effects, random } = context;
  const { processes } = effects.swarm;
  const struck = shuffled(context, processes).slice(0, 1 + random.below(processes.length));
  for (const host of struck) {
    let fromNow = 0;
    for (let time = 1 + random.below(5); time > 0; time -= 1) {
      const forMs = randomBeats(context, 0.01, 1);
      injectLater(context, fromNow, { do: 'crash', member: host.name, forMs, torn: false });
      fromNow += forMs + randomBeats(context, 0.01, 4);
    }
  }
}
