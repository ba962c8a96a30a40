import { expect, test } from 'vitest';
import { openSerialRadio } from '../../../../firmware/radio/serial/open.ts';
import { RADIO_PROFILES } from '../../../../src/radio/profiles.ts';
import { stationOn } from '../../../contracts/radio.ts';
import { FakePlug } from './fake-port.ts';
import { configOf } from './rig.ts';
import { VirtualTime } from './virtual-time.ts';

test('a serial radio reports that its module is ready', async () => {
  const time = new VirtualTime();
  const { radio, links } = stationOn((listener) =>
    openSerialRadio({
      config: configOf('plain', { baud: 57_600 }),
      profile: RADIO_PROFILES.sik,
      timeline: time,
      openPort: new FakePlug(null).open,
      listener,
    }),
  );
  await time.pass(1000);
  await time.until(radio.close());
  expect(links).toMatchInlineSnapshot(`
    [
      {
        "reason": "the module is ready",
        "up": true,
      },
    ]
  `);
});
