/** What is common to transparent modules: pacing, echoes, AUX, and garbage. */

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { Echoes } from '../../../../firmware/radio/serial/transparent.ts';
import { encodeCobs } from '../../../../src/wire/cobs.ts';
import { FakeEbyte, type FakeModule, FakePlain } from '../../../support/radio-modules.ts';
import { configOf, hex, rigOn } from './rig.ts';

const PLAIN = configOf('plain');

/** A rig whose link is up. */
async function started(module: FakeModule = new FakePlain(), config = PLAIN) {
  const rig = rigOn(config, module);
  await rig.time.pass(1);
  return { ...rig, module };
}

/** The room for an answer after each frame: one and a half frame times. */
const ANSWER_MS = 175;
const numbered = (i: number) => Uint8Array.of(i, i, i, i);

test('a frame is written only after the air time of the previous frame, and its answer', async () => {
  const { radio, plug, time } = await started();
  for (let i = 1; i <= 3; i++) radio.send(numbered(i));
  expect(plug.written.map(hex)).toEqual(['000501010101' + '00']);
  // Seven bytes: 7.3 ms on the UART, 3.1 of silence, and (16 + 7) * 8 bits at 15 kbit/s.
  await time.pass(22 + ANSWER_MS);
  expect(plug.written).toHaveLength(1);
  await time.pass(2);
  expect(plug.written).toHaveLength(2);
  await time.pass(30 + ANSWER_MS);
  expect(plug.written).toHaveLength(3);
});

test('the radio accepts frames of at most 254 bytes', async () => {
  const { radio, plug, time, unsent } = await started();
  expect(radio.mtuBytes).toBe(254);
  radio.send(new Uint8Array(255));
  expect([unsent, plug.written.length]).toEqual([['too-long'], 0]);
  radio.send(new Uint8Array(254).fill(3));
  await time.pass(1000);
  radio.send(new Uint8Array(254));
  expect(plug.written.map(({ length }) => length)).toEqual([257, 257]);
  expect(unsent).toEqual(['too-long']);
});

test('an empty frame is ignored', async () => {
  const { radio, plug, time, unsent } = await started();
  radio.send(new Uint8Array(0));
  await time.pass(100);
  expect([plug.written, unsent]).toEqual([[], []]);
});

test('frames that are queued when the port fails are not sent after reconnecting', async () => {
  const { radio, plug, time, links } = await started();
  for (let i = 1; i <= 5; i++) radio.send(numbered(i));
  plug.unplug();
  for (let i = 6; i <= 9; i++) radio.send(numbered(i));
  plug.plug();
  await time.pass(5000);
  expect(links).toMatchInlineSnapshot(`
    [
      "up",
      "the port /dev/ttyFAKE is gone: was it unplugged?",
      "up",
    ]
  `);
  expect(plug.written).toHaveLength(1);
  radio.send(numbered(10));
  expect(hex(plug.written[1]!)).toBe('00050a0a0a0a00');
});

test('a partial frame is not carried over to the next connection', async () => {
  const { module, plug, time, heard, drops } = await started();
  module.toHost(Uint8Array.of(0, 5, 1, 2));
  plug.unplug();
  plug.plug();
  await time.pass(1000);
  module.toHost(Uint8Array.of(3, 4, 0, 2, 7, 0));
  expect(heard).toEqual(['07']);
  expect(drops).toEqual(['malformed']);
});

describe('reports', () => {
  test('are requested when the channel has capacity, and only while the link is up', async () => {
    const { radio, plug, time } = rigOn(PLAIN, new FakePlain());
    const reports = [1, 2].map(numbered);
    let asked = 0;
    radio.setReports((priority) => {
      asked += 1;
      return priority === 'routine' ? (reports.shift() ?? null) : null;
    });
    radio.wake();
    expect(asked).toBe(0);
    await time.pass(2 + ANSWER_MS);
    expect(plug.written.map(hex)).toEqual(['00050101010100']);
    await time.pass(60_000);
    expect(plug.written).toHaveLength(2);
    plug.unplug();
    const before = asked;
    radio.wake();
    await time.pass(20);
    expect(asked).toBe(before);
  });

  test('have lower priority than coordination frames', async () => {
    const { radio, plug, time } = await started();
    radio.send(numbered(1));
    radio.setReports(() => numbered(9));
    radio.send(numbered(2));
    await time.pass(60 + 2 * ANSWER_MS);
    expect(plug.written.map((bytes) => bytes[2])).toEqual([1, 2, 9]);
  });

  test('that are too long are dropped', async () => {
    const { radio, plug, time, unsent } = await started();
    radio.setReports((priority) => (priority === 'routine' ? new Uint8Array(300) : null));
    await time.pass(10_000);
    expect([plug.written.length, unsent]).toEqual([0, ['too-long']]);
  });
});

