/** Positions labels along arrows with the least overlap, preferring positions near the sender. */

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
export function positionLabels(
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
