/** Real ports of the system, and two radios that hear each other through them. */

import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { SerialPort } from 'serialport';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { realTimeline } from '../../../../../firmware/platform/timeline.ts';
import type { SerialConfig } from '../../../../../firmware/radio/serial/modules.ts';
import { openSerialRadio } from '../../../../../firmware/radio/serial/open.ts';
import type { Port } from '../../../../../firmware/radio/serial/port.ts';
import { openSerialPort } from '../../../../../firmware/radio/serial/serialport-port.ts';
import { endReadsOnHangUp } from '../../../../../hardware/serial/hang-up.ts';
import { describePortError, unplugged } from '../../../../../hardware/serial/port-errors.ts';
import { RADIO_PROFILES } from '../../../../../src/radio/profiles.ts';
import { stationOn } from '../../../../contracts/radio.ts';
import { type PtyPair, ptyPair } from '../../../../firmware/radio/serial/pty-pair.ts';
import { scratchFolder } from '../../../../support/scratch.ts';
import { until } from '../../../../support/until.ts';

const folder = scratchFolder();
const ending: (() => Promise<unknown>)[] = [];
let count = 0;

afterEach(async () => {
  for (const end of ending.splice(0).reverse()) await end();
});

async function pair(): Promise<PtyPair> {
  count += 1;
  const made = await ptyPair(folder, `port-${count}`);
  ending.push(made.unplug);
  return made;
}

function listener() {
  const bytes: number[] = [];
  const gone: string[] = [];
  return {
    bytes,
    gone,
    onData: (part: Uint8Array) => void bytes.push(...part),
    onGone: (reason: string) => void gone.push(reason),
  };
}

async function opened(path: string, on = listener()) {
  const port = await openSerialPort({ path, baud: 9600 }, on);
  if (typeof port === 'string') throw new Error(port);
  ending.push(() => port.close());
  return { port, ...on };
}

describe('a port', () => {
  test('carries all bytes both ways', async () => {
    const { a, b } = await pair();
    const [left, right] = [await opened(a), await opened(b)];
    const all = Uint8Array.from({ length: 256 }, (_, i) => i);
    left.port.write(all);
    right.port.write(all);
    await until('both have come', () => left.bytes.length === 256 && right.bytes.length === 256);
    expect([left.bytes, right.bytes]).toEqual([[...all], [...all]]);
  });

  test('copies a queued buffer, so that the caller may change it', async () => {
    const { a, b } = await pair();
    const [left, right] = [await opened(a), await opened(b)];
    const buffers = [1, 2].map((value) => Uint8Array.of(value, value));
    // The second waits until the system has taken the first.
    for (const buffer of buffers) left.port.write(buffer);
    for (const buffer of buffers) buffer.fill(9);
    await until('they have come', () => right.bytes.length === 4);
    expect(right.bytes.slice(2)).toEqual([2, 2]);
  });

  test('reports an unplug once, and drops later writes', async () => {
    const ptys = await pair();
    const { port, gone } = await opened(ptys.a);
    await ptys.unplug();
    await until('it is told', () => gone.length > 0);
    port.write(Uint8Array.of(1));
    expect(await port.setBaud(19_200)).toBe(false);
    expect(await port.readLine('cts')).toBeNull();
    await port.close();
    expect(gone).toEqual([unplugged(ptys.a)]);
  });

  test('reports an unplug before the first read', async () => {
    const ptys = await pair();
    const stream = new SerialPort({ path: ptys.a, baudRate: 9600, autoOpen: false });
    await new Promise((resolve) => stream.open(resolve));
    await ptys.unplug();
    endReadsOnHangUp(stream.port);
    const closed = new Promise<Error | null>((resolve) => stream.once('close', resolve));
    stream.on('data', () => {});
    expect(await describePortError(ptys.a, String(await closed))).toBe(unplugged(ptys.a));
  });

  test('reports nothing when it is closed, and can be opened again', async () => {
    const { a } = await pair();
    const { port, gone } = await opened(a);
    port.write(Uint8Array.of(1));
    await Promise.all([port.close(), port.close()]);
    await port.close();
    await opened(a);
    expect(gone).toEqual([]);
  });

  test('without modem lines reports them as unavailable', async () => {
    const { a } = await pair();
    const { port } = await opened(a);
    expect(await port.setLine('rts', true)).toBe(false);
    expect(await port.readLine('cts')).toBeNull();
  });

  test('changes its speed', async () => {
    const { a } = await pair();
    const { port } = await opened(a);
    expect(await port.setBaud(115_200)).toBe(true);
    expect(await speedOf(a)).toBe('115200');
  });

  test('drops excess writes if the other side does not read', async () => {
    const { a } = await pair();
    const { port } = await opened(a);
    for (let i = 0; i < 2000; i++) port.write(new Uint8Array(1000));
    const { stream } = port as Port & { stream: { writableLength: number } };
    expect(stream.writableLength).toBeLessThan(8000);
    await port.close();
  });
});

