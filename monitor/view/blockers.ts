/** Names the robots that stand on a pad without having been admitted, for the page and the terminal. */
import { advise, type Fix, roost } from '../../src/protocol/fix.ts';
import { ON_PAD_CODES } from './alarm-traits.ts';
import { waitText } from './format.ts';
import {
  cachedPerView,
  isCurrent,
  isStranded,
  isStrandedAtPad,
  mayBeOnPad,
  memberOf,
} from './members.ts';
import type { SwarmView, WaitingView } from './view.ts';

export interface Blocker {
  readonly robot: string;
  /** False if the robot does not know which of several pads it is on. */
  readonly isCertain: boolean;
}

/** By pad. Robots that have stopped reporting are in the pad's `lost` instead. */
export const blockers = cachedPerView((view: SwarmView): ReadonlyMap<string, Blocker> => {
  const found = new Map<string, Blocker>();
  for (const robot of Object.values(view.robots)) {
    const isUnsure = mayBeOnPad(robot);
    if (((robot.place ?? 'away') === 'away' && !isUnsure) || !isCurrent(robot)) continue;
    const alarm = robot.alarms?.find(({ code }) => ON_PAD_CODES.includes(code as never));
    const isStranded = isStrandedAtPad(robot);
    if (!alarm && !isStranded && robot.fault === null) continue;
    // A stranded robot requests only the pad at which it stands.
    const known = robot.pad ?? alarm?.pad ?? (isStranded ? robot.wait?.pad : undefined);
    const pads = Object.values(view.pads).filter(({ id, zone, corridor, retired, contact }) =>
      known ? id === known : zone === robot.zone && !corridor && !retired && contact !== false,
    );
    // A program that has never reported is only assumed to be on a pad.
    const isCertain = !isUnsure && pads.length === 1 && Boolean(known || alarm || isStranded);
    for (const { id, occupant } of pads)
      if (occupant === null && !found.get(id)?.isCertain)
        found.set(id, { robot: robot.id, isCertain });
  }
  return found;
});

/** A pad accepts a command that sends its robot off, even if that robot cannot obey. */
export function whyStaysOn(view: SwarmView, id: string): Fix | null {
  const pad = memberOf(view, id);
  if (!pad || !('queue' in pad)) return null;
  const robot = memberOf(view, (pad.occupant ?? blockers(view).get(id))?.robot ?? null);
  if (!robot || !isCurrent(robot)) return null;
  const cause =
    ('disabled' in robot && 'is disabled') ||
    (robot.fault !== null && 'has a fault') ||
    (isStranded(robot) && 'cannot navigate');
  if (!cause) return null;
  return advise`${robot.id} ${cause}, so it cannot leave. Move it out of the way, and run ${roost('release', id, robot.id)}.`;
}

/** Why a robot waits. It cannot know that a starting pad will still be blocked after the countdown. */
export function explainWait(
  view: SwarmView | null,
  waiting: WaitingView,
): ReturnType<typeof waitText> {
  const pad = view && waiting.reason === 'pad-starting' && memberOf(view, waiting.pad);
  if (!pad || !('queue' in pad)) return waitText(waiting);
  const blocker = blockers(view).get(pad.id);
  const robot = blocker?.isCertain ? blocker.robot : (pad.lost[0] ?? pad.leftBehind);
  if (!robot) return waitText(waiting);
  const hint = `No other robot can use ${pad.id} until ${robot} has left it.`;
  return { label: `${pad.id} blocked by ${robot}`, hint, needsAction: true };
}
