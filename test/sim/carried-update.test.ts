/** A robot continues a charge after a restart only if a sensor shows that it is still on its pad. */
import { describe, expect, test } from 'vitest';
import { WIFI_TIMING } from '../../src/radio/timing.ts';
import { sampled } from '../support/campaign.ts';
import { DRIVE_MS, GUARDS, makeLab, phaseOf } from './lab.ts';

const PROGRAMS = {
  'without sensors': { program: { sensors: [] } },
  'with contacts': { program: { sensors: ['contacts'] } },
  'that forgets its place': { minimalPrograms: true },
} as const;

sampled(describe).each(GUARDS)('with the guard %s', (guard) => {
  function charge(program: keyof typeof PROGRAMS, isParked = false) {
    const lab = makeLab({ guard, timing: WIFI_TIMING, padRelays: false, ...PROGRAMS[program] });
    lab.dock(lab.r1);
    if (isParked) lab.r1.command('park');
    lab.run(1000);
    return lab;
  }

  describe.each(Object.keys(PROGRAMS) as (keyof typeof PROGRAMS)[])('a program %s', (program) => {
    test.each(['update', 'shutdown while parked'])(
      'gives the pad up if carried in the %s',
      (why) => {
        const { r1, r2, run, carryAway } = charge(program, why !== 'update');
        r1.stop(why, why === 'update' || undefined);
        run(20_000);
        carryAway(r1, 85);
        r2.command('charge');
        r1.start();
        run(20_000 + DRIVE_MS);
        expect(phaseOf(r2)).toBe('charging');
      },
    );

    test('queues behind a robot that has become low at its start', () => {
      const { r1, r2, run, carryAway, moves } = charge(program);
      r1.stop('update', true);
      carryAway(r1, 25);
      run(1000);
      carryAway(r2, 25);
      run(1000);
      r1.start();
      run(20_000);
      expect(moves.filter((move) => move.endsWith('approach'))).toEqual(['r2 approach']);
    });

    test('lets no robot onto it in an update, and stays only with a sensor', () => {
      const { swarm, r1, r2, run, moves } = charge(program);
      r2.command('charge');
      r1.stop('update', true);
      run(20_000);
      r1.start();
      run(2 * DRIVE_MS);
      expect(moves.includes('r1 leave')).toBe(program !== 'with contacts');
      expect(swarm.outcomes.total.sentToOccupiedPad).toBe(0);
    });
  });
});