describe('echoes', () => {
  test('are dropped once, and counted', async () => {
    const module = new FakePlain();
    module.hasEcho = true;
    const { radio, heard, drops } = await started(module);
    radio.send(numbered(1));
    expect([heard, drops]).toEqual([[], ['echo']]);
    module.toHost(encodeCobs(numbered(1)));
    expect(heard).toEqual(['01010101']);
  });

  test('match only recently sent frames', async () => {
    const frame = fc.uint8Array({ minLength: 1, maxLength: 20 });
    await fc.assert(
      fc.property(fc.array(frame, { maxLength: 8 }), frame, (sent, heard) => {
        const echoes = new Echoes();
        for (const one of sent) echoes.sent(encodeCobs(one));
        expect(echoes.isEcho(heard)).toBe(sent.some((one) => hex(one) === hex(heard)));
      }),
    );
  });

  test('are not searched for in data that is longer than any frame', async () => {
    const { module, radio, heard, drops } = await started();
    radio.send(numbered(1));
    // Fits between two zeros, and is 257 bytes when unstuffed.
    const block = [129, ...new Uint8Array(128).fill(7)];
    module.toHost(Uint8Array.of(0, ...block, ...block, 0));
    expect([heard, drops]).toEqual([[], ['oversized']]);
  });

  test('older frames are forgotten', () => {
    const echoes = new Echoes();
    for (let i = 1; i <= 9; i++) echoes.sent(encodeCobs(numbered(i)));
    expect([echoes.isEcho(numbered(1)), echoes.isEcho(numbered(2))]).toEqual([false, true]);
  });
});

describe('AUX', () => {
  const E22 = configOf('e22', { lines: { aux: 'cts' } });

  test('holds the next frame back while the module is busy', async () => {
    const module = new FakeEbyte('e22');
    const { radio, plug, time } = await started(module, E22);
    module.isBusy = true;
    radio.send(numbered(1));
    radio.send(numbered(2));
    await time.pass(35);
    module.isBusy = false;
    await time.pass(ANSWER_MS - 1);
    expect(plug.written).toHaveLength(1);
    await time.pass(8);
    expect(plug.written).toHaveLength(2);
  });

  test('that is high immediately releases no frame before the air time is over', async () => {
    const { radio, plug, time } = await started(new FakeEbyte('e22'), E22);
    radio.send(numbered(1));
    radio.send(numbered(2));
    await time.pass(20 + ANSWER_MS);
    expect(plug.written).toHaveLength(1);
    await time.pass(10);
    expect(plug.written).toHaveLength(2);
  });

  test('that stays low does not silence the member', async () => {
    const module = new FakeEbyte('e22');
    module.isBusy = true;
    const { radio, plug, time } = await started(module, E22);
    radio.send(numbered(1));
    await time.pass(8000);
    radio.send(numbered(2));
    expect(plug.written).toHaveLength(2);
  });

  test('is reported as unreadable on a port without a CTS line', async () => {
    const { links, plug, time } = rigOn(E22, new FakeEbyte('e22'));
    plug.hasLines = false;
    await time.pass(10);
    expect(links).toMatchInlineSnapshot(`
      [
        "cannot read AUX: the serial port has no CTS line; remove lines.aux, or use an adapter that has this line",
      ]
    `);
  });
});

describe('bytes without frames', () => {
  const noise = () => Uint8Array.from({ length: 50 }, (_, i) => (i % 200) + 1);

  test('are reported once, and again after a valid frame', async () => {
    const { module, time, notices, heard } = await started();
    for (let i = 0; i < 30; i++) {
      module.toHost(noise());
      await time.pass(1000);
    }
    expect(notices).toMatchInlineSnapshot(`
      [
        "the radio is receiving data but no valid frames; check the baud rate",
      ]
    `);
    module.toHost(Uint8Array.of(0, 2, 7, 0));
    expect(heard).toEqual(['07']);
    for (let i = 0; i < 30; i++) {
      module.toHost(noise());
      await time.pass(1000);
    }
    expect(notices).toHaveLength(2);
  });

  test('are not reported for a short burst or a slow trickle', async () => {
    const { module, time, notices } = await started();
    for (let i = 0; i < 100; i++) {
      module.toHost(noise());
      await time.pass(90);
    }
    for (let i = 0; i < 100; i++) {
      await time.pass(61_000);
      module.toHost(noise());
    }
    expect(notices).toEqual([]);
  });
});
