/**
 * The tables of all faults and script events. Help, schema, documentation and script syntax are
 * derived from their records. To add a fault, add a record to the file for its category.
 */

import { formatDuration } from '../../src/common/format.ts';
import type { FrameFault } from '../air/decisions.ts';
import type { FaultNote } from '../world/observer.ts';
import type { SwarmOptions } from '../world/swarm-options.ts';
import { AIR_EVENTS, AIR_FAULTS, LINK_EVENTS, LINK_FAULTS } from './air.ts';
import { BATTERY_EVENTS, BATTERY_FAULTS, BODY_EVENTS, BODY_FAULTS } from './bodies.ts';
import {
  count,
  frame,
  link,
  mappingText,
  moment,
  optional,
  otherMember,
  readFields,
  type ScriptFields,
  writeFields,
} from './fields.ts';
import { FRAME_FAULTS, type FrameFaultEvent } from './frames.ts';
import { IMPERFECT_EVENTS, IMPERFECT_FAULTS } from './imperfect.ts';
import type { EventKind, EventOf, FaultKind } from './kind.ts';
import { LASTING_EVENTS, LASTING_FAULTS } from './lasting.ts';
import {
  CHARGING_RULE_EVENTS,
  CHARGING_RULE_FAULTS,
  DISK_EVENTS,
  DISK_FAULTS,
  MACHINE_EVENTS,
  MACHINE_FAULTS,
  UNTOLERATED_FAULTS,
} from './machines.ts';
import { MEMBERSHIP_EVENTS, MEMBERSHIP_FAULTS } from './membership.ts';
import {
  OPERATOR_EVENTS,
  OPERATOR_FAULTS,
  UPDATE_EVENTS,
  UPDATE_FAULTS,
} from './operator-actions.ts';
import { PEOPLE_EVENTS, PEOPLE_FAULTS, SERVICE_EVENTS, SERVICE_FAULTS } from './people.ts';
import { PROCESS_EVENTS, PROCESS_FAULTS } from './processes.ts';
import { REPAIR_EVENTS, REPAIR_FAULTS } from './repairs.ts';
import { HUB_EVENTS, HUB_FAULTS, SITE_EVENTS, SITE_FAULTS } from './site.ts';

/** The faults that a storm mixes. Seeds draw by position, so the order must not change. */
const ALL = {
  ...PROCESS_FAULTS,
  ...AIR_FAULTS,
  ...MACHINE_FAULTS,
  ...BODY_FAULTS,
  ...OPERATOR_FAULTS,
  ...LASTING_FAULTS,
  ...UNTOLERATED_FAULTS,
  ...MEMBERSHIP_FAULTS,
  ...SITE_FAULTS,
  ...IMPERFECT_FAULTS,
  ...LINK_FAULTS,
  ...CHARGING_RULE_FAULTS,
  ...BATTERY_FAULTS,
  ...DISK_FAULTS,
  ...UPDATE_FAULTS,
  ...PEOPLE_FAULTS,
  ...REPAIR_FAULTS,
  ...HUB_FAULTS,
  ...SERVICE_FAULTS,
  everything: {
    description: 'each seed draws its own mix of all tolerated faults, and its own hardware',
    // `withDrawnFaults` replaces this fault before the run starts.
    trigger: (): void => {},
    isOptIn: true as const,
  },
};

export type FaultName = keyof typeof ALL;

export const FAULTS: Readonly<Record<FaultName, FaultKind<TimedEvent>>> = ALL;

export const FAULT_NAMES = Object.keys(FAULTS) as FaultName[];

/** The faults that `all` stands for: every guarantee holds under them. */
export const ALL_FAULTS = FAULT_NAMES.filter((name) => !FAULTS[name].isOptIn);

/**
 * Expands a list of names into distinct faults in canonical order. Seeds draw from the result, so
 * `crash, loss` and `loss, crash` must give the same list.
 */
export function faultsOf(names: readonly (FaultName | 'all')[]): FaultName[] {
  return FAULT_NAMES.filter(
    (fault) => names.includes(fault) || (names.includes('all') && ALL_FAULTS.includes(fault)),
  );
}

/** The shortest list of names that stands for `faults`; empty for none. */
export function faultNames(faults: readonly FaultName[]): (FaultName | 'all')[] {
  const isAll = ALL_FAULTS.every((fault) => faults.includes(fault));
  return isAll ? ['all', ...faults.filter((fault) => !ALL_FAULTS.includes(fault))] : [...faults];
}

const EVENTS = {
  ...PROCESS_EVENTS,
  ...AIR_EVENTS,
  ...MACHINE_EVENTS,
  ...DISK_EVENTS,
  ...BODY_EVENTS,
  ...OPERATOR_EVENTS,
  ...UPDATE_EVENTS,
  ...MEMBERSHIP_EVENTS,
  ...SITE_EVENTS,
  ...IMPERFECT_EVENTS,
  ...LASTING_EVENTS,
  ...LINK_EVENTS,
  ...CHARGING_RULE_EVENTS,
  ...BATTERY_EVENTS,
  ...PEOPLE_EVENTS,
  ...REPAIR_EVENTS,
  ...HUB_EVENTS,
  ...SERVICE_EVENTS,
};

/**
 * A script event at a virtual time. A null `forMs` means until a `heal` or the end of the run,
 * except that a member that crashed or lost its disk stays down after a `heal`.
 */
export type TimedEvent = EventOf<typeof EVENTS>;

