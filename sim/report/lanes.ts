/** Builds the lanes of the diagram: faults, leaders, and each pad's beliefs, leases and token. */

import { isOfWorld, numberOf, textOf, WORLD } from '../../monitor/viewer/fields.ts';
import { numberIn } from '../../monitor/viewer/hues.ts';
import { type Bar, type Lane, laneOf } from '../../monitor/viewer/model.ts';
import { rowsOf, type Span } from '../../monitor/viewer/span.ts';
import { plural } from '../../src/common/format.ts';
import type { TraceRecord } from '../../src/runtime/trace.ts';
import { downtimesOf } from './downtime.ts';
import { type FaultSpan, faultsOf } from './faults.ts';
import { grantsOf, leasesOf } from './leases.ts';
import { type Belief, beliefsOf, type Clash, clashesOf } from './occupancy.ts';
import type { Participants } from './participants.ts';
import { queuePositionsOf, tokenStepsOf, type WaitSpan, waitsOf } from './token.ts';

/** More rows would push the rest off the screen. Any overflow shares the last row. */
const MAX_ROWS = 6;

/** How many queue positions are shown, including the holder's. */
const MAX_POSITIONS = 10;

const LEASE_ENDS: Readonly<Record<Belief['end'], string>> = {
  exit: 'it leaves',
  'lease over': 'the lease expires',
  'robot down': 'it goes down',
  none: 'the end of the trace',
};

/** All time spans of a run, by kind. */
export interface RunSpans {
  readonly faults: readonly FaultSpan[];
  readonly beliefs: readonly Belief[];
  readonly clashes: readonly Clash[];
  readonly lanes: readonly Lane[];
  readonly memberBars: readonly Bar[];
}

type LineOf = (record: number) => number;

export function spansOf(
  records: readonly TraceRecord[],
  participants: Participants,
  whole: Span,
  lineOf: LineOf,
  isVirtualTime = true,
): RunSpans {
  const endMs = whole.toMs;
  const faults = faultsOf(records, endMs);
  const beliefs = beliefsOf(records, endMs);
  // With real clocks and lost events, an overlap proves no violation.
  const clashes = isVirtualTime ? clashesOf(beliefs) : [];
  const epochs = epochsOf(records, endMs);
  const waits = waitsOf(records, endMs);
  const context: LaneContext = { participants, lineOf };
  const pads = participants.pads.flatMap((pad) => [
    beliefLane(pad, beliefs, clashes, context),
    leaseLane(pad, records, endMs, context),
    tokenLane(pad, records, endMs, context),
  ]);
  return {
    faults,
    beliefs,
    clashes,
    lanes: [faultLane(faults, context), ...pads, leaderLane(leadershipsOf(epochs), context)],
    memberBars: [
      ...stateBars(records, whole, context),
      ...epochBars(epochs, context),
      ...waitBars(waits, context),
      ...beliefs.map((belief) => ({
        ...beliefBar(belief, context),
        row: participants.indexOf(belief.robot),
        paint: 'inside' as const,
      })),
    ],
  };
}

interface LaneContext {
  readonly participants: Participants;
  readonly lineOf: LineOf;
}

function inRows<T extends Span>(spans: readonly T[], bar: (span: T) => Omit<Bar, 'row'>): Bar[] {
  const rows = rowsOf(spans, MAX_ROWS);
  return spans.map((span, index) => ({ ...bar(span), row: rows[index]! }));
}

function faultLane(faults: readonly FaultSpan[], { lineOf }: LaneContext): Lane {
  const bars = inRows(faults, ({ fromMs, toMs, fault, members, what, record }) => ({
    fromMs,
    toMs,
    paint: 'fault',
    index: 0,
    strength: 1,
    label: members.length > 0 ? `${fault} ${members.join(' ')}` : what,
    words: `fault: ${what}`,
    line: lineOf(record),
    fault,
  }));
  return laneOf({
    id: 'wrong',
    title: 'Faults',
    help: 'The injected faults and their durations.',
    bars,
  });
}

