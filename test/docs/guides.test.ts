/** The guides lead a new owner along one path. */

import { globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';

const docs = join(import.meta.dirname, '../../docs');
const GUIDES = globSync('{start,run}/*.md', { cwd: docs });
const PATH = [
  'start/floor.md',
  'start/layout.md',
  'start/own-robot.md',
  'start/test.md',
  'start/first-charge.md',
  'start/bench.md',
  'start/acceptance.md',
  'run/routine.md',
];

function read(page: string): string {
  return readFileSync(join(docs, page), 'utf8').trim();
}

test('the index numbers the pages of the path in order', () => {
  const steps = [...read('README.md').matchAll(/^(\d+)\. \[.+?\]\((.+?)\)/gm)];
  expect(steps.map(([, number, page]) => [Number(number), page])).toEqual(
    PATH.map((page, index) => [index + 1, page]),
  );
});

test('each page of the path ends with a link to the next', () => {
  const targets = PATH.slice(0, -1).map((page) => {
    const link = /\nNext: \[.+?\]\((.+?)\).*$/.exec(read(page))?.[1];
    return link && join(dirname(page), link);
  });
  expect(targets).toEqual(PATH.slice(1));
});

test.each(PATH)('%s needs neither a checkout nor protocol terms', (page) => {
  // The first step builds the package.
  const text = page === PATH[0] ? read(page).replace('npm ci', '') : read(page);
  expect(text).not.toMatch(/bin\/roost|npm (ci|run|start)|[ "`]examples\//);
  expect(read(page)).not.toMatch(/\b(token(?!=)|lease|vote|epoch)/i);
});

test('no guide names a release of Roost, because upgrading has its own page', () => {
  const headings = read('../CHANGELOG.md').matchAll(/^## ([\d.]+)/gm);
  const releases = [...headings].map(([, version]) => version);
  expect(releases).toContain('0.5.0');
  const naming = GUIDES.filter((page) =>
    read(page)
      .match(/\d+(\.\d+)+/g)
      ?.some((number) => releases.includes(number)),
  );
  expect(naming).toEqual([]);
});

test("the README's robot is the example that is type-checked and run", () => {
  const [, code] = /^```ts\n([\s\S]*?)\n```$/m.exec(read('../README.md'))!;
  expect(code).toBe(read('../examples/minimal.ts'));
});

test('no step names a function of the program before the step that introduces it', () => {
  const earlier = PATH.slice(0, PATH.indexOf('start/own-robot.md'));
  expect(earlier.filter((page) => /\w\(\w*\)|^```(python|ts)/m.test(read(page)))).toEqual([]);
});

// The system test of First charge runs that page's command.
test('the path has one command that creates the folder, and copies no file into it', () => {
  const text = PATH.map(read).join('\n');
  expect(new Set(text.match(/^roost init .*/gm)).size).toBe(1);
  expect(read('start/own-robot.md')).toMatch(/^roost init /m);
  expect(text).not.toMatch(/\b(cp|mv) /);
});
