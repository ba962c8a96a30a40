/** The battery thresholds of a swarm, and what they mean for a robot's urgency and parking. */
import type { PadIndex, Urgency } from '../../protocol/index.ts';
import { MAX_URGENCY, type PolicyName } from './policy.ts';

/** A `voltage` reads too high on a charger and too low under load. A `fuel` gauge can be believed. */
export const GAUGE_KINDS = ['voltage', 'fuel'] as const;
export type GaugeKindName = (typeof GAUGE_KINDS)[number];

export interface StatedBattery {
  readonly gauge?: GaugeKindName | undefined;
  /** From empty to full at the full current, that is without the taper. */
  readonly chargeMs?: number | undefined;
}

/** Longer than contact bounce, and than the voltage sag when motors start. */
export const SETTLE_MS = 3000;

/** A robot may keep driving with an `onboard` source, such as a solar panel. */
export const OFF_DOCK_SOURCES = ['cable', 'onboard'] as const;
export type OffDockSource = (typeof OFF_DOCK_SOURCES)[number];

const LEVEL = { min: 0, max: 100, scope: 'window' } as const;
const AT_OR_BELOW = 'The battery level, in percent, at or below which a robot';

/**
 * The numeric settings under `charging` in swarm.yaml. The schemas and types are derived from these.
 * `scope` is the smallest unit that may have its own value: a schedule's window, a robot or the swarm.
 */
export const CHARGING_NUMBERS = {
  requestBelow: { ...LEVEL, example: 35, text: `${AT_OR_BELOW} requests a pad.` },
  topUpBelow: {
    ...LEVEL,
    example: 60,
    text: `${AT_OR_BELOW} may top up on a pad that no other robot needs. 0 disables top-ups, also for idle robots.`,
  },
  chargeTo: {
    ...LEVEL,
    example: 90,
    text: 'The battery level, in percent, at which a robot stops charging and leaves the pad.',
  },
  criticalBelow: {
    ...LEVEL,
    scope: 'robot',
    example: 10,
    text: `${AT_OR_BELOW} parks until its turn and raises an alarm.`,
  },
  emptyAt: {
    min: 0,
    max: 40,
    scope: 'robot',
    example: 12,
    text: 'The battery level, in percent, at which a robot switches itself off. criticalBelow and requestBelow are raised to keep a reserve above it. Defaults to 0.',
  },
  approachMs: {
    min: 1,
    max: 24 * 3_600_000,
    scope: 'swarm',
    example: 120_000,
    text: 'The time limit for a robot to reach its pad, in milliseconds. The default is derived from its travel time.',
  },
  settleMs: {
    min: 0,
    max: 600_000,
    scope: 'swarm',
    example: SETTLE_MS,
    text: `How long a sudden change in a sensor reading must last before it is accepted, in milliseconds. Defaults to ${SETTLE_MS}.`,
  },
} as const;

type Table = typeof CHARGING_NUMBERS;
export type Scope = Table[keyof Table]['scope'];
export type NameIn<S> = {
  [K in keyof Table]: Table[K]['scope'] extends S ? K : never;
}[keyof Table];
export type NumbersIn<S> = { readonly [K in NameIn<S>]?: number | undefined };

/** The levels that a schedule window replaces, and whether it parks the robots. */
export interface LevelOverrides extends NumbersIn<'window'> {
  readonly park?: boolean | undefined;
}

/** One robot's charging settings. criticalBelow < requestBelow < chargeTo. */
export interface ChargingSettings extends NumbersIn<Scope> {
  readonly requestBelow: number;
  readonly chargeTo: number;
  readonly criticalBelow: number;
  /** The pads that the robot fits. Defaults to all. */
  readonly pads?: readonly PadIndex[] | undefined;
  /** The queueing policy. Defaults to `level`. */
  readonly policy?: PolicyName | undefined;
  /** Whether a pad stays on under a robot on standby. Defaults to true. */
  readonly standbyPower?: boolean | undefined;
  /** Where a current away from the pads comes from. Defaults to `cable`. */
  readonly offDock?: OffDockSource | undefined;
  readonly battery?: StatedBattery | undefined;
  /** The body's `staleMs`. A shorter stall may be a hung body, so it says nothing about the pad. */
  readonly staleMs?: number | undefined;
}

/** The settings that can change while a robot runs. The others need a restart. */
export const LIVE_SETTINGS = [
  'requestBelow',
  'topUpBelow',
  'chargeTo',
  'criticalBelow',
  'emptyAt',
  'policy',
] as const satisfies readonly (keyof ChargingSettings)[];

