/**
 * Members of every release share a swarm with new ones, and are no less safe than among themselves.
 * The pad has `waitUntilClear` for each member whose release knows that setting.
 */

import semver from 'semver';
import { beforeAll, describe, expect, test } from 'vitest';
import { notesOf } from '../../src/protocol/index.ts';
import { scratchFolder } from '../support/scratch.ts';
import {
  CASES,
  type Case,
  die,
  FORGETFUL_CASES,
  LONG_MS,
  outcomeOf,
  RELEASE_CASES,
} from './mixed/cases.ts';
import { type Core, currentCore, releasedCore } from './mixed/core.ts';
import { Site } from './mixed/site.ts';
import { RELEASES } from './releases.ts';

/** Whether r1, r2, the leader r3 and any controller are old or new, below the all-old swarm. */
const LAYOUTS = {
  'old old old old': ['old old old new', 'new new new old'],
  'old old old': ['old old new', 'old new new', 'new old old', 'new new old'],
};
/** The time that r1 needs to get clear, for which earlier releases did not always wait. */
const LEAVE_SECONDS = 6;
const LEASE_SECONDS = 30;
const PROTECTED = { seconds: Number.POSITIVE_INFINITY, hasCollision: false };

const scratch = scratchFolder();
let current: Core;

beforeAll(async () => {
  current = await currentCore(scratch);
});

/** The pad keeps r2 off until an operator has removed r1, and then admits it within seconds. */
function expectBlockedUntilRelease(site: Site): void {
  site.r2.command('charge');
  expect(site.secondsUntil(site.r2, 'approaching')).toBe(PROTECTED.seconds);
  site.r1.place = 'away';
  site.releasePad();
  expect(site.secondsUntil(site.r2, 'approaching')).toBeLessThanOrEqual(5);
}

