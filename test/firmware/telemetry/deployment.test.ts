/** What a member publishes about its software. */
import { mkdirSync, mkdtempSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { readDeployment } from '../../../firmware/member/deployment.ts';
import type { BoardConfig } from '../../../firmware/settings/swarm-config.ts';
import { MEMBER_STATE } from '../../../monitor/ingest/state.ts';
import { programList, programVersion } from '../../../tools/flash/program/program-files.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { Operator, topicOf } from '../member/operator.ts';
import { ScriptedProgram } from '../member/scripted-program.ts';
import { withSwarm } from '../member/virtual-swarm.ts';

const scratch = scratchFolder();
const FILES = ['drive.py', 'mow.py'].map((path) => ({
  path,
  content: Buffer.from(path),
  isExecutable: false,
}));

function deploy(root = mkdtempSync(join(scratch, 'board-')), number = 1): string {
  const folder = join(root, 'deployments', String(number));
  mkdirSync(join(folder, 'etc'), { recursive: true });
  writeFileSync(join(folder, 'etc/member.env'), '');
  writeFileSync(join(folder, 'etc/program.list'), programList(FILES));
  return folder;
}

function read(folder: string, command = 'python3 drive.py') {
  const board = { kind: 'program', program: command.split(' ') } as unknown as BoardConfig;
  return readDeployment(join(folder, 'etc/swarm.yaml'), board);
}

test("only a board reports a deployment, with flash's checksum of the program", () => {
  symlinkSync(deploy(scratch, 7), join(scratch, 'current'));
  expect(read(join(scratch, 'current'))).toMatchObject({
    deployment: 7,
    program: programVersion(FILES),
  });
  expect(read(scratch)).toEqual({});
});

test('the group of a program depends on its script, and not on other arguments', () => {
  const folder = deploy();
  const { programGroup } = read(folder);
  expect(read(folder, 'python3 ./drive.py --port 2').programGroup).toBe(programGroup);
  expect(read(folder, 'python3 mow.py').programGroup).not.toBe(programGroup);
});

test('a rollback is reported, unless it has undone another one', async () => {
  const first = deploy();
  // File times advance in ticks of the kernel.
  await sleep(30);
  const second = deploy(join(first, '../..'), 2);
  for (const folder of [first, second]) writeFileSync(join(folder, 'rolled-back'), 'it crashed\n');
  expect([read(first).rolledBack, read(second).rolledBack]).toEqual(['it crashed', undefined]);
});

test("the state keeps a program's error after the program has restarted", async () => {
  const program = new ScriptedProgram();
  const set = ['robots.r1.board={ socket: ./program.sock, leaveMs: 1500 }'];
  const options = { batteries: [50], bodies: { r1: program.makeBody }, set, telemetry: true };
  await withSwarm({ ...options, expectedAlarms: ['program-unavailable'] }, async (swarm) => {
    const operator = new Operator(swarm);
    const state = () => MEMBER_STATE.read(operator.json(topicOf('r1', 'state')).at(-1));
    await swarm.startAll();
    await swarm.run(2000);
    expect(state()).toHaveProperty('software');
    expect(state()).not.toHaveProperty('programError');
    program.restart();
    await swarm.run(5000);
    expect(state()).toMatchObject({
      fault: null,
      programError: { text: 'the program has exited' },
    });
  });
});
