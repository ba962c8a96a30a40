/** The manual, the lists of alarm codes and the code that raises them agree. */

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { WORD } from '../../monitor/ingest/fields.ts';
import { MONITOR_CODES } from '../../monitor/view/alarm-records.ts';
import { ALARM_CODES } from '../../src/protocol/index.ts';

const root = join(import.meta.dirname, '../..');
const read = (file: string) => readFileSync(join(root, file), 'utf8');
const CODES: readonly string[] = [...ALARM_CODES, ...MONITOR_CODES];

function sources(pattern: string): string {
  const files = globSync(pattern, { cwd: root }).filter((file) => file !== 'src/protocol/alarm.ts');
  return files.map(read).join('\n');
}

test('docs/run/alarms.md has one row for every code, and for no other', () => {
  const rows = read('docs/run/alarms.md').matchAll(/^\| `([a-z-]+)` \|/gm);
  expect([...rows].map(([, code]) => code).sort()).toEqual(CODES.toSorted());
});

test('every code is a keyword that the monitor accepts', () => {
  expect(CODES.filter((code) => !WORD.fits(code))).toEqual([]);
});

test('every code is raised somewhere', () => {
  const members = sources('{src,hardware,firmware/member}/**/*.ts');
  const monitor = sources('monitor/{view/fold,notify}/*.ts');
  expect(ALARM_CODES.filter((code) => !members.includes(`'${code}'`))).toEqual([]);
  expect(MONITOR_CODES.filter((code) => !monitor.includes(`'${code}'`))).toEqual([]);
});
