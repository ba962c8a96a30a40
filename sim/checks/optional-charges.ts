/**
 * When the charging rules let a robot do without a pad. The liveness checks excuse only these
 * cases, and judge them by the true battery and program rather than by what the role says.
 */
import { USUAL_PACE } from '../../src/roles/index.ts';
import { keepsLevel } from '../faults/servable.ts';
import { AWAY, robotBodyOf } from '../world/body.ts';
import { profileOf } from '../world/fleet.ts';
import type { Host } from '../world/host.ts';
import type { Swarm } from '../world/swarm.ts';
import type { SwarmOptions } from '../world/swarm-options.ts';

/** A heal lowers no battery at a pad. The result counts and excuses such a robot that needs no turn. */
export function excuseCharged(swarm: Swarm, servable: readonly Host[]): (host: Host) => boolean {
  const untouched = servable.filter((host) => keepsLevel(swarm, host));
  return (host) => {
    const hasEnough = (robotBodyOf(host)?.batteryPercent ?? 0) > host.charging.requestBelow;
    const isExcused =
      untouched.includes(host) && hasEnough && host.role?.describe().phase === 'working';
    if (isExcused) swarm.countException('left-charged', host);
    return isExcused;
  };
}

/** Whether any robot may top up, stand by or defer a charge. */
export function hasChargingRules({ charging, schedule, jobs, fleet }: SwarmOptions): boolean {
  return [charging.topUpBelow, schedule, jobs, fleet].some((rule) => rule !== undefined);
}

/** The robot's program reports a job, which it may finish first. */
export function isBusy(host: Host): boolean {
  // Asking the body for its real report would advance it, and so change the run.
  return robotBodyOf(host)?.jobs?.extend(AWAY).activity === 'busy';
}

/** The robot may withdraw a request: it has a job, or it did not need the pad. */
export function mayWithdraw(host: Host, options: SwarmOptions): boolean {
  const percent = robotBodyOf(host)?.batteryPercent ?? 0;
  return isBusy(host) || (hasChargingRules(options) && percent > host.charging.requestBelow);
}

/** The longest charge, as a multiple of the one from the swarm's `requestBelow` to `chargeTo`. */
export function longestChargeShare(options: SwarmOptions): number {
  const windows = (options.schedule ?? []).map(({ chargeTo = 0 }) => chargeTo);
  const spans = profilesOf(options).map(({ charging, jobs }) => {
    const from = jobs?.reports ? charging.criticalBelow : charging.requestBelow;
    return Math.max(charging.chargeTo, jobs?.needPercent ?? 0, ...windows) - from;
  });
  return Math.max(1, Math.max(...spans) / spanOf(options));
}

/** The longest body time for which a busy robot works on below `requestBelow`. */
export function longestDeferralMs(options: SwarmOptions): number {
  const { bodies } = options;
  const workMs = bodies ? bodies.workMs * (1 + bodies.differ) : USUAL_PACE.workMs;
  const spans = profilesOf(options).map(({ charging, jobs }) =>
    jobs?.reports && jobs.jobMs > 0 ? charging.requestBelow - charging.criticalBelow : 0,
  );
  return (workMs * Math.max(...spans)) / spanOf(options);
}

function profilesOf(options: SwarmOptions) {
  return Array.from({ length: options.robots }, (_, position) => profileOf(options, position));
}

function spanOf({ charging }: SwarmOptions): number {
  return charging.chargeTo - charging.requestBelow;
}
