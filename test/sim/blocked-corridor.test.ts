/** A corridor waits for a robot that has failed in it, as a pad does. */
import { describe, expect, test } from 'vitest';
import type { Host } from '../../sim/world/host.ts';
import { WIFI_TIMING } from '../../src/radio/timing.ts';
import { DRIVE_MS, EXPIRY_MS, GUARDS, makeLab, phaseOf } from './lab.ts';

const CORRIDOR = 2;

function makeSite(guard: (typeof GUARDS)[number]) {
  const timing = { ...WIFI_TIMING, leaseMs: 60_000 };
  const lab = makeLab({ guard, pads: 2, corridors: 1, timing, hasSensor: true });
  const { swarm, r1 } = lab;
  return {
    ...lab,
    press(pad: number): void {
      swarm
        .acceptorsOf(pad)
        .find((host: Host) => host !== r1)!
        .command('release', pad, { moved: 'r1' });
    },
  };
}

test('a robot stops working while it waits for a corridor', () => {
  const { swarm, r1, body, run } = makeSite('controller');
  const commands: string[] = [];
  swarm.observers.push({ onDrive: (host, command) => host === r1 && commands.push(command.do) });
  swarm.acceptorsOf(CORRIDOR)[0]!.crash('fault', false);
  r1.command('charge');
  run(EXPIRY_MS);
  expect([phaseOf(r1), body.dockState]).toEqual(['approaching', 'away']);
  expect(commands.at(-1)).toBe('stop');
});

describe.each(GUARDS)('a corridor with the guard %s', (guard) => {
  test.each(['pad', 'corridor'])('stays closed until one statement for the %s', (named) => {
    const site = makeSite(guard);
    const { swarm, r1, body } = site;
    site.setOut();
    const { pad } = body;
    r1.crash('fault', false);
    body.halt();
    expect(site.isNextSent(EXPIRY_MS)).toBe(false);
    site.release(CORRIDOR);
    site.reboot(...swarm.processes.filter((host) => host !== r1));
    expect(site.isNextSent(EXPIRY_MS)).toBe(false);
    expect(site.alarms()).toContainEqual(
      expect.objectContaining({ code: 'robot-left-on-pad', robot: 'r1', pad: 'w1' }),
    );
    site.carryAway(r1);
    site.press(named === 'pad' ? pad : CORRIDOR);
    expect(site.isNextSent(DRIVE_MS)).toBe(true);
    expect(site.alarms()).toEqual([]);
  });

  test('opens after a statement that comes before the lease has ended', () => {
    const site = makeSite(guard);
    site.setOut();
    const { pad } = site.body;
    site.r1.crash('fault', false);
    site.carryAway(site.r1);
    site.run(1000);
    site.press(pad);
    expect(site.isNextSent(2 * DRIVE_MS)).toBe(true);
    expect(site.raised).not.toContain('robot-left-on-pad');
  });

  test('stays closed for a stuck robot whose lease has ended in an outage', () => {
    const site = makeSite(guard);
    site.setOut();
    site.body.setDefects({ stuck: 'both' });
    const restore = site.cutOff(site.r1);
    expect(site.isNextSent(EXPIRY_MS)).toBe(false);
    restore();
    expect(site.isNextSent(EXPIRY_MS)).toBe(false);
    site.body.setDefects({ stuck: null });
    expect(site.isNextSent(EXPIRY_MS)).toBe(true);
  });

  test('opens for a robot that has restarted on its pad', () => {
    const site = makeSite(guard);
    const { r1, r2, body, run } = site;
    site.setOut();
    r1.command('hold');
    run(100);
    r1.crash('fault', false);
    site.carryAway(r1);
    body.putOnPad(body.pad, { namesPad: true });
    r1.start();
    r2.command('charge');
    run(EXPIRY_MS);
    expect([body.dockState, phaseOf(r2)]).toEqual(['docked', 'charging']);
  });
});
