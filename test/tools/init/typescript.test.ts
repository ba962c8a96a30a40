/** `roost init` for TypeScript programs. */

import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { roostHere } from '../../bin/roost-here.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();

async function init(args: string, manifest?: string) {
  const cwd = mkdtempSync(join(scratch, 'project'));
  if (manifest !== undefined) writeFileSync(join(cwd, 'package.json'), manifest);
  const read = (name: string) => readFileSync(join(cwd, name), 'utf8');
  return { ...(await roostHere(['init', ...args.split(' ')], { cwd })), cwd, read };
}

describe.each(['typescript', 'johnny-five'])('--board %s', (board) => {
  test.each([
    ['{ "type": "module" }', 'ts'],
    ['\uFEFF{ "type": "module" }\r\n', 'ts'],
    ['{ "type": "commonjs" }', 'mts'],
    ['{}', 'mts'],
  ])('keeps a package.json with %j, and writes rover.%s', async (manifest, extension) => {
    const { code, read } = await init(`--board ${board}`, manifest);
    expect([code, read('package.json')]).toEqual([0, manifest]);
    expect(read('swarm.yaml')).toContain(`program: [node, ./rover.${extension}]`);
    expect(read(`rover.${extension}`)).toContain(`from './motors.${extension}'`);
    expect(read(`motors.${extension}`)).toContain('export async function driveTo');
  });

  test.each(['null', '{'])('writes nothing beside a package.json with %j', async (manifest) => {
    const { code, cwd, stderr } = await init(`--board ${board}`, manifest);
    expect([code, readdirSync(cwd)]).toEqual([2, ['package.json']]);
    expect(stderr).toContain('package.json');
  });
});

describe('--board johnny-five', () => {
  test.each([
    [1, ['r1']],
    [2, ['r1', 'r2']],
    [3, ['r1', 'r2']],
  ])('the floor of %i rovers places those that have a branch', async (robots, ids) => {
    const { read } = await init(`--board johnny-five --robots ${robots}`);
    expect(read('floor.yaml').match(/\br\d(?=: )/g)).toEqual(ids);
  });

  test('writes as many robots as the tape has branches, and check accepts them', async () => {
    const { cwd, read, stderr } = await init('--board johnny-five');
    expect(read('swarm.yaml').match(/id: r\d/g)).toEqual(['id: r1', 'id: r2']);
    const check = await roostHere(['check'], { cwd });
    expect(check.code).toBe(0);
    expect(stderr + check.stdout + check.stderr).not.toContain('warning');
  });

  test.each(['--robots 3', '--pads 2'])('warns that the tape does not serve %s', async (more) => {
    const { code, stderr } = await init(`--board johnny-five ${more}`);
    expect([code, stderr]).toEqual([0, expect.stringContaining('warning: the tape')]);
  });

  test('refuses --speed, because the rover is not simulated', async () => {
    expect((await init('--board johnny-five --speed 60')).code).toBe(2);
  });
});
