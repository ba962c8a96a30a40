import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { importsLibrary, libraryScript } from '../../../hardware/program/node-runtime.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = scratchFolder();

test.each([
  ["import { runRobot } from 'roost';", true],
  ['import {\r\n  type Motors,\r\n  joinSwarm as join,\r\n} from "roost"', true],
  ["const { runRobot } = require('roost');", true],
  ["const { runRobot } = await import('roost');", true],
  ["const roost = require('roost');\nroost.runRobot(motors);", true],
  ["import type { MemberState } from 'roost';\nfunction runRobot() {}\nrunRobot();", false],
  ["import { runRobot } from './mine.js';\nimport { version } from 'roost';", false],
  ["import { joinSwarmAsPad } from 'roost';", true],
])('%j uses the library: %s', (source, expected) => {
  expect(importsLibrary(source)).toBe(expected);
});

test.each([
  [['node', './my rover.ts']],
  [['node', '--no-warnings', 'my rover.ts', 'fast']],
  [['sh', '-c', 'exec node "my rover.ts"']],
])('the script of %j is found', (command) => {
  writeFileSync(join(folder, 'my rover.ts'), "import { runRobot } from 'roost';");
  expect(libraryScript(command, folder)).toBe(join(folder, 'my rover.ts'));
});