function beliefLane(
  pad: string,
  all: readonly Belief[],
  clashes: readonly Clash[],
  context: LaneContext,
): Lane {
  const bars = inRows(
    all.filter((belief) => belief.pad === pad),
    (belief) => beliefBar(belief, context),
  );
  const overlaps = clashes.filter((clash) => clash.pad === pad);
  return laneOf({
    id: `beliefs ${pad}`,
    title: `Occupancy of ${pad}`,
    help: 'The robot that considers itself admitted to the pad, until it leaves or its lease expires. An overlap violates mutual exclusion (S1) and is shown in red.',
    bars: [
      ...bars,
      ...overlaps.map(({ fromMs, toMs, robots }) => ({
        fromMs,
        toMs,
        row: -1,
        paint: 'clash' as const,
        index: 0,
        strength: 1,
        label: '',
        words: `${robots.join(' and ')} both hold a lease for ${pad}`,
        line: -1,
      })),
    ],
  });
}

function beliefBar(belief: Belief, { lineOf }: LaneContext): Omit<Bar, 'row'> {
  const { pad, robot, fence, fromMs, toMs, renewals, end, record } = belief;
  return {
    fromMs,
    toMs,
    paint: 'robot',
    index: numberIn(robot),
    strength: 1,
    label: `${robot} ${fence}`,
    words: `${robot} holds a lease for ${pad} with fencing token ${fence}, renewed ${plural(renewals, 'time')}, until ${LEASE_ENDS[end]}`,
    line: lineOf(record),
  };
}

function leaseLane(
  pad: string,
  records: readonly TraceRecord[],
  endMs: number,
  { participants, lineOf }: LaneContext,
): Lane {
  const acceptors = participants.members.includes(pad) ? 1 : participants.robots.length;
  const leases = leasesOf(records, endMs).filter((lease) => lease.pad === pad);
  const bars = inRows(grantsOf(leases), (grant): Omit<Bar, 'row'> => {
    const share = acceptors === 1 ? '' : ` ${grant.acceptors} of ${acceptors}`;
    return {
      fromMs: grant.fromMs,
      toMs: grant.toMs,
      paint: 'robot',
      index: numberIn(grant.robot),
      strength: grant.acceptors / acceptors,
      label: `${grant.robot} ${grant.fence}${share}`,
      words: `${pad} is reserved for ${grant.robot} by ${acceptors === 1 ? 'its controller' : `${grant.acceptors} of ${acceptors} robots`}, fencing token ${grant.fence}`,
      line: lineOf(grant.record),
    };
  });
  return laneOf({
    id: `leases ${pad}`,
    title: `Leases for ${pad}`,
    help:
      acceptors === 1
        ? `The robot that the controller of ${pad} has admitted. The controller keeps each lease slightly longer than the robot does.`
        : `The number of robots that have granted each lease for ${pad}. Admission requires a majority.`,
    bars,
  });
}

function tokenLane(
  pad: string,
  records: readonly TraceRecord[],
  endMs: number,
  { participants, lineOf }: LaneContext,
): Lane {
  const steps = tokenStepsOf(records, participants, endMs).filter((step) => step.pad === pad);
  const positions = queuePositionsOf(steps).filter(({ position }) => position < MAX_POSITIONS);
  const bars = positions.map(
    ({ robot, position, fence, fromMs, toMs, record }): Bar => ({
      fromMs,
      toMs,
      row: position,
      paint: 'robot',
      index: numberIn(robot),
      strength: position === 0 ? 1 : 0.35,
      label: position === 0 ? `${robot} ${fence}` : robot,
      words:
        position === 0
          ? `${robot} has the token of ${pad}, newest fencing token ${fence}`
          : `${robot} is number ${position} in the queue for ${pad}`,
      line: lineOf(record),
    }),
  );
  return laneOf({
    id: `token ${pad}`,
    title: `Queue for ${pad}`,
    help: `The first row shows the robot that has the token or is about to receive it. The rows below show the waiting robots in order. At most ${MAX_POSITIONS} rows are shown.`,
    bars,
  });
}

