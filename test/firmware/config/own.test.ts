/** `own: true, run:` is read as `program:`, and `own` without `run` is refused. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadSwarm } from '../../../firmware/config/load.ts';
import { ConfigError } from '../../../firmware/settings/config-error.ts';
import { scratchFolder } from '../../support/scratch.ts';

const file = join(scratchFolder(), 'swarm.yaml');

function load(robots: string, pad = 'virtual', set: string[] = []) {
  writeFileSync(
    file,
    'swarm: s\nzone: z\nkey: { env: KEY }\nradio: { mqtt: "mqtt://localhost" }\n' +
      `robots: ${robots}\npads: [{ id: p1, board: ${pad} }]\n`,
  );
  return loadSwarm(file, { env: {}, set });
}

const robot = (board: string): string => `[{ id: r1, board: ${board} }]`;

function problemsOf(...swarm: Parameters<typeof load>): ConfigError['problems'] {
  try {
    load(...swarm);
    return [];
  } catch (error) {
    if (error instanceof ConfigError) return error.problems;
    throw error;
  }
}

test('own with run is a program that uses the library, with the same settings', () => {
  const settings = 'files: [./lib], requirements: ./r.txt, allow: { devices: [spi] }';
  const [own, program] = ['own: true, run', 'program'].map((key) => {
    const command = `${key}: [./start.sh, "%id"], ${settings}`;
    return load(robot(`{ ${command}, leaveMs: 45000 }`), `{ ${command} }`);
  });
  const boards = [...program!.boards].map(([id, board]) => [id, { ...board, usesLibrary: true }]);
  expect([...own!.boards]).toEqual(boards);
  expect(own!.boards.get('p1')).toMatchObject({ kind: 'program', program: ['./start.sh', 'p1'] });
  expect(own!.timing).toEqual(program!.timing);
});

test.each<[string, Parameters<typeof load>, string, number | null]>([
  ['the shorthand', [robot('own')], 'robots.0.board', 5],
  ['a mapping', [robot('{ own: true, leaveMs: 900 }')], 'robots.0.board', 5],
  ['identical robots', ['{ count: 2, board: own }'], 'robots.board', 5],
  ['a pad', [robot('virtual'), 'own'], 'pads.0.board', 6],
  ['--set', [robot('virtual'), 'virtual', ['robots.r1.board=own']], 'robots.0.board', null],
])('own without run is refused in %s', (_, swarm, path, line) => {
  const mend = expect.stringMatching(/program: .*socket: /);
  expect(problemsOf(...swarm)).toMatchObject([{ path, line, mend }]);
});

test('the refusal names the cause and both fixes', () => {
  const [{ what, mend }] = problemsOf(robot('own')) as [ConfigError['problems'][number]];
  expect(`${what}; ${mend}`).toMatchInlineSnapshot(
    `"robots.0.board uses own without run, but a program cannot run its own member; replace own with program: [node, ./rover.ts] so that Roost starts the program, or with socket: ./run/%id.sock for a program that you start and that exchanges JSON lines"`,
  );
});
