/** How charges are recorded from members' telemetry, and which outcome each one gets. */

import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { MemberState } from '../../../monitor/view/telemetry.ts';
import type { EventName } from '../../../src/runtime/trace.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { START_MS, stage } from './stage.ts';

const folder = scratchFolder();
const DAY = { fromMs: START_MS, toMs: START_MS + 86_400_000 };
const OPTIONS = { keepMs: null, corridors: new Set(['way-1']) };
const LEASE_MS = 180_000;

/** Robot r1 and pad p1, as the monitor hears them. */
class Swarm {
  private readonly path: string;
  it;
  boot = 1;
  seq = 0;
  pad = 'p1';
  fence = [2, 0];

  constructor(path = ':memory:') {
    this.path = path;
    this.it = stage(path, OPTIONS);
  }

  private get monoMs(): number {
    return this.it.nowMs - START_MS;
  }

  restartMonitor(downMs: number): void {
    this.it.history.close();
    this.it = stage(this.path, OPTIONS, { nowMs: this.it.nowMs + downMs });
  }

  wait(ms: number): void {
    const { it } = this;
    it.nowMs += ms;
    it.fold.tick(it.nowMs);
    it.history.updateStays(it.fold.records(it.nowMs).stays);
  }

  event(name: EventName, fields: object, from = 'r1'): void {
    const seq = from === 'r1' ? ++this.seq : 1;
    const event = {
      v: 1,
      t: 0,
      mono: this.monoMs,
      from,
      boot: this.boot,
      seq,
      event: name,
    } as const;
    const kind = from === 'r1' ? 'robots' : 'pads';
    this.it.take({ what: 'event', kind, id: from, event: { ...event, ...fields } });
  }

  entry(name: EventName, fields: object = {}, from = 'r1'): void {
    this.event(
      name,
      { pad: this.pad, fence: this.fence, until: this.monoMs + LEASE_MS, ...fields },
      from,
    );
  }

  state(given: MemberState): void {
    this.it.state({ boot: this.boot, ...given });
  }

  offline(retained = false): void {
    const will = { what: 'availability', kind: 'robots', id: 'r1', online: false } as const;
    this.it.take({ ...will, retained });
  }

  release(reason: string): void {
    this.entry('release', { robot: 'r1', reason }, this.pad);
  }

  approach(): void {
    this.fence = [2, this.fence[1]! + 1];
    this.entry('enter');
    this.event('body', { phase: 'approaching', battery: 21 });
  }

  /** Docks at 20 % and charges to 50 % within a minute. */
  charge(): void {
    this.approach();
    this.event('body', { phase: 'charging', battery: 20 });
    this.wait(60_000);
    this.entry('renew');
    this.state({ phase: 'charging', battery: 50 });
  }

  leave(reason: string): void {
    this.event('body', { phase: 'leaving', battery: 90.2 });
    this.entry('exit', { reason });
  }

  query(filter = {}) {
    this.it.history.flush();
    return this.it.history.queries.charges(DAY, filter);
  }

  /** The oldest first. */
  outcomes(): string[] {
    const { charges } = this.query();
    return charges.map(({ outcome, reason }) => `${outcome} ${reason}`).reverse();
  }
}

it('a charge has its robot, times and battery levels', () => {
  const swarm = new Swarm();
  swarm.charge();
  const charge = { pad: 'p1', robot: 'r1', fromMs: START_MS, batteryBefore: 20 };
  expect(swarm.query().charges).toEqual([
    { ...charge, untilMs: null, batteryAfter: 50, outcome: 'ongoing', reason: null },
  ]);
  swarm.wait(5000);
  swarm.leave('done');
  swarm.event('body', { phase: 'working', battery: 85 });
  expect(swarm.query().charges).toEqual([
    {
      ...charge,
      untilMs: START_MS + 65_000,
      batteryAfter: 90,
      outcome: 'completed',
      reason: 'done',
    },
  ]);
});

