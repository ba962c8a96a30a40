import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { writeNewKey } from '../../../firmware/settings/key.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = scratchFolder();
const file = join(folder, 'swarm.yaml');
const SWARM = `swarm: s
zone: z
key: { file: ./swarm.key }
radio: { mqtt: "mqtt://127.0.0.1:1" }
robots: [{ id: r1, rank: 1, board: virtual }]
pads: [{ id: p1, board: virtual }]
`;
writeFileSync(file, SWARM);
writeNewKey(join(folder, 'swarm.key'));

const RELEASE = { ROOST_RELEASE: '0.1.0-test' };
test('the output names the release and the target path', async () => {
  const { code, stdout, stderr } = await roostHere(
    ['check', '-c', file, '--compile-for', '/etc/roost/swarm.yaml'],
    { env: RELEASE },
  );
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  expect(JSON.parse(stdout)).toMatchObject({
    schemaVersion: 1,
    release: '0.1.0-test',
    files: [{ path: '/etc/roost/swarm.yaml' }],
    config: { file: '/etc/roost/swarm.yaml', key: { file: '/etc/roost/swarm.key' } },
  });
});

test('a source checkout refuses the option', async () => {
  const outcome = await roostHere(['check', '-c', file, '--compile-for', file]);
  expect(outcome).toMatchObject({ code: 2, stdout: '' });
  expect(outcome.stderr).toMatchInlineSnapshot(`
    "roost: --compile-for works only in an installed release, not in a source checkout; boards run it automatically during an update
    "
  `);
});