/**
 * The settings that `roost init` writes. From `requestBelow`, a battery for eight hours of work
 * outlasts an outage of three hours, even if the robot draws 60 % of its power at rest.
 */
export const RECOMMENDED_CHARGING = {
  requestBelow: 30,
  topUpBelow: 50,
  chargeTo: 90,
  criticalBelow: 10,
} as const satisfies ChargingSettings;

/** A robot parks at least this far above `emptyAt`, and requests a pad that far above the result. */
const RESERVE = { critical: 5, request: 8 } as const;

/** Raises levels that are too close to `emptyAt`. */
export function withReserve(levels: ChargingSettings): ChargingSettings {
  const { emptyAt = 0, criticalBelow, requestBelow, chargeTo } = levels;
  const critical = emptyAt + RESERVE.critical;
  if (emptyAt === 0 || criticalBelow >= critical) return levels;
  const request = Math.max(requestBelow, Math.min(critical + RESERVE.request, chargeTo - 1));
  return { ...levels, requestBelow: request, criticalBelow: Math.min(critical, request - 1) };
}

/** The level after half a normal charge: not full, but enough to work for a while. */
export function midpointOf({ requestBelow, chargeTo }: ChargingSettings): number {
  return (requestBelow + chargeTo) / 2;
}

/** A queue of up to `short` robots keeps the target level, and `span` more lower it to the midpoint. */
const QUEUE = { short: 1, span: 4 } as const;

/**
 * The target level in percent while `waiting` robots are queued. Partial charges shorten the queue,
 * but robots also return sooner, so the target never falls below the midpoint.
 */
export function targetPercent(levels: ChargingSettings, waiting: number): number {
  const { chargeTo } = levels;
  const share = Math.min(Math.max(waiting - QUEUE.short, 0) / QUEUE.span, 1);
  return chargeTo - share * (chargeTo - midpointOf(levels));
}

/** Whether the robot tops up while it works, whatever the time of day. */
export function topsUp({ topUpBelow = 0, requestBelow }: ChargingSettings): boolean {
  return topUpBelow > requestBelow;
}

/** The levels that a schedule can change. Whether a robot needs a pad never depends on them. */
export interface Targets {
  /** At or below this level the robot tops up; 0 for never. */
  readonly topUpBelow: number;
  readonly chargeTo: number;
  /** An idle robot tops up near `chargeTo`, unless the owner has set `topUpBelow` to 0. */
  readonly idleTopsUp: boolean;
}

/** A smaller change of the level is worth neither a docking nor a change of plan. */
export const WORTHWHILE_PERCENT = 5;
/** Contacts wear, so a top-up should have room for this many percent. */
export const TOP_UP_PERCENT = 10;

/**
 * Applies a schedule's overrides so that a wrong clock costs only efficiency: a window's
 * `requestBelow` only adds top-ups, and its `chargeTo` still allows half a normal charge.
 */
export function targetsOf(levels: ChargingSettings, overrides: LevelOverrides | null): Targets {
  const { requestBelow = 0, topUpBelow = levels.topUpBelow } = overrides ?? {};
  const chargeTo = Math.max(overrides?.chargeTo ?? levels.chargeTo, midpointOf(levels));
  const level = Math.min(Math.max(topUpBelow ?? 0, requestBelow), chargeTo - WORTHWHILE_PERCENT);
  return { topUpBelow: Math.max(0, level), chargeTo, idleTopsUp: topUpBelow !== 0 };
}

/** A robot this close to `requestBelow` is about to stop working. */
const ABOUT_TO_WAIT_PERCENT = 2;

/**
 * Maps the range from `requestBelow` down to `criticalBelow` to four urgency classes. A robot with
 * an unknown level is not urgent: it requests a pad only on an operator's command. Where robots top
 * up, class 0 is left to those that keep working while they wait.
 */
export function urgencyOf(percent: number | null, levels: ChargingSettings): Urgency {
  const { requestBelow, criticalBelow } = levels;
  const share = ((percent ?? requestBelow) - criticalBelow) / (requestBelow - criticalBelow);
  if (share <= 0) return MAX_URGENCY;
  if (share <= 2 / 3) return share > 1 / 3 ? 1 : 2;
  return topsUp(levels) && percent !== null && percent <= requestBelow + ABOUT_TO_WAIT_PERCENT
    ? 1
    : 0;
}

/** Hysteresis: a parked robot's battery recovers slightly, which does not make it fit to work. */
const RECOVERED_PERCENT = 2;

/** Whether the robot must park. `was` is the previous result. */
export function isCritical(percent: number, levels: ChargingSettings, was: boolean): boolean {
  return percent <= levels.criticalBelow + (was ? RECOVERED_PERCENT : 0);
}
