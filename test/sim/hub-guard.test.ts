/** The guard `hub`, with the files of `roost init` and real-life durations. True positions decide. */
import { describe, expect, test } from 'vitest';
import { orderFor } from '../../sim/faults/membership.ts';
import { robotBodyOf } from '../../sim/world/body.ts';
import type { Host } from '../../sim/world/host.ts';
import { WIFI_TIMING } from '../../src/radio/timing.ts';
import { inCampaign, sampled } from '../support/campaign.ts';
import { DRIVE_MS, EXPIRY_MS, makeLab, phaseOf } from './lab.ts';

const MINUTE_MS = 60_000;

function makeSite(options: Parameters<typeof makeLab>[0] = {}) {
  const lab = makeLab({
    timing: WIFI_TIMING,
    guard: 'hub',
    program: { sensors: ['contacts'] },
    ...options,
  });
  const { swarm, run } = lab;
  const hub = swarm.padControllers;
  const switchOff = (...hosts: Host[]) => {
    for (const host of hosts) host.crash('switched off', false);
  };
  const switchOn = (...hosts: Host[]) => {
    for (const host of hosts) host.start();
    run(5000);
  };
  return {
    ...lab,
    hub,
    switchOff,
    switchOn,
    /** Whether the robot, which needs a pad from now on, is sent within this time. */
    isSent(robot: Host, withinMs = MINUTE_MS): boolean {
      lab.moves.length = 0;
      robot.command('charge');
      run(withinMs);
      return lab.moves.includes(`${robot.name} approach`) || phaseOf(robot) === 'charging';
    },
    /** Ends the robot's visit, and waits until it is clear. */
    sendAway(robot: Host): void {
      robot.command('release');
      run(DRIVE_MS);
      expect(robotBodyOf(robot)!.dockState).toBe('away');
    },
    order(verb: 'hold' | 'drain' | 'resume'): string {
      let reply = 'no reply';
      const note = (error = 'ok') => {
        reply = error;
      };
      hub[0]!.command(verb, undefined, undefined, note, note);
      for (let steps = 0; steps < 1000 && reply === 'no reply'; steps += 1) run(10);
      return reply;
    },
    /** Restarts the member with another swarm file, as an update does. */
    deploy(host: Host, guard: 'hub' | 'controller'): void {
      host.hasOldGuard = guard === 'controller';
      host.stop('update', true);
      run(3000);
      switchOn(host);
    },
  };
}

type Site = ReturnType<typeof makeSite>;

const SIZES = [
  { robots: 2, pads: 1 },
  { robots: 3, pads: 2 },
  { robots: 2, pads: 2 },
  { robots: 5, pads: 1 },
];

sampled(describe).each(SIZES)('with $robots robots and $pads pads,', (size) => {
  test('each robot charges in turn while the hub is off', () => {
    const site = makeSite(size);
    site.switchOff(...site.hub);
    for (const robot of site.swarm.robots) {
      site.dock(robot);
      site.sendAway(robot);
    }
  });

  test('the hub and any one robot suffice', () => {
    const site = makeSite(size);
    const { robots } = site.swarm;
    for (const robot of robots) {
      const others = robots.filter((other) => other !== robot);
      site.switchOff(...others);
      expect(site.isSent(robot)).toBe(true);
      site.sendAway(robot);
      site.switchOn(...others);
    }
  });

  test('no robot is sent while the hub and a robot are off, and either of them ends that', () => {
    for (const returns of ['hub', 'robot']) {
      const site = makeSite(size);
      site.switchOff(...site.hub, site.r2);
      expect(site.isSent(site.r1, 2 * EXPIRY_MS)).toBe(false);
      site.switchOn(...(returns === 'hub' ? site.hub : [site.r2]));
      expect(site.isSent(site.r1, 1.5 * MINUTE_MS)).toBe(true);
    }
  });
});

