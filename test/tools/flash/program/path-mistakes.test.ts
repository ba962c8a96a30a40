import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { errorMessage } from '../../../../src/common/format.ts';
import { useFarm } from './farm.ts';

const { at, put, paths } = useFarm();

function errorOf(options: string): string {
  try {
    return `deployed ${paths(`socket: s, ${options}`)}`;
  } catch (error) {
    return errorMessage(error).replaceAll(`${at('.')}/`, '');
  }
}

test.each([
  ['~/maps', ['maps/r1.json']],
  ['$HOME/maps/', ['maps/r1.json']],
  ['~/maps/%id.json', ['maps/r1.json']],
  ['~/maps/*.json', ['maps/r1.json']],
  ['../home/maps/r1.json', ['r1.json']],
])('following the hint for files: [%s] deploys the file', (path, expected) => {
  put({ '../home/maps/r1.json': '' });
  const [, command, entry] = /with (ln .*) and use (\S+)/.exec(errorOf(`files: ["${path}"]`))!;
  execFileSync('sh', ['-c', command!], {
    cwd: at('.'),
    env: { ...process.env, HOME: at('../home') },
  });
  expect(paths(`socket: s, files: ["${entry}"]`)).toEqual(expected);
});

test('an error in a path names its cause', () => {
  put({ 'maps/floor.pgm': '', 'a.txt': '-r sub\\base.txt\n', 'b.txt': '.\\wheels\\a.whl\n' });
  put({ 'c.txt': 'wheels/*.whl\n' });
  const errors = [
    'files: [~/maps]',
    `files: ["${at('maps')}"]`,
    'files: ["maps/*.pgm"]',
    'files: [maps\\floor.pgm]',
    'files: ["maps\\floor.pgm"]',
    "files: ['C:\\maps']",
    'requirements: a.txt',
    'requirements: b.txt',
    'requirements: c.txt',
  ].map(errorOf);
  expect(errors.join('\n')).toMatchInlineSnapshot(`
    "farm.yaml:7:48: robots.0.board.files.0: '~' is not expanded here, and the path must be relative to the swarm file's directory; if it is outside, create a link there with ln -s ~/maps . and use ./maps
    maps: this entry in the files list of r1 must be a relative path inside the swarm file's directory; use ./maps
    maps/*.pgm: this entry in the files list of r1 contains a wildcard, which is not expanded; use maps to deploy the whole directory, or list each file
    maps\\floor.pgm: this entry in the files list of r1 contains a backslash, which does not separate directories; replace each \\ with /
    maps?loor.pgm: this entry in the files list of r1 contains a control character, which a backslash creates inside double quotes; replace each \\ with /
    C:\\maps: this entry in the files list of r1 is an absolute Windows path; use a path relative to the swarm file, with slashes
    sub\\base.txt: this file in the requirements of r1 contains a backslash, which does not separate directories; replace each \\ with /
    .\\wheels\\a.whl: this package in the requirements of r1 contains a backslash, which does not separate directories; replace each \\ with /
    wheels/*.whl: this package in the requirements of r1 contains a wildcard, which is not expanded; name each file"
  `);
});

test('a file whose name looks like a pattern is deployed', () => {
  put({ 'floor[1]*.pgm': '' });
  expect(paths('socket: s, files: ["floor[1]*.pgm"]')).toEqual(['floor[1]*.pgm']);
});
