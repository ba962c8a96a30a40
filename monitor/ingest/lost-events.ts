/**
 * Counts the events that never reached the monitor, from gaps in each member's `seq`.
 *
 * Counting starts at the first event received from each start of a member, because a member emits
 * events before it has connected. A gap counts only after a delay, in which late events may fill
 * it. Time is measured in calls of `tick`, so steps of the wall clock have no effect.
 */
import type { EventRecord } from '../../src/runtime/trace.ts';
import type { Reported, Telemetry } from '../view/telemetry.ts';

/** A run of events with one boot number and increasing `seq`. */
interface Sequence {
  readonly boot: number;
  readonly seq: number;
  readonly t: number;
  readonly mono: number;
  /** The number of the monitor's outages when the latest event arrived. */
  readonly outages: number;
}

/** The missing numbers `first` to `last`. */
interface Gap {
  readonly boot: number;
  readonly first: number;
  readonly last: number;
  readonly dueTick: number;
  readonly spansOutage: boolean;
}

class Sender {
  readonly id: string;
  /** The latest sequence and the one before it, so that a stray event does not end a sequence. */
  sequences: Sequence[] = [];
  /** Oldest first. */
  readonly gaps: Gap[] = [];
  /** The frames that the member has sent and received, as of its latest state. */
  frames: number | null = null;
  /** Evidence for `tracesFrames`. */
  seqExceedsFrames = false;
  stepsWithGap = 0;
  stepsWithoutGap = 0;

  constructor(id: string) {
    this.id = id;
  }
}

const REORDER_TICKS = 3;
/** A member's first state counts no frames yet, and `tracesFrames` needs the next one. */
const NEXT_STATE_TICKS = 35;
const LOG_EVERY_TICKS = 60;
/** More than a member emits in a week. A larger jump starts a new sequence. */
const MAX_GAP = 100_000;
const MAX_OPEN_GAPS = 16;
/** Events that are further apart come from different steps of the member. */
const STEP_MS = 5;
const MAX_NAMES = 3;

export class LostEvents {
  /** Since the monitor started. */
  total = 0;
  private readonly warn: (text: string) => void;
  /** By `kind/id`. The ingest stage limits the number of members. */
  private readonly senders = new Map<string, Sender>();
  private readonly withGaps = new Set<Sender>();
  private ticks = 0;
  private outages = 0;
  private loggedAtTick = Number.NEGATIVE_INFINITY;
  private unlogged = { events: 0, inOutage: 0, ids: new Set<string>() };

  constructor(warn: (text: string) => void) {
    this.warn = warn;
  }

  take(telemetry: Telemetry): void {
    if (telemetry.what === 'cleared') this.senders.delete(`${telemetry.kind}/${telemetry.id}`);
    else if (telemetry.what === 'state') {
      const { frames } = telemetry.state;
      if (frames) noteFrames(this.senderOf(telemetry), frames);
    }
    // A member behind a gateway reorders and omits events by design, and counts those it omits.
    else if (telemetry.what === 'event' && telemetry.event.via === undefined)
      this.takeEvent(this.senderOf(telemetry), telemetry.event);
  }

  /** Call when the monitor loses its broker. */
  noteOutage(): void {
    this.outages += 1;
  }

  /** Call once a second. */
  tick(): void {
    this.ticks += 1;
    for (const sender of this.withGaps) {
      const { gaps } = sender;
      while (gaps.length > 0 && gaps[0]!.dueTick <= this.ticks) this.count(sender, gaps.shift()!);
      if (gaps.length === 0) this.withGaps.delete(sender);
    }
    const { events, inOutage, ids } = this.unlogged;
    if (events === 0 || this.ticks - this.loggedAtTick < LOG_EVERY_TICKS) return;
    this.warn(describeLoss(events, inOutage, [...ids]));
    this.loggedAtTick = this.ticks;
    this.unlogged = { events: 0, inOutage: 0, ids: new Set() };
  }

  private senderOf({ kind, id }: { kind: string; id: string }): Sender {
    return this.senders.getOrInsertComputed(`${kind}/${id}`, () => new Sender(id));
  }

