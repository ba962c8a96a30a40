/** Random sequences of edits to a swarm file, for the simulator and for real processes. */

import { RandomStream } from '../../../sim/world/random-stream.ts';
import { type GuardName, hasController } from '../../../src/protocol/index.ts';

interface RobotLine {
  readonly id: string;
  /** Without one, the rank is derived from the ID. */
  readonly rank?: number | undefined;
}

interface PadLine {
  readonly id: string;
  readonly guard: GuardName;
}

export interface Lines {
  readonly robots: readonly RobotLine[];
  readonly pads: readonly PadLine[];
}

/** The owner edits the file, and runs the tool. */
export interface Step {
  readonly edits: readonly EditName[];
  readonly file: Lines;
  /** The listed members that have lost their state. */
  readonly newCards: readonly string[];
  /** The tool is stopped `afterMs` after it has reported this many changes. */
  readonly interruption: { readonly changes: number; readonly afterMs: number } | null;
}

export interface EditSequence {
  readonly first: Lines;
  /** The last step is not interrupted. */
  readonly steps: readonly Step[];
}

const MAX_ROBOTS = 5;
const MAX_PADS = 2;
/** Few ranks, so that they are often reused. */
const RANKS = [1, 2, 3, 4, 5, 6];

class Editor {
  robots: readonly RobotLine[] = [];
  pads: readonly PadLine[] = [];
  readonly random: RandomStream;
  /** The last line of every member that was ever listed. */
  readonly known = new Map<string, RobotLine | PadLine>();
  readonly earlier: Lines[] = [];
  private readonly guards: readonly PadLine['guard'][];
  private readonly derivesRanks: boolean;
  private nextNumber = 1;

  constructor(random: RandomStream) {
    this.random = random;
    this.guards = random.pick<PadLine['guard'][]>([
      ['controller'],
      ['robots'],
      ['robots', 'controller'],
      ['hub', 'hub', 'controller'],
    ]);
    this.derivesRanks = random.happens(0.2);
    for (let count = 1 + random.below(4); count > 0; count -= 1) this.addRobot();
    // The first pad without a controller cannot be added later.
    this.pads = [{ id: this.newId('p'), guard: this.guards[0]! }];
    if (random.happens(0.3)) this.addPad();
  }

  save(): Lines {
    const { robots, pads } = this;
    for (const line of [...robots, ...pads]) this.known.set(line.id, line);
    this.earlier.push({ robots, pads });
    return { robots, pads };
  }

  newId(letter: 'r' | 'p'): string {
    return `${letter}${this.nextNumber++}`;
  }

  addRobot({ id, rank }: RobotLine = { id: this.newId('r') }): void {
    const free = RANKS.filter((one) => !this.robots.some((robot) => robot.rank === one));
    const chosen = free.includes(rank!) ? rank : this.random.pick(free);
    const line = { id, rank: this.derivesRanks && this.random.happens(0.7) ? undefined : chosen };
    if (this.robots.length < MAX_ROBOTS) this.robots = this.inserted(this.robots, line);
  }

  addPad(line: PadLine = { id: this.newId('p'), guard: this.random.pick(this.guards) }): void {
    if (this.pads.length < MAX_PADS) this.pads = this.inserted(this.pads, line);
  }

  /** At least one of the lines, and often all. */
  some<Line>(lines: readonly Line[]): Line[] {
    const count = this.random.happens(0.4) ? lines.length : 1 + this.random.below(lines.length);
    return this.shuffled(lines).slice(0, count);
  }

  shuffled<Line>(lines: readonly Line[]): Line[] {
    return lines.reduce<Line[]>((result, line) => this.inserted(result, line), []);
  }

  /** Deletes some lines, but never all. */
  thinned<Line>(lines: readonly Line[]): Line[] {
    const deleted = this.some(lines).slice(0, lines.length - 1);
    return lines.filter((line) => !deleted.includes(line));
  }