/** An entry of a script. Any random run can be written as such a list, and then shrunk. */
export type ScenarioEvent = TimedEvent | FrameFaultEvent;
export type EventName = ScenarioEvent['do'];

export const EVENT_NAMES = [...Object.keys(EVENTS), ...Object.keys(FRAME_FAULTS)] as EventName[];

export function isFrameFault(event: ScenarioEvent): event is FrameFaultEvent {
  return isFrameFaultName(event.do);
}

/** A frame fault occurs when its frame is sent, so it has no time. */
export function isFrameFaultName(name: EventName): name is FrameFault {
  return Object.hasOwn(FRAME_FAULTS, name);
}

/** The record of an event. Its functions must be called only with events of that name. */
export function kindOf(name: TimedEvent['do']): EventKind {
  return EVENTS[name] as unknown as EventKind;
}

const AT = moment('The time of the event, relative to the start of the run.');
const FRAME_FAULT_FIELDS = {
  // Every pad has a station, so a shrunk run may name one that has no controller.
  to: { ...otherMember('The receiver that is affected.'), anyPad: true },
  copy: count(
    'copy',
    'The transmission that is affected, if the frame is sent more than once. Default: 1.',
    1_000_000,
  ),
  link: optional(link('The link that is affected. Default: 1.'), undefined),
};

/** The fields of an event by their keys in a file, the time first. */
export function fieldsOf(name: EventName): ScriptFields {
  if (!isFrameFaultName(name))
    return { at: AT, [name]: kindOf(name).target, ...kindOf(name).fields };
  const what = `${FRAME_FAULTS[name].description}. Use its name from a trace: sender/boot/sequence.`;
  return { [name]: frame(what), ...FRAME_FAULT_FIELDS };
}

/** Converts an event that has already been validated against its fields. */
export function readEvent(
  name: EventName,
  given: Readonly<Record<string, unknown>>,
): ScenarioEvent {
  return { do: name, ...readFields(fieldsOf(name), given) } as ScenarioEvent;
}

/** Formats an event as one line of a script. */
export function eventText(event: ScenarioEvent): string {
  return mappingText(writeFields(fieldsOf(event.do), event));
}

/** The members that an event names, each with its key and path in the script. */
export function membersNamedIn(event: ScenarioEvent) {
  return Object.entries(fieldsOf(event.do)).flatMap(([key, { property, shape, names, anyPad }]) => {
    const value = property === null ? null : event[property as keyof ScenarioEvent];
    const ids = value == null || !names ? [] : names(value);
    return ids.map((id, index) => ({
      id,
      key,
      anyPad: anyPad ?? false,
      path: shape.is === 'list' ? [key, index] : [key],
    }));
  });
}

/** Describes an event for traces and reports. */
export function noteOf(event: TimedEvent): FaultNote {
  const what = kindOf(event.do).describe(event);
  const forMs = 'forMs' in event ? event.forMs : null;
  return {
    fault: event.do,
    members: membersNamedIn(event).flatMap(({ id, key }) => (key === event.do ? [id] : [])),
    forMs,
    what: forMs === null ? what : `${what} for ${formatDuration(forMs)}`,
  };
}

/** What ends an event of this name if it has no duration; null for an instantaneous event. */
export function lastsUntil(name: string): 'heal' | 'start' | null {
  if (!Object.hasOwn(EVENTS, name)) return null;
  const kind = kindOf(name as TimedEvent['do']);
  if (kind.endsWithStart) return 'start';
  return Object.hasOwn(kind.fields, 'for') ? 'heal' : null;
}

/** The parts of a scenario that determine its faults. */
interface FaultPlan extends Pick<SwarmOptions, 'guard'> {
  readonly faults: readonly FaultName[];
  readonly script: readonly ScenarioEvent[];
}

/** Whether any random fault of a scenario has this trait, or any scripted event `matches`. */
function anyFault(
  { faults, script }: FaultPlan,
  trait: keyof FaultKind<TimedEvent>,
  matches: (kind: EventKind, event: TimedEvent) => boolean | undefined,
): boolean {
  return (
    faults.some((name) => FAULTS[name][trait]) ||
    script.some((event) => !isFrameFault(event) && matches(kindOf(event.do), event))
  );
}

/** Whether the scenario takes a clock outside the drift bound. */
export function breaksClocks(scenario: FaultPlan, bound: number): boolean {
  return anyFault(scenario, 'breaksClocks', (kind, event) =>
    kind.breaksClocks?.(event, scenario, bound),
  );
}

/** Whether an event of this name gives a robot's body a defect, or is what a person does to it. */
export function isImperfection(name: string): boolean {
  return Object.hasOwn(IMPERFECT_EVENTS, name) || Object.hasOwn(PEOPLE_EVENTS, name);
}

export function hasImperfectBodies(scenario: FaultPlan): boolean {
  return anyFault(scenario, 'inBodyTime', (_, event) => isImperfection(event.do));
}

/** Whether the scenario replays frames. */
export function needsRecorder(scenario: FaultPlan): boolean {
  return anyFault(scenario, 'needsRecorder', (kind) => kind.needsRecorder);
}

/** Whether a member may receive a frame twice. */
export function mayRepeat(scenario: FaultPlan): boolean {
  return (
    scenario.script.some((event) => event.do === 'double') ||
    anyFault(scenario, 'repeats', (kind, event) => kind.repeats?.(event))
  );
}
