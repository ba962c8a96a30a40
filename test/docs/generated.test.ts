/** Parts of the manual that are generated from the product. Run with `-u` to rewrite them. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { buildProgram } from '../../bin/program.ts';
import { MONITOR_ALARMS, type MonitorAlarmRecord } from '../../monitor/view/alarm-records.ts';
import { commandLine, partsOf } from '../../src/protocol/fix.ts';
import { ALARM_GROUPS, type AlarmRecord } from '../../src/protocol/index.ts';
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
  await expectGenerated('reference/charging-rules.md', {
    states: [
      ...['```mermaid', 'stateDiagram-v2', '    [*] --> working', ...arrows, '```', ''],
      ...['| Other state | Can follow | Can lead to |', '| --- | --- | --- |', ...rows],
    ],
  });
});

test('the tables of alarms show the record of each code', async () => {
  const tables = Object.entries(ALARM_GROUPS).map(([group, records]) => {
    const rows = Object.entries<AlarmRecord>(records).map(([code, record]) => {
      const { severity, text, details, fix, see } = record;
      const advice = partsOf(fix).map((part) =>
        typeof part === 'string' ? part : `\`${commandLine(part)}\``,
      );
      const words = [`${text}.`, details, advice.join(''), see && `[More](../${see})`]
        .filter(Boolean)
        .join(' ');
      const id = group === 'pad' ? 'p1' : 'r3';
      return `| \`${code}\` | ${severity} | ${words.replaceAll('{id}', id).replaceAll(/\{pad(Id)?\}/g, 'p1')} |`;
    });
    return [group, ['| Code | Severity | Meaning and fix |', '| --- | --- | --- |', ...rows]];
  });
  const rows = Object.entries<MonitorAlarmRecord>(MONITOR_ALARMS).flatMap(
    ([code, { kind, manual }]) => (manual ? `| \`${code}\` | \`${kind}\` | ${manual} |` : []),
  );
  const monitor = ['| Code | Kind | Meaning and fix |', '| --- | --- | --- |', ...rows];
  await expectGenerated('run/alarms.md', { ...Object.fromEntries(tables), monitor });
});

test('the list of commands shows the description of each command', async () => {
  const program = buildProgram();
  const rows = program
    .createHelp()
    .visibleCommands(program)
    .map((command) => `| \`${command.name()}\` | ${command.description()} |`);
  await expectGenerated('reference/commands.md', {
    commands: ['| Command | Use it to |', '| --- | --- |', ...rows.sort()],
  });
});