  renamed<Line extends { id: string }>(lines: readonly Line[], letter: 'r' | 'p'): Line[] {
    const chosen = this.some(lines);
    return lines.map((line) =>
      chosen.includes(line) ? { ...line, id: this.newId(letter) } : line,
    );
  }

  rerank(ranks: readonly (number | undefined)[]): void {
    const shuffled = this.shuffled(ranks);
    this.robots = this.robots.map(({ id }, at) => ({ id, rank: shuffled[at] }));
  }

  private inserted<Line>(lines: readonly Line[], line: Line): Line[] {
    return lines.toSpliced(this.random.below(lines.length + 1), 0, line);
  }
}

const EDITS = {
  'rename robots': (file) => {
    file.robots = file.renamed(file.robots, 'r');
  },
  'rename pads': (file) => {
    file.pads = file.renamed(file.pads, 'p');
  },
  'delete robots': (file) => {
    file.robots = file.thinned(file.robots);
  },
  'delete pads': (file) => {
    file.pads = file.thinned(file.pads);
  },
  'add a robot': (file) => file.addRobot(),
  'add a pad': (file) => file.addPad(),
  'restore lines': (file) => {
    const ids = [...file.robots, ...file.pads].map(({ id }) => id);
    for (const line of file.some([...file.known.values()].filter(({ id }) => !ids.includes(id))))
      if ('guard' in line) file.addPad(line);
      else file.addRobot(line);
  },
  'restore a file': (file) => {
    Object.assign(file, file.random.pick(file.earlier));
  },
  reorder: (file) => {
    file.robots = file.shuffled(file.robots);
    file.pads = file.shuffled(file.pads);
  },
  'swap ranks': (file) => file.rerank(file.robots.map(({ rank }) => rank)),
  'new ranks': (file) => file.rerank(RANKS),
} satisfies Record<string, (file: Editor) => void>;

type EditName = keyof typeof EDITS;

export const EDIT_NAMES = Object.keys(EDITS) as readonly EditName[];

export function editSequence(seed: number): EditSequence {
  const random = new RandomStream(seed, 'edits');
  const editor = new Editor(random);
  const first = editor.save();
  const steps: Step[] = [];
  for (let left = 1 + random.below(4); left > 0; left -= 1) {
    const isRepeated = !!steps.at(-1)?.interruption && random.happens(0.4);
    const edits = Array.from({ length: isRepeated ? 0 : 1 + random.below(3) }, () =>
      random.happens(0.2) ? 'rename robots' : random.pick(EDIT_NAMES),
    );
    for (const edit of edits) EDITS[edit](editor);
    const file = editor.save();
    const newCards = random.happens(0.3) ? editor.some(withProcess(file)) : [];
    const interruption =
      left > 1 && random.happens(0.5)
        ? { changes: random.below(3), afterMs: random.between(0, 12_000) }
        : null;
    steps.push({ edits, file, newCards, interruption });
  }
  return { first, steps };
}

/** The IDs of the robots and the pad controllers. */
export function withProcess({ robots, pads }: Lines): string[] {
  return [...robots, ...pads.filter(hasController)].map(({ id }) => id);
}

/** `settings` are further lines of the file, and `board` is the hardware of each robot. */
export function swarmFileText(
  { robots, pads }: Lines,
  broker: string,
  settings: string,
  board: unknown = 'virtual',
): string {
  const list = (lines: readonly object[], its: unknown): string =>
    lines.map((line) => `\n  - ${JSON.stringify({ ...line, board: its })}`).join('');
  return [
    'swarm: lab',
    'zone: main',
    'key: { file: ./swarm.key }',
    `radio: { mqtt: "${broker}" }`,
    `telemetry: { mqtt: "${broker}" }`,
    settings,
    `robots:${list(robots, board)}`,
    `pads:${list(pads, 'virtual')}\n`,
  ].join('\n');
}
