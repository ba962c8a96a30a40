/** The type check runs these tests: it fails if a marked line compiles. */
import { expect, expectTypeOf, test } from 'vitest';
import type * as Library from '../../../bin/index.ts';
import { field } from '../../../firmware/telemetry/home-assistant/templates.ts';
import type { RobotFacts } from '../../../firmware/telemetry/vda5050/robot-facts.ts';
import type { MemberState } from '../../../monitor/view/telemetry.ts';
import type { RobotView } from '../../../monitor/view/view.ts';
import type { HistoryEvent } from '../../../monitor/view/wire.ts';
import { type MemberStatus, statusFields } from '../../../src/roles/index.ts';
import { stateFields } from '../../../src/runtime/member-state.ts';
import { rowOf, type WordTable } from '../../../src/runtime/received.ts';
import type { EventName, TraceEvent, TraceRecord } from '../../../src/runtime/trace.ts';
import type { ShownState } from '../../../tools/client/zone-states.ts';

test('a writer cannot misspell a phase, a key or an event', () => {
  expectTypeOf((isOn: boolean, emit: (event: TraceEvent) => void) => {
    const waiting = { pad: 'p1', reason: 'queue', position: 1 } as const;
    statusFields({ phase: 'charging', waiting, ...(isOn && { standby: true }) });
    // @ts-expect-error: a phase
    statusFields({ phase: 'chargin' });
    // @ts-expect-error: a key inside a spread
    statusFields({ phase: 'charging', ...(isOn && { standBy: true }) });
    // @ts-expect-error: a nested key
    statusFields({ waiting: { ...waiting, ...(isOn && { secondLeft: 1 }) } });
    // @ts-expect-error: a key of the firmware
    stateFields({ v: 1, ...(isOn && { link: [] }) });
    // @ts-expect-error: an event
    emit({ event: 'boots', reason: 'start' });
  }).toBeFunction();
});

test('a reader cannot misspell a phase or a key', () => {
  expectTypeOf(
    (
      own: MemberStatus,
      state: MemberState,
      view: RobotView,
      shown: ShownState,
      facts: RobotFacts,
    ) => [
      // @ts-expect-error: the firmware and the simulator
      own.phase === 'chargin',
      // @ts-expect-error: the fold
      state.phase === 'chargin',
      // @ts-expect-error: the page and the terminal
      view.phase === 'chargin',
      // @ts-expect-error: the tools
      shown.phase === 'chargin',
      // @ts-expect-error: VDA 5050
      facts.phase === 'chargin',
      // @ts-expect-error: the firmware and the simulator
      own.standBy,
      // @ts-expect-error: the fold
      state.standBy,
      // @ts-expect-error: Home Assistant
      field('standBy'),
    ],
  ).toBeFunction();
});

test('a reader cannot misspell an event or one of its fields', () => {
  expectTypeOf((record: TraceRecord, stored: HistoryEvent) => {
    switch (record.event) {
      // @ts-expect-error: a case
      case 'entre':
        return [];
    }
    return [
      // @ts-expect-error: a comparison
      stored.event === 'entre',
      // @ts-expect-error: a table
      { exit: 1, entre: 1 } satisfies WordTable<EventName, number>,
      // @ts-expect-error: a field
      record.untilMs,
      // @ts-expect-error: an event's phase
      stored.what.phase === 'chargin',
    ];
  }).toBeFunction();
});

test("the library's types accept any keyword, and any field of an event", () => {
  expectTypeOf<Library.MemberState['phase']>().toEqualTypeOf<string | undefined>();
  expectTypeOf<Library.SwarmView['robots'][string]['phase']>().toEqualTypeOf<string | null>();
  expectTypeOf<Library.MemberEvent['event']>().toEqualTypeOf<string>();
  expectTypeOf<Library.MemberEvent['anything']>().toBeUnknown();
});

test('a table has no row for an unknown or inherited name', () => {
  const rows = ['enter', 'later', 'constructor'].map((word) => rowOf({ enter: 1 }, word));
  expect(rows).toEqual([1, undefined, undefined]);
});
