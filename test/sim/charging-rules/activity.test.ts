/** Programs that report idle, busy or a need, with real roles on a simulated site. */
import { describe, expect, it } from 'vitest';
import { sampled } from '../../support/campaign.ts';
import { openSite } from './site.ts';

const IDLE = { activity: 'idle' } as const;
const BUSY = { activity: 'busy' } as const;
const SITES = [
  ['a controller', {}],
  ['a passive pad', { guard: 'robots' }],
  ['a corridor', { corridors: 1 }],
] as const;

/** The first robot is full and stands by on the pad. */
function standingBy(options = {}) {
  const site = openSite({}, options);
  site.a.report(IDLE).setLevel(75);
  site.run(40);
  expect([site.a.pad, site.a.percent]).toEqual([0, 100]);
  return site;
}

sampled(describe).each(SITES)('an idle robot on standby, with %s,', (_, options) => {
  it('leaves for a robot that needs the pad', () => {
    const { run, a, b, alarms } = standingBy(options);
    b.setLevel(30);
    run(3);
    expect([a.pad, b.pad, alarms]).toEqual([null, 0, []]);
  });

  it('leaves for a robot that it cannot hear', () => {
    const { swarm, run, a, b } = standingBy(options);
    swarm.air.setLink(b.host.station, a.host.station, false);
    b.setLevel(30);
    run(60);
    expect([a.pad, b.dockings]).toEqual([null, 1]);
  });

  it.each(['drain', 'hold'] as const)('leaves when the pad gets the command %s', (verb) => {
    const { swarm, run, a, commandPad } = standingBy(options);
    const services: string[] = [];
    swarm.observers.push({
      onEvent: (_, event) => event.event === 'service' && services.push(event.service),
    });
    commandPad(verb);
    run(15);
    expect([a.pad, a.dockings, services.at(-1)]).toEqual([null, 1, 'held']);
  });
});

describe('an idle robot', () => {
  it('stays docked for hours without an alarm', () => {
    const { run, a, b, c, alarms } = standingBy();
    for (const other of [b, c]) other.host.command('hold');
    run(300);
    expect([a.pad, a.dockings, alarms]).toEqual([0, 1, []]);
  });

  it('leaves when only the controller hears the robot that needs the pad', () => {
    const { swarm, run, a, b, c } = standingBy();
    c.host.crash('fault', false);
    swarm.air.setLink(b.host.station, a.host.station, false);
    b.setLevel(30);
    run(60);
    expect([a.pad, b.dockings]).toEqual([null, 1]);
  });

  it.each([BUSY, {}])('leaves immediately when its program reports %o', (status) => {
    const { run, a } = standingBy();
    a.report(status);
    run(0.1);
    expect(a.lastCommand).toEqual({ do: 'work' });
  });

  it.each(['hold', 'release'] as const)('leaves on the command %s, and stays away', (verb) => {
    const { run, a } = standingBy();
    a.host.command(verb);
    run(30);
    expect([a.pad, a.dockings]).toEqual([null, 1]);
  });

  it('leaves when its member shuts down or restarts', () => {
    const stopped = standingBy();
    stopped.a.host.stop('signal');
    stopped.run(2);
    const { run, a, alarms } = standingBy();
    a.host.crash('fault', false);
    a.host.start();
    run(30);
    expect([stopped.a.pad, a.pad, a.dockings, alarms]).toEqual([null, null, 1, []]);
  });

  it.each([
    [[60, 62, 64], 3],
    [[60, 60, 60], 4],
  ])('shares the pad with other idle robots at %j, in at most %d dockings', (levels, dockings) => {
    const { run, robots, alarms } = openSite();
    for (const [index, robot] of robots.entries()) robot.report(IDLE).setLevel(levels[index]!);
    run(200);
    expect(robots.reduce((sum, robot) => sum + robot.dockings, 0)).toBeLessThanOrEqual(dockings);
    expect([robots.filter(({ percent }) => percent < 85), alarms]).toEqual([[], []]);
  });

  it('stands by if its battery never reaches chargeTo', () => {
    const { run, a, alarms } = openSite();
    a.capacity = 78;
    a.report(IDLE).setLevel(70);
    run(200);
    expect([a.pad, a.dockings, alarms]).toEqual([0, 1, []]);
  });

  it('calls off a top-up for a job, but takes half a needed charge first', () => {
    for (const [from, leavesAt] of [
      [45, 49],
      [30, 63],
    ] as const) {
      const { run, a } = openSite();
      a.report(IDLE).setLevel(from);
      run(5.5);
      a.report(BUSY);
      run(40);
      expect(a.levelsAt('leave')).toEqual([leavesAt]);
    }
  });

  it('turns back if the job arrives on the way', () => {
    const { run, a } = openSite();
    a.report(IDLE).setLevel(60);
    for (let step = 0; step < 100 && a.lastCommand?.do !== 'approach'; step += 1) run(0.05);
    a.report(BUSY);
    run(5);
    expect([a.levelsAt('approach').length, a.dockings, a.lastCommand]).toEqual([
      1,
      0,
      { do: 'work' },
    ]);
  });

  it('keeps topping up in pauses that gain a few percent each', () => {
    const { run, a } = openSite();
    a.setLevel(40);
    for (let job = 0; job < 7; job += 1) {
      a.report(IDLE);
      run(9);
      a.report(BUSY);
      run(15);
    }
    expect([a.dockings, a.percent > 65]).toEqual([7, true]);
  });

  it('stops docking in pauses that are too short to gain much', () => {
    const { run, a } = openSite();
    a.setLevel(70);
    for (let job = 0; job < 20; job += 1) {
      a.report(IDLE);
      run(3);
      a.report(BUSY);
      run(5);
    }
    expect(a.dockings).toBeGreaterThan(0);
    expect(a.dockings).toBeLessThanOrEqual(3);
  });
});

