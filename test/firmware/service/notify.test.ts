import { execFileSync, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { openNotifier } from '../../../firmware/service/notify.ts';
import { normalize } from '../../support/messages.ts';
import { type NotifyReceiver, startNotifyReceiver } from '../../support/notify-receiver.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';

const root = join(import.meta.dirname, '../../..');
const launcher = join(root, 'firmware/system/systemd/notify.pl');
const scratch = scratchFolder();

describe('messages', () => {
  function reported(act: (notifier: NonNullable<ReturnType<typeof openNotifier>>) => void) {
    const written: [number, string][] = [];
    act(openNotifier({ ROOST_NOTIFY: '5:77' }, 77, (to, text) => void written.push([to, text]))!);
    return written;
  }

  test('follow the sd_notify format, with one write each', () => {
    expect(
      reported((notifier) => {
        notifier.ready();
        notifier.watchdog();
        notifier.status('waiting; \n leader r2');
        notifier.stopping(1500.2);
      }),
    ).toEqual([
      [5, 'READY=1'],
      [5, 'WATCHDOG=1'],
      // A line feed would begin a message of its own.
      [5, 'STATUS=waiting; leader r2'],
      [5, 'STOPPING=1\nEXTEND_TIMEOUT_USEC=1501000'],
    ]);
  });

  test('are dropped safely if systemd is busy', () => {
    const full = () => {
      throw Object.assign(new Error('full'), { code: 'EAGAIN' });
    };
    expect(() => openNotifier({ ROOST_NOTIFY: '5:77' }, 77, full)!.watchdog()).not.toThrow();
  });
});

test('there is no notifier if ROOST_NOTIFY is unset, invalid or for another process', () => {
  for (const value of [undefined, '', '3', 'x:77', '3:78', '3:77 '])
    expect(openNotifier({ ROOST_NOTIFY: value }, 77), value).toBeNull();
  expect(openNotifier({ ROOST_NOTIFY: '3:77' }, 77)).not.toBeNull();
});

describe('notify.pl', () => {
  const receivers: NotifyReceiver[] = [];
  afterAll(() => {
    for (const receiver of receivers) receiver.stop();
  });
  const program = `
    const { openNotifier } = await import(${JSON.stringify(join(root, 'firmware/service/notify.ts'))});
    const notifier = openNotifier(process.env);
    notifier?.ready();
    notifier?.status('here ' + process.argv.slice(1).join(','));
    process.stdout.write(notifier ? 'told' : 'nobody to tell');
    process.exitCode = 7;`;
  const node = [process.execPath, '--input-type=module', '-e', program, '--', 'a b', '$c'];

  test.each([
    ['with a path', join(scratch, 'notify')],
    ['with an abstract name', `@roost-test-${process.pid}`],
  ])('connects a socket %s, and execs the program', async (_, socket) => {
    const receiver = await startNotifyReceiver(socket);
    receivers.push(receiver);
    const ended = spawnSync('perl', [launcher, ...node], {
      encoding: 'utf8',
      env: { ...process.env, NOTIFY_SOCKET: socket },
    });
    expect(ended).toMatchObject({ status: 7, stdout: 'told', stderr: '' });
    await until('both came', () => receiver.heard.length === 2);
    expect(receiver.heard).toEqual(['READY=1', 'STATUS=here a b,$c']);
  });

  test('warns and still runs the program if the socket has no listener', () => {
    const ended = spawnSync('perl', [launcher, ...node], {
      encoding: 'utf8',
      env: { ...process.env, NOTIFY_SOCKET: join(scratch, 'nowhere') },
    });
    expect(ended).toMatchObject({ status: 7, stdout: 'nobody to tell' });
    expect(normalize(ended.stderr)).toMatchInlineSnapshot(`
      "<3>notify.pl: cannot connect to the systemd notification socket <scratch>/nowhere: No such file or directory
      "
    `);
  });

  test('only execs the program if there is no socket', () => {
    const { NOTIFY_SOCKET: _, ...env } = process.env;
    const ended = spawnSync('perl', [launcher, ...node], { encoding: 'utf8', env });
    expect(ended).toMatchObject({ status: 7, stdout: 'nobody to tell', stderr: '' });
  });

  test('names a missing program', () => {
    const ended = spawnSync('perl', [launcher, '/nowhere/roost'], { encoding: 'utf8' });
    expect(ended.status).toBe(127);
    expect(ended.stderr).toBe(
      '<3>notify.pl: cannot run /nowhere/roost: No such file or directory\n',
    );
  });

  test('passes the Perl syntax check', () => {
    const output = execFileSync('perl', ['-wc', launcher], {
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    expect(output).toBe('');
  });
});
