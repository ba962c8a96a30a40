/** Every link to a page or a heading leads somewhere, in the docs and in the sources, and every file that a page names is there. */

import { execFileSync } from 'node:child_process';
import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { anchorOf, anchorsOf, brokenLinks, prose } from '../support/links.ts';

const root = join(import.meta.dirname, '../..');
const pages = [
  'README.md',
  'CHANGELOG.md',
  'CONTRIBUTING.md',
  'SECURITY.md',
  ...globSync('docs/**/*.md', { cwd: root }),
];

test.each(pages)('all links in %s resolve', (page) => {
  expect(brokenLinks(join(root, page))).toEqual([]);
});

test.each(pages)('all files that %s names exist', (page) => {
  const path =
    /`((?:src|firmware|hardware|tools|sim|tour|emulators|monitor|viewer|bin|test|scripts|bench|docs)\/[\w./-]+)`/g;
  const named = [...prose(join(root, page)).matchAll(path)].map(([, file]) => file!);
  expect(named.filter((file) => file !== 'bin/roost' && !existsSync(join(root, file)))).toEqual([]);
});

test("the manual's index lists every page", () => {
  const index = readFileSync(join(root, 'docs/README.md'), 'utf8');
  const unlisted = pages
    .filter((page) => page.startsWith('docs/') && page !== 'docs/README.md')
    .filter((page) => !index.includes(`(${page.slice('docs/'.length)})`));
  expect(unlisted).toEqual([]);
});

/** A cited page with an optional heading, such as docs/run/keys.md, "Rotate the key". */
const NAMED = /(docs\/[\w/-]+\.md)(?:, (?:"([^"]+)"|([^"():;,.]+)\)))?/g;

test('all pages and headings that the sources refer to exist', () => {
  const files = execFileSync('git', ['ls-files', ':!*.md'], { cwd: root, encoding: 'utf8' });
  const named = files
    .trim()
    .split('\n')
    .filter((file) => existsSync(join(root, file)))
    .flatMap((file) =>
      [...readFileSync(join(root, file), 'utf8').matchAll(NAMED)].map(
        ([text, page, quoted, plain]) => ({ file, text, page: page!, heading: quoted ?? plain }),
      ),
    );
  expect(named.length).toBeGreaterThan(40);
  const dead = named.filter(({ page, heading }) => {
    if (!existsSync(join(root, page))) return true;
    return heading !== undefined && !anchorsOf(join(root, page)).includes(anchorOf(heading));
  });
  expect(dead.map(({ file, text }) => `${file}: ${text}`)).toEqual([]);
});
