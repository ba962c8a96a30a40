/** The options that `joinSwarm` and `joinSwarmAsPad` take from the environment, and their errors. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { joinSwarm, joinSwarmAsPad } from '../../../bin/index.ts';
import { ConfigError } from '../../../firmware/index.ts';
import { loadIdentity } from '../../../firmware/library/member.ts';
import { scratchFolder } from '../../support/scratch.ts';

const config = join(scratchFolder(), 'swarm.yaml');
writeFileSync(
  config,
  'swarm: s\nzone: z\nkey: { file: ./key }\nradio: { mqtt: "mqtt://localhost" }\n' +
    'robots: [{ id: r1, board: own }, { id: r2, board: own }]\npads: [{ id: p1, board: own }]\n',
);

afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

test('the environment supplies the file, the id and settings, and an explicit id wins', async () => {
  vi.stubEnv('ROOST_CONFIG', config);
  vi.stubEnv('ROOST_ID', 'r1');
  vi.stubEnv('ROOST_SET', '["swarm=other"]');
  expect(await loadIdentity({})).toMatchObject({ id: 'r1', config: { swarm: 'other' } });
  expect((await loadIdentity({ id: 'r2' })).id).toBe('r2');
});

test('a missing option names its variable', async () => {
  await expect(joinSwarm()).rejects.toThrowErrorMatchingInlineSnapshot(
    `[ConfigError: cannot join the swarm: the config option is required; pass { config: 'swarm.yaml' }, set ROOST_CONFIG, or start the program with roost up; with board.program, import this function in the script that it names]`,
  );
  await expect(joinSwarmAsPad({ config })).rejects.toThrow('set ROOST_ID');
  await expect(joinSwarm()).rejects.toBeInstanceOf(ConfigError);
});

test.each(['a=1', '"a=1"', '[1]'])('ROOST_SET=%s is refused', async (value) => {
  vi.stubEnv('ROOST_SET', value);
  await expect(joinSwarm({ config, id: 'r1' })).rejects.toThrow('ROOST_SET: not a JSON list');
});

test('Node.js 24 is refused', async () => {
  vi.spyOn(process, 'versions', 'get').mockReturnValue({ ...process.versions, node: '24.24.0' });
  for (const start of [joinSwarm, joinSwarmAsPad])
    await expect(start()).rejects.toThrow('Roost requires Node.js 26 or later (found 24.24.0)');
});