const ENDS: Record<string, readonly [outcome: string, end: (swarm: Swarm) => void]> = {
  'an exit with a fault': ['interrupted no-charge', (swarm) => swarm.leave('no-charge')],
  'an update during which the robot stays docked': [
    'completed done',
    (swarm) => {
      swarm.entry('exit', { reason: 'restart' });
      swarm.offline();
      swarm.boot += 1;
      swarm.entry('enter', { resumed: true });
      swarm.leave('done');
    },
  ],
  'an update after which the charge does not resume': [
    'interrupted restarted',
    (swarm) => swarm.entry('exit', { reason: 'restart' }),
  ],
  "an operator's release": ['interrupted released', (swarm) => swarm.leave('released')],
  "an exit that arrives after the pad's release": [
    'completed done',
    (swarm) => {
      swarm.release('released');
      swarm.leave('done');
    },
  ],
  'a shutdown on standby': [
    'completed shutdown',
    (swarm) => {
      swarm.state({ phase: 'charging', standby: true });
      swarm.leave('shutdown');
    },
  ],
  'a shutdown while stranded': [
    'completed stopped',
    (swarm) => {
      const alarms = [{ code: 'navigation-unavailable', reason: 'Nav2 is down' }];
      swarm.state({ phase: 'parked', place: 'docked', alarm: 'Nav2 is down', alarms });
      swarm.leave('stopped');
    },
  ],
  'death on the pad': ['interrupted offline', (swarm) => swarm.offline()],
  'death on the pad, and a restart hours later': [
    'interrupted offline',
    (swarm) => {
      swarm.offline();
      swarm.wait(LEASE_MS);
      swarm.release('lease-over');
      swarm.wait(3_600_000);
      swarm.boot += 1;
      swarm.state({ phase: 'working' });
    },
  ],
  'a power cycle without a last will': [
    'interrupted restarted',
    (swarm) => {
      swarm.wait(30_000);
      swarm.boot += 1;
      swarm.event('boot', {});
    },
  ],
  'a freeze': [
    'interrupted lease-over',
    (swarm) => {
      swarm.offline();
      swarm.wait(LEASE_MS);
      swarm.release('lease-over');
      swarm.state({ phase: 'working' });
    },
  ],
  'a lost broker connection while the charge continues': [
    'ongoing null',
    (swarm) => {
      swarm.offline();
      swarm.wait(10 * LEASE_MS);
      swarm.entry('renew');
    },
  ],
  'a lost broker connection while the charge ends': [
    'unknown null',
    (swarm) => {
      swarm.offline();
      swarm.wait(10 * LEASE_MS);
      swarm.state({ phase: 'working' });
    },
  ],
  'an offline robot that releases the pad': [
    'unknown null',
    (swarm) => {
      swarm.offline();
      swarm.release('released');
    },
  ],
  'an offline robot whose pad an operator releases': [
    'interrupted offline',
    (swarm) => {
      swarm.offline();
      const command = { verb: 'release', member: 'p1', by: 'ann', reason: null } as const;
      swarm.it.history.command({ ...command, atMs: swarm.it.nowMs, outcome: 'sent', error: null });
      swarm.release('released');
    },
  ],
  'a missed exit': ['unknown null', (swarm) => swarm.wait(2 * LEASE_MS + 1)],
  'a missed exit, and death at work': [
    'unknown null',
    (swarm) => {
      swarm.state({ phase: 'working' });
      swarm.offline();
    },
  ],
  'a missed exit, and death an hour later': [
    'unknown null',
    (swarm) => {
      swarm.wait(3_600_000);
      swarm.offline();
    },
  ],
  'a retained last will': ['ongoing null', (swarm) => swarm.offline(true)],
  'a gateway that fails': [
    'ongoing null',
    (swarm) => {
      swarm.state({ phase: 'charging', via: 'p1' });
      swarm.offline();
    },
  ],
  'one acceptor that is out of range': ['ongoing null', (swarm) => swarm.release('lease-over')],
};

it.each(Object.entries(ENDS))('the outcome after %s', (_, [outcome, end]) => {
  const swarm = new Swarm();
  swarm.charge();
  end(swarm);
  expect(swarm.outcomes()).toEqual([outcome]);
});