function leaderLane(leaderships: readonly EpochSpan[], { lineOf }: LaneContext): Lane {
  return laneOf({
    id: 'leaders',
    title: 'Leaders',
    help: 'The robots that consider themselves the leader. Each epoch has a different color.',
    bars: inRows(leaderships, ({ member, epoch, fromMs, toMs, record }) => ({
      fromMs,
      toMs,
      paint: 'epoch',
      index: epoch,
      strength: 1,
      label: `${member} epoch ${epoch}`,
      words: `${member} leads epoch ${epoch}`,
      line: lineOf(record),
    })),
  });
}

function stateBars(
  records: readonly TraceRecord[],
  whole: Span,
  { participants, lineOf }: LaneContext,
): Bar[] {
  return downtimesOf(records, whole).map(({ member, state, reason, record, fromMs, toMs }) => ({
    fromMs,
    toMs,
    row: participants.indexOf(member),
    paint: state,
    index: 0,
    strength: 1,
    label: state,
    words: state === 'down' ? `${member} is down: ${reason}` : `${member} is frozen`,
    line: record < 0 ? -1 : lineOf(record),
  }));
}

function epochBars(epochs: readonly EpochSpan[], { participants, lineOf }: LaneContext): Bar[] {
  return epochs.map(({ member, leader, epoch, fromMs, toMs, record }) => ({
    fromMs,
    toMs,
    row: participants.indexOf(member),
    paint: 'epoch',
    index: epoch,
    strength: 1,
    label: `${epoch}`,
    words: `${member} is in epoch ${epoch}, with leader ${leader}`,
    line: lineOf(record),
  }));
}

function waitBars(waits: readonly WaitSpan[], { participants, lineOf }: LaneContext): Bar[] {
  return waits.map(({ robot, pad, served, fromMs, toMs, record }) => ({
    fromMs,
    toMs,
    row: participants.indexOf(robot),
    paint: 'waiting',
    index: 0,
    strength: 1,
    label: '',
    words: `${robot} is waiting for ${pad}${served ? '' : ' (not admitted)'}`,
    line: lineOf(record),
  }));
}

interface EpochSpan extends Span {
  readonly member: string;
  /** The leader according to this member; the member itself while it leads. */
  readonly leader: string;
  readonly epoch: number;
  /** Index of the record that began the span. */
  readonly record: number;
}

/**
 * The leader and epoch that each member follows over time. They differ during a partition.
 * The spans of all members, ordered by their ends.
 */
export function epochsOf(records: readonly TraceRecord[], endMs: number): readonly EpochSpan[] {
  const known = new Map<string, Omit<EpochSpan, 'toMs'>>();
  const spans: EpochSpan[] = [];
  const close = (member: string, toMs: number): void => {
    const span = known.get(member);
    known.delete(member);
    if (span) spans.push({ ...span, toMs });
  };
  records.forEach((record, index) => {
    const { mono: atMs, from } = record;
    if (isOfWorld(record, 'down')) close(textOf(record, 'member') ?? '', atMs);
    if (from === WORLD || record.event !== 'leader') return;
    const leader = textOf(record, 'leader') ?? '?';
    const epoch = numberOf(record, 'epoch') ?? 0;
    const before = known.get(from);
    if (before?.leader === leader && before.epoch === epoch) return;
    close(from, atMs);
    known.set(from, { member: from, leader, epoch, fromMs: atMs, record: index });
  });
  for (const member of [...known.keys()]) close(member, endMs);
  return spans;
}

/** The spans in which a member believed itself to be the leader. */
export function leadershipsOf(spans: readonly EpochSpan[]): readonly EpochSpan[] {
  return spans.filter(({ member, leader }) => member === leader);
}
