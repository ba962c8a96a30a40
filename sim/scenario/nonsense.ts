/**
 * Semantic validation of a scenario: unknown members, contradictory links, and script events that
 * are out of order or impossible at their time.
 */

import { isMishap, kindOf, namedIn, type ScenarioEvent } from '../faults/faults.ts';
import { Course } from './course.ts';
import { timeText } from './duration.ts';
import { type Gain, LIMITS, type Members, memberIds, type Scenario } from './scenario.ts';

export interface Nonsense {
  /** Key and position in the scenario file: `script`, 3, `to`. */
  readonly path: readonly (string | number)[];
  /** Other keys of the file that contribute to the issue. */
  readonly also: readonly string[];
  readonly what: string;
  readonly mend: string;
}

/** A member id and its path in the file. */
interface Mention {
  readonly path: Nonsense['path'];
  readonly id: string;
  /** The id may also name a passive pad. */
  readonly anyPad?: boolean;
}

/** Null stands for an event that could not be read. */
export function strangersInScript(
  script: readonly (ScenarioEvent | null)[],
  members: Members,
): Nonsense[] {
  const mentions = script.flatMap((event, index) =>
    event === null
      ? []
      : namedIn(event).map((named) => ({ ...named, path: ['script', index, ...named.path] })),
  );
  return mentions.flatMap((mention) => strangers(mention, members));
}

export function nonsenseOfLinks(
  { gains, hidden }: Pick<Scenario, 'gains' | 'hidden'>,
  members: Members,
): Nonsense[] {
  const found = gains.flatMap((gain, index) => nonsenseOfGain(gain, index, gains, hidden));
  const mentions: Mention[] = gains.flatMap(({ from, to }, index) => [
    { path: ['gains', index, 'from'], id: from },
    { path: ['gains', index, 'to'], id: to },
  ]);
  for (const [index, group] of hidden.entries()) {
    const path = ['hidden', index];
    mentions.push(...group.map((id, place) => ({ path: [...path, place], id })));
    found.push(...doubles(group, path));
  }
  return [...found, ...mentions.flatMap((mention) => strangers(mention, members))];
}

function nonsenseOfGain(
  { from, to }: Gain,
  index: number,
  gains: readonly Gain[],
  hidden: Scenario['hidden'],
): Nonsense[] {
  const path = ['gains', index];
  const refuse = (what: string, mend: string): Nonsense[] => [{ path, also: [], what, mend }];
  if (from === to) {
    return refuse(`${from} needs no air to hear itself`, 'name two members');
  }
  const first = gains.findIndex((gain) => gain.from === from && gain.to === to);
  if (first < index) {
    return refuse(`gains.${first} is about ${from} and ${to} too`, 'keep one of the two');
  }
  if (hidden.some((group) => group.includes(from) && group.includes(to))) {
    return refuse(`${to} does not hear ${from} at all, by hidden`, 'keep one of the two');
  }
  return [];
}

/** Reports ids that appear twice in one list. */
function doubles(ids: readonly string[], path: Nonsense['path']): Nonsense[] {
  return ids.flatMap((id, place): Nonsense[] => {
    if (ids.indexOf(id) === place) return [];
    const what = `${id} stands here for the second time`;
    return [{ path: [...path, place], also: [], what, mend: 'name each member once' }];
  });
}

const KINDS = { r: 'robot', p: 'pad', w: 'corridor' } as const;

function strangers({ path, id, anyPad }: Mention, members: Members): Nonsense[] {
  const known = memberIds(anyPad ? { ...members, guard: 'controller' } : members);
  if (known.includes(id)) return [];
  const kind = KINDS[id.slice(0, 1) as keyof typeof KINDS];
  const count = members[`${kind}s`] ?? 0;
  const number = Number(id.slice(1));
  if (kind !== 'robot' && number <= count) {
    const what = `${path.join('.')} names ${id}, which the robots guard: it has no controller`;
    const mend = 'name a robot, or write guard: controller';
    return [{ path, also: ['guard'], what, mend }];
  }
  const letter = id.slice(0, 1);
  const all =
    count <= 1 ? `${count === 0 ? 'r' : letter}1` : `one of ${letter}1 to ${letter}${count}`;
  const what = `${path.join('.')} names ${id}, and there is no such ${kind}`;
  const raise = number <= LIMITS[`${kind}s`] ? `, or write ${kind}s: ${number}` : '';
  return [{ path, also: [`${kind}s`], what, mend: `name ${all}${raise}` }];
}

/** Null stands for an unreadable event, or for unknown members or an unknown run length. */
export function nonsenseOfScript(
  script: readonly (ScenarioEvent | null)[],
  members: Members | null,
  forMs: number | null,
): Nonsense[] {
  const found: Nonsense[] = [];
  const course = new Course(members && memberIds(members));
  let latestMs = 0;
  for (const [index, event] of script.entries()) {
    if (event === null || isMishap(event)) continue;
    const path = ['script', index];
    const { do: verb, atMs } = event;
    if (forMs !== null && atMs >= forMs) {
      const what = `the run ends at ${timeText(forMs)}, before ${path.join('.')} happens`;
      const mend = 'let it happen earlier, or make for longer';
      found.push({ path: [...path, 'at'], also: ['for'], what, mend });
    }
    if (atMs < latestMs) {
      const what = `this is before what stands above it, at ${timeText(latestMs)}`;
      const mend = 'put what happens in the order of time';
      found.push({ path: [...path, 'at'], also: [], what, mend });
      continue;
    }
    latestMs = atMs;
    const struck = namedIn(event).filter(({ key }) => key === verb);
    found.push(
      ...doubles(
        struck.map(({ id }) => id),
        [...path, verb],
      ),
    );
    const { follow, mend = 'let that end before, or leave one of the two out' } = kindOf(verb);
    const what = follow?.(event, course) ?? null;
    if (what !== null) {
      found.push({ path: [...path, verb], also: [], what, mend });
    }
  }
  return found;
}
