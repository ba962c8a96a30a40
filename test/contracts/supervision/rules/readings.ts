/** Battery, charging and dock signals are debounced in both directions, and an implausible gauge is named. */

import { expect } from 'vitest';
import { MINUTE_MS, SECOND_MS } from '../../../support/clock.ts';
import { charges, isNamed, LOW_PERCENT, type Scenario, works } from '../scenario.ts';
import type { Situation } from '../situations.ts';
import type { Defects } from '../world.ts';

type Glitch = readonly [name: string, needs: Situation, ms: number, defects: Partial<Defects>];

const AT_WORK: readonly Glitch[] = [
  ['sags by 30 points for 0.5 s', 'wrong level', 500, { gaugeOffset: -30 }],
  ['sags to a critical level for 2 s', 'wrong level', 2000, { gaugeOffset: -55 }],
  ['is lost for 0.8 s', 'lost gauge', 800, { gaugeShows: null }],
];

const ON_THE_PAD: readonly Glitch[] = [
  ['the gauge spikes to full for 2 s', 'wrong level', 2000, { gaugeOffset: 70 }],
  ['the gauge is lost for 0.8 s', 'lost gauge', 800, { gaugeShows: null }],
  ['the dock signal drops for 0.1 s', 'dock signal', 100, { dockSignal: false }],
  ['the dock signal drops for 0.7 s', 'dock signal', 700, { dockSignal: false }],
  ['the charging signal drops for 0.7 s', 'charging signal', 700, { isChargingSignalOff: true }],
];