sampled(describe).each([2, 3])('with %i robots and one pad,', (robots) => {
  sampled(test).each([
    ['an approach', 5000],
    ['a charge', DRIVE_MS],
  ])('the hub dies during %s, and the next robot follows within a minute', (_, afterMs) => {
    const site = makeSite({ robots });
    const { r1, r2, run } = site;
    r1.command('charge');
    run(afterMs);
    site.switchOff(...site.hub);
    expect(site.isSent(r2, 2 * EXPIRY_MS)).toBe(false);
    expect([phaseOf(r1), site.moves]).toEqual(['charging', []]);
    r1.command('release');
    run(MINUTE_MS);
    expect(site.moves).toEqual(['r1 leave', 'r2 approach']);
  });

  test('a hub that returns without knowing of a dead robot on the dock sends no other', () => {
    const site = makeSite({ robots });
    site.switchOff(...site.hub);
    site.dock(site.r1);
    site.switchOff(site.r1);
    site.switchOn(...site.hub);
    expect(site.isSent(site.r2, 2 * EXPIRY_MS)).toBe(false);
    expect(site.raised).toEqual(expect.arrayContaining(['robot-left-on-pad']));
    site.carryAway(site.r1);
    site.hub[0]!.command('release', 0, { moved: 'r1' });
    expect(site.isSent(site.r2, 15_000)).toBe(true);
  });

  test('a hub that returns with the record of an old visit serves the last robot', () => {
    const site = makeSite({ robots });
    site.dock(site.r1);
    site.switchOff(...site.hub);
    site.sendAway(site.r1);
    site.switchOff(...site.swarm.robots.filter((robot) => robot !== site.r2));
    site.switchOn(...site.hub);
    expect(site.isSent(site.r2, 1.5 * MINUTE_MS)).toBe(true);
    expect(site.raised).not.toContain('robot-left-on-pad');
  });
});

describe('a hold', () => {
  sampled(test).each(['hold', 'drain'] as const)(
    'that %s has confirmed survives the hub',
    (verb) => {
      const site = makeSite();
      expect(site.order(verb)).toBe('ok');
      site.switchOff(...site.hub);
      site.reboot(...site.swarm.robots);
      expect(site.isSent(site.r1, 2 * EXPIRY_MS)).toBe(false);
      site.switchOn(...site.hub);
      expect(site.order('resume')).toBe('ok');
      site.run(MINUTE_MS);
      site.sendAway(site.r1);
      site.switchOff(...site.hub);
      expect(site.isSent(site.r2)).toBe(true);
    },
  );

  sampled(test).each([0, 1])('of pad %i leaves the other one in use without the hub', (held) => {
    const site = makeSite({ robots: 2, pads: 2 });
    site.hub[held]!.command('hold');
    site.run(5000);
    site.switchOff(...site.hub);
    // Only the hub would refuse, so a robot may first wait two leases at the wrong pad.
    expect(site.isSent(site.r1, 2 * WIFI_TIMING.leaseMs + 5000)).toBe(true);
  });

  test('leaves no record of a robot that has waited for it and gone off', () => {
    const site = makeSite();
    site.order('hold');
    expect(site.isSent(site.r3)).toBe(false);
    site.switchOff(site.r3);
    site.order('resume');
    expect(site.isSent(site.r2)).toBe(true);
  });

  test('is not confirmed while the hub cannot store it, although no robot has a mandate', () => {
    const site = makeSite();
    site.order('hold');
    site.hub[0]!.disk.fail('the disk is full');
    expect(site.order('hold')).toContain('will not survive a restart');
  });

  test('is not confirmed while no robot hears the hub, and reaches the robots later', () => {
    const site = makeSite();
    const restore = site.cutOff(site.hub[0]!);
    expect(site.order('hold')).toContain('no robot has confirmed');
    restore();
    site.run(MINUTE_MS);
    site.switchOff(...site.hub);
    expect(site.isSent(site.r1, EXPIRY_MS)).toBe(false);
  });
});

