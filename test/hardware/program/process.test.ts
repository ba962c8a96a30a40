// Programs as processes and behind sockets: how they are started, kept running and ended, and what people are told.

import { chmodSync, existsSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { ProgramConnection } from '../../../hardware/program/link.ts';
import type { BadField, RobotFields, RobotOrder } from '../../../hardware/program/messages.ts';
import { Program, STALE_AFTER_POLLS } from '../../../hardware/program/program.ts';
import { readRobotLine } from '../../../hardware/program/read-report.ts';
import { FakeClock } from '../../support/clock.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';

const folder = scratchFolder();

/** The clock stands still unless the test moves it, so a slow process misses no deadline. */
async function open(connection: ProgramConnection) {
  const time = new FakeClock();
  const reported: string[] = [];
  const log: string[] = [];
  const heard: RobotFields[] = [];
  const bad: BadField[] = [];
  const program = await Program.open<RobotOrder, RobotFields>(
    connection,
    readRobotLine,
    {
      ...{ clock: time, makeTimer: time.makeTimer },
      onNotice: (text) => reported.push(text),
      onStderr: (line) => log.push(line),
    },
    {
      onReport: (values, _line, fields) => {
        heard.push(values);
        bad.push(...fields);
      },
      onLost: (reason, loss) => reported.push(`${loss}: ${reason}`),
    },
  );
  const close = async () => {
    const closing = program.close();
    // Past the time after which a program that ignores the end of its input is killed.
    await time.pass(60_000);
    await closing;
  };
  onTestFinished(close);
  await time.pass(0);
  return { time, close, told: reported, log, heard, bad };
}

function script(name: string, text: string) {
  const path = join(folder, name);
  writeFileSync(path, text);
  chmodSync(path, 0o755);
  return { kind: 'program', program: [`./${name}`], folder } as const;
}

test('Python runs unbuffered, stderr is logged, and secrets are not passed on', async () => {
  vi.stubEnv('ROOST_KEY', 'secret');
  vi.stubEnv('PYTHONUNBUFFERED', undefined);
  onTestFinished(() => void vi.unstubAllEnvs());
  const robot = script(
    'env.sh',
    `#!/bin/sh
printf 'it\\033[2J starts\\n' >&2
printf '{"alarm":"key=%s unbuffered=%s","fault":"%s"}\\n' "$ROOST_KEY" "$PYTHONUNBUFFERED" "$(pwd -P)"
cat >/dev/null
`,
  );
  const { heard, log } = await open(robot);
  await until('it has reported and logged', () => heard.length > 0 && log.length > 0);
  expect({ heard, log }).toEqual({
    heard: [{ alarm: 'key= unbuffered=1', fault: realpathSync(folder) }],
    log: ['it\\u{1b}[2J starts'],
  });
});

test('a program that exits is restarted with a growing backoff', async () => {
  const { time, told: reported } = await open(script('ends.sh', '#!/bin/sh\nexit 3\n'));
  const waitsMs: number[] = [];
  // The clock stands still while a process runs, so only the waits between them are measured.
  for (let starts = 1; starts <= 6; starts += 1) {
    await until('the program has ended', () => reported.length >= starts);
    const endedMs = time.nowMs();
    await time.fireNext();
    waitsMs.push(time.nowMs() - endedMs);
  }
  expect(waitsMs).toEqual([250, 500, 1000, 2000, 4000, 8000]);
  expect(reported[0]).toMatchInlineSnapshot(`"ended: ./ends.sh exited (exit code 3)"`);
});

test.each([
  ['OSError: [Errno 121] Remote I/O error', 0, true],
  ['Error [ERR_MODULE_NOT_FOUND]: no motors', 0, true],
  ['OSError: cannot open rtsp://me:secret@camera', 0, true],
  ['ValueError: survived', 3500, false],
  ['logging in with a password', 0, false],
])('an exit quotes "%s" from %i ms earlier: %s', async (line, beforeMs, isQuoted) => {
  const flag = join(folder, `exit-${line.length}`);
  const text = `#!/bin/sh\necho '${line}' >&2\necho bye >&2\nuntil [ -e ${flag} ]; do sleep 0.02; done\nexit 1\n`;
  const { time, told: reported, log } = await open(script('raises.sh', text));
  await until('the program has logged', () => log.length === 2);
  await time.pass(beforeMs);
  writeFileSync(flag, '');
  await until('the program has exited', () => reported.some((one) => one.startsWith('ended')));
  expect(reported).toContain(
    `ended: ./raises.sh exited (exit code 1)${isQuoted ? `: ${line.replace('me:secret', '...')}` : ''}`,
  );
});

test('a hung program is killed with its child processes, and restarted', async () => {
  const child = join(folder, 'child');
  const robot = script(
    'hangs.sh',
    `#!/bin/sh\nsleep 600 &\necho $! >${child}\necho '{"place":"away"}'\nwait\n`,
  );
  const { time, close, told: reported, heard } = await open(robot);
  await until('its child runs', () => existsSync(child) && readFileSync(child, 'utf8') !== '');
  const pid = Number(readFileSync(child, 'utf8'));
  await until('it has answered', () => heard.length > 0);
  await time.until('it is taken for hung', () => reported.length > 0);
  await time.fireNext();
  await until('it has been ended', () => reported.length > 1);
  await until('its child has ended', () => /^[ZX-]$/.test(stateOf(pid)));
  await time.fireNext();
  await until('it has answered again', () => heard.length > 1);
  await close();
  expect(reported).toMatchInlineSnapshot(`
    [
      "hung: the program is not responding",
      "ended: ./hangs.sh stopped responding and was killed",
    ]
  `);
});

test('a program that responds soon after it was considered hung is not killed', async () => {
  const gate = join(folder, 'gate');
  const report = `echo '{"place":"away"}'`;
  const robot = script(
    'stalls.sh',
    `#!/bin/sh\n${report}\nuntil [ -e ${gate} ]; do sleep 0.02; done\nwhile read -r line; do ${report}; done\n`,
  );
  const { time, close, told: reported, heard } = await open(robot);
  await until('it has answered', () => heard.length > 0);
  await time.until('it is taken for hung', () => reported.length > 0);
  writeFileSync(gate, '');
  for (let answers = 2; answers < 10; answers += 1) {
    await until('it has answered again', () => heard.length >= answers);
    await time.fireNext();
  }
  await close();
  expect(reported).toHaveLength(1);
});

/** Of a process: `-` when there is none, Z when it has ended and nobody has asked how. */
function stateOf(pid: number): string {
  try {
    return readFileSync(`/proc/${pid}/stat`, 'utf8').replace(/.*\) /s, '')[0]!;
  } catch {
    return '-';
  }
}

