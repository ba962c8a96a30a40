/** Pads at the controller's own computer keep their short dead-man, however long power is allowed. */

import { describe, expect, test } from 'vitest';
import { OwnPad } from '../../../hardware/program/program-pad.ts';
import type { PadReport } from '../../../src/roles/body.ts';
import { WAKE_MS } from '../../../src/roles/pad/pad.ts';
import type { PadUnderTest } from '../../contracts/pad-body.ts';
import { FakeClock } from '../../support/clock.ts';
import { ControlledPad, TIMING } from '../controlled-pad.ts';
import { openArduinoPad, openGpioPad } from './stage.ts';

/** The body of pad programs and of the library. Its relay obeys nothing but `forMs`. */
async function openOwnPad(): Promise<PadUnderTest> {
  const time = FakeClock.withoutIo();
  const reports: PadReport[] = [];
  const relayChanges: { closed: boolean; atMs: number }[] = [];
  const relayClosed = () => relayChanges.at(-1)?.closed ?? false;
  const switchRelay = (closed: boolean) => {
    if (closed !== relayClosed()) relayChanges.push({ closed, atMs: time.nowMs() });
  };
  const deadMan = time.makeTimer(() => switchRelay(false));
  const body = new OwnPad(
    { clock: time, makeTimer: time.makeTimer, onReport: (report) => reports.push(report) },
    (order) => {
      if (order.do !== 'power' || !order.on) return;
      switchRelay(true);
      deadMan.set(time.nowMs() + order.forMs);
    },
    'no report yet',
  );
  const setContact = (contact: boolean) => body.hear({ contact });
  setContact(false);
  const hands = { setContact, relayClosed, relayChanges };
  return { body, clock: time, reports, hands, pass: (ms) => time.pass(ms) };
}

describe.each([
  ['an Arduino', openArduinoPad],
  ['GPIO pins', openGpioPad],
  ['a program', openOwnPad],
])('a pad on %s', (_name, open: () => Promise<PadUnderTest>) => {
  test('stays on without renewals, and is off within an ordinary lease when its controller stops', async () => {
    const pad = await open();
    const controller = await ControlledPad.start(pad);
    await controller.dock();
    await controller.pass(20_000);
    expect(pad.hands!.relayChanges).toMatchObject([{ closed: true }]);
    await pad.pass(TIMING.leaseMs);
    expect(pad.hands!.relayClosed()).toBe(false);
    await pad.body.close();
  });

  test('powers a flat robot without a break until the time for waking is over', async () => {
    const pad = await open();
    const controller = await ControlledPad.start(pad);
    await controller.wake();
    await controller.pass(WAKE_MS - 1000);
    expect(pad.hands!.relayChanges).toMatchObject([{ closed: true }]);
    await controller.pass(600);
    expect(pad.hands!.relayClosed()).toBe(false);
    await pad.body.close();
  });
});
