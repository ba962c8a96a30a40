// The page about scenarios is complete, and everything that it shows can be run.

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ALL_FAULTS, EVENT_NAMES, FAULT_NAMES, FAULTS } from '../../../sim/faults/faults.ts';
import { parseScenario, readScenario } from '../../../sim/file/read.ts';
import { scenarioSchemaJson, scenarioShape } from '../../../sim/file/schema.ts';
import { scenarioWith } from '../../../sim/scenario/defaults.ts';

const root = join(import.meta.dirname, '../../..');
const page = readFileSync(join(root, 'docs/inside/scenarios.md'), 'utf8');

/** Rows of the table below a heading whose first cell is code. */
function rowsOf(heading: string): string[][] {
  const section = page.split(/^## /m).find((part) => part.startsWith(heading)) ?? '';
  return [...section.matchAll(/^\| (`.*) \|$/gm)].map(([, row]) => row!.split(' | '));
}

function unquoted(cell: string): string {
  return cell.replaceAll('`', '');
}

const SETTINGS = Object.entries<{ description?: string }>(
  JSON.parse(scenarioSchemaJson()).properties,
);

test('the schema, to which the page refers, describes every setting', () => {
  const described = SETTINGS.filter(([, { description }]) => description).map(([key]) => key);
  expect(described).toEqual(Object.keys(scenarioShape.shape));
});

test('the schema states the actual defaults', () => {
  const lines = SETTINGS.flatMap(([key, { description }]) => {
    const value = /Default: (\w+)(?:\.$|\. |, or )/.exec(description!)?.[1];
    // The other settings have no value in a scenario that omits them.
    return value && (key === 'for' || key in scenarioWith()) ? [`${key}: ${value}`] : [];
  });
  expect(lines.length).toBeGreaterThan(8);
  expect(parseScenario(lines.join('\n'), 'schema')).toEqual(scenarioWith());
});

test('the page lists every fault, with those of `all` in the first row', () => {
  const rows = rowsOf('Faults').map(([names]) => unquoted(names!).split(', '));
  expect(rows[0]).toEqual(ALL_FAULTS);
  expect(rows.flat().toSorted()).toEqual(FAULT_NAMES.toSorted());
});

test('the schema, to which the page refers, describes every fault', () => {
  const { description } = JSON.parse(scenarioSchemaJson()).properties.faults;
  for (const name of FAULT_NAMES)
    expect(description).toContain(`\n${name}: ${FAULTS[name].description}`);
});

test('the page lists every event', () => {
  const names = rowsOf('Script events').flatMap(([cell]) => unquoted(cell!).split(', '));
  expect(names.toSorted()).toEqual(EVENT_NAMES.toSorted());
});

test('every event parses', () => {
  const { script } = readScenario(join(import.meta.dirname, 'every-event.yaml'));
  expect(new Set(script.map((event) => event.do))).toEqual(new Set(EVENT_NAMES));
});

const blocks = [...page.matchAll(/^```yaml\n([\s\S]*?)^```/gm)].map(([, block]) => block!);

test('the YAML blocks of the manual are valid scenarios', () => {
  expect(blocks).toHaveLength(2);
  for (const block of blocks) expect(parseScenario(block, 'block').script).not.toEqual([]);
});

const files = globSync('docs/scenarios/*.yaml', { cwd: root }).sort();

test('the manual lists the existing example files', () => {
  const named = [...page.matchAll(/\(\.\.\/scenarios\/([\w-]+\.yaml)\)/g)].map(([, name]) => name!);
  expect(named.map((name) => `docs/scenarios/${name}`).sort()).toEqual(files);
});

test.each(files)('%s parses, and explains how to run it', (file) => {
  expect(readScenario(join(root, file)).expect).toBe(null);
  expect(readFileSync(join(root, file), 'utf8')).toContain(`roost sim ${file}`);
});