export const READINGS: readonly Scenario[] = [
  ...AT_WORK.map(
    ([glitch, situation, ms, defects]): Scenario => ({
      title: `a robot keeps working when its gauge ${glitch}`,
      needs: [situation],
      async run(swarm) {
        const { r1, nowMs } = swarm;
        await r1.injectFor(ms, defects);
        await swarm.pass(MINUTE_MS);
        expect(r1.commandsSince(nowMs)).toEqual([]);
        expect(swarm.alarms).toEqual([]);
      },
    }),
  ),
  ...ON_THE_PAD.map(
    ([glitch, situation, ms, defects]): Scenario => ({
      title: `a charge continues when ${glitch}, five times`,
      needs: [situation],
      percent: LOW_PERCENT,
      async run(swarm) {
        const { r1, r2 } = swarm;
        await charges(swarm, r1);
        swarm.order(r2, 'charge');
        const { nowMs } = swarm;
        for (let round = 0; round < 5; round += 1) {
          await r1.injectFor(ms, defects);
          await swarm.pass(20 * SECOND_MS);
        }
        await charges(swarm, r1);
        expect(r1.commandsSince(nowMs)).toEqual([]);
        expect(r1.dockingsMs).toHaveLength(1);
        expect(r2.timesOf('approach')).toEqual([]);
      },
    }),
  ),
  {
    title: 'a request that was made on a long dip is withdrawn',
    needs: ['wrong level'],
    async run(swarm) {
      const { r1, r2 } = swarm;
      swarm.order(r2, 'charge');
      await charges(swarm, r2);
      r1.inject({ gaugeOffset: -35 });
      await swarm.until('r1 waits', 30 * SECOND_MS, () => r1.lastCommand === 'wait');
      r1.repair();
      await works(swarm);
      swarm.order(r2, 'release');
      await swarm.pass(MINUTE_MS);
      expect(r1.timesOf('approach')).toEqual([]);
    },
  },
  {
    title: 'a waiting robot keeps its request when its gauge spikes',
    needs: ['wrong level'],
    percent: LOW_PERCENT,
    isHeld: true,
    async run(swarm) {
      const { r1, r2 } = swarm;
      swarm.order(r2, 'charge');
      await charges(swarm, r2);
      swarm.order(r1, 'resume');
      await swarm.pass(5 * SECOND_MS);
      const { nowMs } = swarm;
      await r1.injectFor(500, { gaugeOffset: 45 });
      await swarm.pass(30 * SECOND_MS);
      expect(r1.commandsSince(nowMs)).not.toContain('work');
      swarm.order(r2, 'release');
      await charges(swarm, r1);
    },
  },
  {
    title: 'a robot that cannot leave keeps the pad when its dock signal drops briefly',
    needs: ['dock signal', 'refused leave'],
    percent: LOW_PERCENT,
    async run(swarm) {
      const { r1, r2 } = swarm;
      await charges(swarm, r1);
      swarm.order(r2, 'charge');
      r1.inject({ refusesLeave: true });
      swarm.order(r1, 'release');
      await swarm.pass(300);
      await r1.injectFor(300, { dockSignal: false });
      await swarm.pass(MINUTE_MS);
      expect(r2.timesOf('approach')).toEqual([]);
    },
  },
  {
    title: 'a working robot does not drive to the pad after a brief false dock signal',
    needs: ['dock signal', 'set on a pad'],
    async run(swarm) {
      const { r1, r2 } = swarm;
      await r1.injectFor(300, { dockSignal: true });
      await swarm.pass(30 * SECOND_MS);
      expect(r1.timesOf('approach')).toEqual([]);
      await works(swarm);
      swarm.order(r2, 'charge');
      await charges(swarm, r2);
    },
  },
  {
    title: 'a robot whose level comes from its volts charges in one or two visits',
    needs: ['wrong level'],
    percent: LOW_PERCENT,
    async run(swarm) {
      const { r1 } = swarm;
      await swarm.until('r1 has 70 %', 25 * MINUTE_MS, () => r1.truth.percent >= 70);
      expect(r1.dockingsMs.length).toBeLessThanOrEqual(2);
    },
  },
  {
    title: 'a gauge that jumps to full on the charger is named, and the robot still charges',
    needs: ['wrong level'],
    percent: LOW_PERCENT,
    isHeld: true,
    async run(swarm) {
      const { r1 } = swarm;
      r1.inject({ chargerOffset: 65 });
      swarm.order(r1, 'resume');
      await swarm.until('r1 has 50 %', 30 * MINUTE_MS, () => r1.truth.percent >= 50);
      expect(r1.dockingsMs.length).toBeLessThanOrEqual(3);
      await isNamed(swarm, 60 * MINUTE_MS);
    },
  },
  {
    title: 'a gauge that reads 25 points high on the charger is compensated without an alarm',
    needs: ['wrong level'],
    percent: 55,
    async run(swarm) {
      const { r1 } = swarm;
      r1.inject({ chargerOffset: 25 });
      swarm.order(r1, 'charge');
      await charges(swarm, r1);
      await swarm.until('r1 works', 30 * MINUTE_MS, () => r1.lastCommand === 'work');
      await swarm.pass(MINUTE_MS);
      swarm.order(r1, 'charge');
      await swarm.until('r1 has 80 %', 30 * MINUTE_MS, () => r1.truth.percent >= 80);
      expect(swarm.alarms).toEqual([]);
    },
  },
  {
    title: 'a filtered gauge that rises 25 points within 5 s on the charger causes no hopping',
    needs: ['wrong level'],
    percent: LOW_PERCENT,
    async run(swarm) {
      const { r1, time } = swarm;
      let gaugeOffset = 0;
      const follow = (): void => {
        const next = Math.min(25, Math.max(0, gaugeOffset + (r1.isOnPad ? 1 : -1)));
        if (next !== gaugeOffset) r1.inject({ gaugeOffset: next });
        gaugeOffset = next;
        time.after(200, follow);
      };
      follow();
      await swarm.until('r1 has 50 %', 20 * MINUTE_MS, () => r1.truth.percent >= 50);
      expect(r1.dockingsMs.length).toBeLessThanOrEqual(3);
    },
  },
  {
    title: 'a robot that loses its gauge on the pad finishes its charge by time, and stops',
    needs: ['lost gauge'],
    percent: LOW_PERCENT,
    async run(swarm) {
      const { r1, r2 } = swarm;
      await charges(swarm, r1);
      swarm.order(r2, 'charge');
      r1.inject({ gaugeShows: null });
      await charges(swarm, r2, 45 * MINUTE_MS);
      expect(r1.truth.percent).toBeGreaterThan(80);
      expect(r1.lastCommand).toBe('stop');
      expect(swarm.alarmsOf(r1)).not.toEqual([]);
    },
  },
  {
    title: 'a gauge that keeps jumping raises an alarm',
    needs: ['wrong level'],
    percent: 75,
    async run(swarm) {
      const { r1 } = swarm;
      for (let round = 0; round < 30; round += 1) {
        await r1.injectFor(SECOND_MS, { gaugeOffset: -70 });
        await swarm.pass(3 * SECOND_MS);
      }
      expect(swarm.alarmsOf(r1)).not.toEqual([]);
      expect(r1.timesOf('approach')).toEqual([]);
    },
  },
  {
    title: 'a gauge that stands still during hours of work raises an alarm',
    needs: ['frozen gauge'],
    percent: 90,
    async run(swarm) {
      swarm.r1.inject({ gaugeShows: 90 });
      await swarm.until('r1 raises an alarm', 4 * 60 * MINUTE_MS, () =>
        swarm.alarms.some(({ from }) => from === 'r1'),
      );
    },
  },
];
