/** "I have moved it" excuses an approach only toward the named robot, and only if it cannot object. */
import { expect, test } from 'vitest';
import { Deliveries } from '../../../sim/checks/deliveries.ts';
import { Stays } from '../../../sim/checks/stays.ts';
import { DRIVE_MS, makeLab } from '../lab.ts';

test.each([
  ['reports its contacts', 'r1', ['contacts'], true, undefined],
  ['has no sensor', 'r1', [], true, 'false-statement'],
  ['is off', 'r1', ['contacts'], false, 'false-statement'],
  ['is off', 'r2', ['contacts'], false, undefined],
] as const)(
  'if the docked r1 %s, a statement about %s has the right effect on S10',
  (_, moved, sensors, isRunning, exception) => {
    const lab = makeLab({ robots: 2, program: { sensors } });
    const { swarm, r1 } = lab;
    const deliveries = new Deliveries(swarm);
    const stays = new Stays(swarm, deliveries);
    swarm.observers.push(deliveries, stays);
    lab.dock(r1);
    if (!isRunning) r1.crash('fault', false);
    swarm.padControllers[0]!.command('release', undefined, { moved });
    lab.run(DRIVE_MS / 4);
    expect(stays.erasureOf(stays.of(r1)!)?.exception).toBe(exception);
  },
);
