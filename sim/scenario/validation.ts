/**
 * Semantic validation of a scenario: unknown members, contradictory links, and script events that
 * are out of order or impossible at their time.
 */

import type { Issue, Path } from '../../src/common/json.ts';
import { formatExactDuration } from '../faults/duration.ts';
import { isFrameFault, kindOf, membersNamedIn, type ScenarioEvent } from '../faults/faults.ts';
import { ScriptState } from '../faults/script-state.ts';
import { type Gain, LIMITS, type MemberCounts, memberIds, type Scenario } from './scenario.ts';

/** A member id and its path in the file. */
interface Mention {
  readonly path: Path;
  readonly id: string;
  /** The id may also name a passive pad. */
  readonly anyPad?: boolean;
}

/** Null stands for an event that could not be read. */
export function validateScriptMembers(
  script: readonly (ScenarioEvent | null)[],
  members: MemberCounts,
): Issue[] {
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
): Issue[] {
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
): Issue[] {
  const path = ['gains', index];
  const refuse = (what: string, fix: string): Issue[] => [{ path, what, fix }];
  if (from === to) {
    return refuse(`from and to are both ${from}`, 'use two different members');
  }
  const first = gains.findIndex((gain) => gain.from === from && gain.to === to);
  if (first < index) {
    return refuse(
      `gains.${first} already sets the gain from ${from} to ${to}`,
      'remove one of the two entries',
    );
  }
  if (hidden.some((group) => group.includes(from) && group.includes(to))) {
    return refuse(
      `this gain has no effect, because hidden puts ${from} and ${to} out of range of each other`,
      'remove one of the two entries',
    );
  }
  return [];
}

/** Reports ids that appear twice in one list. */
function validateUnique(ids: readonly string[], path: Path): Issue[] {
  return ids.flatMap((id, index): Issue[] => {
    if (ids.indexOf(id) === index) return [];
    const what = `${id} is listed twice`;
    return [{ path: [...path, index], what, fix: 'list each member only once' }];
  });
}

const KINDS = { r: 'robot', p: 'pad', w: 'corridor' } as const;

export function validateMention({ path, id, anyPad }: Mention, members: MemberCounts): Issue[] {
  const known = memberIds(anyPad ? { ...members, guard: 'controller' } : members);
  if (known.includes(id)) return [];
  const kind = KINDS[id.slice(0, 1) as keyof typeof KINDS];
  const count = members[`${kind}s`] ?? 0;
  const number = Number(id.slice(1));
  if (kind !== 'robot' && number <= count) {
    const what = `${path.join('.')} refers to ${id}, which is guarded by the robots and has no controller`;
    const fix = 'use a robot ID, or set guard: controller';
    return [{ path, also: [['guard']], what, fix }];
  }
  const letter = id.slice(0, 1);
  const all =
    count <= 1 ? `${count === 0 ? 'r' : letter}1` : `one of ${letter}1 to ${letter}${count}`;
  const what = `${path.join('.')} refers to ${kind} ${id}, which does not exist`;
  const raise = number <= LIMITS[`${kind}s`] ? `, or set ${kind}s: ${number}` : '';
  return [{ path, also: [[`${kind}s`]], what, fix: `use ${all}${raise}` }];
}

/** Null stands for an unreadable event, or for unknown members or an unknown run length. */
export function validateScriptOrder(
  script: readonly (ScenarioEvent | null)[],
  members: MemberCounts | null,
  forMs: number | null,
): Issue[] {
  const found: Issue[] = [];
  const scriptState = new ScriptState(members && memberIds(members));
  let latestMs = 0;
  for (const [index, event] of script.entries()) {
    if (event === null || isFrameFault(event)) continue;
    const path = ['script', index];
    const { do: verb, atMs } = event;
    if (forMs !== null && atMs >= forMs) {
      const what = `${path.join('.')} would never happen, because the run ends at ${formatExactDuration(forMs)}`;
      const fix = 'use an earlier time, or make the run longer with the for setting';
      found.push({ path: [...path, 'at'], also: [['for']], what, fix });
    }
    if (atMs < latestMs) {
      const what = `this event is earlier than the previous one, at ${formatExactDuration(latestMs)}`;
      const fix = 'list the events in chronological order';
      found.push({ path: [...path, 'at'], what, fix });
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
    const kind = kindOf(verb);
    const what = kind.validate?.(event, scriptState) ?? null;
    if (what !== null) {
      const fix = kind.fix?.(event) ?? 'end the earlier event sooner, or remove one of the two';
      found.push({ path: [...path, verb], what, fix });
    }
  }
  return found;
}
