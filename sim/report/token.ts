/**
 * Tracks the holder and the queue of each pad's token. A TOKEN lists its queue, and between passes
 * the holder's HOLD lists new requests. Only the newest token counts: that of the highest epoch
 * and, within an epoch, a controller's rather than the leader's.
 */

import {
  fenceOf,
  isOfWorld,
  numberOf,
  textOf,
  textsOf,
  WORLD,
} from '../../monitor/viewer/fields.ts';
import { type Hold, isControllerFence } from '../../src/protocol/index.ts';
import type { TraceRecord } from '../../src/runtime/trace.ts';
import { type WaitEvent, WaitTracker } from '../run/waits.ts';
import type { Participants } from './participants.ts';
import type { TracedSpan } from './spans.ts';

interface TokenStep extends TracedSpan {
  readonly pad: string;
  readonly holder: string;
  readonly fence: string;
  /** In the order in which they will be served. */
  readonly queue: readonly string[];
}

/** A robot's position in the queue of one pad. The holder has position 0. */
interface QueuePosition extends TracedSpan {
  readonly pad: string;
  readonly robot: string;
  readonly position: number;
  readonly fence: string;
}

/** A span in which a robot has requested a pad and not yet entered. */
interface WaitSpan extends TracedSpan {
  readonly pad: string;
  readonly robot: string;
  readonly served: boolean;
}

interface TokenUpdate extends Omit<TokenStep, 'toMs'> {
  /** Orders tokens, but not the passes of one token. */
  readonly generation: number;
}

/** Each pad's token states in order of time, each lasting until the next. */
export function tokenStepsOf(
  records: readonly TraceRecord[],
  participants: Participants,
  endMs: number,
): readonly TokenStep[] {
  const newest = new Map<string, TokenUpdate>();
  const steps: TokenStep[] = [];
  records.forEach((record, index) => {
    const update =
      record.from === WORLD ? null : tokenUpdateOf(record, index, participants, newest);
    if (!update) return;
    const before = newest.get(update.pad);
    if (before && before.generation > update.generation) return;
    if (before && update.fromMs > before.fromMs) steps.push({ ...before, toMs: update.fromMs });
    newest.set(update.pad, update);
  });
  for (const update of newest.values())
    steps.push({ ...update, toMs: Math.max(endMs, update.fromMs) });
  return steps;
}

function tokenUpdateOf(
  record: TraceRecord,
  index: number,
  participants: Participants,
  newest: ReadonlyMap<string, TokenUpdate>,
): TokenUpdate | null {
  const { mono: fromMs, from, event } = record;
  const pad = textOf(record, 'pad') ?? '';
  const fence = fenceOf(record) ?? '';
  const update = { pad, generation: generationOf(record), fence, fromMs, record: index };
  // A controller never holds the token that it issues.
  if (event === 'mint' && record.reason !== 'last-resort')
    return { ...update, holder: from, queue: [] };
  if (event === 'token')
    return {
      ...update,
      holder: textOf(record, 'to') ?? '?',
      queue: textsOf(record, 'queue'),
    };
  if (event !== 'tx' || record.kind !== 'hold') return null;
  const hold = record.message as Hold | undefined;
  const before = hold && newest.get(participants.pads[hold.pad] ?? '');
  if (!before || before.holder !== from) return null;
  const asking = hold.asking.map((member) => participants.nameOf(member));
  const added = asking.filter((robot) => !before.queue.includes(robot));
  if (added.length === 0) return null;
  return { ...before, queue: [...before.queue, ...added], fromMs, record: index };
}

function generationOf(record: TraceRecord): number {
  const epoch = numberOf(record, 'epoch') ?? 0;
  const counter = Array.isArray(record.fence) ? Number(record.fence[1]) : 0;
  return 2 * epoch + (isControllerFence({ epoch, counter }) ? 1 : 0);
}

/** Merges consecutive steps in which a robot keeps its position. */
export function queuePositionsOf(steps: readonly TokenStep[]): readonly QueuePosition[] {
  return [...Map.groupBy(steps, (step) => step.pad).values()].flatMap((ofPad) => {
    const positions: QueuePosition[] = [];
    let line: QueuePosition[] = [];
    for (const { pad, holder, queue, fence, fromMs, toMs, record } of ofPad) {
      line = [holder, ...queue].map((robot, position) => {
        const kept = line[position];
        if (kept?.robot === robot) return Object.assign(kept, { toMs });
        const taken = { pad, robot, position, fence, fromMs, toMs, record };
        positions.push(taken);
        return taken;
      });
    }
    return positions;
  });
}

/** One span for each pad of each wait, in order of their ends. */
export function waitsOf(records: readonly TraceRecord[], endMs: number): readonly WaitSpan[] {
  const tracker = new WaitTracker<string, WaitEvent & Pick<WaitSpan, 'pad' | 'record'>>();
  records.forEach((record, index) => {
    const { mono: atMs, from, event } = record;
    const robot = isOfWorld(record, 'down') ? (textOf(record, 'member') ?? from) : from;
    const pad = textOf(record, 'pad') ?? '';
    tracker.note(robot, { event, atMs, pad, phase: record.phase, record: index });
  });
  return tracker.until(endMs).flatMap(({ robot, toMs, requests, admission }) =>
    requests.map(({ pad, atMs, record }) => ({
      pad,
      robot,
      fromMs: atMs,
      toMs,
      served: admission?.pad === pad,
      record,
    })),
  );
}
