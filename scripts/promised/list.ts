/** The list of public names (list.txt), one per line, compared with the code (docs/inside/code.md). */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { livePromises } from './live.ts';
import { printedPromises } from './printed.ts';
import { typedPromises } from './typed.ts';
import { writtenPromises } from './written.ts';

const FILE = join(import.meta.dirname, 'list.txt');
/**
 * The live lines that every run shows. Whether a run shows an optional field depends on timing, so
 * new fields are taken from the types instead.
 */
const IN_EVERY_RUN = /^(topic|metric) /;

interface Differences {
  /** Listed, but no longer in the code. */
  readonly removed: readonly string[];
  /** In the code, but not listed. */
  readonly unlisted: readonly string[];
}

export function readList(): string[] {
  return readFileSync(FILE, 'utf8').trimEnd().split('\n');
}

export async function compareWithCode(list: readonly string[]): Promise<Differences> {
  const declared = new Set([...writtenPromises(), ...typedPromises(), ...printedPromises()]);
  const expected = list.filter((line) => !isDeclared(line, declared));
  const seen = await livePromises(expected);
  const current = new Set([...declared, ...[...seen].filter((line) => IN_EVERY_RUN.test(line))]);
  const listed = new Set(list);
  return {
    removed: expected.filter((line) => !seen.has(line)),
    unlisted: [...current].filter((line) => !listed.has(line)).sort(),
  };
}

/** A type that has since been exported has its members under its own name. */
export function isDeclared(line: string, declared: ReadonlySet<string>): boolean {
  if (declared.has(line)) return true;
  return [...declared].some((other) => {
    const [path, name] = other.split(' is ');
    return (
      name !== undefined &&
      line.startsWith(`${path}.`) &&
      declared.has(`library: ${name}${line.slice(path!.length)}`)
    );
  });
}

export function updateList({ removed, unlisted }: Differences): void {
  const kept = readList().filter((line) => !removed.includes(line));
  writeFileSync(FILE, `${[...kept, ...unlisted].sort().join('\n')}\n`);
}

/** Empty if the list and the code agree. */
export function describeDifferences({ removed, unlisted }: Differences): string {
  const section = (title: string, lines: readonly string[], fix: string) =>
    lines.length === 0 ? '' : `${title}\n${lines.map((line) => `  ${line}\n`).join('')}${fix}\n`;
  return (
    section(
      'These names are in scripts/promised/list.txt, but no longer in the code:',
      removed,
      'Restore them, or name them in the changelog and run: npm run promised -- --write',
    ) +
    section(
      'These public names are missing from scripts/promised/list.txt:',
      unlisted,
      'To add them, run: npm run promised -- --write',
    )
  );
}
