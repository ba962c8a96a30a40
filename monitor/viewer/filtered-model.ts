/** Applies the filter checkboxes and the search text to a model. */
import { LINE_TYPE, lowerBound, type ModelIndex } from './model-index.ts';
import { lineText } from './sentences.ts';
import type { Span } from './span.ts';

export interface FilterState {
  /** Keys of the unchecked boxes, such as `member r1`. */
  readonly hidden: ReadonlySet<string>;
  /** Whether each arrival has a separate transcript line, in addition to its frame's line. */
  readonly arrivals: boolean;
  readonly search: string;
}

/** `persist` events are so frequent that they would crowd out the rest. */
export const DEFAULT_FILTER: FilterState = {
  hidden: new Set(['event persist']),
  arrivals: false,
  search: '',
};

/** More member lines than this are unreadable. */
const MAX_MEMBERS = 150;

export interface FilterGroup {
  readonly title: string;
  /** A checkbox's key is this prefix and its name. */
  readonly of: string;
  readonly names: readonly string[];
}

export function filterGroupsOf({ model }: ModelIndex): FilterGroup[] {
  const { kinds, fates, members, lanes, sorts } = model;
  const faults = lanes.flatMap(({ bars }) => bars.flatMap(({ fault }) => fault ?? []));
  const names = (all: readonly { readonly name: string }[]) => all.map(({ name }) => name);
  const groups = [
    { title: 'Frame types', of: 'kind', names: names(kinds) },
    {
      title: 'Delivery results',
      of: 'fate',
      names: model.known === 'heard' ? names(fates) : [],
    },
    { title: 'Members', of: 'member', names: members.map(({ id }) => id) },
    { title: 'Faults', of: 'fault', names: [...new Set(faults)].sort() },
    { title: 'Events', of: 'event', names: names(sorts) },
  ];
  return groups.filter((group) => group.names.length > 0);
}

export class FilteredModel {
  readonly choice: FilterState;
  /** For each member, whether it has a line in the diagram. */
  readonly members: readonly boolean[];
  /** How many members pass the filter but are not drawn, because there are too many. */
  readonly left: number;
  /** The transcript lines that pass the filter. */
  readonly lines: readonly number[];
  private readonly data: ModelIndex;
  private readonly kinds: readonly boolean[];
  private readonly outcomes: readonly boolean[];
  private readonly sorts: readonly boolean[];
  private readonly passing: readonly boolean[];

  constructor(data: ModelIndex, choice: FilterState) {
    const { kinds, fates, members, sorts } = data.model;
    this.data = data;
    this.choice = choice;
    const on = (of: string, name: string) => !choice.hidden.has(`${of} ${name}`);
    this.kinds = kinds.map(({ name }) => on('kind', name));
    this.outcomes = fates.map(({ name }) => on('fate', name));
    this.sorts = sorts.map(({ name }) => on('event', name));
    this.passing = members.map(({ id }) => on('member', id));
    this.members = busiestMembers(data, this.passing);
    this.left = count(this.passing) - count(this.members);
    const search = choice.search.trim().toLowerCase();
    const found = (line: number) =>
      search === '' || lineText(data, line).toLowerCase().includes(search);
    const lines: number[] = [];
    for (let line = 0; line < data.atMs.length; line += 1)
      if (this.passesLine(line) && found(line)) lines.push(line);
    this.lines = lines;
  }

  passesFrame(frame: number): boolean {
    const { frames } = this.data.model;
    return this.kinds[frames.kind[frame]!]! && this.passesMember(frames.sender[frame]!);
  }

  passesArrival(arrival: number): boolean {
    const { arrivals } = this.data.model;
    return this.outcomes[arrivals.fate[arrival]!]! && this.passesMember(arrivals.to[arrival]!);
  }

  passesFault(fault: string | undefined): boolean {
    return fault === undefined || !this.choice.hidden.has(`fault ${fault}`);
  }

  passesLine(line: number): boolean {
    const { happenings } = this.data.model;
    const ref = this.data.ref[line]!;
    switch (this.data.what[line]) {
      case LINE_TYPE.event:
        return this.sorts[happenings.sort[ref]!]! && this.passesMember(happenings.member[ref]!);
      case LINE_TYPE.frame:
        return this.passesFrame(ref);
      default:
        return (
          this.choice.arrivals &&
          this.passesFrame(this.data.frameOf(line)) &&
          this.passesArrival(ref)
        );
    }
  }

  framesWithin(view: Span): number[] {
    return this.data.framesWithin(view).filter((frame) => this.passesFrame(frame));
  }

  /**
   * The transcript row of a line. For a hidden line, the row of its frame or else the preceding
   * row. -1 if there is none.
   */
  rowOf(line: number): number {
    const { data, lines } = this;
    if (line < 0 || lines.length === 0) return -1;
    const row = lowerBound(lines, line);
    if (lines[row] === line) return row;
    const sent = data.lineOfFrame[data.frameOf(line)] ?? -1;
    const sentRow = lowerBound(lines, sent);
    return sent >= 0 && lines[sentRow] === sent ? sentRow : Math.max(0, row - 1);
  }

  private passesMember(member: number): boolean {
    return this.passing[member] ?? true;
  }
}

/** If too many members pass the filter, keeps those with the most transcript lines. */
function busiestMembers(data: ModelIndex, passing: readonly boolean[]): readonly boolean[] {
  if (count(passing) <= MAX_MEMBERS) return passing;
  const lines = passing.map(() => 0);
  for (let line = 0; line < data.atMs.length; line += 1) {
    const member = data.memberOf(line);
    if (passing[member]) lines[member]! += 1;
  }
  const min = lines.toSorted((a, b) => b - a)[MAX_MEMBERS - 1]!;
  let room = MAX_MEMBERS - lines.filter((lineCount) => lineCount > min).length;
  return lines.map((lineCount, member) => {
    if (!passing[member] || lineCount < min) return false;
    if (lineCount > min) return true;
    room -= 1;
    return room >= 0;
  });
}

function count(flags: readonly boolean[]): number {
  return flags.filter(Boolean).length;
}
