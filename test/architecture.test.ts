import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import {
  folderCycles,
  guardComparisons,
  LAYERS,
  sharedWrites,
  violationsOf,
} from './support/architecture.ts';
import { importsOf } from './support/source-text.ts';

const root = join(import.meta.dirname, '..');

const FOLDERS = [...new Set(Object.keys(LAYERS).map((name) => name.split('/')[0]!))];

/** The paths and texts of the sources, and of the monitor's style sheets. */
function sourcesOf(folder: string): (readonly [path: string, text: string])[] {
  const source = folder === 'monitor' ? /\.(?:[cm]?[tj]sx?|css)$/ : /\.[cm]?[tj]sx?$/;
  const paths = globSync(`${folder}/**`, { cwd: root, exclude: ['**/{node_modules,dist}'] });
  const sources = paths.filter((path) => source.test(path)).sort();
  expect(sources, folder).not.toEqual([]);
  return sources.map((path) => [path, readFileSync(join(root, path), 'utf8')]);
}

describe('the import rules', () => {
  test.each(FOLDERS)('%s', (folder) => {
    expect(sourcesOf(folder).flatMap((file) => violationsOf(...file))).toEqual([]);
  });

  test('no folders of the product import each other', () => {
    const product = FOLDERS.filter((folder) => !['test', 'scripts'].includes(folder));
    const files = product.flatMap(sourcesOf).filter(([path]) => !path.endsWith('.css'));
    expect(folderCycles(files)).toEqual([]);
  });

  test('a cycle is found at any depth, and through a third folder', () => {
    const files = [
      ['x/a/deep/one.ts', "import '../../b/one.ts'"],
      ['x/b/two.ts', "await import('../c/one.ts'); import '../shared.ts'"],
      ['x/c/two.ts', "import type { A } from '../a/two.ts'; import '../d/one.ts'"],
    ] as const;
    expect(folderCycles(files)).toEqual(['x/a', 'x/b', 'x/c']);
    expect(folderCycles(files.slice(1))).toEqual([]);
  });
});

