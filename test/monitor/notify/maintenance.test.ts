/** Maintenance is quiet while it makes progress, and hides nothing that needs the owner. */
import { expect, test } from 'vitest';
import type { SentState } from '../../support/states.ts';
import { Yard } from './yard.ts';

const reporting = (code: string, more = {}): SentState => ({
  alarm: code,
  alarms: [{ code, ...more }],
});
const NEW = { member: false, ...reporting('not-a-member') };
const LEADERLESS = { leader: null, epoch: 0 };
const NEW_CARD = { ...LEADERLESS, ...reporting('state-lost') };
const FLAT = { battery: 5, phase: 'parked' };
const BROKEN = { phase: 'fault', fault: 'exited', faultCode: 'program-unavailable' };
const onTrial = (trial: boolean) => ({ ...BROKEN, software: { version: '0.6.0', trial } });

function update(yard: Yard, id: string): Yard {
  yard.stage.event(id, 'stop', { reason: 'update' });
  return yard.kill(id);
}

const TASKS: [task: string, begin: () => Yard, stuck: string][] = [
  ['adding a robot', () => new Yard().set(NEW, 'r2'), 'not-a-member r2'],
  ['updating a robot', () => update(new Yard(), 'r2'), 'member-stopped r2'],
  ['trying a program', () => new Yard().set(onTrial(true), 'r2'), 'program-unavailable r2'],
  ['updating a pad', () => update(new Yard(), 'p1'), 'member-stopped p1'],
  [
    'replacing two cards',
    () => new Yard('robots').set(NEW_CARD, 'r1', 'r2').set(LEADERLESS, 'r3'),
    'state-lost r1',
  ],
];

test.each(TASKS)('%s is shown, but not notified', async (_, begin) => {
  const yard = begin();
  await yard.run(200);
  expect(yard.stage.view.alarms[0]).toMatchObject({ deferred: true });
  yard.set({}, 'r1', 'r2', 'r3', ...(yard.stage.view.pads.p1!.guard === 'robots' ? [] : ['p1']));
  expect(await yard.run(150)).toEqual([]);
});

test.each(TASKS)('%s is notified once if it is stuck for five minutes', async (_, begin, stuck) => {
  const yard = begin();
  expect(await yard.run(330)).toContain(`raised ${stuck}`);
  expect(yard.target.received).toHaveLength(1);
});

test.each(['r2', 'p1'])(
  '%s has a minute to restart for an update before it is shown',
  async (id) => {
    const yard = update(new Yard(), id);
    await yard.run(55);
    expect(yard.stage.view.alarms).toEqual([]);
    await yard.run(10);
    expect(yard.stage.view.alarms).toMatchObject([{ code: 'member-stopped', member: id }]);
  },
);

test('a new robot that is answered soon after the monitor starts raises no alarm', async () => {
  const yard = new Yard().set(reporting('join-incomplete'), 'r2');
  await yard.run(15);
  expect(yard.stage.view.alarms).toEqual([]);
  await yard.run(10);
  expect(yard.stage.view.alarms).toMatchObject([{ code: 'join-incomplete' }]);
});

test('further steps defer an alarm for at most 30 minutes', async () => {
  const yard = new Yard().set(NEW, 'r4');
  const step = ({ stage }: Yard) => stage.event('r1', 'stop', { reason: 'update' });
  expect(await yard.run(1790, step)).toEqual([]);
  expect(await yard.run(30, step)).toEqual(['raised not-a-member r4']);
});

test('renaming a robot notifies only the removal of its old ID', async () => {
  const yard = new Yard();
  await yard.run(5);
  await update(yard, 'r2').set(NEW, 'r4').run(120);
  const roster = { version: 2, robots: { r1: 1, r3: 3, r4: 4 }, removed: ['r2'] };
  expect(await yard.set({ roster }, 'r1', 'r3', 'r4', 'p1').run(60)).toEqual([
    'raised member-removed r2',
  ]);
});

test.each<[string, (yard: Yard) => unknown]>([
  ['battery-critical r2', (yard) => yard.set(FLAT, 'r2')],
  ['program-unavailable r2', (yard) => yard.set(onTrial(false), 'r2')],
  ['not-a-member r4', (yard) => yard.set({ ...NEW, ...FLAT }, 'r4')],
  ['members-disagree east', (yard) => yard.set(reporting('members-disagree'), 'r2')],
  [
    'member-stopped r2',
    (yard) => {
      yard.stage.enter('r2', 'p1', [1, 1]);
      update(yard, 'r2');
    },
  ],
])('%s is urgent, and is notified during the update of the only pad', async (alarm, cause) => {
  const yard = update(new Yard(), 'p1');
  cause(yard);
  expect(await yard.run(20)).toEqual([`raised ${alarm}`]);
});

test('a robot that reports being away has a minute to correct an outdated record', async () => {
  const left = reporting('robot-left-on-pad', { pad: 'p1', robot: 'r2' });
  const yard = new Yard('robots').set({ phase: 'working', place: 'away' }, 'r2').set(left, 'r3');
  await yard.run(55);
  expect(yard.stage.alarmIds).toEqual([]);
  expect(await yard.run(20)).toEqual(['raised robot-left-on-pad p1']);
});

test('a removed robot on a pad is one alarm, which switching it off does not clear', async () => {
  const stuck = { member: false, place: 'docked', ...reporting('blocking-pad', { pad: 'p1' }) };
  const yard = new Yard()
    .set(stuck, 'r4')
    .set({ contact: true, ...reporting('pad-blocked') }, 'p1');
  await yard.run(20);
  expect(yard.target.received[0]!.alarms).toMatchObject([{ code: 'blocking-pad' }]);
  expect(await yard.kill('r4').run(30)).not.toContain('cleared blocking-pad r4');
  expect(await yard.set({ contact: false }, 'p1').run(30)).toContain('cleared blocking-pad r4');
});

test("an old retained state of a new card does not defer another robot's alarm", async () => {
  const yard = new Yard();
  yard.stage.state('r9', { ...NEW_CARD, t: 1 }, true);
  yard.set(reporting('wire-version-mismatch'), 'r2');
  expect((await yard.run(60)).join()).toContain('wire-version-mismatch');
});
