/**
 * Draws a space-time diagram (Lamport 1978, figure 1) with time running down: a line per station, a
 * labelled arrow per message, and bars for the stations' states.
 */

import { readFileSync } from 'node:fs';
import type { Span } from '../../../monitor/viewer/span.ts';
import { escapeHtml, palette } from '../../report/document.ts';

export interface Arrow {
  /** The same for all copies of one message. */
  readonly message: string;
  readonly kind: string;
  /** Indices into `stations`. */
  readonly from: number;
  readonly to: number;
  readonly sentMs: number;
  readonly heardMs: number;
}

export interface Bar {
  readonly station: number;
  readonly look: 'thick' | 'thin';
  readonly fromMs: number;
  readonly toMs: number;
}

export interface SpaceTime {
  readonly title: string;
  readonly stations: readonly string[];
  readonly arrows: readonly Arrow[];
  readonly bars: readonly Bar[];
  readonly span: Span;
  /** A message's typical latency, which sets the diagram's scale. */
  readonly hopMs: number;
  /** The legend's labels for bars and arrows. */
  readonly labels: Readonly<Record<Bar['look'] | Tone, string>>;
}

/** Whether a message requests something, grants it, or only informs. */
type Tone = 'asks' | 'allows' | 'tells';

const WIDTH = 700;
const MARGIN = 70;
const HEAD = 92;
const FOOT = 56;
const HOP = 36;
const BAR_WIDTH = { thick: 16, thin: 5 } as const;

const LEGEND_STEP = 133;
/** The offset between two messages with the same sender, receiver and time. */
const PARALLEL_OFFSET = 4;

const KINDS: Readonly<Record<Tone, readonly string[]>> = {
  asks: ['request', 'enter', 'inquire', 'election', 'claim', 'request-vote'],
  allows: ['token', 'privilege', 'grant', 'admit', 'locked', 'reply', 'vote'],
  tells: [],
};
const TONES = Object.keys(KINDS) as Tone[];

