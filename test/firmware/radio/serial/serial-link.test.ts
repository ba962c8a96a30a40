/** The link opens the port, and opens it again after any trouble, without saying the same twice. */

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { ModuleDriver, SessionEvents } from '../../../../firmware/radio/serial/driver.ts';
import { SerialLink } from '../../../../firmware/radio/serial/serial-link.ts';
import { RADIO_PROFILES } from '../../../../src/radio/profiles.ts';
import { FakeClock } from '../../../support/clock.ts';
import { FakePlain } from '../../../support/radio-modules.ts';
import { FakePlug } from './fake-port.ts';

/** A module that answers as the test wants. */
function linkOn(
  options: {
    fraction?: () => number;
    ready?: () => Promise<string | null>;
    /** Time that opening the port takes. */
    openMs?: number;
    /** Told of each thing as it is told. */
    onReported?: (text: string) => void;
  } = {},
) {
  const { fraction = () => 0, ready = async () => null, openMs = 0, onReported } = options;
  const time = FakeClock.withoutIo();
  const module = new FakePlain();
  const plug = new FakePlug(module);
  const reported: string[] = [];
  const report = (text: string) => {
    reported.push(text);
    onReported?.(text);
  };
  const opens: number[] = [];
  let events: SessionEvents | null = null;
  let ended = 0;
  const driver: ModuleDriver = {
    mtuBytes: 10,
    profile: RADIO_PROFILES.hc12,
    completion: 'computed',
    pack: (frame) => frame,
    begin(port, theirs) {
      events = theirs;
      return {
        ready,
        onData: (bytes) => theirs.onFrame(bytes.slice(), bytes.length),
        put: (packed) => port.write(packed),
        end: () => {
          ended += 1;
        },
      };
    },
  };
  const link = new SerialLink({
    path: '/dev/ttyFAKE',
    baud: 9600,
    driver,
    timeline: time.timeline,
    openPort: async (at, listener) => {
      opens.push(time.nowMs());
      if (openMs > 0)
        await new Promise<void>((resolve) => {
          time.after(openMs, resolve);
        });
      return plug.open(at, listener);
    },
    firstRetryMs: 100,
    longestRetryMs: 5000,
    fraction,
    onFrame: (frame) => report(`frame ${frame.join()}`),
    onDrop: (reason) => report(`drop ${reason}`),
    onFinished: () => report('finished'),
    onNotice: (text) => report(`notice ${text}`),
    onUp: () => report('up'),
    onDown: (reason) => report(`down ${reason}`),
  });
  return { link, time, plug, module, reported, opens, events: () => events!, ended: () => ended };
}

const waits = (opens: readonly number[]) => opens.slice(1).map((atMs, i) => atMs - opens[i]!);

test('the retry delay grows to its maximum, and the reason is reported once', async () => {
  const { plug, time, reported, opens } = linkOn();
  plug.unplug();
  await time.pass(20_000);
  expect(waits(opens).slice(0, 8)).toEqual([50, 100, 200, 400, 800, 1600, 2500, 2500]);
  expect(reported).toMatchInlineSnapshot(`
    [
      "down there is no port /dev/ttyFAKE; is it plugged in?",
    ]
  `);
});

test('retry delays are jittered between half and all of the backoff', async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.double({ min: 0, max: 0.999, noNaN: true }), { minLength: 8, maxLength: 8 }),
      async (fractions) => {
        const { plug, time, opens } = linkOn({ fraction: () => fractions.shift() ?? 0 });
        plug.unplug();
        await time.pass(30_000);
        let wholeMs = 100;
        for (const waitMs of waits(opens).slice(0, 8)) {
          expect(waitMs).toBeGreaterThanOrEqual(wholeMs / 2 - 1e-6);
          expect(waitMs).toBeLessThanOrEqual(wholeMs + 1e-6);
          wholeMs = Math.min(wholeMs * 2, 5000);
        }
      },
    ),
    { numRuns: 20 },
  );
});

test('a new reason is reported, and so is the same reason after the link was up', async () => {
  const { plug, time, reported } = linkOn();
  plug.refusal = 'a';
  await time.pass(500);
  plug.refusal = 'b';
  await time.pass(2000);
  plug.refusal = null;
  await time.pass(5000);
  plug.unplug('b');
  plug.refusal = 'c';
  await time.pass(10_000);
  expect(reported).toEqual(['down a', 'down b', 'up', 'down b', 'down c']);
});

