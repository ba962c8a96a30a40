/** Top-ups, schedules and pad fit, with real roles on a simulated site. */
import { describe, expect, it } from 'vitest';
import { POLICY_NAMES } from '../../../src/roles/charging/policy.ts';
import { sampled } from '../../support/campaign.ts';
import { openSite } from './site.ts';

sampled(describe).each(POLICY_NAMES)('top-ups under the policy %s', (policy) => {
  it('serve the emptiest robot first, once each, and never stop a robot from working', () => {
    const { run, robots, a, b, c, alarms } = openSite({ topUpBelow: 70, policy });
    a.setLevel(65);
    b.setLevel(55);
    c.setLevel(60);
    run(5);
    expect(robots.map(({ pad }) => pad)).toEqual([null, 0, null]);
    run(125);
    expect(robots.map((robot) => robot.levelsAt('leave'))).toEqual([[90], [90], [90]]);
    expect(robots.flatMap((robot) => robot.levelsAt('wait'))).toEqual([]);
    expect(alarms).toEqual([]);
  });

  it('give way to a robot that needs the pad and does not top up itself', () => {
    const fleet = { r2: { charging: { topUpBelow: 0 } } };
    const { run, a, b } = openSite({ topUpBelow: 70, policy }, { fleet });
    a.setLevel(65);
    run(10);
    b.setLevel(35);
    run(3);
    expect([a.pad, b.pad]).toEqual([null, 0]);
    run(60);
    expect([a.levelsAt('leave'), b.levelsAt('leave')]).toEqual([[73], [90]]);
  });
});

describe('a top-up', () => {
  it('is off by default', () => {
    const { run, a } = openSite();
    a.setLevel(45);
    run(30);
    expect(a.requests).toBe(0);
  });

  it('reaches the midpoint before it gives way, except to a critical robot', () => {
    for (const [waiting, leavesAt] of [
      [30, 63],
      [9, 44],
    ] as const) {
      const { run, a, b } = openSite({ topUpBelow: 70 });
      a.setLevel(40);
      run(5);
      b.setLevel(waiting);
      run(30);
      expect(a.levelsAt('leave')).toEqual([leavesAt]);
    }
  });

  it('does not delay a needed charge while another pad is in use', () => {
    const { run, a, b, c } = openSite({ topUpBelow: 70 }, { pads: 2 });
    a.setLevel(20);
    run(3);
    b.setLevel(65);
    run(10);
    const { pad } = b;
    c.setLevel(30);
    run(3);
    expect([pad === null, c.pad, a.pad === null]).toEqual([false, pad, false]);
  });

  it('keeps no robot waiting once another pad is free', () => {
    const { run, a, b, c } = openSite({ topUpBelow: 70 }, { pads: 2 });
    a.setLevel(33);
    run(50);
    const { pad } = a;
    b.setLevel(40);
    run(2);
    c.setLevel(30);
    run(12);
    expect([a.pad, c.pad]).toEqual([null, pad]);
    run(50);
    expect(b.levelsAt('leave')).toEqual([90]);
  });

  it('raises no alarm, and is not repeated, if the battery takes nothing', () => {
    const { run, a, alarms } = openSite({ topUpBelow: 85 });
    a.capacity = 75;
    a.setLevel(78);
    run(45);
    expect([a.dockings, alarms]).toEqual([1, []]);
  });

  it('becomes a full charge on the command charge', () => {
    const { run, a, b } = openSite({ topUpBelow: 70 });
    a.setLevel(65);
    run(5);
    a.host.command('charge');
    b.setLevel(30);
    run(30);
    expect(a.levelsAt('leave')).toEqual([90]);
  });

  it('is not made by a robot on hold, and not resumed after a release', () => {
    const { run, a, b } = openSite({ topUpBelow: 70 });
    a.host.command('hold');
    a.setLevel(50);
    b.setLevel(55);
    run(5);
    b.host.command('release');
    run(30);
    expect([a.requests, b.dockings, b.pad]).toEqual([0, 1, null]);
  });
});

describe('a schedule window', () => {
  it.each([{ requestBelow: 88 }, { topUpBelow: 88 }])(
    'with %o fills a robot that has just charged',
    (level) => {
      const { run, a } = openSite();
      a.setLevel(35);
      run(80);
      a.override({ ...level, chargeTo: 100 });
      run(20);
      expect(a.levelsAt('leave')).toEqual([90, 100]);
    },
  );

  it('never prevents a needed charge', () => {
    const { run, a } = openSite();
    a.override({ requestBelow: 0, topUpBelow: 0, chargeTo: 1 });
    a.setLevel(35);
    run(40);
    expect(a.levelsAt('leave')).toEqual([63]);
  });

  it('never extends a charge while another robot waits', () => {
    const { run, a, b } = openSite();
    a.override({ requestBelow: 95, chargeTo: 100 });
    a.setLevel(35);
    run(5);
    b.setLevel(35);
    run(70);
    expect(a.levelsAt('leave')).toEqual([90]);
  });
});

describe('a robot that fits one of three pads', () => {
  const fleet = { r1: { pads: [1] }, r2: { pads: [1] }, r3: { pads: [1] } };

  it('waits for it although the others are free, whatever the reason to charge', () => {
    const { swarm, run, robots, a, b, c } = openSite({ topUpBelow: 70 }, { pads: 3, fleet });
    const asked = new Set<number>();
    swarm.observers.push({
      onEvent: (_, event) => event.event === 'request' && asked.add(event.pad),
    });
    a.setLevel(30);
    b.setLevel(60);
    c.setLevel(80);
    run(1);
    c.host.command('charge');
    run(130);
    expect([robots.map(({ dockings }) => dockings), [...asked]]).toEqual([[1, 1, 1], [1]]);
  });
});