  private takeEvent(sender: Sender, event: EventRecord): void {
    const { boot, seq, t, mono } = event;
    const { outages } = this;
    if (!fillGap(sender.gaps, event) && !isDuplicate(sender.sequences, event)) {
      const before = continuedBy(sender.sequences, event);
      if (before !== undefined) this.noteStep(sender, before, event);
      // A restarted member may have been given other options.
      else sender.stepsWithGap = sender.stepsWithoutGap = 0;
      const other = sender.sequences.find((sequence) => sequence !== before);
      sender.sequences = [{ boot, seq, t, mono, outages }, ...(other ? [other] : [])];
      sender.seqExceedsFrames = seq >= (sender.frames ?? 0);
    }
    while (sender.gaps.length > MAX_OPEN_GAPS) this.count(sender, sender.gaps.shift()!);
  }

  private noteStep(sender: Sender, before: Sequence, { boot, seq, mono }: EventRecord): void {
    if (seq === before.seq + 1) {
      if (mono - before.mono > STEP_MS) sender.stepsWithoutGap += 1;
      return;
    }
    sender.stepsWithGap += 1;
    sender.gaps.push({
      boot,
      first: before.seq + 1,
      last: seq - 1,
      dueTick: this.ticks + (sender.frames === 0 ? NEXT_STATE_TICKS : REORDER_TICKS),
      spansOutage: before.outages !== this.outages,
    });
    this.withGaps.add(sender);
  }

  private count(sender: Sender, { first, last, spansOutage }: Gap): void {
    if (tracesFrames(sender)) return;
    const events = last - first + 1;
    this.total += events;
    this.unlogged.events += events;
    if (spansOutage) this.unlogged.inOutage += events;
    this.unlogged.ids.add(sender.id);
  }
}

/** Returns whether the event belongs to an open gap, and removes it from that gap. */
function fillGap(gaps: Gap[], { boot, seq }: EventRecord): boolean {
  const index = gaps.findIndex((gap) => gap.boot === boot && gap.first <= seq && seq <= gap.last);
  if (index < 0) return false;
  const gap = gaps[index]!;
  const parts = [
    { ...gap, last: seq - 1 },
    { ...gap, first: seq + 1 },
  ];
  gaps.splice(index, 1, ...parts.filter(({ first, last }) => first <= last));
  return true;
}

/** A member with an empty disk also repeats numbers, but with later times. */
function isDuplicate([latest]: readonly Sequence[], { boot, seq, t }: EventRecord): boolean {
  if (latest === undefined || latest.boot !== boot) return false;
  return seq === latest.seq || (seq < latest.seq && latest.seq - seq <= MAX_GAP && t <= latest.t);
}

/** The sequence that the event continues with the smallest gap. */
function continuedBy(sequences: readonly Sequence[], { boot, seq }: EventRecord) {
  let closest: Sequence | undefined;
  for (const one of sequences) {
    const fits = one.boot === boot && one.seq < seq && seq - one.seq <= MAX_GAP;
    if (fits && one.seq > (closest?.seq ?? -1)) closest = one;
  }
  return closest;
}

/**
 * With `--trace-frames`, a member may also number each frame and each input, which it never
 * publishes. Such a member has more numbers than frames, and a gap before every step.
 */
function tracesFrames(sender: Sender): boolean {
  const { frames, seqExceedsFrames, stepsWithGap, stepsWithoutGap } = sender;
  // A process that stalls within a step makes it look like two steps without a gap.
  return Boolean(frames) && seqExceedsFrames && stepsWithGap > 4 * stepsWithoutGap;
}

function noteFrames(sender: Sender, { sent = {}, heard = {} }: Reported<'frames'>): void {
  let total = 0;
  for (const count of Object.values(sent)) total += count;
  for (const count of Object.values(heard)) total += count;
  // After a restart, the first events were compared with the frames of the previous process.
  if (total < (sender.frames ?? 0)) sender.seqExceedsFrames = true;
  sender.frames = total;
}

function describeLoss(events: number, inOutage: number, ids: readonly string[]): string {
  const more = ids.length > MAX_NAMES ? ` and ${ids.length - MAX_NAMES} more` : '';
  const names = `${ids.slice(0, MAX_NAMES).join(', ')}${more}`;
  const lost = `lost ${events} ${events === 1 ? 'event' : 'events'} from ${names}`;
  const effect = 'The history and the statistics are incomplete';
  if (inOutage === events)
    return `${lost} while the monitor was disconnected from the broker. ${effect}. If this repeats, check the broker and the monitor's network`;
  return (
    `${lost}. ${effect}. Check the network connection of each affected member. ` +
    "If many are affected, check the monitor's CPU load and the broker's log for dropped messages " +
    '(in Mosquitto, raise max_queued_messages)'
  );
}
