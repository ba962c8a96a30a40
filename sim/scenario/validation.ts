/**
 * Semantic validation of a scenario: unknown members, contradictory links, and script events that
 * are out of order or impossible at their time.
 */

import { isFrameFault, kindOf, membersNamedIn, type ScenarioEvent } from '../faults/faults.ts';
import { formatExactDuration } from './duration.ts';
import { type Gain, LIMITS, type MemberCounts, memberIds, type Scenario } from './scenario.ts';
import { ScriptState } from './script-state.ts';

export interface ValidationIssue {
  /** Key and position in the scenario file: `script`, 3, `to`. */
  readonly path: readonly (string | number)[];
  /** Other keys of the file that contribute to the issue. */
  readonly also: readonly string[];
  readonly what: string;
  readonly fix: string;
}

/** A member id and its path in the file. */
interface Mention {
  readonly path: ValidationIssue['path'];
  readonly id: string;
  /** The id may also name a passive pad. */
  readonly anyPad?: boolean;
}

/** Null stands for an event that could not be read. */
export function validateScriptMembers(
  script: readonly (ScenarioEvent | null)[],
  members: MemberCounts,
): ValidationIssue[] {
  const mentions = script.flatMap((event, index) =>
    event === null
      ? []
      : membersNamedIn(event).map((named) => ({
          ...named,
          path: ['script', index, ...named.path],
        })),
  );
  return mentions.flatMap((mention) => validateMention(mention, members));
}

export function validateLinks(
  { gains, hidden }: Pick<Scenario, 'gains' | 'hidden'>,
  members: MemberCounts,
): ValidationIssue[] {
  const found = gains.flatMap((gain, index) => validateGain(gain, index, gains, hidden));
  const mentions: Mention[] = gains.flatMap(({ from, to }, index) => [
    { path: ['gains', index, 'from'], id: from },
    { path: ['gains', index, 'to'], id: to },
  ]);
  for (const [index, group] of hidden.entries()) {
    const path = ['hidden', index];
    mentions.push(...group.map((id, index) => ({ path: [...path, index], id })));
    found.push(...validateUnique(group, path));
  }
  return [...found, ...mentions.flatMap((mention) => validateMention(mention, members))];
}

function validateGain(
  { from, to }: Gain,
  index: number,
  gains: readonly Gain[],
  hidden: Scenario['hidden'],
): ValidationIssue[] {
  const path = ['gains', index];
  const refuse = (what: string, fix: string): ValidationIssue[] => [{ path, also: [], what, fix }];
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
function validateUnique(ids: readonly string[], path: ValidationIssue['path']): ValidationIssue[] {
  return ids.flatMap((id, index): ValidationIssue[] => {
    if (ids.indexOf(id) === index) return [];
    const what = `${id} stands here for the second time`;
    return [{ path: [...path, index], also: [], what, fix: 'name each member once' }];
  });
}

const KINDS = { r: 'robot', p: 'pad', w: 'corridor' } as const;

export function validateMention(
  { path, id, anyPad }: Mention,
  members: MemberCounts,
): ValidationIssue[] {
  const known = memberIds(anyPad ? { ...members, guard: 'controller' } : members);
  if (known.includes(id)) return [];
  const kind = KINDS[id.slice(0, 1) as keyof typeof KINDS];
  const count = members[`${kind}s`] ?? 0;
  const number = Number(id.slice(1));
  if (kind !== 'robot' && number <= count) {
    const what = `${path.join('.')} names ${id}, which the robots guard: it has no controller`;
    const fix = 'name a robot, or write guard: controller';
    return [{ path, also: ['guard'], what, fix }];
  }
  const letter = id.slice(0, 1);
  const all =
    count <= 1 ? `${count === 0 ? 'r' : letter}1` : `one of ${letter}1 to ${letter}${count}`;
  const what = `${path.join('.')} names ${id}, and there is no such ${kind}`;
  const raise = number <= LIMITS[`${kind}s`] ? `, or write ${kind}s: ${number}` : '';
  return [{ path, also: [`${kind}s`], what, fix: `name ${all}${raise}` }];
}

/** Null stands for an unreadable event, or for unknown members or an unknown run length. */
export function validateScriptOrder(
  script: readonly (ScenarioEvent | null)[],
  members: MemberCounts | null,
  forMs: number | null,
): ValidationIssue[] {
  const found: ValidationIssue[] = [];
  const scriptState = new ScriptState(members && memberIds(members));
  let latestMs = 0;
  for (const [index, event] of script.entries()) {
    if (event === null || isFrameFault(event)) continue;
    const path = ['script', index];
    const { do: verb, atMs } = event;
    if (forMs !== null && atMs >= forMs) {
      const what = `the run ends at ${formatExactDuration(forMs)}, before ${path.join('.')} happens`;
      const fix = 'let it happen earlier, or make for longer';
      found.push({ path: [...path, 'at'], also: ['for'], what, fix });
    }
    if (atMs < latestMs) {
      const what = `this is before what stands above it, at ${formatExactDuration(latestMs)}`;
      const fix = 'put what happens in the order of time';
      found.push({ path: [...path, 'at'], also: [], what, fix });
      continue;
    }
    latestMs = atMs;
    const struck = membersNamedIn(event).filter(({ key }) => key === verb);
    found.push(
      ...validateUnique(
        struck.map(({ id }) => id),
        [...path, verb],
      ),
    );
    const { validate, fix = 'let that end before, or leave one of the two out' } = kindOf(verb);
    const what = validate?.(event, scriptState) ?? null;
    if (what !== null) {
      found.push({ path: [...path, verb], also: [], what, fix });
    }
  }
  return found;
}
