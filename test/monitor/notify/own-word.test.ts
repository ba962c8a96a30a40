/** Whatever r1 publishes on its own topics, the owner hears about the other members. */

import { describe, expect, test } from 'vitest';
import { Yard } from './yard.ts';

const WITHOUT_R2 = { roster: { version: 1, robots: { r1: 1, r3: 3 } } };
const HELD = { pads: [{ pad: 'p1', lease: null, service: 'held' }] };
const FLAT = { battery: 5, phase: 'parked' };

const MANY = Array.from({ length: 32 }, (_, n) => ({ code: `a${n}`, reason: '€'.repeat(300) }));
const CLAIMS: Record<string, (yard: Yard) => unknown> = {
  'accepts stop and keeps running': (yard) => yard.notifier.onStopAccepted('r1'),
  stops: (yard) => yard.stop('r1'),
  'omits the other robots': (yard) => yard.set({ roster: { version: 9, robots: { r1: 1 } } }, 'r1'),
  'removes the others': (yard) => yard.set({ roster: { removed: ['r2'], retired: ['p1'] } }, 'r1'),
  'announces an update': ({ stage }) => stage.event('r1', 'stop', { reason: 'update' }),
  'opens the pad': (yard) => yard.set({ pads: [{ pad: 'p1', lease: null }] }, 'r1'),
  'invents a pad': (yard) => yard.set({ pads: [{ pad: 'p9' }] }, 'r1'),
  'names another leader': (yard) => yard.set({ leader: 'r2', epoch: 9 }, 'r1'),
  'releases r2': ({ stage }) => stage.event('r1', 'release', { pad: 'p1', robot: 'r2' }),
  'raises many alarms': (yard) => yard.set({ alarm: 'many', alarms: MANY }, 'r1'),
  'clears its topics': ({ stage }) => stage.feed({ what: 'cleared', kind: 'robots', id: 'r1' }),
};

const LEFT = { alarm: 'left', alarms: [{ code: 'robot-left-on-pad', pad: 'p1' }] };
const PROBLEMS: [alarm: string, guard: 'controller' | 'robots', cause: (yard: Yard) => unknown][] =
  [
    ['member-offline p1', 'controller', (yard) => yard.kill('p1')],
    ['member-offline r2', 'controller', (yard) => yard.kill('r2')],
    ['other-fault r2', 'controller', (yard) => yard.set({ fault: 'stalled' }, 'r2')],
    ['battery-critical r2', 'controller', (yard) => yard.set(FLAT, 'r2')],
    ['pad-out-of-service p1', 'controller', (yard) => yard.set(HELD, 'p1').set(FLAT, 'r2')],
    ['pad-out-of-service p1', 'robots', (yard) => yard.set({ ...HELD, ...FLAT }, 'r2', 'r3')],
    ['robot-left-on-pad p1', 'robots', (yard) => yard.set(LEFT, 'r3')],
    [
      'two-on-a-pad p1',
      'controller',
      ({ stage }) => stage.enter('r2', 'p1', [1, 1], 9).enter('r3', 'p1', [1, 2], 9),
    ],
  ];

describe.each(PROBLEMS)('%s (guard: %s) is notified', (alarm, guard, cause) => {
  test.each(Object.entries(CLAIMS))('although r1 %s', async (_, claim) => {
    const yard = new Yard(guard);
    cause(yard);
    const sent = await yard.run(30, claim);
    expect(sent).toContain(`raised ${alarm}`);
    expect(sent).not.toContain(`cleared ${alarm}`);
  });
});

test("a pad's claim that a working robot never left it does not hide the robot's failure", async () => {
  const alarms = [{ code: 'robot-left-on-pad', pad: 'p1', robot: 'r2' }];
  const yard = new Yard().set({ alarm: 'left', alarms }, 'p1').set({ phase: 'working' }, 'r2');
  await yard.run(30);
  expect(await yard.kill('r2').run(30)).toContain('raised member-offline r2');
});

test("many alarms of one member leave room in the message for another's", async () => {
  const yard = new Yard().set({ alarm: 'many', alarms: MANY }, 'r1');
  await yard.run(2);
  await yard.kill('r2').run(30);
  expect(yard.target.received[0]!.message).toContain('r2 is offline');
});

describe('a stop', () => {
  test('of the pad does not hide a robot that is running flat', async () => {
    expect(await new Yard().stop('p1').set(FLAT, 'r2').run(30)).toEqual([
      'raised battery-critical r2',
    ]);
  });

  test('of a robot is notified if it blocks a waiting robot', async () => {
    const yard = new Yard().set({ phase: 'waiting', pads: [{ pad: 'p1' }] }, 'r2');
    yard.stage.enter('r1', 'p1', [1, 1]);
    expect(await yard.stop('r1').run(30)).toEqual(['raised member-stopped r1']);
  });

  test('of the last robot does not hide that all others have just failed', async () => {
    expect(await new Yard().kill('r2', 'r3', 'p1').stop('r1').run(30)).toEqual([
      'raised zone-offline east',
    ]);
  });

  test.each([3, 60])(
    'of all members leaves only the one that died %i s earlier',
    async (seconds) => {
      const yard = new Yard().kill('r2');
      await yard.run(seconds);
      expect(await yard.stop('r1', 'r3', 'p1').run(900)).toEqual(['raised member-offline r2']);
    },
  );
});

describe('a removal', () => {
  test('is notified once, even after a restart, and explains the cleared alarm', async () => {
    const yard = new Yard().kill('r2');
    await yard.run(20);
    await yard.set(WITHOUT_R2, 'r1', 'r3').run(20);
    yard.notifier = yard.open();
    expect(await yard.run(900)).toEqual([
      'raised member-offline r2',
      'cleared member-offline r2',
      'raised member-removed r2',
    ]);
    expect(yard.target.received[1]!.message).toContain('no longer monitored: r2.');
  });

  test('is notified again after the member was back', async () => {
    const yard = new Yard();
    await yard.run(1);
    await yard.set(WITHOUT_R2, 'r1', 'r3').run(20);
    await yard.set({}, 'r1', 'r3').run(610);
    yard.notifier = yard.open();
    await yard.run(1);
    expect(await yard.set(WITHOUT_R2, 'r1', 'r3').run(20)).toEqual(
      Array(2).fill('raised member-removed r2'),
    );
  });

  test('before the start of the monitor waits five minutes for the robot to be added again', async () => {
    const yard = new Yard().set(WITHOUT_R2, 'r1', 'r3');
    expect(await yard.run(290)).toEqual([]);
    expect(await yard.run(20)).toEqual(['raised member-removed r2']);
  });

  test('by the only running member is notified', async () => {
    const roster = { robots: { r1: 1 }, retired: ['p1'] };
    const yard = new Yard().kill('r2', 'r3', 'p1').set({ roster, leader: 'r1' }, 'r1');
    expect(await yard.run(20)).toEqual(
      ['r2', 'r3', 'p1'].map((id) => `raised member-removed ${id}`),
    );
  });

  test('of an unlisted robot whose topics are cleared is notified', async () => {
    const yard = new Yard().set({}, 'r4');
    await yard.run(2);
    yard.kill('r4').stage.feed({ what: 'cleared', kind: 'robots', id: 'r4' });
    expect(await yard.run(20)).toEqual(['raised member-removed r4']);
  });
});
