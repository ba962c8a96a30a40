/**
 * Updates Mosquitto's access list, which has one section per user, from `user NAME` to the next.
 *
 * Existing sections are never changed, because an operator may have added rights by hand. Missing
 * ones are appended. A section that differs from what the swarm file needs is reported, and is
 * rewritten once the operator removes it.
 */

import type { BrokerUser } from './users.ts';

interface AclChange {
  /** The whole new text. */
  readonly text: string;
  /** Names of users whose sections were added. */
  readonly added: readonly string[];
  /** The users whose sections differ from the rights that they need now. */
  readonly differing: readonly string[];
}

const HEAD = `# Who may publish and hear what. Written by roost init --mosquitto, which adds what is missing and
# leaves alone what is here. Whoever has no section here may do nothing.
# After a change: systemctl reload mosquitto
`;

/** `present` is the existing text, or null. */
export function withSections(present: string | null, users: readonly BrokerUser[]): AclChange {
  const there = sectionsOf(present ?? '');
  const added = users.filter(({ name }) => !there.has(name));
  const differing = users.filter((user) => {
    const lines = there.get(user.name);
    return lines !== undefined && !isSame(lines, linesOf(user));
  });
  const before = present === null ? HEAD : present.replace(/\n*$/, '\n');
  return {
    text: [before, ...added.map(sectionText)].join('\n'),
    added: added.map(({ name }) => name),
    differing: differing.map(({ name }) => name),
  };
}

function sectionText(user: BrokerUser): string {
  return [`# ${user.who}`, `user ${user.name}`, ...linesOf(user), ''].join('\n');
}

function linesOf({ rights }: BrokerUser): string[] {
  return rights.map(([access, topic]) => `topic ${access} ${topic}`);
}

/** The rights of each user. Two sections of one user are merged, as Mosquitto does. */
function sectionsOf(text: string): Map<string, string[]> {
  const sections = new Map<string, string[]>();
  let lines: string[] = [];
  for (const line of text.split(/\r?\n/).map((raw) => raw.trim())) {
    const user = /^user\s+(.+)$/.exec(line)?.[1];
    if (user !== undefined) {
      lines = sections.get(user) ?? [];
      sections.set(user, lines);
    } else if (line.startsWith('topic')) lines.push(line.replace(/\s+/g, ' '));
  }
  return sections;
}

function isSame(some: readonly string[], others: readonly string[]): boolean {
  return some.length === others.length && others.every((line) => some.includes(line));
}
