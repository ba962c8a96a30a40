/** A member as systemd starts it: through notify.pl, with somebody who listens. */

import { appendFileSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { connectAsync } from 'mqtt';
import { type TestContext, test } from 'vitest';
import { stopOverdueText } from '../../../firmware/member/member.ts';
import { statusLine } from '../../../firmware/service/status.ts';
import { writeNewKey } from '../../../firmware/settings/key.ts';
import type { PadPhase, Phase } from '../../../src/roles/index.ts';
import { EXIT } from '../../../tools/cli/errors.ts';
import { ROOST } from '../../bin/run-roost.ts';
import { freePort } from '../../support/free-port.ts';
import { debuggerUrl, evaluateAt } from '../../support/inspector.ts';
import { startMosquitto } from '../../support/mosquitto.ts';
import { startNotifyReceiver } from '../../support/notify-receiver.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';
import type { TraceLine } from './judge.ts';
import { killAll, run } from './run.ts';
import { logMessages } from './stable-text.ts';

const root = join(import.meta.dirname, '../../..');
const LAUNCHER = join(root, 'firmware/system/systemd/notify.pl');
const WITHIN_MS = 90_000;
const WATCHDOG_SEC = 6;
const folder = scratchFolder();

writeNewKey(join(folder, 'swarm.key'));

/** A charge takes more than a minute, so the robot is still on the pad when it is stopped. */
const VIRTUAL = 'virtual: { speed: 30, battery: 20 }';
const WELL = { store: 'ok', body: 'ok' } as const;
const status = (phase: Phase | PadPhase) =>
  `STATUS=${statusLine({ ...WELL, radio: 'joined' }, { phase, leader: 'r2' })}`;

function writeSwarm(port: number, board = VIRTUAL): string {
  const file = join(folder, `swarm-${port}.yaml`);
  writeFileSync(
    file,
    `swarm: service
zone: main
key: { file: ./swarm.key }
radio: { mqtt: "mqtt://127.0.0.1:${port}" }
robots:
  - { id: r1, rank: 1, board: { ${board} } }
  - { id: r2, rank: 2, board: virtual }
pads:
  - { id: p1, board: virtual, guard: controller }
state: ./state-${port}
`,
  );
  return file;
}

async function startService(
  { onTestFinished }: TestContext,
  role: string,
  id: string,
  config: string,
) {
  const own = mkdtempSync(join(folder, `${id}-`));
  const socket = join(own, 'notify');
  const health = join(own, 'health');
  const receiver = await startNotifyReceiver(socket);
  onTestFinished(() => void receiver.stop());
  const trace = join(own, 'trace.ndjson');
  const settings = [
    `NOTIFY_SOCKET=${socket}`,
    `WATCHDOG_USEC=${WATCHDOG_SEC}000000`,
    `ROOST_HEALTH=${health}`,
    'ROOST_RELEASE=0.1.0-0123456789ab',
    'NODE_OPTIONS=--inspect-port=0',
  ];
  const program = ['perl', LAUNCHER, ROOST];
  const child = run(id, ['env', ...settings, ...program, role, id, '-c', config, '--trace', trace]);
  onTestFinished(() => killAll([child]));
  const hears = async (text: string, since = 0): Promise<void> => {
    const isThere = () => {
      if (!child.isAlive()) throw new Error(`${id} ended: ${child.log()}`);
      return receiver.heard.slice(since).some((message) => message.includes(text));
    };
    await until(`${id} says ${text}`, isThere, WITHIN_MS).catch((error: Error) => {
      throw new Error(`${error.message}; it said ${receiver.heard.join(', ')}`);
    });
  };
  const isWell = (line: string) =>
    until(
      `health says ${line}`,
      () => readFileSync(health, 'utf8').includes(`\n${line}\n`),
      WITHIN_MS,
    );
  const traced = () =>
    readFileSync(trace, 'utf8')
      .trimEnd()
      .split('\n')
      .map((text): TraceLine => JSON.parse(text));
  return { traced, life: child, heard: receiver.heard, hears, isWell, health };
}

test.concurrent('a robot is ready without a broker, joins with one, and leaves the pad before it exits', async (context) => {
  const { expect } = context;
  const broker = await startMosquitto();
  try {
    await broker.stop();
    const config = writeSwarm(broker.port);
    const robot = await startService(context, 'robot', 'r1', config);
    await robot.hears('READY=1');
    await robot.isWell('radio=down');
    await robot.isWell('store=ok');
    expect(readFileSync(robot.health, 'utf8')).toContain(`pid=${robot.life.pid}\n`);
    expect(readFileSync(robot.health, 'utf8')).toContain('release=0.1.0-0123456789ab\n');
    await robot.hears(statusLine({ ...WELL, radio: 'down' }, {}).replace('starting', ''));

    await broker.restart();
    const others = [
      await startService(context, 'robot', 'r2', config),
      await startService(context, 'pad', 'p1', config),
    ];
    await robot.isWell('radio=joined');
    await others[1]!.hears(status('leased'));
    await robot.hears(status('charging'));

    const before = others[1]!.heard.length;
    robot.life.signal('SIGTERM');
    expect(await robot.life.ended).toEqual({ code: 0, signal: null });
    const stopping = /^STOPPING=1 EXTEND_TIMEOUT_USEC=[1-9]\d{6,}$/;
    await until(
      'r1 announces its stop',
      () => robot.heard.some((text) => stopping.test(text)),
      WITHIN_MS,
    );
    // The status goes on with the leader, who may change when r1 is gone.
    await others[1]!.hears('STATUS=free;', before);
    expect(() => readFileSync(robot.health)).toThrow('ENOENT');
    const stay = robot.traced().findLast(({ event }) => event === 'enter' || event === 'exit');
    expect(stay).toMatchObject({ event: 'exit' });
  } finally {
    await broker.dispose();
  }
});

test.concurrent('a member whose main loop is stalled stops feeding the watchdog', async (context) => {
  const { expect } = context;
  const robot = await startService(context, 'robot', 'r1', writeSwarm(await freePort()));
  await robot.hears('READY=1');
  const feeds = () => robot.heard.filter((text) => text === 'WATCHDOG=1').length;
  await until('it feeds', () => feeds() >= 3, WITHIN_MS);

  // The event loop goes on, but the alarm of the member's own loop never rings.
  robot.life.signal('SIGUSR1');
  await until('it listens', () => debuggerUrl(robot.life.log()) !== null, WITHIN_MS);
  await evaluateAt(
    debuggerUrl(robot.life.log())!,
    `const real = setTimeout;
    globalThis.setTimeout = (act, ms, ...rest) => real(ms < 1000 ? () => {} : act, ms, ...rest);
    0`,
  );
  await until(
    'r1 logs the stall',
    () => logMessages(robot.life.log(), 'error').some((text) => text.includes('systemd')),
    WITHIN_MS,
  );
  // A message that was sent before the stall may still be on its way.
  const isStarved = async () => {
    const before = feeds();
    await sleep(WATCHDOG_SEC * 1000);
    return feeds() === before;
  };
  await until('a whole watchdog period passes without a feed', isStarved, WITHIN_MS);
  expect(robot.life.isAlive()).toBe(true);
});

test.concurrent('a robot whose board is lost reports it, and exits within the time that it asked for', async (context) => {
  const { expect } = context;
  const config = writeSwarm(await freePort(), 'johnny-five: firmata, port: /dev/ttyACM-nowhere');
  const robot = await startService(context, 'robot', 'r1', config);
  await robot.hears('READY=1');
  await robot.isWell('body=lost');
  robot.life.signal('SIGTERM');
  expect(await robot.life.ended).toEqual({ code: 0, signal: null });
  // It gives up well within the time that it has asked of systemd, which would kill it after that.
  expect(logMessages(robot.life.log(), 'warn')).toContain(stopOverdueText(6000));
  const asked = () => /EXTEND_TIMEOUT_USEC=(\d+)/.exec(robot.heard.join())?.[1];
  await until('r1 asks for time to stop', () => asked() !== undefined, WITHIN_MS);
  expect(Number(asked())).toBeGreaterThan(6e6);
});

test.concurrent('a member that is shut down exits with the code that prevents a restart', async (context) => {
  const { expect } = context;
  const broker = await startMosquitto();
  try {
    const config = writeSwarm(broker.port);
    appendFileSync(config, `telemetry: { mqtt: "${broker.url}" }\n`);
    const robot = await startService(context, 'robot', 'r2', config);
    const client = await connectAsync(broker.url);
    context.onTestFinished(() => client.endAsync(true));
    const isOnline = new Promise((resolve) => client.once('message', resolve));
    await client.subscribeAsync('roost/service/robots/r2/availability');
    await robot.hears('READY=1');
    await isOnline;
    await client.publishAsync('roost/service/robots/r2/cmd/stop', '{}');
    expect(await robot.life.ended).toEqual({ code: EXIT.shutDown, signal: null });
    const unit = readFileSync(join(LAUNCHER, '../roost-robot.service'), 'utf8');
    for (const setting of ['RestartPreventExitStatus', 'SuccessExitStatus'])
      expect(unit).toContain(`\n${setting}=${EXIT.shutDown}\n`);
  } finally {
    await broker.dispose();
  }
});