test('a link that was stable is retried sooner than one that failed quickly', async () => {
  const { plug, time, opens } = linkOn();
  plug.refusal = 'a';
  await time.pass(3000);
  plug.refusal = null;
  await time.pass(10_000);
  plug.unplug();
  plug.plug();
  const brokeMs = time.nowMs();
  await time.pass(60);
  expect(opens.at(-1)).toBe(brokeMs + 50);
  plug.unplug();
  plug.plug();
  await time.pass(60);
  expect(opens.at(-1)).toBe(brokeMs + 50);
  await time.pass(100);
  expect(opens.at(-1)).toBeGreaterThan(brokeMs + 100);
});

test('the link closes the port and retries if the module is not ready', async () => {
  const answers: (string | null)[] = ['not yet', 'not yet', null];
  const { plug, time, reported } = linkOn({ ready: async () => answers.shift() ?? null });
  await time.pass(5000);
  expect(reported).toEqual(['down not yet', 'up']);
  expect(plug.opened).toBe(3);
});

test('no frames are received or sent during module setup', async () => {
  const { promise, resolve: isReady } = Promise.withResolvers<null>();
  const { link, module, plug, time, reported } = linkOn({ ready: () => promise });
  await time.pass(10);
  module.toHost(Uint8Array.of(1));
  link.put(Uint8Array.of(9));
  expect([reported, plug.written]).toEqual([[], []]);
  isReady(null);
  await time.pass(1);
  module.toHost(Uint8Array.of(2));
  link.put(Uint8Array.of(8));
  expect([reported, plug.written]).toEqual([['up', 'frame 2'], [Uint8Array.of(8)]]);
});

test('a port that breaks while the module is set up does not come up', async () => {
  const { promise, resolve: isReady } = Promise.withResolvers<null>();
  const { plug, time, reported } = linkOn({ ready: () => promise });
  await time.pass(10);
  plug.unplug('gone');
  isReady(null);
  await time.pass(1);
  expect(reported).toEqual(['down gone']);
});

test('input from a closed session is ignored', async () => {
  const { plug, time, reported, events } = linkOn();
  await time.pass(1);
  const old = events();
  plug.unplug('gone');
  reported.length = 0;
  old.onFrame(Uint8Array.of(1), 1);
  old.onDrop('malformed', 1);
  old.onFinished();
  old.onNotice('text');
  old.onFailure('trouble');
  expect(reported).toEqual([]);
});

test('an error ends the session once, and closes the port', async () => {
  const { plug, time, reported, events, ended } = linkOn();
  await time.pass(1);
  events().onFailure('it restarted');
  events().onFailure('it restarted again');
  expect([reported, ended()]).toEqual([['up', 'down it restarted'], 1]);
  await time.pass(1000);
  expect([reported.at(-1), plug.opened]).toEqual(['up', 2]);
});

describe('close', () => {
  test('releases the port, reports nothing, and is idempotent', async () => {
    const { link, plug, time, reported } = linkOn();
    await time.pass(1);
    await link.close();
    await link.close();
    expect([plug.isOpen, link.isUp, reported]).toEqual([false, false, ['up']]);
    await time.pass(10_000);
    expect(plug.opened).toBe(1);
  });

  test('releases a port that is still being opened', async () => {
    const { link, plug, time, reported } = linkOn();
    await link.close();
    expect(plug.isOpen).toBe(false);
    await time.pass(10_000);
    expect([plug.isOpen, reported]).toEqual([false, []]);
  });

  test('waits for a port that opens slowly, and releases it', async () => {
    const { link, plug, time } = linkOn({ openMs: 700 });
    let isClosed = false;
    void link.close().then(() => {
      isClosed = true;
    });
    await time.pass(600);
    expect([isClosed, plug.opened]).toEqual([false, 0]);
    await time.pass(200);
    expect([isClosed, plug.opened, plug.isOpen]).toEqual([true, 1, false]);
  });

  test('aborts a module setup in progress', async () => {
    const { promise, resolve: isReady } = Promise.withResolvers<null>();
    const { link, plug, time, ended, reported } = linkOn({ ready: () => promise });
    await time.pass(1);
    const closing = link.close();
    expect(ended()).toBe(1);
    isReady(null);
    await closing;
    expect([plug.isOpen, reported]).toEqual([false, []]);
  });

  test('cancels a pending retry', async () => {
    const { link, plug, time, opens } = linkOn();
    plug.unplug();
    await time.pass(200);
    await link.close();
    const before = opens.length;
    await time.pass(20_000);
    expect(opens).toHaveLength(before);
  });

  test('can be called from a callback', async () => {
    const onReported = (text: string) => {
      if (text.startsWith('down')) void rig.link.close();
    };
    const rig = linkOn({ onReported });
    const { plug, time, reported } = rig;
    await time.pass(1);
    plug.unplug('gone');
    plug.plug();
    await time.pass(10_000);
    expect([reported, plug.opened]).toEqual([['up', 'down gone'], 1]);
  });
});
