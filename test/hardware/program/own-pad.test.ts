/** The commands that a pad's own program receives when it restarts, is lost, or the pad closes. */

import { expect, test } from 'vitest';
import type { PadOrder } from '../../../hardware/program/messages.ts';
import { OwnPad } from '../../../hardware/program/program-pad.ts';
import type { PadReport } from '../../../src/roles/body.ts';
import { FakeClock } from '../../support/clock.ts';

const OFF = { do: 'power', on: false };
const LEASE_MS = 10_000;

/** A pad that has just switched on for a docked robot. */
async function chargingPad() {
  const time = new FakeClock();
  const orders: PadOrder[] = [];
  const reports: PadReport[] = [];
  const pad = new OwnPad(
    { clock: time, makeTimer: time.makeTimer, onReport: (report) => reports.push(report) },
    (order) => orders.push(order),
    'no program yet',
  );
  pad.hear({ contact: true });
  pad.command({ do: 'power', on: true, untilMs: LEASE_MS });
  await time.pass(0);
  expect(orders.splice(0)).toEqual([{ do: 'power', on: true, forMs: LEASE_MS }]);
  reports.length = 0;
  return { time, pad, orders, reports };
}

test('a lost program is a fault, and the pad still counts as occupied', async () => {
  const { time, pad, reports } = await chargingPad();
  pad.lost('killed');
  await time.pass(1);
  expect(reports).toEqual([
    { contact: true, fault: 'killed', faultCode: 'program-unavailable', alarm: null },
  ]);
});

test('a restarted program switches off first, then on for the rest of the lease', async () => {
  const { time, pad, orders } = await chargingPad();
  pad.lost('killed');
  await time.pass(4000);
  pad.switchOff();
  expect(orders).toEqual([OFF]);
  pad.hear({ contact: true });
  expect(orders).toEqual([OFF, { do: 'power', on: true, forMs: LEASE_MS - 4000 }]);
  expect(pad.report().fault).toBeNull();
});

test('a program that restarts after the end of the lease is not switched on', async () => {
  const { time, pad, orders } = await chargingPad();
  pad.lost('killed');
  await time.pass(LEASE_MS);
  expect(orders.splice(0)).toEqual([OFF]);
  pad.switchOff();
  pad.hear({ contact: true });
  expect(orders).toEqual([OFF]);
});

test('a closed pad switches off once and ignores later commands and input', async () => {
  const { time, pad, orders, reports } = await chargingPad();
  await pad.close();
  await pad.close();
  pad.command({ do: 'power', on: true, untilMs: 2 * LEASE_MS });
  pad.hear({ alarm: 'hot' });
  await time.pass(1);
  expect(orders).toEqual([OFF]);
  expect(reports).toEqual([]);
  expect(time.pending).toBe(0);
});