function speedOf(path: string): Promise<string> {
  return new Promise((resolve) => {
    let text = '';
    const stty = spawn('stty', ['-F', path, 'speed']);
    stty.stdout.on('data', (part: Buffer) => {
      text += part.toString();
    });
    stty.once('close', () => resolve(text.trim()));
  });
}

describe('opening a port', () => {
  const open = (path: string) => openSerialPort({ path, baud: 9600 }, listener());

  test('fails if the path does not exist', async () => {
    const path = join(folder, 'missing');
    expect(await open(path)).toBe(await describePortError(path, 'ENOENT'));
  });

  test('fails for a regular file', async () => {
    const path = join(folder, 'file');
    writeFileSync(path, '');
    expect(await open(path)).toBe(await describePortError(path, 'ENOTTY'));
  });

  test('fails for a directory', async () => {
    expect(await open(folder)).toBe(await describePortError(folder, 'EISDIR'));
  });

  test('fails if the port is locked', async () => {
    const { a } = await pair();
    await opened(a);
    expect(await open(a)).toBe(await describePortError(a, 'EBUSY'));
  });

  test('waits for a lock that is released shortly afterward', async () => {
    const { a } = await pair();
    const { port } = await opened(a);
    // With the clock stopped, the retries cannot time out on a slow machine.
    const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
    onTestFinished(() => clock.mockRestore());
    setTimeout(() => port.close(), 300);
    const next = await openSerialPort({ path: a, baud: 9600 }, listener());
    expect(next).not.toBeTypeOf('string');
    await (next as Port).close();
  });

  test('fails for an empty path', async () => {
    expect(await open('')).toContain('"path"');
  });
});

describe('radios on real ports', () => {
  function station(path: string) {
    const timeline = realTimeline();
    ending.push(async () => timeline.close());
    const config: SerialConfig = {
      driver: 'transparent',
      path,
      baud: 57_600,
      module: { kind: 'plain' },
      auxLine: null,
    };
    const made = stationOn((on) =>
      openSerialRadio({
        config,
        profile: RADIO_PROFILES.sik,
        listener: on,
        timeline,
        firstRetryMs: 10,
        longestRetryMs: 50,
      }),
    );
    ending.push(() => made.radio.close());
    return made;
  }

  test('exchange frames again after the port was unplugged and plugged in', async () => {
    const ptys = await pair();
    const [a, b] = [station(ptys.a), station(ptys.b)];
    await until('both are up', () => a.links.length > 0 && b.links.length > 0);
    a.radio.send(Uint8Array.of(0, 1, 2));
    b.radio.send(Uint8Array.of(3, 0, 4));
    await until('both hear', () => a.heard.length > 0 && b.heard.length > 0);
    expect([a.heard, b.heard]).toEqual([['030004'], ['000102']]);

    await ptys.unplug();
    await until('both tell it', () => a.links.length > 1 && b.links.length > 1);
    a.radio.send(Uint8Array.of(0xdd));
    const name = `port-${count}`;
    const again = await ptyPair(folder, name);
    ending.push(again.unplug);
    await until('both are up again', () => [a, b].every(({ links }) => links.at(-1)!.up));
    expect(a.links[1]).toEqual({
      up: false,
      reason: expect.stringContaining(ptys.a),
    });
    a.radio.send(Uint8Array.of(5));
    await until('it is heard', () => b.heard.length > 1);
    expect(b.heard).toEqual(['000102', '05']);
  });

  test('a closed radio releases its port and reports nothing', async () => {
    const ptys = await pair();
    const a = station(ptys.a);
    await until('it is up', () => a.links.length > 0);
    await a.radio.close();
    a.radio.send(Uint8Array.of(1));
    expect(a.links).toEqual([{ up: true, reason: expect.any(String) }]);
    await opened(ptys.a);
  });
});
