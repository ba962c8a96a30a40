/** `roost connect` prints only the login of the owner's software. */

import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { expect, test } from 'vitest';
import { parseTokens } from '../../monitor/web/tokens.ts';
import { roostHere } from '../bin/roost-here.ts';
import { scratchFolder } from '../support/scratch.ts';

const cwd = scratchFolder();
const roost = (line: string) => roostHere(line.split(' '), { cwd });

test("a hub's folder gives a login and a token, also if it has no such token yet", async () => {
  expect(await roost('init . --swarm lab --hub p1')).toMatchObject({ code: 0 });
  const [tokens, password] = ['monitor.tokens', 'broker/passwords/software.password'].map((name) =>
    join(cwd, name),
  ) as [string, string];
  writeFileSync(tokens, 'owner the-token-of-the-owner');
  const env = parseEnv((await roost('connect')).stdout);
  expect(env).toMatchObject({
    ROOST_SWARM: 'lab',
    ROOST_URL: expect.stringMatching(/^mqtts:.*:8883$/),
    ROOST_CA: join(cwd, 'broker/ca.crt'),
    ROOST_USER: 'software',
    ROOST_PASSWORD: readFileSync(password, 'utf8').trim(),
  });
  const holder = parseTokens(readFileSync(tokens, 'utf8'), '').holderOf(
    `Bearer ${env.ROOST_TOKEN}`,
  );
  expect(holder).toMatchObject({ name: 'software', access: 'charging' });
  expect(JSON.parse((await roost('connect --json')).stdout).token).toBe(env.ROOST_TOKEN);

  rmSync(password);
  expect(await roost('connect')).toMatchObject({
    code: 3,
    stdout: '',
    stderr: expect.stringContaining('flash --all'),
  });
});
