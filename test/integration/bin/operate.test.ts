/** The operator commands and `up --http`, against real members in two zones. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { newKeyText } from '../../../firmware/settings/key.ts';
import type { SwarmView } from '../../../monitor/view/view.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { cleanEnvironment, ROOST } from '../../bin/run-roost.ts';
import { freePort } from '../../support/free-port.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';

const TIMEOUT_MS = 120_000;
vi.setConfig({ testTimeout: 2 * TIMEOUT_MS, hookTimeout: 2 * TIMEOUT_MS });

const cwd = scratchFolder();
const env = { ROOST_KEY: newKeyText() };
const roost = (...args: string[]) => roostHere(args, { cwd, env });
let page = '';
let stopSwarm = async (): Promise<void> => {};

async function untilView(what: string, condition: (view: SwarmView) => boolean): Promise<void> {
  const view = async () => (await (await fetch(`${page}api/state`)).json()) as SwarmView;
  await until(what, async () => condition(await view()), TIMEOUT_MS);
}

beforeAll(async () => {
  const broker = { mqtt: `mqtt://127.0.0.1:${await freePort()}` };
  const zone = (robot: string, pad: string, guard: string) => ({
    robots: [{ id: robot, board: 'virtual' }],
    pads: [{ id: pad, board: 'virtual', guard }],
  });
  const zones = {
    east: zone('r1', 'p1', 'controller'),
    west: zone('r2', 'bare', 'robots'),
  };
  const swarm = { swarm: 'yard', key: { env: 'ROOST_KEY' }, radio: broker, telemetry: broker };
  writeFileSync(join(cwd, 'swarm.yaml'), JSON.stringify({ ...swarm, zones }));
  const up = spawn(ROOST, ['up', 'r1', 'p1', 'r2', '--http', '0'], {
    cwd,
    stdio: ['ignore', 'ignore', 'pipe'],
    env: { ...cleanEnvironment(), ...env },
  });
  const exited = once(up, 'exit');
  stopSwarm = async () => {
    up.kill();
    await exited;
  };
  let stderr = '';
  up.stderr!.on('data', (chunk) => {
    stderr += chunk;
    page = /(http\S+)#token=/.exec(stderr)?.[1] ?? '';
  });
  await until('the page is served', () => page !== '' || up.exitCode !== null, TIMEOUT_MS);
  expect(page, stderr).not.toBe('');
  await untilView('both zones have a leader', ({ zones, robots, pads }) => {
    const isOnline = [robots.r1, robots.r2, pads.p1].every((member) => member?.online);
    return isOnline && zones.east?.leader === 'r1' && zones.west?.leader === 'r2';
  });
});

afterAll(() => stopSwarm());

test('hold --all and resume --all reach the robots and pads of both zones', async () => {
  const heldCount = ({ robots, pads }: SwarmView) =>
    Object.values(robots).filter(({ held }) => held).length +
    Object.values(pads).filter(({ service }) => service === 'held').length;
  expect(await roost('hold', '--all', '--patience', '1min')).toMatchObject({ code: 0 });
  await untilView('all are on hold', (view) => heldCount(view) === 4);
  expect(await roost('resume', '--all', '--patience', '1min')).toMatchObject({ code: 0 });
  await untilView('all have resumed', (view) => heldCount(view) === 0);
});

test.each([
  ['r1', 'r1', (view: SwarmView) => view.robots.r1!.held],
  ['p1', 'p1', (view: SwarmView) => view.pads.p1!.service === 'held'],
  ['bare', 'r2', (view: SwarmView) => view.pads.bare!.service === 'held'],
])('hold and resume %s reach %s', async (id, recipient, isHeld) => {
  const held = await roost('hold', id, '--reason', `work on ${id}`, '--patience', '1min');
  expect(held).toMatchObject({ code: 0, stdout: expect.stringContaining(id) });
  await untilView(`${id} is held`, isHeld);
  expect(readFileSync(join(cwd, `state/logs/${recipient}.log`), 'utf8')).toContain(`work on ${id}`);
  const resumed = await roost('resume', id, '--json', '--patience', '1min');
  expect(JSON.parse(resumed.stdout)).toMatchObject({ verb: 'resume', id, ok: true, error: null });
  await untilView(`${id} has resumed`, (view) => !isHeld(view));
});

test("a refusal carries the member's reason", async () => {
  expect(await roost('hold', 'p1', '--patience', '1min')).toMatchObject({ code: 0 });
  const { code, stdout } = await roost('drain', 'p1', '--json', '--patience', '1min');
  expect(code).toBe(3);
  expect(JSON.parse(stdout)).toMatchObject({
    outcome: 'refused',
    error: expect.stringContaining('p1'),
  });
});

test('a frozen member times out with code 5', async () => {
  const pid = Number(readFileSync(join(cwd, 'state/r1.pid'), 'utf8'));
  process.kill(pid, 'SIGSTOP');
  onTestFinished(() => void process.kill(pid, 'SIGCONT'));
  const { code, stdout } = await roost('hold', 'r1', '--patience', '100ms', '--json');
  expect([code, JSON.parse(stdout).outcome]).toEqual([5, 'no-answer']);
});
