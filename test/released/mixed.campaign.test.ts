/**
 * Members of the latest release share a swarm with new ones, and are no less safe than among
 * themselves. The state files of every release keep an occupant.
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
import { LATEST_RELEASE, RELEASES } from './releases.ts';

/** Whether r1, r2, the leader r3 and any controller are old or new, by the swarm file. */
const LAYOUTS = {
  controller: ['old old old new', 'new new new old'],
  robots: ['old old new', 'old new new', 'new old old', 'new new old'],
  'guard: hub': ['old old old new', 'new new new old', 'new old old old', 'old new new new'],
};
/** The time that r1 needs to get clear. */
const LEAVE_SECONDS = 6;
const PROTECTED = { seconds: Number.POSITIVE_INFINITY, hasCollision: false };

const scratch = scratchFolder();
let latest: Core;
let current: Core;

beforeAll(async () => {
  latest = releasedCore(LATEST_RELEASE, scratch);
  current = await currentCore(scratch, latest.files);
});

function coresOf(layout: string, old = latest): Core[] {
  return layout.split(' ').map((age) => (age === 'old' ? old : current));
}

describe.each(Object.entries(LAYOUTS))('with the file for %s', (file, layouts) => {
  test.each(Object.entries({ ...CASES, ...FORGETFUL_CASES, ...RELEASE_CASES }))(
    'r2 is served no worse after r1 %s',
    (_, happen) => {
      const before = outcomeOf(coresOf(layouts[0]!).fill(latest), happen, file);
      expect(before.seconds).toBeLessThan(PROTECTED.seconds);
      for (const layout of layouts) {
        const { seconds, hasCollision } = outcomeOf(coresOf(layout), happen, file);
        expect(seconds, layout).toBeLessThanOrEqual(before.seconds + LEAVE_SECONDS);
        if (!before.hasCollision) expect(hasCollision, layout).toBe(false);
      }
    },
  );

  test.each(['approaching', 'docked'] as const)('a robot that dies %s is protected', (place) => {
    for (const layout of layouts)
      expect(
        outcomeOf(coresOf(layout), (site) => die(site, place), file),
        layout,
      ).toEqual(PROTECTED);
  });
});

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

test.each(['old old new', 'new new old', 'new new new'])(
  'a dead robot stays protected after a minority grant among guards that are %s',
  (layout) => {
    expect(outcomeOf(coresOf(layout), abandonMinorityGrant)).toEqual(PROTECTED);
  },
);

describe.each(['old old old old', 'old old old'])(
  'the state files of members that are %s',
  (allOld) => {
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

    /** The pad keeps r2 off until an operator has removed r1, and then admits it within seconds. */
    function expectBlockedUntilRemoval(site: Site): void {
      site.r2.command('charge');
      expect(site.secondsUntil(site.r2, 'approaching')).toBe(PROTECTED.seconds);
      site.remove(site.r1);
      expect(site.secondsUntil(site.r2, 'approaching')).toBeLessThanOrEqual(5);
    }

    // Earlier releases stored no occupant.
    const withRecord = RELEASES.filter(({ reportedVersion }) =>
      semver.gte(reportedVersion, '0.4.0'),
    );

    describe.each(withRecord)('of release $name', (release) => {
      test.each([0, LONG_MS])(
        'keep an occupant through an update %i ms after its death',
        (afterMs) => {
          const site = new Site(coresOf(allOld, releasedCore(release, scratch)));
          die(site, 'docked', afterMs);
          install(site, current);
          expectBlockedUntilRemoval(site);
        },
      );
    });

    test.each(['approaching', 'docked'] as const)(
      'keep a robot that died %s through a rollback, and its removal through the next update',
      (place) => {
        const site = new Site(coresOf(allOld).fill(current));
        CASES['alternates with r2']!(site);
        site.reach(site.r1, 'away');
        die(site, place);
        expect(notesOf(site.mainGuard.stored)).toMatchObject({
          dockings: { 0: { robot: 0, hasLeft: false } },
          otherDockings: { 0: [{ robot: 1, hasLeft: true }] },
        });
        install(site, latest);
        expectBlockedUntilRemoval(site);
        site.r2.command('release');
        site.reach(site.r2, 'away');
        install(site, current);
        site.r2.command('charge');
        expect(site.secondsUntil(site.r2, 'approaching')).toBeLessThanOrEqual(5);
      },
    );
  },
);
