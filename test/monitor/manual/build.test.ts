/** The manual as the monitor serves it. */
import { existsSync, globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { buildManual, renderPage } from '../../../monitor/manual/build.ts';
import { MONITOR_CODES } from '../../../monitor/view/alarm-records.ts';
import { ALARM_CODES } from '../../../src/protocol/index.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = join(scratchFolder(), 'manual');
const read = (page: string): string => readFileSync(join(folder, page), 'utf8');
beforeAll(() => buildManual(folder));

test('every alarm code has exactly one anchor', () => {
  const page = read('run/alarms.html');
  const codes = [...ALARM_CODES, ...MONITOR_CODES];
  expect(codes.filter((code) => page.split(` id="${code}"`).length !== 2)).toEqual([]);
});

test('every link and picture within the manual resolves without a network', () => {
  const links = globSync('**/*.html', { cwd: folder }).flatMap((page) =>
    [...read(page).matchAll(/ (?:src="|href="(?!https?:))([^"#]*)#?([^"]*)"/g)].map(
      ([, path, anchor]) => ({ page, file: path ? join(dirname(page), path) : page, anchor }),
    ),
  );
  expect(links.length).toBeGreaterThan(300);
  const dead = links.filter(
    ({ file, anchor }) =>
      !existsSync(join(folder, file)) || (anchor && !read(file).includes(` id="${anchor}"`)),
  );
  expect(dead).toEqual([]);
});

test('a placeholder in angle brackets stays visible, and a link to a source file becomes text', () => {
  expect(renderPage('run/a.md', 'Use <ID> in [rover](../../examples/rover.ts).')).toContain(
    '<p>Use &#60;ID&#62; in rover.</p>',
  );
});
