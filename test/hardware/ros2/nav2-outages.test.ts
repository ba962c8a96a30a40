// Two robots share a dock while Nav2 comes and goes, judged by their true positions and charges.

import { describe, expect, test } from 'vitest';
import { alarmRecord } from '../../../src/protocol/index.ts';
import { charges } from '../../contracts/supervision/scenario.ts';
import type { Swarm } from '../../contracts/supervision/swarm.ts';
import { sampled } from '../../support/campaign.ts';
import { MINUTE_MS } from '../../support/clock.ts';
import type { Nav2Robot } from './nav2-robot.ts';
import { metersFromDock, shareDock } from './shared-dock.ts';
import { MODELS } from './stage.ts';
import type { TurtleBot4 } from './turtlebot4.ts';

const CLIENTS = {
  'a plain client': { plainClient: 'forgets' },
  'a plain client that discovers slowly': { plainClient: 'remembers', discoversSlowly: true },
  'a super client': {},
} as const;
const TURTLEBOTS = ['TurtleBot 4 on Jazzy', 'TurtleBot 4 on Humble'] as const;

const setupsOf = (names: readonly (keyof typeof MODELS)[]) =>
  names.flatMap((name) =>
    Object.entries(CLIENTS).map(
      ([client, settings]) => [name, client, { ...MODELS[name], ...settings }] as const,
    ),
  );

const isLeaving = ({ r1 }: Swarm) => r1.dockingsMs.length > 0 && r1.lastCommand === 'leave';

const PHASES: Record<string, (swarm: Swarm, robot: Nav2Robot) => boolean> = {
  undocks: (swarm, { where }) => isLeaving(swarm) && where === 'half',
  waits: () => true,
  'drives to the dock': ({ r1 }, { motors }) => r1.lastCommand === 'approach' && motors !== 'off',
  'arrives at the dock': (_, robot) => metersFromDock(robot) < 0.8,
  docks: (_, { where }) => where === 'half',
  charges: ({ r1 }, { where }) => where === 'docked' && r1.truth.percent > 40,
  'clears the dock': (swarm, robot) => isLeaving(swarm) && metersFromDock(robot) > 0.8,
  'drives to its waiting pose': ({ r1 }, robot) =>
    r1.dockingsMs.length > 0 && metersFromDock(robot) > 2,
};

const OUTAGES = Object.keys(PHASES).flatMap(
  (phase) =>
    [
      ['crashed', 300, phase],
      ['inactive', 300, phase],
      ['crashed', 2, phase],
    ] as const,
);

function alarmsOf(swarm: Swarm): string[] {
  const { alarms = [] } = swarm.status(swarm.r1) as { alarms?: { code: string }[] };
  return alarms.map(({ code }) => code);
}

const severitiesOf = (swarm: Swarm) => alarmsOf(swarm).map((code) => alarmRecord(code).severity);
const stopNav2 = (robot: Nav2Robot) => robot.breakNav2('crashed');

sampled(describe).each(setupsOf([...TURTLEBOTS, 'Jazzy', 'Humble']))(
  '%s with rosbridge as %s',
  (_name, _client, model) => {
    sampled(test).each(OUTAGES)(
      'both robots charge although Nav2 is %s for %d s while one %s',
      (how, seconds, phase) =>
        shareDock(model, [{ percent: 38 }, { percent: 75 }], async (swarm, robot) => {
          const { r1, r2 } = swarm;
          let restartAtMs: number | null = null;
          let hasRestarted = false;
          const until = (what: string, minutes: number, holds: () => boolean) =>
            swarm.until(what, minutes * MINUTE_MS, () => {
              if (restartAtMs === null && PHASES[phase]!(swarm, robot)) {
                robot.breakNav2(how);
                restartAtMs = swarm.nowMs + seconds * 1000;
              } else if (!hasRestarted && swarm.nowMs >= (restartAtMs ?? Infinity)) {
                robot.restartNav2();
                hasRestarted = true;
              }
              return holds();
            });
          await until('r1 charges', 35, () => r1.truth.percent > 46);
          swarm.order(r2, 'charge');
          swarm.order(r1, 'release');
          await until('r2 docks', 10, () => r2.isOnPad);
          await until('Nav2 restarts', 6, () => hasRestarted);
          await charges(swarm, r2, 3 * MINUTE_MS);
          swarm.order(r1, 'charge');
          swarm.order(r2, 'release');
          await charges(swarm, r1, 6 * MINUTE_MS);
          expect(alarmsOf(swarm)).toEqual([]);
        }),
    );

    sampled(test).each(['crashed', 'inactive'] as const)(
      'a robot stays docked while Nav2 is %s, with a critical alarm only while the other waits',
      (how) => {
        const prepare = (robot: Nav2Robot) => robot.breakNav2(how);
        const starts = [{ percent: 95, isDocked: true, prepare }, { percent: 80 }] as const;
        return shareDock(model, starts, async (swarm, robot) => {
          await swarm.pass(4 * MINUTE_MS);
          expect(severitiesOf(swarm)).toEqual(['warning']);
          expect(swarm.status(swarm.r1).alarm).toContain('Nav2');
          swarm.order(swarm.r2, 'charge');
          await swarm.pass(MINUTE_MS);
          expect(severitiesOf(swarm)).toContain('critical');
          expect([robot.where, swarm.r1.activeAtMs]).toEqual(['docked', 0]);
          robot.restartNav2();
          // An old rosbridge as a plain client may notice that only after half the outage again.
          await swarm.until('r1 undocks', 4 * MINUTE_MS, () => robot.where !== 'docked');
          await charges(swarm, swarm.r2, 4 * MINUTE_MS);
          expect(alarmsOf(swarm)).toEqual([]);
        });
      },
    );
  },
);

sampled(describe).each(setupsOf(TURTLEBOTS))('%s with rosbridge as %s', (_name, _client, model) => {
  test('a robot that sees its dock charges without Nav2', () => {
    const prepare = (robot: Nav2Robot) => {
      stopNav2(robot);
      robot.position = { x: -0.8, y: 0 };
    };
    return shareDock(model, [{ percent: 30, prepare }, { percent: 80 }], (swarm) =>
      charges(swarm, swarm.r1, 5 * MINUTE_MS),
    );
  });

  sampled(test).each([
    ['Nav2 has stopped', stopNav2],
    ['Nav2 finds no path', (robot: Nav2Robot) => Object.assign(robot, { hasPath: false })],
  ] as const)('an undocked robot turns around and charges again if %s', (_, fail) =>
    shareDock(model, [{ percent: 38 }, { percent: 90 }], async (swarm, robot) => {
      await swarm.until('r1 charges', 15 * MINUTE_MS, () => swarm.r1.truth.percent > 42);
      swarm.order(swarm.r1, 'release');
      await swarm.until('r1 undocks', MINUTE_MS, () => robot.where === 'half');
      fail(robot);
      await charges(swarm, swarm.r1, 12 * MINUTE_MS);
    }),
  );
});

sampled(test).each(TURTLEBOTS)(
  'a docked %s starts its lidar for a Nav2 that starts late',
  (name) => {
    const starts = [{ percent: 95, isDocked: true, prepare: stopNav2 }, { percent: 35 }] as const;
    return shareDock(MODELS[name], starts, async (swarm, robot) => {
      await swarm.pass(2 * MINUTE_MS);
      (robot as TurtleBot4).launchNav2();
      await charges(swarm, swarm.r2, 3 * MINUTE_MS);
    });
  },
);
