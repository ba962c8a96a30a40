/**
 * Formats transcript lines as sentences. They are built on demand rather than stored, because most
 * of a trace is frames, and each frame appears in many lines.
 */

import type { OutcomeGroup } from './model.ts';
import { LINE_TYPE, type ModelIndex } from './model-index.ts';
import { lengthOf } from './span.ts';
import { clockTime, dayAndTime, duration, timeText } from './times.ts';

const SHOW_DATE_ABOVE_MS = 20 * 3_600_000;

/** The text that follows the member's name, without the delivery outcomes of a sent frame. */
export function shortSentenceOf(data: ModelIndex, line: number): string {
  const { words, happenings } = data.model;
  const ref = data.ref[line]!;
  if (data.what[line] === LINE_TYPE.event) return words[happenings.words[ref]!]!;
  return data.what[line] === LINE_TYPE.frame
    ? `sends ${frameText(data, ref)}`
    : arrivalText(data, ref);
}

/** Like `shortSentenceOf`, with the delivery outcomes. */
export function sentenceOf(data: ModelIndex, line: number): string {
  const short = shortSentenceOf(data, line);
  if (data.what[line] !== LINE_TYPE.frame || data.model.known !== 'heard') return short;
  return `${short}${formatOutcomes(data, data.ref[line]!)}`;
}

/** The line's time, with the date if the model spans days. */
export function whenOf({ atMs, model }: ModelIndex, line: number): string {
  const { offsetMs, known } = model;
  if (offsetMs === null || known !== 'lanes') return timeText(atMs[line]!, offsetMs);
  const write = lengthOf(model) > SHOW_DATE_ABOVE_MS ? dayAndTime : clockTime;
  return write(atMs[line]!, 'second', offsetMs);
}

/** The full line: time, member and sentence. */
export function lineText(data: ModelIndex, line: number): string {
  const member = data.memberOf(line);
  const name = member < 0 ? '' : `${data.nameOf(member)} `;
  return `${whenOf(data, line)}  ${name}${sentenceOf(data, line)}`;
}

/** How many members received, refused or missed a frame. */
export function countOutcomes(
  data: ModelIndex,
  frame: number,
): Readonly<Record<OutcomeGroup, number>> {
  const { arrivals, fates } = data.model;
  const counts = { heard: 0, refused: 0, lost: 0 };
  for (const arrival of data.arrivalsOf(frame)) counts[fates[arrivals.fate[arrival]!]!.group] += 1;
  return counts;
}

function frameText({ model: { frames, kinds, words } }: ModelIndex, frame: number): string {
  const kind = kinds[frames.kind[frame]!]!.name.toUpperCase();
  const text = words[frames.words[frame]!]!;
  return text === '' ? kind : `${kind} ${text}`;
}

function arrivalText(data: ModelIndex, arrival: number): string {
  const { arrivals, frames, fates } = data.model;
  const frame = arrivals.frame[arrival]!;
  const { group, name, help } = fates[arrivals.fate[arrival]!]!;
  const what = `${frameText(data, frame)}, from ${data.nameOf(frames.sender[frame]!)}`;
  if (group === 'heard') return `receives ${what}`;
  if (group === 'refused') return `rejects ${what}: ${help}`;
  const how = `${name.replace('lost: ', '')}: ${help}`;
  if (arrivals.to[arrival]! < 0) return `${what} could not be sent (${how})`;
  return `does not receive ${what} (${how})`;
}

/** A short list of a frame's receivers, grouped by outcome. */
function formatOutcomes(data: ModelIndex, frame: number): string {
  const { arrivals, fates } = data.model;
  const byOutcome = Map.groupBy(
    data.arrivalsOf(frame),
    (arrival) => fates[arrivals.fate[arrival]!]!.name,
  );
  if (byOutcome.size === 0) return '';
  const parts = [...byOutcome].map(([outcome, copies]) => {
    const members = new Set(copies.map((arrival) => receiverOf(data, arrival)));
    const names = [...members].join(' ');
    const { group } = fates[arrivals.fate[copies[0]!]!]!;
    return group === 'heard' ? `received by ${names}` : `${outcome} (${names})`;
  });
  return ` → ${parts.join('; ')}`;
}

interface Delivery {
  readonly to: string;
  readonly after: string;
  readonly outcome: string;
}

/** Each delivery of a frame: receiver, latency and outcome. */
export function deliveriesOf(data: ModelIndex, frame: number): Delivery[] {
  const { arrivals, frames, fates } = data.model;
  return [...data.arrivalsOf(frame)].map((arrival): Delivery => {
    const { group, name, help } = fates[arrivals.fate[arrival]!]!;
    return {
      to: receiverOf(data, arrival),
      after: duration(arrivals.atMs[arrival]! - frames.sentMs[frame]!),
      outcome: group === 'heard' ? name : `${name} (${help})`,
    };
  });
}

function receiverOf(data: ModelIndex, arrival: number): string {
  const to = data.model.arrivals.to[arrival]!;
  return to < 0 ? 'all' : data.nameOf(to);
}
