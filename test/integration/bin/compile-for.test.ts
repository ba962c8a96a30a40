/** A member starts from what `roost check --compile-for` printed. */
import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { compiledPath } from '../../../firmware/config/compiled.ts';
import { writeNewKey } from '../../../firmware/settings/key.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { run } from '../../bin/run-roost.ts';
import { startAedes } from '../../support/aedes-broker.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';

const folder = scratchFolder();
const file = join(folder, 'swarm.yaml');
const broker = await startAedes();
afterAll(() => broker.kill());
const SWARM = `swarm: s
zone: z
key: { file: ./swarm.key }
radio: { mqtt: "${broker.url}" }
robots: [{ id: r1, rank: 1, board: virtual }]
pads: [{ id: p1, board: virtual }]
`;
writeFileSync(file, SWARM);
writeNewKey(join(folder, 'swarm.key'));

const RELEASE = { ROOST_RELEASE: '0.1.0-test' };
const MEMBER = join(import.meta.dirname, '../../../bin/member-main.ts');

/** The log of a member up to its start line, which names the role and the id. */
async function logOfStart(env: NodeJS.ProcessEnv): Promise<string> {
  const child = spawn(process.execPath, [MEMBER, 'robot', 'r1', '-c', file], {
    env: { ...process.env, ...env },
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  let log = '';
  child.stderr.setEncoding('utf8').on('data', (chunk) => {
    log += chunk;
  });
  const ended = new Promise((resolve) => child.once('close', resolve));
  await until('the member begins', () => log.includes('robot r1'), 60_000).finally(() => {
    child.kill('SIGKILL');
  });
  await ended;
  return log;
}

test('a member uses the compiled settings until the swarm file changes', async () => {
  const { stdout } = await roostHere(['check', '-c', file, '--compile-for', file], {
    env: RELEASE,
  });
  writeFileSync(compiledPath(file), stdout);
  expect(await logOfStart(RELEASE)).not.toContain('swarm.yaml');
  writeFileSync(file, `${SWARM}# edited on the board\n`);
  expect(await logOfStart(RELEASE)).toContain('swarm.yaml');
});

test('the member entry point passes other command lines to the full program', async () => {
  const version = await run(process.execPath, [MEMBER, '--version']);
  expect(version).toMatchObject({ code: 0, stdout: expect.stringMatching(/^\d+\.\d+\.\d+\n$/) });
  const slip = await run(process.execPath, [MEMBER, 'robot', 'r1', '--lgo', 'info']);
  expect(slip).toMatchObject({ code: 2, stderr: expect.stringContaining('--log') });
  const unknown = await run(process.execPath, [MEMBER, 'robot', 'r9', '-c', file]);
  expect(unknown).toMatchObject({ code: 3, stderr: expect.stringContaining('r9') });
});
