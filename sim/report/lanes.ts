/** Builds the lanes of the diagram: faults, leaders, and each pad's beliefs, leases and token. */

import { numberIn } from '../../monitor/viewer/hues.ts';
import { type Bar, type Lane, laneOf } from '../../monitor/viewer/model.ts';
import { rowsOf, type Span } from '../../monitor/viewer/span.ts';
import { plural } from '../../src/common/format.ts';
import type { TraceRecord } from '../../src/runtime/trace.ts';
import type { Participants } from './participants.ts';
import {
  type Belief,
  beliefsOf,
  type Clash,
  clashesOf,
  downtimesOf,
  type EpochSpan,
  epochsOf,
  type FaultSpan,
  faultsOf,
  grantsOf,
  leadershipsOf,
  leasesOf,
  type TracedSpan,
} from './spans.ts';
import { queuePositionsOf, tokenStepsOf, waitsOf } from './token.ts';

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
  readonly clashes: readonly Clash[];
  readonly lanes: readonly Lane[];
  readonly memberBars: readonly Bar[];
}

/** `lineOf` gives a record's line in the transcript, or -1. */
export function spansOf(
  records: readonly TraceRecord[],
  participants: Participants,
  whole: Span,
  lineOf: (record: number) => number,
  isVirtualTime: boolean,
): RunSpans {
  const endMs = whole.toMs;
  const faults = faultsOf(records, endMs);
  const beliefs = beliefsOf(records, endMs);
  // With real clocks and lost events, an overlap proves no violation.
  const clashes = isVirtualTime ? clashesOf(beliefs) : [];
  const epochs = epochsOf(records, endMs);
  const bar: LaneContext['bar'] = ({ fromMs, toMs, record }, look) => {
    return { fromMs, toMs, row: 0, index: 0, strength: 1, line: lineOf(record), ...look };
  };
  const context: LaneContext = { records, participants, whole, bar };
  const pads = participants.pads.flatMap((pad) => [
    beliefLane(pad, beliefs, clashes, context),
    leaseLane(pad, context),
    tokenLane(pad, context),
  ]);
  return {
    faults,
    clashes,
    lanes: [faultLane(faults, context), ...pads, leaderLane(leadershipsOf(epochs), context)],
    memberBars: memberBars(epochs, beliefs, context),
  };
}

/** What distinguishes one bar from another. */
type Look = Pick<Bar, 'paint' | 'label' | 'words'> & Partial<Bar>;

interface LaneContext {
  readonly records: readonly TraceRecord[];
  readonly participants: Participants;
  readonly whole: Span;
  bar(span: TracedSpan, look: Look): Bar;
}

function inRows(bars: readonly Bar[]): Bar[] {
  const rows = rowsOf(bars, MAX_ROWS);
  return bars.map((bar, index) => ({ ...bar, row: rows[index]! }));
}

function faultLane(faults: readonly FaultSpan[], { bar }: LaneContext): Lane {
  const bars = faults.map(({ fault, members, what, ...span }) => {
    const label = members.length > 0 ? `${fault} ${members.join(' ')}` : what;
    return bar(span, { paint: 'fault', label, words: `fault: ${what}`, fault });
  });
  const help = 'The injected faults and their durations.';
  return laneOf({ id: 'wrong', title: 'Faults', help, bars: inRows(bars) });
}

function beliefLane(
  pad: string,
  beliefs: readonly Belief[],
  clashes: readonly Clash[],
  { bar }: LaneContext,
): Lane {
  const bars = beliefs.filter((one) => one.pad === pad).map((one) => bar(one, beliefLook(one)));
  const overlaps = clashes
    .filter((clash) => clash.pad === pad)
    .map(({ robots, ...span }) => {
      const words = `${robots.join(' and ')} both hold a lease for ${pad}`;
      return bar({ ...span, record: -1 }, { row: -1, paint: 'clash', label: '', words });
    });
  return laneOf({
    id: `beliefs ${pad}`,
    title: `Occupancy of ${pad}`,
    help: 'The robot that considers itself admitted to the pad, until it leaves or its lease expires. An overlap violates mutual exclusion (S1) and is shown in red.',
    bars: [...inRows(bars), ...overlaps],
  });
}

