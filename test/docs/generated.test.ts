/** Parts of the manual that are generated from the product. Run with `-u` to rewrite them. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { MONITOR_ALARMS, type MonitorAlarmRecord } from '../../monitor/view/alarm-records.ts';
import { commandLine, partsOf } from '../../src/protocol/fix.ts';
import { ALARM_GROUPS, alarmRecord } from '../../src/protocol/index.ts';
import { TRANSITIONS } from '../../src/roles/index.ts';

const DOCS = join(import.meta.dirname, '../../docs');

/** Replaces what stands between `<!-- generated: NAME -->` and `<!-- end -->`. */
async function expectGenerated(page: string, parts: Readonly<Record<string, readonly string[]>>) {
  const file = join(DOCS, page);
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
  const arrows = Object.entries(TRANSITIONS)
    .filter(([from]) => isNormal(from))
    .flatMap(([from, next]) => next.filter(isNormal).map((to) => `    ${from} --> ${to}`));
  await expectGenerated('inside/charging-rules.md', {
    states: ['```mermaid', 'stateDiagram-v2', '    [*] --> working', ...arrows, '```'],
  });
});

function rowOf(code: string): string {
  const manual = (MONITOR_ALARMS as Record<string, MonitorAlarmRecord>)[code]?.manual;
  if (manual) return `| \`${code}\` | ${manual} |`;
  const { severity, text, details, fix, see } = alarmRecord(code);
  const advice = partsOf(fix).map((part) =>
    typeof part === 'string' ? part : `\`${commandLine(part)}\``,
  );
  const label = { warning: '', critical: '**Critical.**', fault: '**Fault.**' }[severity];
  const more = see && `[More](../${see})`;
  const words = [label, `${text}.`, details, advice.join(''), more].filter(Boolean);
  const id = code in ALARM_GROUPS.pad ? 'p1' : 'r3';
  return `| \`${code}\` | ${words
    .join(' ')
    .replaceAll('{id}', id)
    .replaceAll(/\{pad(Id)?\}/g, 'p1')} |`;
}

// The page groups the codes. To add one, write a row with only its code, and run with `-u`.
test('the tables of alarms show the record of each code', async () => {
  const page = readFileSync(join(DOCS, 'run/alarms.md'), 'utf8');
  const parts = page.matchAll(/<!-- generated: (.+) -->([\s\S]*?)<!-- end -->/g);
  const tables = [...parts].map(([, name, table]) => {
    const rows = [...table!.matchAll(/^\| `([a-z-]+)` \|/gm)].map(([, code]) => rowOf(code!));
    return [name, ['| Code | Meaning and fix |', '| --- | --- |', ...rows]];
  });
  await expectGenerated('run/alarms.md', Object.fromEntries(tables));
});

test("the table of kinds lists the monitor's codes", async () => {
  const byKind = Map.groupBy(Object.entries(MONITOR_ALARMS), ([, { kind }]) => kind);
  const rows = [...byKind].map(
    ([kind, alarms]) => `| \`${kind}\` | ${alarms.map(([code]) => `\`${code}\``).join(', ')} |`,
  );
  await expectGenerated('reference/monitoring.md', {
    kinds: ['| Kind | Codes |', '| --- | --- |', ...rows],
  });
});
