import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkSyntax } from '../../../../tools/flash/program/syntax.ts';
import { folderShell } from '../../../support/board-shell.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const root = scratchFolder();
const customized = scratchFolder();
const DRIVE = readFileSync(join(import.meta.dirname, '../../../../examples/drive.py'), 'utf8');
const BAD_PY = '\ndef dock(pad)\n    pass\n';
const BAD_JS = '\nfunction dock( {;\n';

type Case = [what: string, command: string, files: Record<string, string>];

function check(command: string, texts: Case[2], board = root) {
  const files = Object.entries(texts).map(([path, text]) => ({
    path,
    content: Buffer.from(text),
    isExecutable: false,
  }));
  return checkSyntax(
    folderShell(board),
    { command: command.split(' '), files },
    Object.keys(texts),
  );
}

test.each<Case>([
  ['the sample motors', 'python3 ./drive.py', { 'drive.py': DRIVE, 'motors.py': BAD_PY }],
  [
    'files from Windows',
    'python3 -u a.py',
    { 'a.py': `\uFEFF${DRIVE.replaceAll('\n', '\r\n')}`, 'motors.py': BAD_PY },
  ],
  ['an executable script', './motors', { motors: '#!/usr/bin/env python3\n  x = 1\n' }],
  ['a package', 'python3 -m a', { 'a/__main__.py': 'from . import motors', 'a/motors.py': BAD_PY }],
  [
    'a JavaScript import',
    'node a.js',
    { 'a.js': "import {\n a\n} from './motors.js';", 'motors.js': BAD_JS },
  ],
  [
    'a CommonJS file',
    'node a.cjs',
    { 'a.cjs': "const a = require('./motors');", 'motors.js': BAD_JS },
  ],
  ['TypeScript', 'node motors.ts', { 'motors.ts': BAD_JS }],
])('an error in %s is refused with its file and line', async (_what, command, files) => {
  await expect(check(command, files)).rejects.toMatchObject({
    kind: 'refused',
    message: expect.stringMatching(/motors[.\w]*(", line |:)2\b/),
  });
});

test.each<Case>([
  ['an unused file', 'python3 a.py', { 'a.py': '"""\nimport b\n"""', 'b.py': BAD_PY }],
  ['a guarded import', 'python3 a.py', { 'a.py': 'try:\n import b\nexcept: pass', 'b.py': BAD_PY }],
  [
    "a module's self-test",
    'python3 a.py',
    { 'a.py': 'import b', 'b.py': DRIVE, 'motors.py': BAD_PY },
  ],
  ['a script with a loader', 'node --import jsx ./a.js', { 'a.js': BAD_JS }],
  ['the end of a shell script', 'sh a.sh', { 'a.sh': 'exec cat\nfi' }],
])(
  'an error in %s is only reported, because the program may work',
  async (_what, command, files) => {
    expect(await check(command, files)).toHaveLength(1);
  },
);

test.each<Case>([
  ['Python with a BOM', 'python3 a.py', { 'a.py': `\uFEFFopen("${root}/ran", "w"); "\\d"` }],
  ['sloppy JavaScript', 'node a.js', { 'a.js': 'with (Math) return 010;' }],
  ['TypeScript', 'node a.ts', { 'a.ts': '#!/usr/bin/env node\nexport const a: number = await 1;' }],
  ['an enum', 'node a.js', { 'a.js': '', 'a.ts': 'enum Side { Left }' }],
  ['a program whose interpreter is missing', 'python3.99 a.py', { 'a.py': BAD_PY }],
])('%s passes, and is not run', async (_what, command, files) => {
  expect(await check(command, files)).toEqual([]);
  expect(readdirSync(root)).toEqual([]);
});

test('a service with a custom PATH is not judged by the default interpreter', async () => {
  const dropIns = join(customized, 'etc/systemd/system/roost-robot.service.d');
  mkdirSync(dropIns, { recursive: true });
  writeFileSync(join(dropIns, 'override.conf'), '[Service]\nEnvironment="PATH=/opt/new/bin"\n');
  expect(await check('python3 a.py', { 'a.py': BAD_PY }, customized)).toEqual([]);
});
