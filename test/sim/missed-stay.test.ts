/** One statement is enough for a stay that began while the hub was off. */
import { expect, test } from 'vitest';
import { WIFI_TIMING } from '../../src/radio/timing.ts';
import { DRIVE_MS, EXPIRY_MS, makeLab, phaseOf } from './lab.ts';

function makeSite() {
  const lab = makeLab({ guard: 'hub', timing: WIFI_TIMING });
  const hub = lab.swarm.padControllers[0]!;
  return {
    ...lab,
    hub,
    press(): void {
      const replies: (string | null)[] = [];
      const note = (error: string | null = null) => replies.push(error);
      hub.command('release', 0, { moved: 'r1' }, note, note);
      lab.run(5000);
      expect(replies).toEqual([null]);
    },
  };
}

test.each([
  ['are off too', true],
  ['keep running', false],
])('the other robots %s', (_, areOff) => {
  const { hub, r1, r2, r3, run, dock, carryAway, press } = makeSite();
  hub.crash('fault', false);
  dock(r1);
  const others = areOff ? [r2, r3] : [];
  for (const host of [r1, ...others]) host.crash('fault', false);
  hub.start();
  run(3000);
  carryAway(r1);
  press();
  for (const host of others) host.start();
  run(1000);
  r2.command('charge');
  run(2 * DRIVE_MS);
  expect(phaseOf(r2)).toBe('charging');
});

test('a statement does not clear a stay of a robot that has started since', () => {
  const { swarm, hub, r1, r2, run, dock, press, cutOff, moves } = makeSite();
  for (const host of swarm.processes) host.crash('fault', false);
  hub.start();
  run(3000);
  press();
  const restore = cutOff(hub);
  for (const host of swarm.robots) host.start();
  run(DRIVE_MS);
  dock(r1);
  r1.crash('fault', false);
  run(EXPIRY_MS);
  restore();
  r2.command('charge');
  run(EXPIRY_MS);
  expect(moves).not.toContain('r2 approach');
});