inCampaign(() => {
  const MISHAPS: Record<string, (site: Site) => void> = {
    'a power cut': ({ reboot, swarm }) => reboot(...swarm.processes),
    'a new card in the hub'({ hub, switchOn }) {
      for (const host of hub) host.loseDisk();
      switchOn(...hub);
    },
    'a new card in a robot, which the roster then accepts'({ swarm, r3, switchOn }) {
      r3.loseDisk();
      switchOn(r3);
      for (const robot of swarm.robots)
        robot.command('member', undefined, orderFor(swarm, 'replace', 'r3', 0));
    },
    'the removal of a robot'({ swarm, r3, switchOff, run }) {
      switchOff(r3);
      run(MINUTE_MS);
      for (const robot of swarm.robots)
        robot.command('member', undefined, orderFor(swarm, 'remove', 'r3', 0));
    },
  };

  test.each(Object.entries(MISHAPS))(
    'the robots do without the hub again after %s',
    (_, mishap) => {
      const site = makeSite();
      mishap(site);
      site.run(EXPIRY_MS);
      site.switchOff(...site.hub);
      expect(site.isSent(site.r1)).toBe(true);
    },
  );

  test('a robot with a new card charges with the hub alone', () => {
    const site = makeSite({ robots: 2 });
    site.switchOff(site.r2);
    site.r1.loseDisk();
    site.switchOn(site.r1);
    expect(site.isSent(site.r1, EXPIRY_MS + MINUTE_MS)).toBe(true);
  });

  test.each(['r1', 'p1'])(
    'a robot charges although the card of %s has become read-only',
    (name) => {
      const site = makeSite();
      site.swarm.hostOf(name)!.disk.fail('the disk is read-only');
      site.dock(site.r1);
    },
  );
});

describe('changing the guard', () => {
  const ORDERS = ['r1 r2 r3 p1', 'p1 r3 r2 r1', 'r2 r1 p1 r3'];

  sampled(test).each(ORDERS)(
    'in the order %s interrupts no charge, in both directions',
    (order) => {
      const site = makeSite();
      const hosts = order.split(' ').map((name) => site.swarm.hostOf(name)!);
      site.dock(site.r1);
      for (const guard of ['controller', 'hub', 'controller'] as const)
        for (const host of hosts) {
          site.deploy(host, guard);
          expect(site.isSent(site.r2, 20_000)).toBe(false);
          expect([phaseOf(site.r1), site.moves]).toEqual(['charging', []]);
        }
      site.sendAway(site.r1);
      site.run(DRIVE_MS);
      expect(phaseOf(site.r2)).toBe('charging');
    },
  );

  test('back ends all work of the robots as acceptors', () => {
    const site = makeSite();
    for (const host of site.swarm.processes) site.deploy(host, 'controller');
    site.run(MINUTE_MS);
    const admitting = new Set<string>();
    site.swarm.observers.push({
      onSay: ({ name }, { kind }) => kind === 'admit' && admitting.add(name),
    });
    site.dock(site.r1);
    expect([...admitting]).toEqual(['p1']);
  });

  sampled(test).each(['r2', 'r2 p1', 'r2 r3 p1'])(
    'back keeps a robot away from one that the hub does not know of (%s)',
    (returning) => {
      const site = makeSite();
      site.switchOff(...site.hub);
      site.dock(site.r1);
      site.switchOff(...site.swarm.robots);
      for (const name of returning.split(' ')) site.swarm.hostOf(name)!.hasOldGuard = true;
      site.switchOn(...site.hub, site.r2);
      expect(site.isSent(site.r2, 2 * EXPIRY_MS)).toBe(false);
    },
  );
});

sampled(describe).each(['robots', 'hub', 'controller'] as const)('with the guard %s,', (guard) => {
  sampled(test).each([2, 12])('the record of a visit %i restarts ago closes no pad', (restarts) => {
    const site = makeSite({ guard });
    const { r1, r2 } = site;
    site.dock(r1);
    // A controller's robots keep no record on disk, but remember a grant that they have overheard.
    const restore = site.cutOff(r2);
    site.sendAway(r1);
    for (let count = 0; count < restarts; count += 1) {
      site.reboot(r1);
      site.run(30_000);
      site.dock(r1);
      site.sendAway(r1);
    }
    site.switchOff(r1, ...site.hub);
    restore();
    site.switchOn(...site.hub);
    expect(site.isSent(r2, EXPIRY_MS + MINUTE_MS)).toBe(true);
    expect(site.alarms().map(({ code }) => code)).not.toContain('robot-left-on-pad');
  });
});
