/**
 * Two waits of the robot role run in real time, however fast the body is: the pause before retrying
 * a pad, and a first charge that the gauge cannot show. Defects start them and a heal does not end
 * them, so the bounds of L1 and L6 count from their end.
 */
import { robotBodyOf } from '../world/body.ts';
import type { Host } from '../world/host.ts';
import type { Swarm } from '../world/swarm.ts';

/** Neither wait is longer than this. */
const MAX_WAIT_MS = 30 * 60_000;
/** A robot that needs a pad requests one within this time, unless it is pausing. */
const POLL_BEATS = 10;

/** The longest gap between two commands to leave (docs/run/supervision.md). */
const MAX_REPEAT_MS = 60_000;

/** How long a robot that has refused to leave may block a pad until the command is repeated. */
export function repeatGapMs({ options, robots }: Swarm): number {
  const hasRefused = (host: Host): boolean =>
    host.role?.describe().phase === 'leaving' && robotBodyOf(host)?.dockState === 'docked';
  return options.imperfectBodies && robots.some(hasRefused) ? MAX_REPEAT_MS : 0;
}

/** Calls `check` after `boundMs`, counted from the end of any pending waits. */
export function afterPauses(swarm: Swarm, boundMs: number, check: () => void): void {
  const { schedule, options } = swarm;
  if (!options.imperfectBodies) {
    schedule.after(boundMs, check);
    return;
  }
  const startMs = schedule.nowMs;
  const pollMs = POLL_BEATS * options.timing.beatMs;
  let fromMs = startMs;
  let waited: readonly Host[] = [];
  const poll = (): void => {
    const waiting = swarm.robots.filter(isWaitingOut);
    for (const host of waiting)
      if (host.program?.seemsDocked && !waited.includes(host))
        swarm.countException('charges-off-pad', host);
    const isPending = waiting.some((host) => waited.includes(host));
    waited = waiting;
    if (isPending && schedule.nowMs <= startMs + MAX_WAIT_MS) fromMs = schedule.nowMs;
    if (schedule.nowMs >= fromMs + boundMs) check();
    else schedule.after(pollMs, poll);
  };
  schedule.after(pollMs, poll);
}

/** The robot needs a pad but does not request one, or stays on a pad with a full battery. */
function isWaitingOut(host: Host): boolean {
  const { charging } = host;
  const percent = robotBodyOf(host)?.batteryPercent ?? null;
  const phase = host.role?.describe().phase;
  if (percent === null) return false;
  if (phase === 'charging') return percent > charging.chargeTo || !!host.program?.seemsDocked;
  return (phase === 'working' || phase === 'parked') && percent < charging.requestBelow;
}