test('a program that fails to start is reported with a fix', async () => {
  writeFileSync(join(folder, 'plain.py'), '');
  const reasons: string[] = [];
  for (const file of ['./none.py', 'no-such-program', './plain.py']) {
    const { close, told: reported } = await open({ kind: 'program', program: [file], folder });
    await until('a reason', () => reported.length > 0);
    await close();
    reasons.push(reported[0]!.replaceAll(folder, '/robots'));
  }
  expect(`\n${reasons.join('\n')}\n`).toMatchInlineSnapshot(`
    "
    ended: ./none.py not found (working directory: /robots); correct the program setting in the swarm file
    ended: no-such-program not found (working directory: /robots); correct the program setting in the swarm file
    ended: ./plain.py is not executable; run chmod +x ./plain.py
    "
  `);
});

test('a program that writes nonsense all day does not fill the log', async () => {
  const robot = script('chats.sh', '#!/bin/sh\nwhile read -r line; do seq 1 1000; done\n');
  const { close, told: reported } = await open(robot);
  await until('six notices', () => reported.length > 5);
  await sleep(50);
  await close();
  expect(reported).toHaveLength(6);
  expect(reported.at(-1)).toMatchInlineSnapshot(
    `"the program keeps writing invalid output; suppressing further warnings for now"`,
  );
});

test('a battery that a program stops including in its answers becomes stale', async () => {
  const robot = script(
    'drops.sh',
    `#!/bin/sh
for poll in 1 2 3 4; do read -r line; echo '{"place":"away","battery":60}'; done
while read -r line; do echo '{"place":"away"}'; done
`,
  );
  const { time, heard, bad } = await open(robot);
  for (let polls = 1; polls <= 5 + STALE_AFTER_POLLS; polls += 1) {
    expect(bad).toEqual([]);
    if (polls > 1) await time.pass(2000);
    await until('it answers', () => heard.length === polls);
  }
  expect(bad).toMatchObject([{ key: 'battery' }]);
});

function refusal(path: string): Promise<string> {
  return open({ kind: 'socket', path }).then(
    () => 'opened',
    (error: Error) => error.message.replaceAll(path, '<path>'),
  );
}

test('a socket opens only if it is not in use, and accepts one program at a time', async () => {
  const path = join(folder, 'run/here/r1.sock');
  const { close, told: reported, heard } = await open({ kind: 'socket', path });
  expect(await refusal(path)).toMatchInlineSnapshot(
    `"another process is listening on the socket <path>; stop it, or set socket in the swarm file to an unused path, such as ./run/%id.sock"`,
  );
  await until('whoever looked has gone', () => reported.length === 1);
  reported.length = 0;
  const first = connect(path);
  first.write('{"battery":1}\n');
  await until('the first is heard', () => heard.length === 1);
  const second = connect(path).on('error', () => {});
  await until('the second is away', () => second.closed);
  first.end();
  await until('the first has ended', () => reported.length === 2);
  const third = connect(path);
  third.write('{"battery":3}\n');
  await until('the third is heard', () => heard.length === 2);
  expect(reported).toMatchInlineSnapshot(`
    [
      "rejected a connection from a second program",
      "ended: the program has disconnected",
    ]
  `);
  await close();
  expect(existsSync(path)).toBe(false);
});

test('a socket path that is too long is rejected', async () => {
  const path = join(folder, 'x'.repeat(107));
  expect(await refusal(path)).toMatchInlineSnapshot(
    `"the socket path <path> is longer than 107 bytes; use a shorter path, such as /run/user/1000/r1.sock"`,
  );
});
