/** Outdated members and programs' errors, from the published state to the view. */
import { expect, test } from 'vitest';
import { MEMBER_STATE } from '../../../monitor/ingest/state.ts';
import { outdatedMembers } from '../../../monitor/view/outdated.ts';
import { START_MS, Stage } from './stage.ts';

const CURRENT = {
  version: '1.9.0',
  deployment: 2,
  installedAtMs: 2000,
  program: 'a1',
  programGroup: '01',
  settings: 'c1',
};
const earlier = (change: object) => ({ software: { ...CURRENT, installedAtMs: 1000, ...change } });

function stageWith(state: object): Stage {
  const same = { software: CURRENT };
  return new Stage().state('r1', MEMBER_STATE.read(state)!).state('r2', same).state('r3', same);
}

test.each<[string, object, string]>([
  ['the same files from an earlier flashing', earlier({ deployment: 1 }), ''],
  [
    'an earlier program in a higher deployment',
    earlier({ program: 'b2', deployment: 9 }),
    'r1 program',
  ],
  [
    'the only updated program',
    earlier({ program: 'b2', installedAtMs: 3000 }),
    'r2 program,r3 program',
  ],
  ['a separate program', earlier({ program: 'b2', programGroup: '02' }), ''],
  ['earlier settings', earlier({ settings: 'c2' }), 'r1 settings'],
  ["another zone's settings", { ...earlier({ settings: 'c2' }), zone: 'west' }, ''],
  ['a prerelease', earlier({ version: '1.9.0-rc.1' }), 'r1 release'],
  ['a later release', earlier({ version: '1.10.0' }), 'r2 release,r3 release'],
  ['a gateway', { via: 'p1' }, ''],
  ['an invalid version', earlier({ version: '<b>' }), ''],
])('outdated members are found correctly if r1 has %s', (_what, state, expected) => {
  const found = [...outdatedMembers(stageWith(state).at(1).view)];
  expect(found.map(([id, { part }]) => `${id} ${part}`).join()).toBe(expected);
});

test('the fix accounts for an offline board, a rollback, and a member that was not flashed', () => {
  const fixOf = (stage: Stage) => outdatedMembers(stage.at(1).view).get('r1')?.fix;
  expect(fixOf(stageWith(earlier({ program: 'b2' })).offline('r1'))).toMatch(
    /^Switch the board on.*flash --all/,
  );
  expect(fixOf(stageWith(earlier({ program: 'b2', rolledBack: 'REASON' })))).toContain('REASON');
  expect(fixOf(stageWith({ software: { version: '1.0.0' } }))).toMatch(/^Install/);
});

test("an error has the monitor's time, and outlasts a restart of its member", () => {
  const stage = new Stage()
    .at(10)
    .state('r1', { t: 9000, programError: { text: 'E', atMs: 5000 } });
  stage.at(20).state('r1', { boot: 2 }).at(21);
  expect(stage.view.robots.r1!.programError).toEqual({ text: 'E', atMs: START_MS + 6000 });
});

test('a monitor that starts later takes the error from the retained state', () => {
  const programError = { text: 'E', atMs: START_MS - 90_000 };
  const stage = new Stage().state('r1', { t: START_MS - 60_000, programError }, true).at(1);
  expect(stage.view.robots.r1!.programError).toEqual(programError);
});

test("a program's fault that a gateway reports is kept as an error", () => {
  const failed = { via: 'p1', fault: 'drive.py has ended', faultCode: 'program-unavailable' };
  const stage = new Stage().state('r1', failed).at(1).state('r1', { via: 'p1' }).at(2);
  expect(stage.view.robots.r1!.programError?.text).toBe(failed.fault);
});

test.each(['program', 'settings'])(
  'a later deployment that kept its old %s is outdated',
  (part) => {
    const kept = earlier({ installedAtMs: 3000, [part]: 'b2', [`${part}AtMs`]: 1000 });
    const current = { software: { ...CURRENT, [`${part}AtMs`]: 2000 } };
    const stage = new Stage()
      .state('r1', MEMBER_STATE.read(kept)!)
      .state('r2', MEMBER_STATE.read(current)!);
    expect([...outdatedMembers(stage.at(1).view).keys()]).toEqual(['r1']);
  },
);

test.each<[string, object, boolean]>([
  ['works', {}, true],
  ['keeps crashing', { alarm: 'TEXT', alarmCode: 'dock-crashed' }, false],
  ['has had an error', { programError: { text: 'TEXT', atMs: START_MS } }, false],
  [
    'has replaced one with an error',
    { programError: { text: 'TEXT', atMs: START_MS - 9000 } },
    true,
  ],
])(
  'flashing the other robots is advised only for a healthy program: it %s',
  (_, state, isAdvised) => {
    const { view } = stageWith({
      ...earlier({ program: 'b2', programAtMs: START_MS - 5000 }),
      ...state,
    }).at(1);
    expect(outdatedMembers(view).get('r2')!.fix.includes('roost flash')).toBe(isAdvised);
  },
);
