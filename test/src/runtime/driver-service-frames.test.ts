/** Service frames share the member's boot and sequence numbers, so they must never reuse a pair. */

import { setImmediate as settle } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import type { ServiceFrame } from '../../../src/wire/service-frames.ts';
import { DriverRig, ours, persist } from './rig.ts';

const REPORT: ServiceFrame = {
  kind: 'report',
  number: 1,
  part: 0,
  parts: 1,
  bytes: Uint8Array.of(1),
};

describe('a service frame', () => {
  it('is sealed only once the boot number is on disk', async () => {
    const rig = new DriverRig();
    const { driver } = rig;
    expect(driver.sealServiceFrame(REPORT)).toBeNull();
    rig.start(persist(7));
    await settle();
    expect(driver.sealServiceFrame(REPORT)).toBeNull();
    await rig.saved(0);
    expect(ours.open(driver.sealServiceFrame(REPORT)!)).toMatchObject({ boot: 7, sequence: 1 });
  });

  it('leaves the last sequence numbers of a boot to the protocol', async () => {
    const { driver, link } = await DriverRig.started();
    // Sealing 16 million frames would take minutes.
    Object.defineProperty(link, 'nearlyExhausted', { value: true });
    expect(driver.sealServiceFrame(REPORT)).toBeNull();
  });

  it('is not sealed after the driver has closed', async () => {
    const { driver } = await DriverRig.started();
    driver.close();
    expect(driver.sealServiceFrame(REPORT)).toBeNull();
  });
});
