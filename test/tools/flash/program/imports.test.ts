import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  javaScriptImports,
  pythonImports,
  pythonModuleOf,
  requirementPaths,
  scriptOf,
} from '../../../../tools/flash/program/imports.ts';
import { anyCharacter } from '../../../support/any-character.ts';

const name = fc.stringMatching(/^m_[a-zä0-9_]{1,6}$/);
const dotted = fc.array(name, { minLength: 1, maxLength: 3 });
const lineEnd = fc.constantFrom('\n', '\r\n');
const mark = fc.constantFrom('', '\uFEFF');

test('every form of a Python import finds its module', async () => {
  const form = fc.constantFrom<(from: string, module: string) => string>(
    (from, module) => `import ${from}.${module}`,
    (from, module) => `import os, ${from}.${module} as short  # why`,
    (from, module) => `from ${from} import ${module}`,
    (from, module) => `from ${from} import (\n  other,  # (a note)\n  ${module} as short,\n)`,
    (from, module) => `from ${from} import other, \\\n  ${module}`,
    (from, module) => `from ${from}.${module} import *`,
    (from, module) => `def later():\n\timport ${from}.${module}`,
    (from, module) => `try: import ${from}.${module}\nexcept ImportError: pass`,
    (from, module) => `import os; import ${from}.${module}`,
    (from, module) => `# C:\\\nimport ${from}.${module}`,
  );
  await fc.assert(
    fc.property(dotted, name, form, lineEnd, mark, (parts, module, write, end, start) => {
      const text = start + `${write(parts.join('.'), module)}\n`.replaceAll('\n', end);
      const found = pythonImports(text, 'app/main.py', 'app');
      expect(found).toContain(`app/${parts.join('/')}/${module}.py`);
      expect(found).toContain(`app/${parts[0]}/__init__.py`);
    }),
  );
});

test('a relative Python import starts at its own package, and a comment imports nothing', () => {
  const text = 'from . import a\nfrom ..b import c\n# import d\n';
  const found = pythonImports(text, 'x/y/z.py', '.');
  expect(found).toEqual(expect.arrayContaining(['x/y/a.py', 'x/b.py', 'x/b/c.py']));
  expect(found).not.toContain('d.py');
});

test('every form of a JavaScript import finds its file or package', async () => {
  const form = fc.constantFrom(
    'import a from QQ;',
    'import {\n  a,\n} from QQ',
    'import QQ',
    'export * from QQ',
    'await import( QQ )',
    'const a = require(QQ)',
    'import{a}fromQQ',
  );
  await fc.assert(
    fc.property(name, form, fc.constantFrom("'", '"'), (module, line, quote) => {
      const of = (specifier: string) =>
        javaScriptImports(line.replace('QQ', quote + specifier + quote), 'src/main.ts');
      expect(of(`../my lib/${module}.js`).files[0]).toContain(`my lib/${module}.ts`);
      expect(of('@robot/gears/fast').packages).toEqual(['@robot/gears']);
      expect([of('node:fs'), of('fs')]).toEqual(Array(2).fill({ files: [], packages: [] }));
    }),
  );
});

test('a requirements file names local paths, and no package from an index or URL', async () => {
  const local = [
    ['-r base.txt', 'includes', 'deps/base.txt'],
    ['--constraint=../pins.txt  # why', 'includes', 'pins.txt'],
    ['--find-links "my wheels"', 'packages', 'deps/my wheels'],
    ['-f./wheels', 'packages', 'deps/wheels'],
    ['./wheels/a.whl[fast] ; python_version > "3"', 'packages', 'wheels/a.whl'],
    ['a.whl \\\n  --hash=sha256:00', 'packages', 'a.whl'],
  ] as const;
  const remote = [
    'numpy==2.0',
    '--no-index',
    '-i https://x/y',
    'a @ https://x/a.whl',
    '/opt/a.whl',
  ];
  await fc.assert(
    fc.property(
      fc.constantFrom(...local),
      fc.shuffledSubarray(remote),
      lineEnd,
      mark,
      ([line, kind, path], others, end, start) => {
        const text = start + [line, ...others].join('\n').replaceAll('\n', end);
        const expected = { includes: [], packages: [], [kind]: [path] };
        expect(requirementPaths(text, 'deps/main.txt')).toEqual(expected);
      },
    ),
  );
});

test('no text makes a parser throw', async () => {
  const word = fc.constantFrom('import ', 'from ', '.', '(', ')', '\\', '\n', "'", '-r', '#', '/');
  await fc.assert(
    fc.property(fc.array(fc.oneof(word, fc.string({ unit: anyCharacter }))), (parts) => {
      pythonImports(parts.join(''), 'a.py', '.');
      javaScriptImports(parts.join(''), 'a.js');
      requirementPaths(parts.join(''), 'a.txt');
    }),
  );
});

test.each([
  ['python3 -u drive.py other.py', 'drive.py', null],
  ['/opt/rover/venv/bin/python3.11 ./drive', './drive', null],
  ['python3 -m rover.main missing.py', null, 'rover.main'],
  ['python3 drive.py -m fast', 'drive.py', null],
  ['sh -c ./drive.sh', null, null],
  ['ros2 launch rover drive.launch.py', null, null],
])('%s runs the script %s and the module %s', (line, script, module) => {
  expect([scriptOf(line.split(' ')), pythonModuleOf(line.split(' '))]).toEqual([script, module]);
});

// A quadratic pattern needs minutes for these.
test('a megabyte of unclosed brackets or spaces is scanned within the test timeout', () => {
  expect(pythonImports('import (\n'.repeat(120_000), 'a.py', '.')).toEqual([]);
  for (const unit of [' ', '['])
    expect(requirementPaths(`a${unit.repeat(1e6)}b`, 'a.txt').packages).toEqual([]);
});
