/** How a program gets roost_robot from Roost. processes/build.test.ts covers the package and pip. */

import { cpSync, globSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { BLOCKING, PythonProgram, ROOT } from './program.ts';

const PACKAGE = join(ROOT, 'python/src/roost_robot');
const MODULE = readFileSync(join(PACKAGE, '__init__.py'), 'utf8');

test.for([
  ['its own module on PYTHONPATH', 'lib', 'OWN = True', 'True'],
  ['its own module later on the path', '', 'OWN = True', 'True'],
  ["Roost's module instead of an installed copy", '', `${MODULE}\nOWN = True`, 'False'],
])('a program gets %s', async ([, path, text, isOwn], context) => {
  const setUp = path ? '' : 'import sys; sys.path.append("lib")\n';
  const robot = new PythonProgram(
    context,
    `${setUp}import roost_robot\nprint(hasattr(roost_robot, "OWN"))`,
  );
  mkdirSync(join(robot.folder, 'lib'));
  robot.write('lib/roost_robot.py', text);
  vi.stubEnv('PYTHONPATH', path);
  robot.start(['python3', '-c', 'import motors']);
  vi.unstubAllEnvs();
  await robot.shows({ line: isOwn });
});

test('the module leaves no bytecode in its release', async (context) => {
  const robot = new PythonProgram(context, 'import roost_robot, later\nprint("imported")');
  const filter = (path: string): boolean => !path.endsWith('__pycache__');
  cpSync(PACKAGE, join(robot.folder, 'roost_robot'), { recursive: true, filter });
  robot.write('later.py');
  await robot
    .start(['env', '-u', 'PYTHONDONTWRITEBYTECODE', 'python3', '-c', 'import motors'])
    .shows({ line: 'imported' });
  const compiled = globSync('**/*.pyc', { cwd: robot.folder }).map((path) => path.split('.')[0]);
  expect(compiled.sort()).toEqual(['__pycache__/later', '__pycache__/motors']);
});

test('drive.py without the module points to the bench and to pip', async (context) => {
  const robot = new PythonProgram(context, BLOCKING).start(['python3', '-E', '-S', 'drive.py']);
  expect(await robot.exited).toEqual([1, null]);
  expect(robot.log).toMatch(/^.*roost bench.*pip.*\n$/);
});