test('every property is awaited, because it would otherwise assert nothing', () => {
  const floating = sourcesOf('test').filter(([, text]) => /(?<!await )fc\.assert\(/.test(text));
  expect(floating.map(([path]) => path)).toEqual([]);
});

describe("each field of the monitor's fold", () => {
  test('is written by one file', () => {
    expect(sharedWrites(sourcesOf('monitor/view'))).toEqual([]);
  });

  test.each([
    'one.lost ??= [];',
    'find(id)!.lost =\n[];',
    'pad.lost.push(id);',
    'Object.assign(pad, { id, lost: [] });',
  ])('is reported if a second file has %j', (text) => {
    expect(
      sharedWrites([
        ['a.ts', 'pad.lost = [];'],
        ['b.ts', text],
      ]),
    ).toEqual(["'lost' is written in a.ts and b.ts; call a function of its owner"]);
  });
});

describe('a guard', () => {
  /** These convert one guard into another, or choose a simulation for one of them. */
  const EXEMPT =
    /^(?:src\/protocol\/context|sim\/(?:scenario\/everything|plan\/sites|explore\/.*))\.ts$/;

  test('is never compared with a name, which would overlook the other guards', () => {
    const files = FOLDERS.filter((folder) => folder !== 'test').flatMap(sourcesOf);
    const checked = files.filter(([path]) => !EXEMPT.test(path));
    expect(checked.flatMap((file) => guardComparisons(...file))).toEqual([]);
  });

  test.each([
    "pad.guard === 'robots'",
    "guard !== 'controller'",
    "valueAt(entry, ['guard']) === 'hub'",
    "'robots' === pads[0]!.guard",
    'switch (pad.guard) {',
  ])('is reported in %j', (text) => {
    expect(guardComparisons('a.ts', text)).toHaveLength(1);
  });
});

describe('the checker finds', () => {
  const cases: readonly [what: string, path: string, text: string, violation: RegExp][] = [
    [
      'an import against the direction',
      'src/protocol/token.ts',
      "import type { Frame } from '../wire/frame.ts';",
      /^src\/protocol\/token\.ts:1: src\/protocol may not import src\/wire/,
    ],
    [
      'roles that reach for the runtime',
      'src/roles/role.ts',
      "import {\n  type Clock,\n} from '../runtime/ports.ts';",
      /src\/roles\/role\.ts:3: src\/roles may not import src\/runtime/,
    ],
    [
      "a role that assigns another object's field",
      'src/roles/role.ts',
      'this.machine.nowMs = nowMs;',
      /'nowMs' belongs to another object/,
    ],
    [
      'a bypassed entry point',
      'src/wire/a.ts',
      "import { x } from '../protocol/a.ts'",
      /internal to src\/protocol/,
    ],
    ['wire -> roles', 'src/wire/a.ts', "export * from '../roles/body.ts'", /src\/roles/],
    ['src -> firmware', 'src/runtime/a.ts', "await import('../../firmware/a.ts')", /firmware/],
    ['src -> a folder of no layer', 'src/runtime/a.ts', "import '../helpers.ts'", /in no layer/],
    ['hardware -> firmware', 'hardware/a.ts', "import x from '../firmware/a.ts'", /firmware/],
    ['hardware -> sim', 'hardware/a.ts', 'import x from "../sim/a.ts"', /sim/],
    ['sim -> firmware', 'sim/a.ts', "import x from '../firmware/a.ts'", /firmware/],
    ['sim -> drivers', 'sim/a.ts', "import x from '../hardware/virtual.ts'", /sim may not/],
    ['a board -> drivers', 'hardware/board/a.ts', "import x from '../virtual.ts'", /may not/],
    ['a board -> src', 'hardware/board/a.ts', "import x from '../../src/wire/a.ts'", /src/],
    ['a board with a clock', 'hardware/board/a.ts', 'Date.now()', /'Date'/],
    ['firmware -> tools', 'firmware/a.ts', "import '../tools/a.ts'", /may not import tools/],
    ['monitor -> tools', 'monitor/host/a.ts', "import '../../tools/a.ts'", /may not import tools/],
    [
      'an internal of firmware',
      'tools/a.ts',
      "import '../firmware/mqtt/a.ts'",
      /internal to firmware/,
    ],
    ['an internal of tools', 'bin/a.ts', "import '../tools/flash/action.ts'", /internal to tools/],
    ['an internal of hardware', 'tools/a.ts', "import '../hardware/a.ts'", /internal to hardware/],
    ['one of the monitor', 'tools/a.ts', "import '../monitor/web/a.ts'", /internal to monitor/],
    ['monitor -> sim', 'monitor/host/a.ts', "import '../../sim/index.ts'", /may not import sim/],
    ['an internal of sim', 'bin/a.ts', "await import('../sim/file/a.ts')", /internal to sim/],
    ['firmware -> bin', 'firmware/a.ts', "import x from '../bin/a.ts'", /bin/],
    ['firmware -> test', 'firmware/a.ts', "import x from '../test/support/a.ts'", /test/],
    ['scripts -> firmware', 'scripts/a.ts', "import x from '../firmware/a.ts'", /firmware/],
    ['a package in src', 'src/wire/a.ts', "import x from 'mqtt'", /package 'mqtt'/],
    ['a builtin in src', 'src/wire/a.ts', "import x from 'node:crypto'", /'node:crypto'/],
    ['cbor outside wire', 'src/roles/a.ts', "import { Encoder } from 'cbor-x'", /'cbor-x'/],
    ['require', 'src/roles/a.ts', "const x = require('fs')", /package 'fs'/],
    ['a type import', 'src/roles/a.ts', "let x: import('node:fs').Stats;", /'node:fs'/],
    ['a computed import', 'src/roles/a.ts', 'await import(name)', /computed/],
    ['a computed template', 'src/roles/a.ts', 'await import(`../$' + '{name}.ts`)', /computed/],
    ['Date', 'src/roles/a.ts', '\nconst t = Date.now();', /a\.ts:2: 'Date' is banned/],
    ['Date after a text', 'src/roles/a.ts', "f('€𝄞' /* a\nb */,\nDate)", /a\.ts:3: 'Date'/],
    ['Math.random', 'src/roles/a.ts', 'Math.random()', /Math\.random/],
    ['Math by the back door', 'src/roles/a.ts', 'const { random } = Math;', /Math/],
    ['performance', 'src/roles/a.ts', 'performance.now()', /performance/],
    ['timers', 'src/roles/a.ts', 'setTimeout(f, 1)', /setTimeout/],
    ['setInterval', 'src/roles/a.ts', 'setInterval(f, 1)', /setInterval/],
    ['setImmediate', 'src/roles/a.ts', 'setImmediate(f)', /setImmediate/],
    ['process', 'src/roles/a.ts', 'process.env', /'process'/],
    ['console', 'src/roles/a.ts', 'console.log(1)', /'console'/],
    ['globalThis', 'src/roles/a.ts', 'globalThis.x', /'globalThis'/],
    ['the global crypto', 'src/wire/a.ts', 'crypto.getRandomValues(b)', /crypto/],
    ['fetch', 'src/roles/a.ts', 'fetch(url)', /'fetch'/],
    ['Buffer', 'src/wire/a.ts', 'Buffer.from([])', /'Buffer'/],
    ['code in a template', 'src/wire/a.ts', 'const s = `at $' + '{Date.now()}`;', /'Date'/],
    ['a silenced checker', 'src/wire/a.ts', '// @ts-expect-error', /ts-expect-error/],
    ['a global made up', 'src/wire/a.ts', 'declare const foo: any;', /declare/],
    ['a file of no layer', 'helpers/a.ts', '', /belongs to no layer/],
    [
      'the viewer -> sim',
      'monitor/viewer/a.tsx',
      "import x from '../../sim/a.ts'",
      /viewer may not/,
    ],
    ['page -> hub', 'monitor/page/a.tsx', "import x from '../hub/a.ts'", /may not import monitor /],
    ['page -> src', 'monitor/page/a.tsx', "import x from '../../src/wire/a.ts'", /src\/wire/],
    ['page -> its build', 'monitor/page/a.tsx', "import x from './build.ts'", /build\.ts/],
    ['a builtin in the page', 'monitor/page/a/b.tsx', "import 'node:fs'", /'node:fs'/],
    ['a package in the page', 'monitor/page/a/b.tsx', "import x from 'mqtt'", /'mqtt'/],
    ['the build of the page -> hub', 'monitor/page/build.ts', "import '../hub/a.ts'", /monitor /],
    ['a style from elsewhere', 'monitor/page/a.css', '\n@import "b.css";', /a\.css:2: '@import'/],
    ['a picture from elsewhere', 'monitor/page/a.css', 'a { background: url(//b) }', /'url\('/],
  ];
  test.each(cases)('%s', (_what, path, text, violation) => {
    expect(violationsOf(path, text).join('\n')).toMatch(violation);
  });

  test.each<[what: string, path: string, text: string]>([
    ['permitted imports', 'src/wire/a.ts', "import '../protocol/index.ts';\nimport 'cbor-x';"],
    ['a test of an internal file', 'test/src/protocol/a.ts', "import '../../src/protocol/a.ts'"],
    [
      'runtime -> all of src',
      'src/runtime/a.ts',
      "import '../wire/a.ts'; import '../roles/index.ts'",
    ],
    [
      'firmware -> hardware',
      'firmware/a/b.ts',
      "import '../../hardware/virtual.ts'; import 'mqtt'",
    ],
    ['drivers -> boards', 'hardware/a/b.ts', "import '../board/a.ts'; import 'johnny-five'"],
    ['firmware -> boards', 'firmware/a/b.ts', "import '../../hardware/board/a.ts'"],
    ['sim -> boards', 'sim/a/b.ts', "import '../../hardware/board/a.ts'"],
    ['boards -> zod', 'hardware/board/a.ts', "import * as z from 'zod';"],
    ['bin -> firmware, lazily', 'bin/a.ts', "await import('../firmware/mqtt/index.ts')"],
    ['a page of views', 'monitor/page/a.tsx', "import '../view/a.ts'; import 'preact'; './a.css'"],
    ['a style', 'monitor/page/a.css', '/* no url() here */\na { color: var(--ink) }'],
    ['the build of the page', 'monitor/page/build.ts', "import 'node:fs'; await import('vite')"],
    ['names in comments', 'src/roles/a.ts', '// Date.now()\n/* process.env */'],
    ['names in strings', 'src/roles/a.ts', 'const s = \'Date\' + "fetch" + `console`;'],
    ['names in patterns', 'src/roles/a.ts', 'const r = /Date|process["]/;\nconst ok = 1 / 2;'],
    ['an import in a string', 'src/roles/a.ts', 'const s = "import \'fs\'";'],
    ['properties of that name', 'src/roles/a.ts', 'step.process(); body.performance;'],
    ['a port called crypto', 'src/wire/a.ts', 'crypto.hmacSha256(key, frame)'],
  ])('nothing wrong with %s', (_what, path, text) => {
    expect(violationsOf(path, text)).toEqual([]);
  });
});

test('imports of every form are seen, with their lines', () => {
  const text = [
    "import 'a';",
    'import b from "b";',
    "import {\n  c,\n} from 'c';",
    "export { d } from 'd';",
    "const e = await import('e');",
    "const f = Array.from('not');",
  ].join('\n');
  expect(importsOf('a.ts', text)).toEqual([
    { specifier: 'a', line: 1 },
    { specifier: 'b', line: 2 },
    { specifier: 'c', line: 5 },
    { specifier: 'd', line: 6 },
    { specifier: 'e', line: 7 },
  ]);
});
