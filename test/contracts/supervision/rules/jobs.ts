/** A program says that it is idle, busy or in need of a charge. The swarm file has no top-ups. */

import { expect } from 'vitest';
import { MINUTE_MS, SECOND_MS } from '../../../support/clock.ts';
import { charges, type Scenario, works } from '../scenario.ts';
import type { Swarm } from '../swarm.ts';
import type { Job } from '../world.ts';

const IDLE: Job = { activity: 'idle', need: null };
const BUSY: Job = { activity: 'busy', need: null };
const SILENT: Job = { activity: null, need: null };
const waitingFor = (need: number): Job => ({ activity: null, need });

function report({ r1 }: Swarm, job: Job): void {
  r1.world.program!.report(job);
}

function isReady(swarm: Swarm, need: number, withinMs: number): Promise<void> {
  const { program } = swarm.r1.world;
  return swarm.until(`the program hears ready: ${need}`, withinMs, () => program!.ready() === need);
}

async function topsUp(swarm: Swarm): Promise<void> {
  report(swarm, IDLE);
  await charges(swarm, swarm.r1, 5 * MINUTE_MS);
  await swarm.until('r1 is charged', 30 * MINUTE_MS, () => swarm.r1.truth.percent >= 89);
}

const SCENARIOS: readonly Scenario[] = [
  {
    title: 'an idle robot tops up, stays docked, and leaves when it becomes busy',
    percent: 60,
    async run(swarm) {
      const { r1, r2 } = swarm;
      swarm.order(r2, 'hold');
      await topsUp(swarm);
      await swarm.pass(20 * MINUTE_MS);
      expect([r1.isOnPad, r1.dockingsMs.length, swarm.alarms]).toEqual([true, 1, []]);
      report(swarm, BUSY);
      await works(swarm);
    },
  },
  {
    title: 'an idle robot gives way to one that needs the pad',
    percent: 60,
    async run(swarm) {
      await topsUp(swarm);
      swarm.order(swarm.r2, 'charge');
      await charges(swarm, swarm.r2);
      expect(swarm.alarms).toEqual([]);
    },
  },
  {
    title: 'a busy robot finishes its job below requestBelow, and charges afterwards',
    percent: 38,
    async run(swarm) {
      const { r1 } = swarm;
      report(swarm, BUSY);
      const { nowMs } = swarm;
      await swarm.until('r1 is low', 20 * MINUTE_MS, () => r1.truth.percent < 29);
      expect(r1.commandsSince(nowMs).filter((kind) => kind !== 'work')).toEqual([]);
      report(swarm, SILENT);
      await charges(swarm, r1);
    },
  },
  {
    title: 'a robot that stays busy charges before its battery is critical',
    percent: 37,
    async run(swarm) {
      const { r1, r2 } = swarm;
      swarm.order(r2, 'hold');
      report(swarm, BUSY);
      await charges(swarm, r1, 50 * MINUTE_MS);
      expect(r1.truth.percent).toBeGreaterThan(10);
      expect(r1.truth.percent).toBeLessThan(30);
      expect(swarm.alarms).toEqual([]);
    },
  },
  {
    title: 'a need that is already met is confirmed without a charge',
    percent: 70,
    async run(swarm) {
      for (const need of [60, 50]) {
        report(swarm, waitingFor(need));
        await isReady(swarm, need, 10 * SECOND_MS);
      }
      expect(swarm.r1.dockingsMs).toEqual([]);
    },
  },
  ...[80, 96, 100].map(
    (need): Scenario => ({
      title: `a need of ${need} % is confirmed after one charge, off the pad`,
      percent: 75,
      async run(swarm) {
        const { r1 } = swarm;
        report(swarm, waitingFor(need));
        await isReady(swarm, need, 20 * MINUTE_MS);
        await swarm.pass(SECOND_MS);
        expect(r1.isOnPad).toBe(false);
        expect(r1.truth.percent).toBeGreaterThan(need - 1);
        await swarm.pass(5 * MINUTE_MS);
        expect([r1.dockingsMs.length, swarm.alarms]).toEqual([1, []]);
      },
    }),
  ),
  {
    title: 'a need that the battery cannot reach is confirmed when it takes no more',
    needs: ['wrong level'],
    percent: 85,
    async run(swarm) {
      swarm.r1.inject({ gaugeOffset: -3 });
      swarm.order(swarm.r2, 'hold');
      report(swarm, waitingFor(100));
      await isReady(swarm, 100, 60 * MINUTE_MS);
      expect(swarm.r1.truth.percent).toBeGreaterThan(99);
    },
  },
  {
    title: 'an idle robot on the pad leaves for a job that needs less than it has',
    percent: 60,
    async run(swarm) {
      await topsUp(swarm);
      report(swarm, waitingFor(60));
      await isReady(swarm, 60, MINUTE_MS);
    },
  },
  {
    title: 'a job that arrives during a top-up waits for its charge, without a second docking',
    percent: 50,
    async run(swarm) {
      const { r1 } = swarm;
      report(swarm, IDLE);
      await charges(swarm, r1, 5 * MINUTE_MS);
      report(swarm, waitingFor(65));
      await isReady(swarm, 65, 30 * MINUTE_MS);
      expect(r1.truth.percent).toBeGreaterThan(64);
      expect(r1.dockingsMs).toHaveLength(1);
    },
  },
  {
    title: 'the next job with the same need is confirmed only after another charge',
    percent: 82,
    async run(swarm) {
      const { r1 } = swarm;
      report(swarm, waitingFor(80));
      await isReady(swarm, 80, 10 * SECOND_MS);
      report(swarm, BUSY);
      await swarm.until('the job is done', 20 * MINUTE_MS, () => r1.truth.percent < 77);
      report(swarm, waitingFor(80));
      await isReady(swarm, 80, 15 * MINUTE_MS);
      expect(r1.truth.percent).toBeGreaterThan(79);
    },
  },
  {
    title: 'a need is confirmed again after a fault',
    needs: ['fault'],
    percent: 70,
    async run(swarm) {
      const { r1 } = swarm;
      report(swarm, waitingFor(60));
      await isReady(swarm, 60, 10 * SECOND_MS);
      await r1.injectFor(30 * SECOND_MS, { hasFault: true });
      await works(swarm);
      await isReady(swarm, 60, MINUTE_MS);
    },
  },
];

export const JOBS = SCENARIOS.map(
  ({ needs = [], ...scenario }): Scenario => ({
    ...scenario,
    needs: [...needs, 'reports its job'],
  }),
);
