/** A robot that runs empty while it waits for a quorum has not set out, so it closes no pad. */
import { expect, test } from 'vitest';
import { WIFI_TIMING } from '../../src/radio/timing.ts';
import { DRIVE_MS, makeLab, phaseOf } from './lab.ts';

/** Before and after the robot has yielded its turn, which it does after two leases. */
const WAITS_MS = [12_000, 45_000, 66_000, 200_000];

type Lab = ReturnType<typeof makeLab>;

function runEmpty({ r1, run, moves }: Lab, waitMs: number): void {
  r1.command('charge');
  run(waitMs);
  expect(moves).not.toContain('r1 approach');
  r1.crash('fault', false);
}

function expectNextCharges({ r2, run, raised }: Lab): void {
  r2.command('charge');
  run(2 * DRIVE_MS);
  expect(phaseOf(r2)).toBe('charging');
  expect(raised).not.toContain('robot-left-on-pad');
}

test.each(WAITS_MS)('the hub and a robot were off for %i ms', (waitMs) => {
  const lab = makeLab({ guard: 'hub', timing: WIFI_TIMING });
  const absent = [lab.swarm.padControllers[0]!, lab.r3];
  for (const host of absent) host.crash('fault', false);
  runEmpty(lab, waitMs);
  for (const host of absent) host.start();
  expectNextCharges(lab);
});

test.each(WAITS_MS)('a robot missed the hold of a hub, which lasted %i ms', (waitMs) => {
  const lab = makeLab({ guard: 'hub', timing: WIFI_TIMING });
  const { swarm, r2, run } = lab;
  const hub = swarm.padControllers[0]!;
  r2.crash('fault', false);
  hub.command('hold', 0);
  run(5000);
  r2.start();
  run(5000);
  runEmpty(lab, waitMs);
  hub.command('resume', 0);
  expectNextCharges(lab);
});

test.each(WAITS_MS)('most of the guarding robots were off for %i ms', (waitMs) => {
  const lab = makeLab({ guard: 'robots', robots: 5, timing: WIFI_TIMING });
  // r1 keeps the idle token, because a minority cannot mint one.
  lab.dock(lab.r1);
  lab.r1.command('release');
  lab.run(DRIVE_MS);
  lab.moves.length = 0;
  const absent = lab.swarm.robots.slice(2);
  for (const host of absent) host.crash('fault', false);
  runEmpty(lab, waitMs);
  for (const host of absent) host.start();
  expectNextCharges(lab);
});

test('a robot that has withdrawn its entry docks as soon as the hub is back', () => {
  const { swarm, r1, r3, run, moves } = makeLab({ guard: 'hub', timing: WIFI_TIMING });
  const hub = swarm.padControllers[0]!;
  for (const host of [hub, r3]) host.freeze();
  r1.command('charge');
  run(20_000);
  const saves = r1.disk.saveCount;
  run(20_000);
  expect(r1.disk.saveCount).toBe(saves);
  hub.thaw();
  run(3000);
  expect(moves).toContain('r1 approach');
});
