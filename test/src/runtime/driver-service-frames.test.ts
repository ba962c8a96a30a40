/** Service frames share the member's boot and sequence numbers, so they must never reuse a pair. */
import { setImmediate as settle } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { freshDurable } from '../../../src/protocol/index.ts';
import type { Role } from '../../../src/roles/role.ts';
import { Driver } from '../../../src/runtime/driver.ts';
import { Link } from '../../../src/wire/link.ts';
import type { ServiceFrame } from '../../../src/wire/service-frames.ts';
import { STATUS } from '../../support/states.ts';
import { codec, ROSTER } from '../wire/swarm.ts';

const REPORT: ServiceFrame = {
  kind: 'report',
  number: 1,
  part: 0,
  parts: 1,
  bytes: Uint8Array.of(1),
};
const ours = codec();

/** A driver whose role only saves boot 7 at its start. The test decides when that save ends. */
function createDriver() {
  const inputs: string[] = [];
  const role: Role = {
    step({ type }) {
      inputs.push(type);
      return type === 'start' ? [{ do: 'persist', durable: { ...freshDurable(5), boot: 7 } }] : [];
    },
    nextDeadlineMs: () => null,
    describe: () => STATUS,
  };
  let finishSave = () => {};
  const save = () =>
    new Promise<void>((resolve) => {
      finishSave = resolve;
    });
  const link = new Link(ours, 0);
  const driver = new Driver(
    role,
    {
      ...{ clock: { nowMs: () => 100 }, timer: { set() {} }, store: { save }, link },
      radio: { mtuBytes: 255, send() {}, async close() {} },
      body: {
        report: () => ({ contact: null, fault: null, alarm: null }),
        command() {},
        async close() {},
      },
    },
    {
      onEvent() {},
      onReply() {},
      onFinished() {},
      onServiceFrame() {},
      onHeard() {},
      onAssertionFailed: (assumption) => expect.fail(assumption),
      onDuplicateIdentity() {},
    },
    { self: 0, roster: ROSTER, traceFrames: false },
  );
  const start = () => driver.feed({ type: 'start', offPad: true, reason: 'test' });
  const saveBoot = async () => {
    finishSave();
    await settle();
  };
  return { driver, link, inputs, start, saveBoot };
}

async function startedDriver() {
  const created = createDriver();
  created.start();
  await created.saveBoot();
  return created;
}

describe('a service frame', () => {
  it('is sealed only once the boot number is on disk', async () => {
    const { driver, start, saveBoot } = createDriver();
    expect(driver.sealServiceFrame(REPORT)).toBeNull();
    start();
    await settle();
    expect(driver.sealServiceFrame(REPORT)).toBeNull();
    await saveBoot();
    expect(ours.open(driver.sealServiceFrame(REPORT)!)).toMatchObject({ boot: 7, sequence: 1 });
  });

  it('leaves the last sequence numbers of a boot to the protocol', async () => {
    const { driver, link } = await startedDriver();
    // Sealing 16 million frames would take minutes.
    Object.defineProperty(link, 'nearlyExhausted', { value: true });
    expect(driver.sealServiceFrame(REPORT)).toBeNull();
  });

  it('is not sealed after the driver has closed', async () => {
    const { driver } = await startedDriver();
    driver.close();
    expect(driver.sealServiceFrame(REPORT)).toBeNull();
  });
});
