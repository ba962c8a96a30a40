/** Which tokens a monitor uses, and what its page says about getting one. */

import { mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { loadSwarm } from '../../../firmware/config/index.ts';
import { openTokens } from '../../../tools/monitor/tokens.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();

async function init(...options: string[]) {
  const cwd = mkdtempSync(join(scratch, 'swarm-'));
  expect((await roostHere(['init', '--robots', '1', ...options], { cwd })).code).toBe(0);
  return { cwd, config: loadSwarm(join(cwd, 'swarm.yaml')) };
}

function bearersIn(folder: string): string[] {
  const lines = readFileSync(join(folder, 'monitor.tokens'), 'utf8').trim().split('\n');
  return lines.map((line) => `Bearer ${line.split(' ')[1]}`);
}

test('a new hub has a token that commands and one that reads, and names its QR code', async () => {
  const { cwd, config } = await init('--board', 'program', '--hub', 'p1', '--ssh', 'pi@%id.local');
  const { tokens, tokenHelp } = openTokens(config, undefined, true);
  expect(bearersIn(cwd).map((bearer) => tokens!.holderOf(bearer))).toMatchObject([
    { name: 'owner', access: undefined },
    { name: 'viewer', access: 'read' },
    { name: 'software', access: 'charging' },
  ]);
  expect(tokenHelp).toContain('roost flash --all');
  expect(tokenHelp).not.toContain('--tokens');
  expect(openTokens(config, join(cwd, 'monitor.tokens'), true).tokenHelp).toContain('--tokens');
});

test('a monitor without tokens creates one that reads if it is shared, and keeps it', async () => {
  const { cwd, config } = await init();
  expect(openTokens(config, undefined, false).tokens).toBeNull();
  const { tokenHelp, mode } = openTokens(config, undefined, true);
  expect([tokenHelp, mode].map((text) => text.includes('monitor.tokens'))).toEqual([true, true]);
  expect(tokenHelp).not.toContain(cwd);

  const [bearer] = bearersIn(config.state);
  vi.stubEnv('ROOST_MONITOR', 'yes');
  onTestFinished(() => void vi.unstubAllEnvs());
  const onBoard = openTokens(config, undefined, true);
  expect(onBoard.tokens!.holderOf(bearer)).toMatchObject({ access: 'read' });
  expect(onBoard.tokenHelp).toContain('--status');
});
