import { expect, test } from 'vitest';
import { SilenceWatch } from '../../../../firmware/radio/serial/silence-watch.ts';
import type { PortHolder } from '../../../../hardware/serial/port-holder.ts';
import { FakeClock } from '../../../support/clock.ts';

function watch(holder: PortHolder | null = null) {
  const time = FakeClock.withoutIo();
  const { timeline } = time;
  const reported: string[] = [];
  const options = { timeline, afterMs: 60_000, path: '/dev/ttyUSB0', whoElse: async () => holder };
  return {
    time,
    told: reported,
    watch: new SilenceWatch({ ...options, notify: (text) => reported.push(text) }),
  };
}

test('a radio that hears no member reports that once, until it hears one', async () => {
  const stage = watch();
  stage.watch.begin();
  await stage.time.pass(59_000);
  stage.watch.begin();
  await stage.time.pass(59_000);
  expect(stage.told).toEqual([]);
  await stage.time.pass(600_000);
  expect(stage.told).toMatchInlineSnapshot(`
    [
      "no frames received for 60 s: check that other members are running and use the same channel, air rate and address",
    ]
  `);
  stage.watch.begin();
  await stage.time.pass(60_000);
  expect(stage.told).toHaveLength(2);
});

test('the warning names another program that is reading from the port', async () => {
  const stage = watch({ pid: 7, command: 'gpsd /dev/ttyUSB0' });
  stage.watch.begin();
  await stage.time.pass(60_000);
  expect(stage.told[0]).toMatchInlineSnapshot(
    `"no frames received for 60 s: gpsd /dev/ttyUSB0 (process 7) also has /dev/ttyUSB0 open and is consuming the radio's data; stop that process"`,
  );
});

test('a radio that is not ready reports no silence', async () => {
  const stage = watch();
  stage.watch.begin();
  stage.watch.end();
  await stage.time.pass(600_000);
  expect(stage.told).toEqual([]);
});
