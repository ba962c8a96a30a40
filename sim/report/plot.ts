/**
 * The parts of every static chart. Shapes stretch to the width of the page, and text is placed by
 * percentages so that it keeps its size on a phone.
 */

import { escapeHtml } from './document.ts';

/** The width of the coordinate system. Its height is 100. */
export const WIDTH = 2000;

/** A labelled place on the x axis, from 0 at the left to 1. */
export type Tick = readonly [share: number, text: string];
/** `level` goes from 0 at the bottom to 100. */
export type Spot = readonly [share: number, level: number];

export function xOf(share: number): number {
  return Math.round(WIDTH * Math.min(1, share));
}

export function percent(share: number): string {
  return `${Number((100 * share).toFixed(2))}%`;
}

/** `shapes` use the coordinate system, and `overlay` uses percentages. */
export function chartSvg(
  name: string,
  label: string,
  ticks: readonly Tick[],
  shapes: readonly string[],
  overlay = '',
): string {
  const grid = ticks.map(([share]) => `M${xOf(share)} 0v100`).join('');
  return (
    `<svg class="chart ${name}" role="img" aria-label="${escapeHtml(label)}">` +
    `<svg viewBox="0 0 ${WIDTH} 100" preserveAspectRatio="none">` +
    `<path class="grid" d="${grid}"/>${shapes.join('')}</svg>${overlay}</svg>`
  );
}

export function axisSvg(ticks: readonly Tick[]): string {
  const labels = ticks.map(([share, text]) => {
    const anchor = share === 0 ? 'start' : share > 0.95 ? 'end' : 'middle';
    return `<text x="${percent(share)}" y="13" text-anchor="${anchor}">${text}</text>`;
  });
  return `<svg class="axis" aria-hidden="true">${labels.join('')}</svg>`;
}

export function scaleLabel(level: number, text: string): string {
  return `<text x="-5" y="${100 - level}%" dy="4" text-anchor="end">${text}</text>`;
}

export function levelLine(name: string, level: number): string {
  return `<path class="${name}" d="M0 ${100 - level}H${WIDTH}"/>`;
}

/** A line through the spots, with a gap at each null. */
export function curve(name: string, spots: readonly (Spot | null)[]): string {
  const path = spots.map((spot, at) =>
    spot ? `${spots[at - 1] ? ' ' : 'M'}${xOf(spot[0])} ${100 - spot[1]}` : '',
  );
  return spots.length === 0 ? '' : `<path class="${name}" d="${path.join('')}"/>`;
}

export function dot(name: string, [share, level]: Spot): string {
  return `<circle class="${name}" cx="${percent(share)}" cy="${100 - level}%" r="4"/>`;
}

export function legend(keys: readonly string[]): string {
  return `<ul class="legend">${keys.join('')}</ul>`;
}

export function key(name: string, text: string): string {
  return `<li><i class="${name}"></i>${text}</li>`;
}
