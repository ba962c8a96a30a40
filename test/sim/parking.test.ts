/** Parked robots with the settings of `roost init`, judged by their true position and charge. */
import { describe, expect, test } from 'vitest';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { Battery } from '../../sim/world/battery-kinds.ts';
import { robotBodyOf } from '../../sim/world/body.ts';
import type { Host } from '../../sim/world/host.ts';
import { RECOMMENDED_CHARGING } from '../../src/roles/charging/index.ts';
import { sampled } from '../support/campaign.ts';
import { SEED } from '../support/seed.ts';
import { batteryDay, HOUR_MS, MINUTE_MS, PACK } from './battery-day.ts';

const BATTERY = { ...PACK, chargeMs: 90 * MINUTE_MS, rest: 0.1 };
const NIGHT = [{ from: '18:00', to: '08:00', park: true }];
const EVENING_MS = 4 * HOUR_MS;

type Step = [minute: number, act: (robot: Host) => void];

/** The run starts at 14:00. The steps apply to every robot, and everything counts from 18:00. */
function night(steps: Step[], parts: Partial<Scenario> = {}) {
  let hosts: readonly Host[] = [];
  let workedByEveningMs = 0;
  const bodies = () => hosts.map((host) => robotBodyOf(host)!);
  const workedMs = () => bodies().reduce((sum, body) => sum + body.workedMs, 0);
  const site = {
    charging: RECOMMENDED_CHARGING,
    battery: BATTERY,
    minimalPrograms: true,
  };
  const { log } = batteryDay(
    { ...site, seed: SEED, startMinute: 14 * 60, forMs: 8 * HOUR_MS, ...parts },
    ({ robots, schedule }) => {
      hosts = robots;
      schedule.at(EVENING_MS, () => (workedByEveningMs = workedMs()));
      for (const [minute, act] of steps)
        schedule.at(EVENING_MS + minute * MINUTE_MS, () => robots.forEach(act));
      return undefined;
    },
  );
  const since = (minute: number) =>
    log.filter((entry) => entry.minute > 240 + minute).map(({ what }) => what);
  return {
    since,
    dockings: since(0).filter((what) => what === 'dock').length,
    workedMinutes: Math.floor((workedMs() - workedByEveningMs) / MINUTE_MS),
    lowest: Math.min(...bodies().map((body) => body.batteryPercent!)),
    docked: bodies().filter(({ onPad }) => onPad !== null).length,
    /** A run may end during a swap. */
    arriving: bodies().filter(({ dockState }) => dockState === 'approaching').length,
    restarts: hosts.filter(({ incarnation }) => incarnation > 1).length,
  };
}

const PARK: Step = [0, (robot) => robot.command('park')];
const UNTIL_MORNING = { robots: 5, forMs: 18 * HOUR_MS - MINUTE_MS };

describe('five robots that are parked at 18:00', () => {
  const withBattery = (battery: Battery) => ({ battery: { ...BATTERY, ...battery } });
  const SITES: [string, Partial<Scenario>][] = [
    ['one pad', {}],
    ['a stepped gauge', withBattery({ gauge: 'stepped' })],
    ['little consumption at rest', withBattery({ rest: 0.02 })],
    ['a voltage gauge', withBattery({ gauge: 'voltage' })],
    ['a noisy gauge', withBattery({ gauge: 'noisy' })],
    ['two pads', { pads: 2 }],
    ['no pad controller', { guard: 'robots' }],
    ['disabled top-ups', { charging: { ...RECOMMENDED_CHARGING, topUpBelow: 0 } }],
  ];

  sampled(test).each(SITES)('are charged at 08:00 with %s', (_, site) => {
    const result = night([PARK], { ...UNTIL_MORNING, ...site });
    expect(result).toMatchObject({ workedMinutes: 0, restarts: 0 });
    expect(result.docked + result.arriving).toBe(site.pads ?? 1);
    // A robot returns 10 points below `chargeTo`, and may then have to wait.
    expect(result.lowest).toBeGreaterThanOrEqual(76);
    expect(result.dockings).toBeLessThanOrEqual(20);
  });

  test('take turns with batteries that are full at 78 percent', () => {
    const { dockings, lowest } = night([PARK], {
      ...UNTIL_MORNING,
      ...withBattery({ fullAt: 78 }),
    });
    expect(lowest).toBeGreaterThanOrEqual(62);
    expect(dockings).toBeLessThanOrEqual(20);
  });
});

describe('a parked robot', () => {
  const shutDown: Step = [120, (robot) => robot.stop('SIGTERM')];
  const crash: Step = [120, (robot) => robot.crash('died', false)];
  const startAt = (minute: number): Step => [minute, (robot) => robot.start()];

  test('docks even with a full battery', () => {
    const result = night([[-1, (robot) => robotBodyOf(robot)!.carryAway(100)], PARK]);
    expect(result).toMatchObject({ workedMinutes: 0, docked: 1 });
  });

  test.each([
    ['a crash', crash],
    ['a shutdown', shutDown],
  ])('is docked again after %s, without working', (_, down) => {
    const steps = [down, startAt(150)];
    for (const result of [night([PARK, ...steps]), night(steps, { schedule: NIGHT })]) {
      expect(result).toMatchObject({ docked: 1, restarts: 1 });
      expect(result.since(0)).not.toContain('work');
    }
  });

  test('does not move during a quick restart', () => {
    // A robot without a sensor undocks after a restart.
    const sensing = { minimalPrograms: false, program: { sensors: ['contacts'] } } as const;
    expect(night([PARK, shutDown, startAt(121)], sensing).since(119)).not.toContain('leave');
  });

  test('is shut down on the pad, also without a sensor', () => {
    expect(night([PARK, shutDown], { padSensors: false }).docked).toBe(1);
  });

  test('stands still while it is also on hold', () => {
    const toBench: Step = [-20, (robot) => robot.command('release')];
    const result = night([[-21, (robot) => robot.command('hold')], toBench, PARK]);
    expect(result).toMatchObject({ workedMinutes: 0, dockings: 0, docked: 0 });
  });

  test('works again after resume, also after a restart', () => {
    const result = night([PARK, [100, (robot) => robot.command('resume')], crash, startAt(121)]);
    expect(result.workedMinutes).toBeGreaterThan(100);
  });
});

describe('a schedule window', () => {
  const resume: Step = [120, (robot) => robot.command('resume')];

  test('parks a robot until it ends', () => {
    const schedule = [{ from: '18:00', to: '21:00', park: true }];
    expect(night([], { schedule }).workedMinutes).toBeCloseTo(60, -1);
  });

  test('ends early with resume, unless that ends a hold', () => {
    const hold: Step = [110, (robot) => robot.command('hold')];
    expect(night([resume], { schedule: NIGHT }).workedMinutes).toBeGreaterThan(100);
    expect(night([hold, resume], { schedule: NIGHT }).workedMinutes).toBe(0);
  });
});
