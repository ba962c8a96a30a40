import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { withKeysHidden } from '../../../firmware/body/program-environment.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = scratchFolder();

test.each([
  ['the variable in use', 'key: { env: A }', 'A', ['A']],
  ['a variable that ROOST_KEY overrides', 'key: { env: A }', 'ROOST_KEY', ['ROOST_KEY', 'A']],
  ['a variable from --set', 'key: { file: ./k }', 'B', ['B']],
  ['other zones', 'key: { env: A }\nzones: { e: {}, w: { key: { env: W } } }', 'A', ['A', 'W']],
  ['names with %zone', 'key: { env: K_%zone }\nzones: { e: {}, w: {} }', 'K_e', ['K_e', 'K_w']],
  ['an overridden name with %zone', 'key: { env: K_%zone }\nzone: e', 'B', ['B', 'K_e']],
  ['the variable in use if the file has become invalid', 'key: {', 'A', ['A']],
])('hides %s', async (_, text, env, expected) => {
  const file = join(folder, 'swarm.yaml');
  writeFileSync(file, text);
  const program = { kind: 'program', program: ['./drive'], folder } as const;
  const { hiddenVariables } = (await withKeysHidden(program, { file, key: { env } })) as {
    hiddenVariables?: readonly string[];
  };
  expect([...new Set(hiddenVariables)]).toEqual(expected);
});
