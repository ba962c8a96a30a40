/** The pace of the simulated bodies, and the timing values that depend on it. */
import { type ChargingSettings, SETTLE_MS } from '../../src/roles/charging/index.ts';
import { USUAL_PACE, type VirtualBodyOptions, virtualUndockMs } from '../../src/roles/index.ts';
import { SimulatedBattery } from './battery.ts';
import type { Battery } from './battery-kinds.ts';
import type { BatteryPace } from './battery-playback.ts';
import type { RobotBodyOptions } from './body.ts';
import type { RobotProfile } from './fleet.ts';
import { JobProgram } from './jobs.ts';
import { RandomStream } from './random-stream.ts';
import type { SwarmOptions } from './swarm-options.ts';
import type { WallClock } from './wall-clock.ts';

/** The slowest body runs at this fraction of the scenario's speed. */
export const MIN_SPEED_FACTOR = 0.8;

/** How long a body needs to clear its pad and the corridors that lead to it. */
export function undockMsOf(speed: number, corridors: number, leaveMs?: number): number {
  if (leaveMs !== undefined) return leaveMs / speed;
  return corridors === 0 ? virtualUndockMs(speed) : virtualUndockMs(speed * MIN_SPEED_FACTOR, true);
}

/** The default settle time scales with the speed. Custom bodies react instantly and get none. */
export function withSettleTime({ charging, speed, makeBody }: SwarmOptions): ChargingSettings {
  return { ...charging, settleMs: charging.settleMs ?? (makeBody ? 0 : SETTLE_MS / speed) };
}

type PaceOptions = Pick<SwarmOptions, 'seed' | 'speed' | 'bodies' | 'corridors' | 'charging'>;

/** The body of one robot, with its battery and its jobs. */
export function bodyOptionsOf(
  options: PaceOptions,
  { leaveMs, jobs, battery }: RobotProfile,
  { name, nowMs }: { readonly name: string; readonly nowMs: number },
  wallClock: WallClock,
): RobotBodyOptions {
  const { seed, speed } = options;
  const simple = bodyModelOf(options, name);
  const model = battery ? withBattery(simple, battery) : simple;
  return {
    ...model,
    ...(leaveMs !== undefined && { undockMs: leaveMs / speed }),
    battery:
      battery &&
      new SimulatedBattery(
        battery,
        batteryPaceOf(model, speed),
        new RandomStream(seed, `gauge ${name}`),
      ),
    jobs:
      jobs &&
      new JobProgram(jobs, wallClock, new RandomStream(seed, `jobs ${name}`), nowMs, !!battery),
  };
}

/** Tells the robot called `name` a measured battery's time on the slowest pad, unless the scenario does. */
export function withMeasuredBattery(
  options: PaceOptions & Pick<SwarmOptions, 'padRates'>,
  profile: RobotProfile,
  name: string,
): RobotProfile {
  const { battery, charging } = profile;
  if (!battery?.measured) return profile;
  const isVoltage = battery.gauge ? battery.gauge === 'voltage' : battery.recording?.followsVoltage;
  const pace = batteryPaceOf(withBattery(bodyModelOf(options, name), battery), options.speed);
  const {
    gauge = isVoltage ? 'voltage' : 'fuel',
    chargeMs = Math.max(1, Math.round(pace.chargeMs / Math.min(1, ...(options.padRates ?? [])))),
  } = charging.battery ?? {};
  return { ...profile, charging: { ...charging, battery: { gauge, chargeMs } } };
}

/** The battery and pace of the robot called `name`, drawn from the seed. */
export function bodyModelOf(options: PaceOptions, name: string): VirtualBodyOptions {
  const random = new RandomStream(options.seed, `battery ${name}`);
  const { speed, bodies, corridors = 0 } = options;
  const { requestBelow, chargeTo } = options.charging;
  if (!bodies)
    return {
      speed: speed * random.between(MIN_SPEED_FACTOR, 1.2),
      batteryPercent: random.between(requestBelow, requestBelow + 20),
      requestBelow,
      chargeTo,
      measures: random.happens(0.5),
      corridors: corridors > 0,
    };
  const { differ, ...pace } = bodies;
  const workMs = pace.workMs * random.between(1 - differ, 1 + differ);
  // Stagger the fleet: each robot starts at a random point between two charges.
  const batteryPercent = random.between(requestBelow, chargeTo);
  return { speed, batteryPercent, requestBelow, chargeTo, pace: { ...pace, workMs } };
}

function batteryPaceOf(model: VirtualBodyOptions, speed: number): BatteryPace {
  const { workMs, chargeMs, restShare } = model.pace!;
  const scale = 100 / (model.chargeTo - model.requestBelow) / model.speed;
  return { workMs: scale * workMs, chargeMs: scale * chargeMs, restShare, speed };
}

/** Applies the pace and the current sensor of a realistic battery. */
function withBattery(model: VirtualBodyOptions, battery: Battery): VirtualBodyOptions {
  const { pace = USUAL_PACE, requestBelow, chargeTo } = model;
  const used = (chargeTo - requestBelow) / 100;
  const { workMs = pace.workMs / used, chargeMs = pace.chargeMs / used } = battery;
  const times = { workMs: used * workMs, chargeMs: used * chargeMs };
  const restShare = battery.rest ?? pace.restShare;
  return { ...model, measures: battery.sensor ?? false, pace: { ...pace, ...times, restShare } };
}