describe('a busy robot', () => {
  it('finishes its job, and is told to wait as soon as it has', () => {
    const { run, a } = openSite();
    a.report(BUSY).setLevel(36);
    run(60);
    expect([a.requests, a.commands]).toEqual([0, []]);
    a.report(IDLE);
    run(0.001);
    expect(a.commands[0]?.command.do).toBe('wait');
  });

  it('that is always busy charges fully, just before it would become critical', () => {
    const { run, a, alarms } = openSite();
    a.report(BUSY).setLevel(20);
    run(130);
    expect([a.levelsAt('approach'), a.levelsAt('leave'), alarms]).toEqual([[13], [90], []]);
  });

  it('gives up its place in the queue, so that its turn never blocks the pad', () => {
    const { run, a, b, c } = openSite();
    for (const robot of [c, a, b]) {
      robot.setLevel(35);
      run(3);
    }
    a.report(BUSY);
    run(52);
    expect([b.pad, a.levelsAt('approach'), a.lastCommand]).toEqual([0, [], { do: 'work' }]);
  });

  it('obeys the command charge', () => {
    const { run, a } = openSite();
    a.report(BUSY).setLevel(70);
    run(1);
    a.host.command('charge');
    run(25);
    expect(a.levelsAt('leave')).toEqual([90]);
  });

  it('whose report flaps sends few requests, and still charges', () => {
    const { run, a, b } = openSite();
    b.setLevel(35);
    run(35);
    a.setLevel(30);
    for (let flap = 0; flap < 1000; flap += 1) {
      a.report(flap % 2 === 0 ? BUSY : IDLE);
      run(0.06);
    }
    expect(a.requests).toBeLessThan(60);
    expect([a.dockings, a.percent > 60]).toEqual([1, true]);
  });
});

describe('a need', () => {
  it('is confirmed immediately if the battery has that charge', () => {
    const { run, a } = openSite();
    a.report({ needPercent: 60 });
    run(1);
    expect([a.requests, a.lastCommand]).toEqual([0, { do: 'work', ready: 60 }]);
  });

  it('above chargeTo is met while another robot waits', () => {
    const { run, a, b } = openSite();
    a.setLevel(70);
    run(1);
    a.report({ needPercent: 95 });
    run(3);
    b.setLevel(30);
    run(30);
    expect([a.levelsAt('leave'), a.lastCommand, b.pad]).toEqual([
      [97],
      { do: 'work', ready: 95 },
      0,
    ]);
  });

  it('that the battery cannot reach is confirmed when it takes no more', () => {
    const { run, a, alarms } = openSite();
    a.capacity = 96;
    a.setLevel(80);
    run(1);
    a.report({ needPercent: 100 });
    run(45);
    expect([a.dockings, a.lastCommand, alarms]).toEqual([1, { do: 'work', ready: 100 }, []]);
  });

  it('that is always 100 neither blocks the pad nor causes a docking per percent', () => {
    const { run, a, b } = openSite();
    a.report({ needPercent: 100 });
    b.setLevel(36);
    run(180);
    expect(b.levelsAt('leave')).toEqual([90]);
    expect(a.dockings).toBeLessThanOrEqual(6);
  });

  it('that is withdrawn ends the wait', () => {
    const { run, a, b } = openSite();
    b.setLevel(35);
    a.setLevel(70);
    run(3);
    a.report({ needPercent: 80 });
    run(1);
    expect(a.lastCommand?.do).toBe('wait');
    a.report({});
    run(70);
    expect([a.dockings, a.lastCommand]).toEqual([0, { do: 'work' }]);
  });
});
