/** A member whose card was written from a backup notices, and continues as one that lost its disk. */
import { expect, test } from 'vitest';
import { bodyOf, expectToCharge, MINUTE_MS, open, restart, watchPads, type Yard } from './yard.ts';

/** Copies the disk, and writes the copy back after so many starts. */
function restoreAfter(yard: Yard, name: string, starts: number, between = () => {}): void {
  const member = yard.host(name);
  member.disk.backUp();
  for (let start = 0; start < starts; start += 1) {
    restart(yard, member, 1000);
    yard.run(2 * MINUTE_MS);
  }
  between();
  member.crash('fault', false);
  member.disk.restore();
  member.lostDisks += 1;
  member.start();
}

const alarmsOf = (yard: Yard, name: string) =>
  yard.logged('alarm', name).filter(({ event }) => /backup/.test(String(event.reason)));

test.each([
  { seed: 14, robots: 3, who: 'r1', starts: 5 },
  { seed: 15, robots: 3, who: 'p1', starts: 5 },
  { seed: 16, robots: 3, who: 'r1', starts: 1 },
  { seed: 17, robots: 3, who: 'p1', starts: 1 },
  { seed: 18, robots: 1, who: 'r1', starts: 2 },
  { seed: 19, robots: 5, who: 'r5', starts: 1, guard: 'robots' },
  { seed: 20, robots: 5, who: 'p1', starts: 3, radio: 'hc12' },
  { seed: 21, robots: 4, who: 'r4', starts: 2, radio: 'wifi' },
] as const)('%j', ({ who, starts, ...options }) => {
  const yard = open(options);
  restoreAfter(yard, who, starts);
  expectToCharge(yard, yard.host(who === 'p1' ? 'r1' : who));
  expect(alarmsOf(yard, who)).toHaveLength(1);
  expect(yard.host(who).role!.describe().standing).toBe('outsider');
});

test('a restored card is detected by peers that have restarted since', () => {
  const yard = open({ seed: 22, robots: 3 });
  restoreAfter(yard, 'r1', 1, () => {
    for (const name of ['r2', 'r3', 'p1']) restart(yard, yard.host(name), 0);
    yard.host('r1').crash('fault', false);
    yard.run(MINUTE_MS);
  });
  expectToCharge(yard, yard.host('r1'));
  expect(alarmsOf(yard, 'r1')).toHaveLength(1);
});

test('ordinary restarts are not mistaken for a restored backup', () => {
  const yard = open({ seed: 23, robots: 3, radio: 'wifi' });
  for (let round = 0; round < 40; round += 1) {
    restart(yard, yard.swarm.hosts[round % 4]!, 10);
    yard.run(round * 20);
  }
  yard.run(MINUTE_MS);
  expect(yard.swarm.hosts.map(({ role }) => role!.describe().standing)).toEqual(
    Array(4).fill('member'),
  );
});

test('a new card is not taken for a backup by a robot that missed its first HELLO', () => {
  const yard = open({ seed: 25, robots: 4 });
  const { swarm, host, run } = yard;
  host('r4').crash('fault', false);
  host('p1').loseDisk();
  host('p1').start();
  run(4 * MINUTE_MS);
  restart(yard, host('p1'), 1000);
  expectToCharge(yard, host('r1'));
  const seen = watchPads(yard);
  host('r4').start();
  run(5 * MINUTE_MS);
  expect(swarm.failure).toBeNull();
  expect(alarmsOf(yard, 'p1')).toEqual([]);
  expect(seen.thrownOff).toEqual([]);
});

test('a restored pad waits for the docked lease that its backup does not know of', () => {
  const yard = open({ seed: 24, robots: 3, sensorless: true });
  const { swarm, host } = yard;
  restoreAfter(yard, 'p1', 1, () => {
    expectToCharge(yard, host('r1'));
    for (const { station } of swarm.hosts) {
      swarm.air.setLink(station, host('r1').station, false);
      swarm.air.setLink(host('r1').station, station, false);
    }
    // The others forget the docked robot, so they would take the pad at once.
    for (const name of ['r2', 'r3']) restart(yard, host(name), 0);
    bodyOf(host('r2')).carryAway(30);
  });
  yard.run(170_000);
  expect(yard.logged('enter', 'r2')).toEqual([]);
  // No member remembers r1, so only the quarantine has protected it.
  bodyOf(host('r1')).carryAway(80);
  yard.run(3 * MINUTE_MS);
  expect([swarm.failure, bodyOf(host('r2')).onPad]).toEqual([null, 0]);
});

test('a restored robot votes again once it is replaced in the roster', () => {
  const yard = open({ seed: 25, robots: 3 });
  restoreAfter(yard, 'r1', 2);
  yard.run(MINUTE_MS);
  yard.host('r3').command('member', undefined, { how: 'replace', id: 'r1' });
  yard.run(MINUTE_MS);
  restart(yard, yard.host('r1'), 1000);
  yard.run(MINUTE_MS);
  expect([yard.swarm.failure, yard.host('r1').role!.describe().standing]).toEqual([null, 'member']);
});
