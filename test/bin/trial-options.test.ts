/** During a trial of `roost up`, a command must name the swarm that it is for. */

import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { buildProgram } from '../../bin/program.ts';
import { announceTrial } from '../../tools/up/running-trial.ts';
import { scratchFolder } from '../support/scratch.ts';
import { absentBroker, linkSwarm } from '../tools/link-swarm.ts';
import { roostHere } from './roost-here.ts';

const scratch = scratchFolder();
const newSwarm = async () => linkSwarm(scratch, { mqtt: await absentBroker() });

const GUARDED = buildProgram().commands.filter(({ options }) =>
  options.some(({ long }) => long === '--no-trial'),
);

test('only commands that send no command to a swarm are unguarded', () => {
  const unguarded = buildProgram()
    .commands.filter(({ options }) => options.some(({ long }) => long === '--config'))
    .map((command) => command.name())
    .filter((name) => !GUARDED.some((command) => command.name() === name));
  expect(unguarded.sort().join(' ')).toBe(
    'board check doctor ether init pad plan robot sim test up update-verify',
  );
});

test.each(GUARDED.map((command) => [command.name(), command] as const))(
  '%s is refused without a choice',
  async (name, { registeredArguments }) => {
    const { file, roost } = await newSwarm();
    await announceTrial(file, []);
    const args = registeredArguments
      .filter(({ required }) => required)
      .map(({ argChoices }) => argChoices?.[0] ?? 'r1');
    const { code, stderr } = await roost(name, ...args);
    expect([code, stderr]).toEqual([2, expect.stringContaining('--no-trial')]);
  },
);

test('the trial is found through any path to its file, and concerns no other file', async () => {
  const [{ file }, other] = [await newSwarm(), await newSwarm()];
  expect([await announceTrial(file, []), await announceTrial(file, [])]).toEqual([true, false]);
  symlinkSync(file, join(scratch, 'link.yaml'));
  const { stderr } = await roostHere(['hold', 'r1', '-c', 'link.yaml'], { cwd: scratch });
  expect(stderr).toMatchInlineSnapshot(`
    "roost: roost up is running a private trial of link.yaml, so nothing was sent; add --trial for the trial, or --no-trial for the real robots
    "
  `);
  expect((await other.roost('hold', 'r1')).stderr).not.toContain('trial');
});
