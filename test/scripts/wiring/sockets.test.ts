import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { COMPUTERS } from '../../../scripts/wiring/computers.ts';
import type { Box } from '../../../scripts/wiring/geometry.ts';
import type { Shape } from '../../../scripts/wiring/shapes.ts';
import { computerSvg, drawComputer } from '../../../scripts/wiring/sockets.ts';
import { textWidth } from '../../../scripts/wiring/text-width.ts';

const root = join(import.meta.dirname, '../../..');

/** The room of each text. */
function textsOf(shapes: readonly Shape[]): (Box & { readonly text: string })[] {
  return shapes.flatMap((shape) => {
    if (shape.is !== 'text') return [];
    const { at, text, size, anchor, bold } = shape;
    const width = textWidth(text, size, bold);
    const x = anchor === 'middle' ? at.x - width / 2 : at.x;
    return [{ text, x, y: at.y - size * 0.8, width, height: size }];
  });
}

const meet = (a: Box, b: Box) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

/** Upright and level pieces of the lines to the labels. */
function piecesOf(shapes: readonly Shape[]): Box[] {
  return shapes.flatMap((shape) => {
    if (shape.is !== 'path') return [];
    const points = [...shape.d.matchAll(/[ML]([\d.-]+) ([\d.-]+)/g)].map(([, x, y]) => [+x!, +y!]);
    return points.slice(1).map(([x, y], index) => {
      const [x0, y0] = points[index]!;
      const size = { width: Math.abs(x! - x0!) + 0.5, height: Math.abs(y! - y0!) + 0.5 };
      return { x: Math.min(x!, x0!) - 0.25, y: Math.min(y!, y0!) - 0.25, ...size };
    });
  });
}

describe.each(COMPUTERS)('$title', (computer) => {
  const drawing = drawComputer(computer);
  const texts = textsOf(drawing.shapes);

  test("the manual's picture is current (to update it, run node scripts/wiring.ts)", () => {
    const path = join(root, `docs/pictures/sockets-${computer.name}.svg`);
    expect(readFileSync(path, 'utf8')).toBe(computerSvg(computer.name));
  });

  test('no text overlaps another text, a line or the edge', () => {
    for (const [index, one] of texts.entries()) {
      for (const other of texts.slice(index + 1))
        expect(meet(one, other), `${one.text} / ${other.text}`).toBe(false);
      for (const piece of piecesOf(drawing.shapes)) expect(meet(one, piece), one.text).toBe(false);
      expect(one.x + one.width).toBeLessThanOrEqual(drawing.width);
      expect(one.y + one.height).toBeLessThanOrEqual(drawing.height);
    }
  });

  test('labels the sockets for the power, the card and the Arduino', () => {
    const textShape = texts.map(({ text }) => text).join('; ');
    expect(textShape).toMatch(/5\.1 V/);
    expect(textShape).toMatch(/card with 64-bit Raspberry Pi OS Lite/);
    expect(textShape).toMatch(/Arduino/);
  });

  test('no sockets overlap', () => {
    for (const edge of ['right', 'bottom'] as const) {
      const along = computer.sockets.filter((socket) => socket.edge === edge);
      const sorted = along.toSorted((a, b) => a.at - b.at);
      for (const [index, socket] of sorted.slice(1).entries()) {
        const before = sorted[index]!;
        expect(socket.at - before.at).toBeGreaterThan((socket.width + before.width) / 2);
      }
    }
  });
});
