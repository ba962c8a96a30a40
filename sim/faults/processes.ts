/** Process faults: crashes, freezes, power loss and lost disks. */

import { majority, robotMembers } from '../../src/protocol/index.ts';
import type { Host } from '../world/host.ts';
import { spareSlots } from '../world/rosters.ts';
import type { Swarm } from '../world/swarm.ts';
import type { FaultContext } from './context.ts';
import { down, flag, lasting, member } from './fields.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';

export const PROCESS_EVENTS = {
  crash: event({
    target: member('This member crashes.'),
    fields: {
      for: down,
      torn: flag(
        'torn',
        'Whether the crash leaves a partially written state file. Default: false.',
      ),
    },
    describe: (it) =>
      `${it.member} ${it.torn ? 'loses power during a write and is down' : 'crashes and is down'}`,
    validate: (it, scriptState) => scriptState.goDown(it),
    apply: (it, effects) => effects.takeDown(it, (host) => host.crash('fault', it.torn)),
    endsWithStart: true,
  }),
  'lose-disk': event({
    target: member('This member crashes and loses its saved state.'),
    fields: { for: down },
    describe: (it) => `${it.member} loses its disk and is down`,
    validate: (it, scriptState) => scriptState.goDown(it),
    apply: (it, effects) => effects.takeDown(it, (host) => host.loseDisk()),
    endsWithStart: true,
  }),
  freeze: event({
    target: member('The process of this member is suspended, and resumes later.'),
    fields: { for: lasting },
    describe: (it) => `${it.member} is frozen`,
    validate: (it, scriptState) => scriptState.beginAwake(it, 'frozen'),
    apply: (it, effects) =>
      effects.applyToMember(it, (host) => {
        host.freeze();
        return () => host.thaw();
      }),
  }),
};

/** The event for a crash that leaves the state file intact, unless it is `torn`. */
export function crash(member: string, forMs: number | null, torn = false) {
  return { do: 'crash', member, forMs, torn } as const;
}

/** The script events from which the random faults below are built. */
type Injected = EventOf<typeof PROCESS_EVENTS>;

export const PROCESS_FAULTS = {
  crash: {
    description: 'a member crashes and restarts later',
    trigger: (context) =>
      context.inject(crash(context.randomHost().name, context.randomBeats(0.03, 17))),
  },
  'power-loss': {
    description: 'the power fails during a disk write, which can corrupt the state file',
    trigger: powerLoss,
  },
  'lost-disk': {
    description: 'a member restarts without its saved state',
    trigger(context) {
      const host = context.randomHost();
      if (mayLoseDisk(context, host))
        context.inject({
          do: 'lose-disk',
          member: host.name,
          forMs: context.randomBeats(0.03, 10),
        });
    },
  },
  freeze: {
    description: "a member's process is suspended, and later resumes where it left off",
    trigger: (context) =>
      context.inject({
        do: 'freeze',
        member: context.randomHost().name,
        forMs: context.randomBeats(0.06, 20),
      }),
  },
} satisfies FaultTable<Injected>;

/** The power fails within this time after a write begins. */
const WRITE_MS = 1;

/** Waits for a write, and cuts the power in the middle of it. */
function powerLoss(context: FaultContext<Injected>): void {
  const { effects, swarm, random, beatMs } = context;
  const { schedule } = swarm;
  const host = context.randomHost();
  const forMs = context.randomBeats(0.03, 10);
  const torn = random.happens(0.3);
  const { heals } = effects;
  const untilMs = schedule.nowMs + 20 * beatMs;
  // A distinct instant, because a script cannot order simultaneous events.
  const laterMs = random.between(0, WRITE_MS);
  host.disk.onWrite = () =>
    schedule.after(laterMs, () => {
      if (!host.alive || schedule.nowMs > untilMs || heals !== effects.heals) return;
      context.inject(crash(host.name, forMs, torn && mayLoseDisk(context, host)));
    });
}

/** A majority of the robots must keep their disks. A controller may lose its disk at any time. */
export function mayLoseDisk({ swarm }: FaultContext, host: Host): boolean {
  const { members, options, robots: all } = swarm;
  if (options.anonymous && host.isRobot) {
    // Each lost disk uses up a slot permanently, and the roster of a swarm file has none to spare.
    const lost = all.reduce((sum, { lostDisks }) => sum + lostDisks, 0);
    return !options.roster && lost < spareSlots(all.length);
  }
  const { robots } = members;
  if (!host.isRobot || host.disk.lost) return true;
  if (!robots.includes(host)) return !wouldStartAnew(swarm, host);
  const fit = robots.filter((robot) => !robot.disk.lost && !robot.dead).length;
  // A pending change may need a majority of a larger roster.
  return fit > majority(robots.length) + (options.late ? 1 : 0);
}

/** A removed robot with an empty disk follows the first roster again, and counts in its majority. */
function wouldStartAnew({ hosts }: Swarm, host: Host): boolean {
  const first = robotMembers(host.config.roster).map((index) => hosts[index]!);
  const blank = first.filter((robot) => robot === host || robot.disk.lost);
  return blank.includes(host) && blank.length >= majority(first.length);
}
