import { expect, test } from 'vitest';
import { openSerialRadio } from '../../../../firmware/radio/serial/open.ts';
import { RADIO_PROFILES } from '../../../../src/radio/profiles.ts';
import { stationOn } from '../../../contracts/radio.ts';
import { FakeClock } from '../../../support/clock.ts';
import { FakePlug } from './fake-port.ts';
import { configOf } from './rig.ts';

test('a serial radio reports that its module is ready', async () => {
  const time = FakeClock.withoutIo();
  const { radio, links } = stationOn((listener) =>
    openSerialRadio({
      config: configOf('plain', { baud: 57_600 }),
      profile: RADIO_PROFILES.sik,
      timeline: time.timeline,
      openPort: new FakePlug(null).open,
      listener,
    }),
  );
  await time.pass(1000);
  await time.resolve(radio.close());
  expect(links).toMatchInlineSnapshot(`
    [
      {
        "reason": "the module is ready",
        "up": true,
      },
    ]
  `);
});
