/**
 * Faults that last for a whole run: an obstacle between two robots, slow Wi-Fi or storage, a dead
 * pad, or a robot that is put into storage and then removed from the swarm.
 */

import { majority, padOf } from '../../src/protocol/index.ts';
import type { AIR_EVENTS } from './air.ts';
import type { BODY_EVENTS } from './bodies.ts';
import type { FaultContext } from './context.ts';
import { everybody } from './fields.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';
import type { DISK_EVENTS, MACHINE_EVENTS } from './machines.ts';
import type { MEMBERSHIP_EVENTS } from './membership.ts';
import type { OPERATOR_EVENTS } from './operator-actions.ts';
import { crash, type PROCESS_EVENTS } from './processes.ts';
import { isFit } from './servable.ts';

export const LASTING_EVENTS = {
  heal: event({
    target: everybody('All faults end. Every running robot must then get a pad.'),
    describe: () => 'all faults end',
    validate(_, scriptState) {
      scriptState.heal();
      return null;
    },
    apply: (_, effects) => effects.heal(),
  }),
  settle: event({
    target: everybody(
      'The current faults become permanent. Every robot that can still reach a working pad must then get one.',
    ),
    describe: () => 'the current faults become permanent',
    apply: (_, effects) => effects.settle(),
  }),
};

/** Minimum and maximum number of lasting faults. */
const LASTING = [1, 6] as const;

/** The script events from which the random faults below are built. */
type Injected = EventOf<
  typeof AIR_EVENTS &
    typeof BODY_EVENTS &
    typeof DISK_EVENTS &
    typeof MACHINE_EVENTS &
    typeof MEMBERSHIP_EVENTS &
    typeof OPERATOR_EVENTS &
    typeof PROCESS_EVENTS
>;

export const LASTING_FAULTS = {
  lasting: {
    description:
      'long-lasting faults occur: missing links, slow members, networks and disks, and pads and robots that never return',
    trigger(context) {
      const [min, max] = LASTING;
      const count = min + context.random.below(max - min + 1);
      for (let fault = 0; fault < count; fault += 1) context.random.pick(KINDS)(context);
    },
    isOptIn: true,
    lasts: true,
  },
} satisfies FaultTable<Injected>;

/** The longest delay with which a permanently slow member responds. */
export const MAX_LAG_BEATS = 0.8;

const KINDS: readonly ((context: FaultContext<Injected>) => void)[] = [
  (context) => cutLink(context, false),
  (context) => cutLink(context, true),
  (context) =>
    context.inject({
      do: 'slow',
      member: context.randomHost().name,
      byMs: context.randomBeats(0.02, MAX_LAG_BEATS),
      forMs: null,
    }),
  (context) =>
    context.inject({
      do: 'slow-disk',
      member: context.randomHost().name,
      byMs: context.randomBeats(0.1, 1),
      forMs: null,
    }),
  (context) =>
    context.inject({ do: 'slow-air', byMs: context.randomBeats(0.05, 0.8), forMs: null }),
  buildWall,
  loseRobot,
  losePad,
];

/** Cuts the link between two members, in one direction or both. */
function cutLink(context: FaultContext<Injected>, isMutual: boolean): void {
  const one = context.randomHost();
  const { name: other } = context.random.pick(
    context.swarm.processes.filter((host) => host !== one),
  );
  context.inject({ do: 'deafen', member: one.name, to: other, forMs: null });
  if (isMutual) context.inject({ do: 'deafen', member: other, to: one.name, forMs: null });
}

/** Separates two random groups. The remaining members still hear both. */
function buildWall(context: FaultContext<Injected>): void {
  const { swarm, random } = context;
  const sides: [string[], string[], string[]] = [[], [], []];
  for (const { name } of swarm.processes) random.pick(sides).push(name);
  const [left, right] = sides;
  for (const one of left)
    for (const other of right) {
      context.inject({ do: 'deafen', member: one, to: other, forMs: null });
      context.inject({ do: 'deafen', member: other, to: one, forMs: null });
    }
}

/** Crashes a robot permanently or stops it gracefully. A majority remains. */
function loseRobot(context: FaultContext<Injected>): void {
  const { swarm, random } = context;
  const { robots } = swarm.members;
  const fit = robots.filter(({ alive, dead, disk }) => alive && !dead && !disk.lost);
  if (fit.length <= majority(robots.length)) return;
  const { name } = random.pick(fit);
  if (random.happens(0.5)) context.inject(crash(name, null));
  else context.inject({ do: 'travel', robot: name, forMs: null });
  if (random.happens(0.5))
    context.injectLater(context.randomBeats(50, 500), {
      do: 'change-members',
      robot: name,
      how: 'remove',
      rank: null,
    });
}

/** Takes a pad out of use by a crash, a hardware fault or a hold. Another pad remains. */
function losePad(context: FaultContext<Injected>): void {
  const { random, swarm } = context;
  const pads = swarm.padControllers.filter((host) => isFit(swarm, host));
  if (pads.length < 2) return;
  const { name, index, role } = random.pick(pads);
  const pad = padOf(swarm.roster, index)!;
  const { lease } = role!.describe().pads[pad]!;
  const how = random.below(3);
  if (how === 0) context.inject(crash(name, null));
  // Only a free pad breaks. A robot that does not know a pad's charge rate yet would wait there for
  // ten minutes, which is days for these fast bodies.
  else if (how === 1 && !lease && swarm.mayBeWired(pad))
    context.inject({ do: 'break-pad', member: name, forMs: null });
  else context.inject({ do: 'hold-pad', pad: name, forMs: null });
}
