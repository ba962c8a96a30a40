/** Tools and members with a new card get the numbers from the swarm, over Mosquitto. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connectAsync } from 'mqtt';
import { expect, onTestFinished, test } from 'vitest';
import { loadSwarm, numberingOf, parseKeyFile } from '../../../firmware/config/index.ts';
import { loadKeyFile, loadStartConfig, saveLock } from '../../../firmware/member/index.ts';
import { reportText } from '../../../firmware/telemetry/numbering-report.ts';
import { memberIds } from '../../../src/protocol/index.ts';
import { newestKey, ringOfOne } from '../../../src/wire/keyring.ts';
import { askSwarm, loadRunningSwarm } from '../../../tools/members/ask-swarm.ts';
import { planForBoards } from '../../../tools/members/plan.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { cleanEnvironment, ROOST } from '../../bin/run-roost.ts';
import { startMosquitto } from '../../support/mosquitto.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';

const scratch = scratchFolder();
const FIRST = 'r1 r2 r3 p1 p2';
const EDITED = 'r3 r1 r2 p2 p1';

/** A folder in which the swarm started as FIRST, and a copy with EDITED, the keys and no lock. */
async function newSwarm() {
  const broker = await startMosquitto();
  const client = await connectAsync(broker.url);
  onTestFinished(async () => {
    await client.endAsync(true);
    await broker.dispose();
  });
  const write = (ids: string): string => {
    const list = (letter: string) =>
      ids.split(' ').flatMap((id) => (id[0] === letter ? `{ id: ${id}, board: virtual }` : []));
    const cwd = mkdtempSync(join(scratch, 'lab-'));
    const mqtt = `{ mqtt: "${broker.url}" }`;
    writeFileSync(
      join(cwd, 'swarm.yaml'),
      `swarm: lab\nzone: main\nkey: { file: ./%id.key }\nradio: ${mqtt}\ntelemetry: ${mqtt}\nrobots: [${list('r')}]\npads: [${list('p')}]\n`,
    );
    return cwd;
  };
  const [cwd, copy] = [write(FIRST), write(EDITED)];
  const joins = FIRST.split(' ').map((id) => `join ${id} --out ${id}.key`);
  for (const command of ['keygen', 'keygen --master', ...joins]) {
    const { code, stderr } = await roostHere(command.split(' '), { cwd });
    expect(code, stderr).toBe(0);
  }
  for (const name of readdirSync(cwd))
    if (name !== 'swarm.yaml') cpSync(join(cwd, name), join(copy, name));
  const file = join(copy, 'swarm.yaml');
  const first = loadSwarm(join(cwd, 'swarm.yaml'), { env: {} });
  const retain = (leaf: string, text: string) =>
    client.publishAsync(`roost/lab/robots/r1/${leaf}`, text, { retain: true, qos: 1 });
  const report = (isDeployed: boolean, ring = loadKeyFile(first).ring) =>
    retain(
      'numbering',
      reportText(
        { members: numberingOf(first.roster), isGiven: true, isDeployed },
        { swarm: 'lab', zone: 'main', kind: 'robots', id: 'r1' },
        ring,
      ),
    );
  const warnings: string[] = [];
  const toolOrder = async (): Promise<string> => {
    const { roster } = await loadRunningSwarm(file, { env: {} }, (line) => warnings.push(line));
    return memberIds(roster).join(' ');
  };
  const cardOrder = async (member: string): Promise<string> => {
    const options = { member, set: [], release: null, onStale() {}, env: {} };
    return memberIds((await loadStartConfig(file, options)).roster).join(' ');
  };
  return { client, cwd, copy, file, retain, report, warnings, toolOrder, cardOrder };
}

test('a copy without the lock numbers a new card, and revokes the right robot', {
  timeout: 600_000,
}, async () => {
  const { client, cwd, copy, file, cardOrder } = await newSwarm();
  const joined = new Set<string>();
  client.subscribe('roost/lab/+/+/state').on('message', (_, payload) => {
    const { id, standing } = JSON.parse(String(payload));
    if (standing === 'member') joined.add(id);
  });
  const child = spawn(ROOST, ['up'], { cwd, env: cleanEnvironment(), stdio: 'ignore' });
  const ended = once(child, 'close');
  onTestFinished(async () => {
    child.kill('SIGTERM');
    await ended;
  });
  await until('all members have joined', () => joined.size === 5, 300_000);

  expect(await cardOrder('r2')).toBe(FIRST);
  writeFileSync(join(copy, 'members.lock'), '<<<<<<< HEAD\n');
  expect(await cardOrder('p1')).toBe(FIRST);
  const config = loadSwarm(file, { env: {} });
  const { lock } = planForBoards(config, [], { answer: await askSwarm(config), isPartial: true });
  expect(lock.members.map(({ id }) => id).join(' ')).toBe(FIRST);

  const { code, stdout, stderr } = await roostHere(['revoke', 'r3', '--json'], { cwd: copy });
  expect(code, stderr).toBe(0);
  const { switched, unconfirmed } = JSON.parse(stdout);
  expect([...switched, ...unconfirmed].sort()).toEqual(['p1', 'p2', 'r1', 'r2']);
  const key = parseKeyFile(readFileSync(join(copy, 'swarm.key'), 'utf8'));
  expect(typeof key === 'string' ? key : newestKey(key.ring).revoked).toEqual([2]);
});

test('a report must be signed, and an offline bench member does not overrule a lock', async () => {
  const { file, retain, report, toolOrder, cardOrder } = await newSwarm();
  const orders = async () => [await toolOrder(), await cardOrder('r2')];
  await retain('availability', 'online');
  await report(true, ringOfOne(new Uint8Array(2), new Uint8Array(32)));
  expect(await orders()).toEqual([EDITED, EDITED]);
  await report(false);
  expect(await orders()).toEqual([FIRST, FIRST]);
  await retain('availability', 'offline');
  expect(await orders()).toEqual([FIRST, FIRST]);
  const config = loadSwarm(file, { env: {} });
  expect((await askSwarm(config, { isPartial: false })).known).toBeNull();
  saveLock(planForBoards(config, []));
  expect(await orders()).toEqual([EDITED, EDITED]);
  await report(true);
  expect(await orders()).toEqual([FIRST, EDITED]);
});

test('a tool that cannot find the numbers of a swarm that has run says so', async () => {
  const { copy, retain, warnings, toolOrder } = await newSwarm();
  const refusal = { problems: [{ where: expect.stringMatching(/members\.lock$/) }] };
  const showPads = (...ids: string[]) =>
    retain('state', JSON.stringify({ zone: 'main', pads: ids.map((pad) => ({ pad })) }));
  expect([await toolOrder(), warnings]).toEqual([EDITED, []]);

  // A member of an earlier release publishes no numbers.
  await retain('availability', 'online');
  await showPads('p2', 'p1');
  expect([await toolOrder(), warnings]).toEqual([EDITED, [expect.stringContaining('r1')]]);
  await showPads('p1', 'p2');
  await expect(toolOrder()).rejects.toMatchObject(refusal);

  await retain('availability', 'offline');
  writeFileSync(join(copy, 'members.lock'), '');
  await expect(toolOrder()).rejects.toMatchObject(refusal);
});
