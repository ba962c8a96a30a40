/** What `roost up`, `robot`, `pad` and `bench` do with a user's programs and sockets. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { newKeyText } from '../../../firmware/settings/key.ts';
import { startBroker } from '../../../tools/up/broker.ts';
import { cleanEnvironment, ROOST, roost } from '../../bin/run-roost.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';

const root = scratchFolder();
const key = newKeyText();
const env = { SWARM_KEY: key, ROOST_KEY: key, CAMERA: 'front' };
let cwd: string;
beforeEach(() => {
  cwd = mkdtempSync(join(root, 'c'));
});

/** Records its environment and its orders under the member's id. */
const SCRIPT = `echo "$SWARM_KEY$ROOST_KEY$CAMERA" >"./$1.env"
while read -r line; do echo "$line" >>"./$1.orders"; echo '{"place":"away","battery":80}'; done
`;
const PROGRAM = { program: ['sh', './drive.sh', '%id'] };

async function writeSwarm(board: object, robot = 'r1', pad = 'p1'): Promise<void> {
  const broker = await startBroker('127.0.0.1', 0);
  onTestFinished(() => broker.close());
  const swarm = {
    swarm: 'yard',
    zone: 'main',
    key: { env: 'SWARM_KEY' },
    radio: { mqtt: broker.url },
    telemetry: { mqtt: broker.url },
    robots: [{ id: robot, board: { ...board, leaveMs: 900 } }],
    pads: [{ id: pad, board }],
  };
  writeFileSync(join(cwd, 'swarm.yaml'), JSON.stringify(swarm));
  writeFileSync(join(cwd, 'drive.sh'), SCRIPT);
}

function read(name: string): string {
  return existsSync(join(cwd, name)) ? readFileSync(join(cwd, name), 'utf8') : '';
}

const BENCH = 'bench r1 --without-turn r1';

test.each(['robot r1', 'pad p1', BENCH, `${BENCH} --check`, 'up'])(
  'roost %s exits with code 3 if the socket path is a file, and keeps the file',
  async (line) => {
    await writeSwarm({ socket: './drive.sh' });
    const { code, stderr } = await roost(line.split(' '), { cwd, env });
    expect([code, stderr]).toEqual([3, expect.stringContaining('drive.sh')]);
    expect(read('drive.sh')).toBe(SCRIPT);
  },
);

test('roost bench hides the key from the program', async () => {
  await writeSwarm(PROGRAM);
  expect(await roost(BENCH.split(' '), { cwd, env })).toMatchObject({ code: 0 });
  expect(read('r1.env')).toBe('front\n');
});

test('roost up runs ids with a dash, hides the key, and distrusts an empty pad file', async () => {
  await writeSwarm(PROGRAM, '-r1', '--help');
  mkdirSync(join(cwd, 'state'));
  writeFileSync(join(cwd, 'state/-r1.pad'), '');
  // 30 days overflow setTimeout, which would end the run immediately.
  const up = spawn(ROOST, ['up', '--for', '30 days'], {
    cwd,
    stdio: 'ignore',
    env: { ...cleanEnvironment(), ...env },
  });
  const exited = once(up, 'exit');
  onTestFinished(async () => {
    up.kill();
    await exited;
  });
  await until(
    'both programs have orders',
    () => /work/.test(read('-r1.orders')) && read('--help.orders') !== '',
    60_000,
  );
  expect(read('-r1.orders').match(/leave|work/g)?.[0]).toBe('leave');
  expect([read('-r1.env'), read('--help.env')]).toEqual(['front\n', 'front\n']);
  expect(up.exitCode).toBeNull();
});