/** @returns An SVG file, 700 pixels wide, for light and dark pages. */
export function drawSpaceTime(story: SpaceTime): string {
  const { title, stations, arrows, bars, span, hopMs } = story;
  const gap = (WIDTH - 2 * MARGIN) / (stations.length - 1);
  const x = (station: number): number => MARGIN + station * gap;
  const y = (atMs: number): number => HEAD + ((atMs - span.fromMs) / hopMs) * HOP;
  /** Half the width of a station's line or bar at that time. */
  const edge = (station: number, atMs: number): number => {
    const here = bars.filter(
      (bar) => bar.station === station && bar.fromMs <= atMs && atMs <= bar.toMs,
    );
    return Math.max(1, ...here.map(({ look }) => BAR_WIDTH[look] / 2));
  };
  const drawn = arrows.map((arrow, index) => {
    const { kind, from, to, sentMs, heardMs } = arrow;
    const side = Math.sign(to - from);
    const parallel = arrows.slice(0, index).filter((other) => isParallel(other, arrow));
    const below = parallel.length * PARALLEL_OFFSET;
    return {
      kind,
      text: isOutermost(arrow, arrows) ? kind : null,
      x1: x(from) + side * edge(from, sentMs),
      y1: y(sentMs) + below,
      x2: x(to) - side * edge(to, heardMs),
      y2: y(heardMs) + below,
    };
  });
  const end = y(span.toMs);
  const height = Math.ceil(end + FOOT);
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${height}" viewBox="0 0 ${WIDTH} ${height}" role="img" aria-labelledby="title text">
<title id="title">${escapeHtml(title)}</title>
<desc id="text">${escapeHtml(describeDiagram(story))}</desc>
<style>${palette()}${readFileSync(new URL('space-time.css', import.meta.url), 'utf8')}</style>
<defs>
${TONES.map(headOf).join('\n')}
</defs>
<rect class="paper" x="0.5" y="0.5" width="${WIDTH - 1}" height="${height - 1}" rx="10"/>
<text class="title" x="20" y="32">${escapeHtml(title)}</text>
<text class="aside" x="${WIDTH - 20}" y="32">Time runs downward</text>
${stations.map((name, station) => lifelineOf(name, x(station), end)).join('\n')}
${bars.map(({ station, look, fromMs, toMs }) => barOf(look, x(station), y(fromMs), y(toMs))).join('\n')}
${drawn.map(({ kind, x1, y1, x2, y2 }) => arrowOf(toneOf(kind), x1, y1, x2, y2)).join('\n')}
${positionLabels(gap, drawn).map(labelOf).join('\n')}
${legendOf(story, height - 22)}
</svg>
`;
}

const tidy = (value: number): number => Math.round(value * 10) / 10;

function arrowOf(tone: Tone, x1: number, y1: number, x2: number, y2: number): string {
  return `<path class="arrow ${tone}" marker-end="url(#${tone})" d="M${tidy(x1)} ${tidy(y1)}L${tidy(x2)} ${tidy(y2)}"/>`;
}

function toneOf(kind: string): Tone {
  return TONES.find((tone) => KINDS[tone].includes(kind)) ?? 'tells';
}

/** Whether this is the message's longest arrow on its side, which is drawn on top. */
function isOutermost({ message, from, to }: Arrow, arrows: readonly Arrow[]): boolean {
  return !arrows.some(
    (other) => other.message === message && (to > from ? other.to > to : other.to < to),
  );
}

function isParallel(one: Arrow, other: Arrow): boolean {
  return one.from === other.from && one.to === other.to && one.sentMs === other.sentMs;
}

function headOf(tone: Tone): string {
  return `<marker id="${tone}" class="head ${tone}" viewBox="0 0 10 8" refX="10" refY="4" markerWidth="10" markerHeight="8" markerUnits="userSpaceOnUse" orient="auto"><path d="M0 0L10 4L0 8z"/></marker>`;
}

function lifelineOf(name: string, x: number, end: number): string {
  return `<text class="name" x="${tidy(x)}" y="${HEAD - 22}">${escapeHtml(name)}</text>
<path class="life" d="M${tidy(x)} ${HEAD - 12}V${tidy(end)}"/>`;
}

function barOf(look: Bar['look'], x: number, top: number, bottom: number): string {
  const width = BAR_WIDTH[look];
  return `<rect class="${look}" x="${tidy(x - width / 2)}" y="${tidy(top)}" width="${width}" height="${tidy(bottom - top)}" rx="2.5"/>`;
}

function labelOf({ text, x, y, angle }: ReturnType<typeof positionLabels>[number]): string {
  return `<text class="label" transform="translate(${tidy(x)} ${tidy(y)}) rotate(${tidy(angle)})">${escapeHtml(text)}</text>`;
}

/** A row of symbols with their labels. */
function legendOf({ labels }: SpaceTime, y: number): string {
  const signs: readonly [word: string, sign: string][] = [
    [labels.thick, barOf('thick', 10, y - 11, y + 3)],
    [labels.thin, barOf('thin', 10, y - 11, y + 3)],
    ...TONES.map((tone): [string, string] => [labels[tone], arrowOf(tone, 0, y - 4, 22, y - 4)]),
  ];
  return signs
    .map(([word, sign], index) => {
      const x = 20 + index * LEGEND_STEP;
      return `<g transform="translate(${x})">${sign}<text x="30" y="${y}">${escapeHtml(word)}</text></g>`;
    })
    .join('\n');
}

interface Sentence {
  readonly atMs: number;
  readonly text: string;
}

/** Describes a space-time diagram in chronological sentences, for screen readers. */
export function describeDiagram({ stations, arrows, bars, labels }: SpaceTime): string {
  const copies = Map.groupBy(arrows, ({ message }) => message);
  const sayings = [...copies.values()].map((all): Sentence => {
    const { kind, from, sentMs } = all[0]!;
    const receivers = all.map(({ to }) => stations[to]).join(' and ');
    return { atMs: sentMs, text: `${stations[from]} sends ${kind} to ${receivers}.` };
  });
  const beginnings = bars.map(
    ({ station, look, fromMs }): Sentence => ({
      atMs: fromMs,
      text: `${stations[station]}: ${labels[look]}.`,
    }),
  );
  return [...beginnings, ...sayings]
    .sort((one, other) => one.atMs - other.atMs)
    .map(({ text }) => text)
    .join(' ');
}

interface Segment {
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
}

interface Label {
  readonly text: string;
  /** The centre of the text's baseline. */
  readonly x: number;
  readonly y: number;
  /** In degrees, clockwise. */
  readonly angle: number;
}

/** A generous estimate of a sans-serif letter's width in a label, in pixels. */
const LETTER_WIDTH = 6.6;
const LINE_HEIGHT = 13;
/** Baseline offsets from the arrow: above it, or else below. */
const BESIDE_LINE = [-4, 12] as const;
const FROM_SENDER = 16;
/** Room for the arrowhead. */
const FROM_RECEIVER = 26;

/**
 * @param gap The distance between two stations' lines. No label crosses a line.
 * @param arrows All arrows. Those with a text get a label.
 */
function positionLabels(
  gap: number,
  arrows: readonly (Segment & { readonly text: string | null })[],
): Label[] {
  const positioned: (Label & { readonly width: number })[] = [];
  for (const arrow of arrows) {
    const { text, x1, y1, x2, y2 } = arrow;
    if (text === null) continue;
    const width = text.length * LETTER_WIDTH;
    const slope = (y2 - y1) / (x2 - x1);
    const angle = (Math.atan(slope) * 180) / Math.PI;
    const cost = ({ x, y }: Label): number => {
      const covered = positioned.filter(
        (other) =>
          Math.abs(other.x - x) < (other.width + width) / 2 + 3 &&
          Math.abs(other.y - y) < LINE_HEIGHT,
      );
      const crossed = arrows.filter((other) => other !== arrow && crosses(other, x, y, width));
      return 10 * covered.length + crossed.length;
    };
    const candidates = BESIDE_LINE.flatMap((beside) =>
      distancesOf(Math.abs(x2 - x1), gap, width).map((distance): Label => {
        const x = x1 + Math.sign(x2 - x1) * distance;
        return { text, x, y: y1 + slope * (x - x1) + beside, angle };
      }),
    );
    const best = candidates.reduce((one, other) => (cost(other) < cost(one) ? other : one));
    positioned.push({ ...best, width });
  }
  return positioned;
}

/** Candidate distances from the sender to the text's centre: each gap's start, middle and end. */
function distancesOf(length: number, gap: number, width: number): number[] {
  const gaps = Math.max(1, Math.round(length / gap));
  return Array.from({ length: gaps }, (_, index) => index * gap).flatMap((start) => [
    start + FROM_SENDER + width / 2,
    start + gap / 2,
    start + gap - FROM_RECEIVER - width / 2,
  ]);
}

/** Whether an arrow crosses a label, tested at the label's ends and centre. */
function crosses({ x1, y1, x2, y2 }: Segment, x: number, y: number, width: number): boolean {
  return [x - width / 2, x, x + width / 2].some((at) => {
    const share = (at - x1) / (x2 - x1);
    const above = y - (y1 + share * (y2 - y1));
    return share > 0 && share < 1 && above > -2 && above < LINE_HEIGHT - 2;
  });
}
