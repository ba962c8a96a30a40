/** Parts of the manual that are generated from the product. Run with `-u` to rewrite them. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { TRANSITIONS } from '../../src/roles/index.ts';

/** Replaces what stands between `<!-- generated: NAME -->` and `<!-- end -->`. */
async function expectGenerated(page: string, parts: Readonly<Record<string, readonly string[]>>) {
  const file = join(import.meta.dirname, '../../docs', page);
  const found: string[] = [];
  const text = readFileSync(file, 'utf8').replace(
    /<!-- generated: (.+) -->\n[\s\S]*?<!-- end -->/g,
    (_, name: string) => {
      found.push(name);
      return [`<!-- generated: ${name} -->`, ...parts[name]!, '', '<!-- end -->'].join('\n');
    },
  );
  expect(found.sort()).toEqual(Object.keys(parts).sort());
  await expect(text).toMatchFileSnapshot(file);
}

test('the state diagram shows the transition table', async () => {
  // The arrows of these two states would make the diagram unreadable.
  const isNormal = (state: string) => state !== 'fault' && state !== 'stray';
  const states = Object.entries(TRANSITIONS);
  const arrows = states
    .filter(([from]) => isNormal(from))
    .flatMap(([from, next]) => next.filter(isNormal).map((to) => `    ${from} --> ${to}`));
  const list = (names: readonly string[]) => names.map((name) => `\`${name}\``).join(', ');
  const rows = states
    .filter(([state]) => !isNormal(state))
    .map(([state, next]) => {
      const before = states.filter(([, after]) => after.includes(state as never));
      return `| \`${state}\` | ${list(before.map(([name]) => name))} | ${list(next)} |`;
    });
  await expectGenerated('run/supervision.md', {
    states: [
      ...['```mermaid', 'stateDiagram-v2', '    [*] --> working', ...arrows, '```', ''],
      ...['| Other state | Can follow | Can lead to |', '| --- | --- | --- |', ...rows],
    ],
  });
});
