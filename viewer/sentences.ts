/**
 * Formats transcript lines as sentences. They are built on demand rather than stored, because most
 * of a trace is frames, and each frame appears in many lines.
 */
import { type Data, WHAT } from './data.ts';
import type { FateGroup } from './model.ts';
import { lengthOf } from './span.ts';
import { clockTime, dayAndTime, duration, timeText } from './times.ts';

const MOST_OF_A_DAY_MS = 20 * 3_600_000;

/** The text that follows the member's name, without the delivery outcomes of a sent frame. */
export function shortSentenceOf(data: Data, line: number): string {
  const { words, happenings } = data.model;
  const ref = data.ref[line]!;
  if (data.what[line] === WHAT.happening) return words[happenings.words[ref]!]!;
  return data.what[line] === WHAT.frame ? `sends ${frameText(data, ref)}` : arrivalText(data, ref);
}

/** Like `shortSentenceOf`, with the delivery outcomes. */
export function sentenceOf(data: Data, line: number): string {
  const short = shortSentenceOf(data, line);
  if (data.what[line] !== WHAT.frame || data.model.known !== 'heard') return short;
  return `${short}${fatesText(data, data.ref[line]!)}`;
}

/** The line's time, with the date if the model spans days. */
export function whenOf({ atMs, model }: Data, line: number): string {
  const { offsetMs, known } = model;
  if (offsetMs === null || known !== 'lanes') return timeText(atMs[line]!, offsetMs);
  const write = lengthOf(model) > MOST_OF_A_DAY_MS ? dayAndTime : clockTime;
  return write(atMs[line]!, 'second', offsetMs);
}

/** The full line: time, member and sentence. */
export function lineText(data: Data, line: number): string {
  const member = data.memberOf(line);
  const name = member < 0 ? '' : `${data.nameOf(member)} `;
  return `${whenOf(data, line)}  ${name}${sentenceOf(data, line)}`;
}

/** How many members received, refused or missed a frame. */
export function fateCounts(data: Data, frame: number): Readonly<Record<FateGroup, number>> {
  const { arrivals, fates } = data.model;
  const counts = { heard: 0, refused: 0, lost: 0 };
  for (const arrival of data.arrivalsOf(frame)) counts[fates[arrivals.fate[arrival]!]!.group] += 1;
  return counts;
}

function frameText({ model: { frames, kinds, words } }: Data, frame: number): string {
  const kind = kinds[frames.kind[frame]!]!.name.toUpperCase();
  const text = words[frames.words[frame]!]!;
  return text === '' ? kind : `${kind} ${text}`;
}

function arrivalText(data: Data, arrival: number): string {
  const { arrivals, frames, fates } = data.model;
  const frame = arrivals.frame[arrival]!;
  const { group, name, help } = fates[arrivals.fate[arrival]!]!;
  const what = `${frameText(data, frame)}, from ${data.nameOf(frames.sender[frame]!)}`;
  if (group === 'heard') return `hears ${what}`;
  if (group === 'refused') return `refuses ${what}: ${help}`;
  const how = `${name.replace('lost: ', '')}, ${help}`;
  if (arrivals.to[arrival]! < 0) return `${what} never leaves its sender (${how})`;
  return `does not get ${what} (${how})`;
}

/** A short list of a frame's receivers, grouped by outcome. */
function fatesText(data: Data, frame: number): string {
  const { arrivals, fates } = data.model;
  const byFate = Map.groupBy(
    data.arrivalsOf(frame),
    (arrival) => fates[arrivals.fate[arrival]!]!.name,
  );
  if (byFate.size === 0) return '';
  const parts = [...byFate].map(([fate, copies]) => {
    const members = new Set(copies.map((arrival) => receiverOf(data, arrival)));
    const names = [...members].join(' ');
    return fate === 'heard' ? `heard by ${names}` : `${fate} (${names})`;
  });
  return ` → ${parts.join('; ')}`;
}

export interface Copy {
  readonly to: string;
  readonly after: string;
  readonly fate: string;
}

/** Each delivery of a frame: receiver, latency and outcome. */
export function copiesOf(data: Data, frame: number): Copy[] {
  const { arrivals, frames, fates } = data.model;
  return [...data.arrivalsOf(frame)].map((arrival): Copy => {
    const { group, name, help } = fates[arrivals.fate[arrival]!]!;
    return {
      to: receiverOf(data, arrival),
      after: duration(arrivals.atMs[arrival]! - frames.sentMs[frame]!),
      fate: group === 'heard' ? name : `${name} (${help})`,
    };
  });
}

function receiverOf(data: Data, arrival: number): string {
  const to = data.model.arrivals.to[arrival]!;
  return to < 0 ? 'all' : data.nameOf(to);
}
