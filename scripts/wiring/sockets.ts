/**
 * Draws a computer with a label for each used socket. Below the board, the leftmost socket has the
 * lowest label, so the leader lines never cross.
 */

import { COMPUTERS, type Computer, type Socket } from './computers.ts';
import type { Drawing } from './draw.ts';
import { type Box, type Point, tidy } from './geometry.ts';
import type { Shape } from './shapes.ts';
import { box, COLOURS, circle, GREY, INK, LABEL, NOTE, onLine, PAPER, text } from './style.ts';
import { svgOf } from './svg.ts';
import { textWidth } from './text-width.ts';

const BOARD: Point = { x: 18, y: 13 };
const MARGIN = 4;
/** From the board to the labels at its right, and between lines of labels below it. */
const GAP = 9;
const LINE = 6;
const HOLE = 3.5;

export const COMPUTER_NAMES = COMPUTERS.map(({ name }) => name);

export function computerSvg(name: string): string {
  const computer = COMPUTERS.find((candidate) => candidate.name === name)!;
  const { title } = computer;
  const uses = computer.sockets.flatMap(({ label, use }) =>
    use === null ? [] : [`${label}: ${use}.`],
  );
  const description = `What goes into which socket. ${uses.join(' ')} Made by scripts/wiring.ts; one unit is one millimetre.`;
  return svgOf({ title, description }, drawComputer(computer));
}

export function drawComputer(computer: Computer): Drawing {
  const { width, height, title, holesApart, header, sockets } = computer;
  const used = sockets.filter(({ use }) => use !== null);
  const labels = [...beside(computer, used), ...below(computer, used)];
  const holes = [HOLE, HOLE + holesApart].flatMap((x) =>
    [HOLE, height - HOLE].map((y) => ({ x, y })),
  );
  const shapes: Shape[] = [
    text({ x: MARGIN, y: 6.5 }, title, 3.2, 'start', INK, true),
    box({ ...BOARD, width, height }, 3, 'fill="#e7f0e6" stroke="#237334" stroke-width="0.4"'),
    ...holes.map((hole) =>
      circle(onBoard(hole), 1.35, `fill="${PAPER}" stroke="${GREY}" stroke-width="0.2"`),
    ),
    box(placed(header), 0.5, 'fill="#33404f"'),
    text(
      onBoard({ x: header.x + header.width / 2, y: 8.6 }),
      'header of 40 pins: stays empty',
      LABEL,
      'middle',
      GREY,
    ),
    ...sockets.flatMap((socket) => drawSocket(computer, socket)),
    ...labels.flatMap(({ shapes: each }) => each),
  ];
  const right = Math.max(BOARD.x + width, ...labels.map((label) => label.right)) + MARGIN;
  const bottom = Math.max(BOARD.y + height, ...labels.map((label) => label.bottom)) + MARGIN;
  const size = { width: tidy(right), height: tidy(bottom) };
  return { ...size, shapes: [box({ x: 0, y: 0, ...size }, 2, `fill="${PAPER}"`), ...shapes] };
}

interface Label {
  readonly shapes: readonly Shape[];
  readonly right: number;
  readonly bottom: number;
}

function beside(computer: Computer, used: readonly Socket[]): Label[] {
  return used
    .filter(({ edge }) => edge === 'right')
    .map((socket) => {
      const { y } = mouthOf(computer, socket);
      const x = BOARD.x + computer.width + GAP;
      return labelled(socket, [mouthOf(computer, socket), { x, y }]);
    });
}

function below(computer: Computer, used: readonly Socket[]): Label[] {
  const across = (socket: Socket) => (socket.edge === 'left' ? -BOARD.x / 3 : socket.at);
  const fromTheRight = used
    .filter(({ edge }) => edge !== 'right')
    .sort((a, b) => across(b) - across(a));
  return fromTheRight.map((socket, row) => {
    const from = mouthOf(computer, socket);
    const y = tidy(BOARD.y + computer.height + LINE * (row + 1) + 2);
    const x = socket.edge === 'left' ? tidy(BOARD.x + across(socket)) : from.x;
    const turn = socket.edge === 'left' ? [{ x, y: from.y }] : [];
    return labelled(socket, [from, ...turn, { x, y }, { x: tidy(x + 3), y }]);
  });
}

function labelled({ use }: Socket, way: readonly Point[]): Label {
  const end = way.at(-1)!;
  const d = way
    .map(({ x, y }, index) => `${index === 0 ? 'M' : 'L'}${tidy(x)} ${tidy(y)}`)
    .join(' ');
  const style = `fill="none" stroke="${COLOURS.blue}" stroke-width="0.5"`;
  const at = { x: tidy(end.x + 1.2), y: onLine(end.y, NOTE) };
  return {
    shapes: [
      { is: 'path', d, style },
      circle(way[0]!, 0.7, `fill="${COLOURS.blue}"`),
      text(at, use!, NOTE, 'start', INK),
    ],
    right: at.x + textWidth(use!, NOTE),
    bottom: end.y + NOTE / 2,
  };
}

function drawSocket(computer: Computer, socket: Socket): Shape[] {
  const at = bodyOf(computer, socket);
  const middle = { x: tidy(at.x + at.width / 2), y: onLine(at.y + at.height / 2, LABEL) };
  // What is written into a small socket would not fit: it stands above, on the board.
  const fits = textWidth(socket.label, LABEL) < at.width - 0.6;
  const where = fits ? middle : { x: middle.x, y: tidy(at.y - 0.9) };
  const style = `fill="${socket.use === null ? '#dfe3e8' : '#c8d7ee'}" stroke="${GREY}" stroke-width="0.25"`;
  return [box(at, 0.6, style), text(where, socket.label, LABEL, 'middle', INK)];
}

/** Sockets stand out a little over the edge; the card lies within. */
function bodyOf({ width, height }: Computer, { edge, at, width: along, depth }: Socket): Box {
  const OUT = 1.5;
  const half = along / 2;
  if (edge === 'right')
    return placed({ x: width - depth + OUT, y: at - half, width: depth, height: along });
  if (edge === 'left') return placed({ x: 0, y: at - half, width: depth, height: along });
  return placed({ x: at - half, y: height - depth + OUT, width: along, height: depth });
}

/** Where a plug goes in. */
function mouthOf(computer: Computer, socket: Socket): Point {
  const { x, y, width, height } = bodyOf(computer, socket);
  if (socket.edge === 'right') return { x: tidy(x + width), y: tidy(y + height / 2) };
  if (socket.edge === 'left') return { x, y: tidy(y + height / 2) };
  return { x: tidy(x + width / 2), y: tidy(y + height) };
}

function onBoard({ x, y }: Point): Point {
  return { x: tidy(BOARD.x + x), y: tidy(BOARD.y + y) };
}

function placed({ x, y, width, height }: Box): Box {
  return { ...onBoard({ x, y }), width, height };
}