it('the charge of a dead robot ends when it was last heard', () => {
  const swarm = new Swarm();
  swarm.charge();
  swarm.wait(45_000);
  swarm.offline();
  expect(swarm.query().charges).toMatchObject([{ untilMs: START_MS + 60_000, batteryAfter: 50 }]);
});

it('a robot that turns around before docking has not charged, unless an event was lost', () => {
  const swarm = new Swarm();
  swarm.approach();
  swarm.leave('done');
  expect(swarm.outcomes()).toEqual([]);
  swarm.approach();
  swarm.seq += 1;
  swarm.leave('done');
  expect(swarm.outcomes()).toEqual(['completed done']);
});

describe('a monitor that restarts', () => {
  it('counts a charge that spans the restart once', () => {
    const swarm = new Swarm(join(folder, 'spans'));
    swarm.charge();
    swarm.restartMonitor(600_000);
    swarm.entry('renew');
    swarm.leave('done');
    expect(swarm.query().charges).toMatchObject([
      { fromMs: START_MS, untilMs: START_MS + 660_000, batteryBefore: 20, outcome: 'completed' },
    ]);
  });

  it("does not give a charge the end of the robot's next one", () => {
    const swarm = new Swarm(join(folder, 'next'));
    swarm.charge();
    swarm.restartMonitor(7_200_000);
    swarm.state({ phase: 'charging', battery: 70 });
    swarm.fence = [2, 9];
    swarm.entry('renew');
    swarm.leave('fault');
    expect(swarm.query().charges).toMatchObject([
      { outcome: 'interrupted', batteryBefore: null, batteryAfter: 90 },
      { outcome: 'unknown', untilMs: START_MS + 60_000, batteryAfter: 50 },
    ]);
  });

  it('does not show a charge as ongoing once its robot is back at work', () => {
    const swarm = new Swarm(join(folder, 'back'));
    swarm.charge();
    swarm.restartMonitor(20_000);
    swarm.state({
      phase: 'charging',
      pads: [{ pad: 'p1', holder: 'r1', occupied: true, fence: [2, 1] }],
    });
    expect(swarm.outcomes()).toEqual(['ongoing null']);
    swarm.wait(1000);
    swarm.state({ phase: 'working' });
    expect(swarm.outcomes()).toEqual(['unknown null']);
  });

  it('still knows that a robot died on the pad', () => {
    const swarm = new Swarm(join(folder, 'died'));
    swarm.charge();
    swarm.offline();
    swarm.restartMonitor(7_200_000);
    swarm.boot += 1;
    swarm.state({ phase: 'working' });
    swarm.state({ phase: 'working' });
    expect(swarm.outcomes()).toEqual(['interrupted offline']);
  });
});

it('counts cover all charges by pad, and the list has the newest', () => {
  const swarm = new Swarm();
  for (let n = 0; n < 210; n += 1) {
    swarm.pad = n % 2 === 0 ? 'p1' : '__proto__';
    swarm.charge();
    swarm.leave(n % 10 === 0 ? 'fault' : 'done');
  }
  const { pads, charges, truncated } = swarm.query();
  expect(Object.entries(pads).sort()).toEqual([
    ['__proto__', { completed: 105, interrupted: 0, unknown: 0, ongoing: 0 }],
    ['p1', { completed: 84, interrupted: 21, unknown: 0, ongoing: 0 }],
  ]);
  expect([charges.length, charges[0]!.untilMs, truncated]).toEqual([200, swarm.it.nowMs, true]);
  expect(swarm.query({ pad: 'p1', robot: 'r1' }).charges).toHaveLength(105);
  expect(swarm.query({ robot: 'r2' })).toMatchObject({ charges: [], truncated: false });
});

it('a stay in a corridor is on the timeline, but is not a charge', () => {
  const swarm = new Swarm();
  swarm.pad = 'way-1';
  swarm.entry('enter');
  swarm.wait(4000);
  swarm.entry('exit', { reason: 'done' });
  expect(swarm.outcomes()).toEqual([]);
  expect(swarm.it.history.queries.timeline(DAY, null).stays).toMatchObject([
    { pad: 'way-1', untilMs: START_MS + 4000 },
  ]);
});