describe.each(RELEASES)('with release $name', (release) => {
  const isBefore = (version: string): boolean => semver.lt(release.reportedVersion, version);
  const hasRecord = !isBefore('0.4.0');
  let old: Core;
  const coresOf = (layout: string): Core[] =>
    layout.split(' ').map((age) => (age === 'old' ? old : current));

  beforeAll(() => {
    old = releasedCore(release, scratch);
  });

  function expectNoWorse(happenIn: (layout: string) => Case, leaseIsAwaited = false): void {
    for (const [allOld, layouts] of Object.entries(LAYOUTS)) {
      const before = outcomeOf(coresOf(allOld), happenIn(allOld));
      expect(before.seconds, allOld).toBeLessThan(PROTECTED.seconds);
      for (const layout of layouts) {
        const { seconds, hasCollision } = outcomeOf(coresOf(layout), happenIn(layout));
        const leaseSeconds = leaseIsAwaited && layout.startsWith('new') ? LEASE_SECONDS : 0;
        expect(seconds, layout).toBeLessThanOrEqual(
          Math.max(before.seconds + LEAVE_SECONDS, leaseSeconds),
        );
        if (!before.hasCollision) expect(hasCollision, layout).toBe(false);
      }
    }
  }

  test.each(Object.entries(CASES))('r2 is served no worse after r1 %s', (_, happen) => {
    expectNoWorse(() => happen);
  });

  if (!isBefore('0.3.0'))
    test.each(Object.entries(FORGETFUL_CASES))('r2 is served safely after r1 %s', (_, happen) => {
      // Since 0.5.0, such a program's guess no longer ends its robot's lease.
      const leaseIsAwaited = isBefore('0.5.0');
      expectNoWorse(() => happen, leaseIsAwaited);
    });

  test.each(Object.entries(RELEASE_CASES))('r2 is served no worse after r1 %s', (_, happen) => {
    expectNoWorse((layout) => (site) => {
      happen(site);
      if (hasRecord || layout !== 'new new old') return;
      // A leader without an occupancy record cannot clear those of others, so a new robot must lead.
      site.run(5000);
      site.r2.command('lead');
      site.run(5000);
      site.r2.command('release', 0);
    });
  });

  // A robot before 0.3.0 never reports a docking, which is all that mixed guards record.
  const withOldOccupant = isBefore('0.3.0') ? [] : ['old old new', 'old new new'];
  const withNewGuards = ['old old old new', 'new new old', ...withOldOccupant];

  test.each(hasRecord ? Object.values(LAYOUTS).flat() : withNewGuards)(
    'a robot that dies docked is protected among members that are %s',
    (layout) => {
      expect(outcomeOf(coresOf(layout), (site) => die(site, 'docked'))).toEqual(PROTECTED);
    },
  );

  test.each(['old old old new', 'new new new'])(
    'a robot that dies on its way is protected among members that are %s',
    (layout) => {
      expect(outcomeOf(coresOf(layout), (site) => die(site, 'approaching'))).toEqual(PROTECTED);
    },
  );

  test('a robot that dies on its way is protected once the guards were updated one by one', () => {
    const outcome = outcomeOf(coresOf('old old old'), (site) => {
      for (const machine of site.machines) site.install(machine, current);
      die(site, 'approaching');
      expect(notesOf(site.r2.stored).dockings).toMatchObject({ 0: { robot: 0, hasLeft: false } });
    });
    expect(outcome).toEqual(PROTECTED);
  });

  if (!hasRecord) return;

  /** Only r2 knows that r1 is on the pad, so r3 alone grants r2 an entry, which r2 then abandons. */
  const abandonMinorityGrant: Case = (site) => {
    const { r2, mainGuard: r3 } = site;
    r3.crash();
    die(site, 'docked', 40_000);
    r3.start();
    r2.command('charge');
    site.run(60_000);
    r2.crash();
    site.run(40_000);
    r2.start();
    site.run(10_000);
  };

  test.each(['old old old', 'old old new', 'new new new'])(
    'a dead robot stays protected after a minority grant among guards that are %s',
    (layout) => {
      expect(outcomeOf(coresOf(layout), abandonMinorityGrant)).toEqual(PROTECTED);
    },
  );

  /** Guards record a robot on its way only if all of them can, which they do from 0.6.0 on. */
  function expectApproachRecord(site: Site): void {
    const { dockings } = notesOf(site.mainGuard.stored);
    if (isBefore('0.6.0')) expect(dockings).toBeUndefined();
    else expect(dockings).toMatchObject({ 0: { robot: 0, hasLeft: false } });
  }

  test('a guard records only what another guard can after that one was rolled back', () => {
    const site = new Site(coresOf('new new new'));
    site.install(site.r2, old);
    die(site, 'approaching');
    expectApproachRecord(site);
  });

  test('an updated guard records only what an older guard can while that one is off', () => {
    const site = new Site(coresOf('old old old'));
    site.r2.crash();
    for (const machine of [site.r1, site.mainGuard]) site.install(machine, current);
    die(site, 'approaching');
    expectApproachRecord(site);
  });

  describe.each(Object.keys(LAYOUTS))('the state files of members that are %s', (allOld) => {
    /** All stop before any starts, so that only the files carry the record. */
    function install(site: Site, core: Core): void {
      const running = site.machines.slice(1);
      for (const machine of running) machine.crash();
      for (const machine of running) {
        const { stored } = machine;
        machine.core = core;
        expect(machine.stored).toEqual(stored);
        machine.start();
      }
      site.run(40_000);
    }

    test.each([0, LONG_MS])(
      'keep an occupant through an update %i ms after its death',
      (afterMs) => {
        const site = new Site(coresOf(allOld));
        die(site, 'docked', afterMs);
        install(site, current);
        expectBlockedUntilRelease(site);
      },
    );

    test.each(['approaching', 'docked'] as const)(
      'keep a robot that died %s through a rollback, and its release through the next update',
      (place) => {
        const site = new Site(coresOf(allOld).fill(current));
        CASES['alternates with r2']!(site);
        site.reach(site.r1, 'away');
        die(site, place);
        expect(notesOf(site.mainGuard.stored)).toMatchObject({
          dockings: { 0: { robot: 0, hasLeft: false, isUnfelt: true } },
          otherDockings: { 0: [{ robot: 1, hasLeft: true }] },
        });
        install(site, old);
        expectBlockedUntilRelease(site);
        site.r2.command('release');
        site.reach(site.r2, 'away');
        install(site, current);
        site.r2.command('charge');
        expect(site.secondsUntil(site.r2, 'approaching')).toBeLessThanOrEqual(5);
      },
    );
  });
});
