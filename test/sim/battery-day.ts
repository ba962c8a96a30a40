/** Robots with realistic batteries at real-life durations, and what they did. */
import { expect } from 'vitest';
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { run } from '../../sim/run/run.ts';
import { scenarioWith } from '../../sim/scenario/defaults.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { Battery } from '../../sim/world/battery-kinds.ts';
import { robotBodyOf } from '../../sim/world/body.ts';
import type { Observer } from '../../sim/world/observer.ts';
import type { Swarm } from '../../sim/world/swarm.ts';
import { LAN_TIMING } from '../../src/radio/timing.ts';

export const MINUTE_MS = 60_000;
export const HOUR_MS = 3_600_000;
export const LEVELS = { requestBelow: 35, chargeTo: 90, criticalBelow: 10 };
export const PACK: Battery = { chemistry: 'li-ion', workMs: 4 * HOUR_MS, chargeMs: HOUR_MS };

/** Heartbeats are nearly all of a day's events, and no charging rule depends on their rate. */
const timing = {
  ...LAN_TIMING,
  slotMs: 100,
  retryMs: 400,
  beatMs: 20_000,
  leaseMs: 120_000,
  dockedLeaseMs: 300_000,
};

interface LogLine {
  /** A command to the body, `dock`, or the code of an alarm. */
  readonly what: string;
  readonly minute: number;
  /** The true level. */
  readonly percent: number;
}

/** Runs a scenario with one robot and one pad by default. It fails if a guarantee is violated. */
export function batteryDay(
  parts: Partial<Scenario>,
  extra?: (swarm: Swarm) => Observer | undefined,
) {
  const log: LogLine[] = [];
  const observe = (swarm: Swarm): Observer[] => {
    const note: (host: Swarm['robots'][number], what: string) => void = (host, what) => {
      const percent = robotBodyOf(host)?.batteryPercent ?? 0;
      log.push({ what, minute: swarm.schedule.nowMs / MINUTE_MS, percent });
    };
    const own: Observer = {
      onDock: (host) => note(host, 'dock'),
      onDrive: (host, command) => note(host, 'ready' in command ? 'ready' : command.do),
      onEvent: (host, event) => event.event === 'alarm' && note(host, `alarm ${event.code}`),
    };
    return [own, extra?.(swarm) ?? {}];
  };
  const scenario = scenarioWith({ robots: 1, speed: 1, forMs: 12 * HOUR_MS, timing, ...parts });
  const { failure, outcomes } = run(scenario, { crypto: nodeCrypto, observe });
  expect(failure, `seed ${scenario.seed}`).toBeNull();
  const all = (what: string): LogLine[] => log.filter((entry) => entry.what === what);
  const alarms = log
    .filter(({ what }) => what.startsWith('alarm'))
    .map(({ what }) => what.slice(6));
  return { outcomes, log, all, alarms };
}
