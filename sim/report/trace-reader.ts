/**
 * Turns the records of any trace into the input of a diagram: those of the simulator, of members,
 * or of the monitor's history. Memory use does not grow with the trace.
 */

import { isOfWorld, numberOf, textOf, WORLD } from '../../monitor/viewer/fields.ts';
import { localOffsetMs, spanText } from '../../monitor/viewer/times.ts';
import { formatDuration } from '../../src/common/format.ts';
import { allRobots, type Message, memberIds, type Roster } from '../../src/protocol/index.ts';
import type { TraceRecord } from '../../src/runtime/trace.ts';
import { withNamedFields } from '../replay/older-messages.ts';
import { validateIncarnation } from '../replay/shapes.ts';
import { describeMessage } from './describe-message.ts';
import type { DiagramInput } from './input.ts';
import { KeptRecords } from './kept.ts';
import { type Participants, participantsOf } from './participants.ts';

/** Events reach the monitor within this time, unless a connection was down. */
const USUAL_DELAY_MS = 5000;

/** The simulator has one clock, which starts with the run. */
export function isVirtual({ t, mono }: TraceRecord): boolean {
  return t === mono;
}

export class TraceReader {
  private readonly atMs: number | null;
  private readonly records: KeptRecords;
  private readonly extent = { fromMs: Number.POSITIVE_INFINITY, toMs: 0 };
  private readonly senders = new Set<string>();
  private readonly pads = new Set<string>();
  private roster: Roster | null = null;
  private failure: DiagramInput['failure'] = null;
  private isVirtual = true;
  /** The latest time in the current file, and the furthest that a later line went back from it. */
  private latestMs = 0;
  private disorderMs = 0;

  /** `atMs` is the moment to show, on the scale of `t`. Null is the end. */
  constructor(atMs: number | null) {
    this.atMs = atMs;
    this.records = new KeptRecords(atMs);
  }

  beginFile(): void {
    this.latestMs = 0;
  }

  add(record: TraceRecord): void {
    const { t, from, event } = record;
    this.isVirtual &&= isVirtual(record);
    this.extent.fromMs = Math.min(this.extent.fromMs, t);
    this.extent.toMs = Math.max(this.extent.toMs, t);
    this.latestMs = Math.max(this.latestMs, t);
    this.disorderMs = Math.max(this.disorderMs, this.latestMs - t);
    if (from !== WORLD) this.senders.add(from);
    if (typeof record.pad === 'string') this.pads.add(record.pad);
    if (event === 'life') this.noteRoster(record);
    if (isOfWorld(record, 'broken')) {
      const [promise, what] = [textOf(record, 'promise') ?? '?', textOf(record, 'what') ?? ''];
      this.failure = { promise, what, atMs: t };
    }
    this.records.add(onWallClock(record));
  }

  end() {
    const { records, kept } = this.records.end();
    const { atMs, extent, disorderMs, failure } = this;
    const members = this.members();
    const participants = participantsOf(members.robots, members.pads, [], members.ids);
    const offsetMs = this.isVirtual ? null : localOffsetMs(atMs ?? extent.toMs);
    const input: DiagramInput = {
      ...members,
      records: records.map((record) => withReadableMessage(record, participants)),
      kept,
      failure: failure && failure.atMs <= (records.at(-1)?.mono ?? 0) ? failure : null,
      ...(offsetMs !== null && { offsetMs }),
      ...(atMs !== null && { opensAtMs: atMs }),
    };
    const clockNote =
      disorderMs > USUAL_DELAY_MS
        ? `records are out of order by up to ${formatDuration(disorderMs)}, because events arrived late or a member's clock was wrong; in that case, its events are shown at the wrong time`
        : null;
    return { input, extent: { ...extent, text: spanText(extent, offsetMs) }, clockNote };
  }

  /** Members keep their indices when others are added, so the longest list names them all. */
  private noteRoster(record: TraceRecord): void {
    const checked = validateIncarnation(record);
    if (!('value' in checked)) return;
    const { roster } = checked.value.config;
    if (!this.roster || memberIds(roster).length > memberIds(this.roster).length)
      this.roster = roster;
  }

  /** Only a trace with frames has a roster. Without one, events name the pads. */
  private members(): Pick<DiagramInput, 'robots' | 'pads'> & { readonly ids: readonly string[] } {
    const { roster, senders } = this;
    const idsOf = (entries: readonly { id: string }[]) => entries.map(({ id }) => id);
    const sorted = (ids: Set<string>) =>
      [...ids].sort(new Intl.Collator('en', { numeric: true }).compare);
    const pads = new Set([...idsOf(roster?.pads ?? []), ...sorted(this.pads)]);
    const robots = new Set([...idsOf(roster ? allRobots(roster) : []), ...sorted(senders)]);
    const ids = roster ? memberIds(roster) : [];
    return { robots: [...robots.difference(pads)], pads: [...pads], ids };
  }
}

/** Each computer has its own monotonic clock, so only wall clocks can be compared. */
function onWallClock(record: TraceRecord): TraceRecord {
  const { t, mono } = record;
  if (t === mono) return record;
  const until = numberOf(record, 'until');
  return { ...record, mono: t, ...(until !== null && { until: until - mono + t }) };
}

/** A frame from a later release, or a damaged one, is shown without its content. */
function withReadableMessage(record: TraceRecord, participants: Participants): TraceRecord {
  if (record.message === undefined) return record;
  try {
    const message = withNamedFields(record.message as Message, participants.pads.length);
    if (typeof describeMessage(message, participants) === 'string') return record;
  } catch {
    // The message lacks a field of its kind.
  }
  const { message: _, ...rest } = record;
  return rest;
}
