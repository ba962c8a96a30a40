import { expect, test } from 'vitest';
import { findDoubts, type ObservedMove } from '../../../../tools/bench/trial/cases.ts';
import { LINE_WORDING, WARNINGS } from '../../../../tools/bench/trial/wording.ts';

const DOCKING: ObservedMove = {
  tookMs: 4000,
  state: { roostDockSensor: true, charging: true, at: [0, 0] },
};
const UNDOCKING: ObservedMove = { tookMs: 2000, state: { charging: false, at: [0, 1] } };

test.each<[string, Partial<ObservedMove>, Partial<ObservedMove>, string[]]>([
  ['sensors that agree', {}, {}, []],
  ['a program that states nothing', { state: {} }, { state: {} }, []],
  [
    'closed contacts on an unpowered pad',
    { state: { roostDockSensor: true, charging: false } },
    {},
    [],
  ],
  ['a remembered place', { state: { roostDockSensor: false } }, {}, [LINE_WORDING.noDockSensor]],
  ['an instant docking', { tookMs: 40 }, {}, [WARNINGS.movedNothing('docking')]],
  ['an instant undocking', {}, { tookMs: 40 }, [WARNINGS.movedNothing('undocking')]],
  ['an unchanged position', {}, { state: { at: [0, 0] } }, [WARNINGS.movedNothing('undocking')]],
  ['a docking without a current', { state: { charging: false } }, {}, [WARNINGS.noCurrent]],
  ['a current after undocking', {}, { state: { charging: true } }, [WARNINGS.currentAfterLeaving]],
])('the warnings for %s', (_, docking, undocking, warnings) => {
  expect(
    findDoubts({ ...DOCKING, ...docking }, { ...UNDOCKING, ...undocking }, LINE_WORDING),
  ).toEqual(warnings);
});