function beliefLook({ pad, robot, fence, renewals, end }: Belief): Look {
  return {
    paint: 'robot',
    index: numberIn(robot),
    label: `${robot} ${fence}`,
    words: `${robot} holds a lease for ${pad} with fencing token ${fence}, renewed ${plural(renewals, 'time')}, until ${LEASE_ENDS[end]}`,
  };
}

function leaseLane(pad: string, { records, participants, whole, bar }: LaneContext): Lane {
  const acceptors = participants.members.includes(pad) ? 1 : participants.robots.length;
  const leases = leasesOf(records, whole.toMs).filter((lease) => lease.pad === pad);
  const bars = grantsOf(leases).map((grant) => {
    const share = acceptors === 1 ? '' : ` ${grant.acceptors} of ${acceptors}`;
    return bar(grant, {
      paint: 'robot',
      index: numberIn(grant.robot),
      strength: grant.acceptors / acceptors,
      label: `${grant.robot} ${grant.fence}${share}`,
      words: `${pad} is reserved for ${grant.robot} by ${acceptors === 1 ? 'its controller' : `${grant.acceptors} of ${acceptors} robots`}, fencing token ${grant.fence}`,
    });
  });
  return laneOf({
    id: `leases ${pad}`,
    title: `Leases for ${pad}`,
    help:
      acceptors === 1
        ? `The robot that the controller of ${pad} has admitted. The controller keeps each lease slightly longer than the robot does.`
        : `The number of robots that have granted each lease for ${pad}. Admission requires a majority.`,
    bars: inRows(bars),
  });
}

function tokenLane(pad: string, { records, participants, whole, bar }: LaneContext): Lane {
  const steps = tokenStepsOf(records, participants, whole.toMs).filter((step) => step.pad === pad);
  const positions = queuePositionsOf(steps).filter(({ position }) => position < MAX_POSITIONS);
  const bars = positions.map(({ robot, position, fence, ...span }) =>
    bar(span, {
      row: position,
      paint: 'robot',
      index: numberIn(robot),
      strength: position === 0 ? 1 : 0.35,
      label: position === 0 ? `${robot} ${fence}` : robot,
      words:
        position === 0
          ? `${robot} has the token of ${pad}, newest fencing token ${fence}`
          : `${robot} is number ${position} in the queue for ${pad}`,
    }),
  );
  return laneOf({
    id: `token ${pad}`,
    title: `Queue for ${pad}`,
    help: `The first row shows the robot that has the token or is about to receive it. The rows below show the waiting robots in order. At most ${MAX_POSITIONS} rows are shown.`,
    bars,
  });
}

function leaderLane(leaderships: readonly EpochSpan[], { bar }: LaneContext): Lane {
  const bars = leaderships.map(({ member, epoch, ...span }) => {
    const words = `${member} leads epoch ${epoch}`;
    return bar(span, { paint: 'epoch', index: epoch, label: `${member} epoch ${epoch}`, words });
  });
  const help = 'The robots that consider themselves the leader. Each epoch has a different color.';
  return laneOf({ id: 'leaders', title: 'Leaders', help, bars: inRows(bars) });
}

/** The bars along the members' own lines. */
function memberBars(
  epochs: readonly EpochSpan[],
  beliefs: readonly Belief[],
  { records, participants, whole, bar }: LaneContext,
): Bar[] {
  const barOf = (member: string, span: TracedSpan, look: Look): Bar =>
    bar(span, { ...look, row: participants.indexOf(member) });
  return [
    ...downtimesOf(records, whole).map(({ member, state, reason, ...span }) => {
      const words = state === 'down' ? `${member} is down: ${reason}` : `${member} is frozen`;
      return barOf(member, span, { paint: state, label: state, words });
    }),
    ...epochs.map(({ member, leader, epoch, ...span }) => {
      const words = `${member} is in epoch ${epoch}, with leader ${leader}`;
      return barOf(member, span, { paint: 'epoch', index: epoch, label: `${epoch}`, words });
    }),
    ...waitsOf(records, whole.toMs).map(({ robot, pad, served, ...span }) => {
      const words = `${robot} is waiting for ${pad}${served ? '' : ' (not admitted)'}`;
      return barOf(robot, span, { paint: 'waiting', label: '', words });
    }),
    ...beliefs.map((one) => barOf(one.robot, one, { ...beliefLook(one), paint: 'inside' })),
  ];
}
