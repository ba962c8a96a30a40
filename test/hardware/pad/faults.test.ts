/**
 * The fault table of the pad: each row is what goes wrong, what the pad says, and that no power flows. The faults are
 * made at the pins of a fake Arduino.
 */

import { describe, expect, onTestFinished, test } from 'vitest';
import { STANDARD } from '../fake-arduino.ts';
import { PAD_UNO } from './boards.ts';
import { type ArduinoStage, openArduinoPad } from './stage.ts';

const MINUTE_MS = 60_000;

async function openPad(...options: Parameters<typeof openArduinoPad>): Promise<ArduinoStage> {
  const pad = await openArduinoPad(...options);
  onTestFinished(async () => void (await Promise.all([pad.body.close(), pad.time.pass(2000)])));
  return pad;
}

/** A robot stands there, and power flows into it. */
async function openFlowing(forMs = 10 * MINUTE_MS, loadAmps = 1): Promise<ArduinoStage> {
  const pad = await openPad();
  pad.hands.loadAmps = loadAmps;
  pad.hands.setContact(true);
  await pad.pass(100);
  pad.on(forMs);
  await pad.pass(300);
  expect(pad.hands.contactsClosed()).toBe(true);
  expect(pad.body.report().fault).toBeNull();
  return pad;
}
const fault = ({ body }: ArduinoStage) => body.report().fault;
const alarm = ({ body }: ArduinoStage) => body.report().alarm;

const WELDED =
  'the relay does not open, and its contacts may be welded; unplug the charger and replace the relay';
const NO_FEEDBACK =
  'the relay was switched on, but its feedback shows it open; check the relay, its wiring and its feedback contact';
const NO_CURRENT =
  'power is on, but only 0.01 A is flowing; unless the battery is full, check the contacts and the contact sensor';
const FLAPPING =
  "the pad's contact keeps opening and closing; clean the contacts and check the robot's position";
const HUNG = 'the board at /dev/ttyACM0 has stopped responding';

describe('welded relay', () => {
  test('contacts that fail to open are a fault until they have been open for a while', async () => {
    const pad = await openFlowing();
    pad.hands.isWelded = true;
    pad.body.command({ do: 'power', on: false });
    await pad.pass(200);
    const first = fault(pad);
    expect(first).toBe(WELDED);
    expect(pad.reports.at(-1)?.fault).toBe(fault(pad));
    pad.hands.isWelded = false;
    pad.hands.settle();
    await pad.pass(5000);
    expect(fault(pad)).toBe(first);
    await pad.pass(6000);
    expect(fault(pad)).toBeNull();
  });

  test('a relay that is welded at startup is never commanded to close', async () => {
    const pad = await openPad(PAD_UNO, undefined, (_arduino, world) => {
      world.isWelded = true;
      world.settle();
    });
    pad.hands.setContact(true);
    pad.on(5000);
    await pad.pass(4000);
    expect(fault(pad)).toBe(WELDED);
    expect(pad.hands.relayChanges.filter(({ closed }) => closed)).toEqual([]);
  });

  test('is detected without feedback from current that flows while it is open', async () => {
    const pad = await openFlowing();
    pad.hands.hasFeedback = false;
    pad.hands.isWelded = true;
    pad.body.command({ do: 'power', on: false });
    await pad.pass(1000);
    expect(fault(pad)).toBeNull();
    await pad.pass(2000);
    expect(fault(pad)).toMatchInlineSnapshot(
      `"1.0 A is flowing although the relay is open; unplug the charger, and check the relay and the current sensor"`,
    );
    const reported = pad.reports.length;
    pad.hands.onAmps(1.2);
    await pad.pass(1000);
    expect(pad.reports).toHaveLength(reported);
    pad.hands.isWelded = false;
    pad.hands.settle();
    await pad.pass(11_000);
    expect(fault(pad)).toBeNull();
  });
});

describe('lost feedback', () => {
  test('the relay reopens immediately, and is retried with a growing backoff', async () => {
    const pad = await openPad();
    pad.hands.hasFeedback = false;
    pad.hands.setContact(true);
    await pad.pass(200);
    const tries = () => pad.hands.relayChanges.filter(({ closed }) => closed).length;
    pad.on(20 * MINUTE_MS);
    await pad.pass(200);
    expect(fault(pad)).toBe(NO_FEEDBACK);
    expect(pad.hands.relayClosed()).toBe(false);
    expect(tries()).toBe(1);
    await pad.pass(MINUTE_MS);
    expect(tries()).toBe(2);
    await pad.pass(MINUTE_MS);
    expect(tries()).toBe(2);
    await pad.pass(MINUTE_MS);
    expect(tries()).toBe(3);
    const closedMs = pad.hands.relayChanges.map(({ closed, atMs }) => (closed ? -atMs : atMs));
    for (let i = 0; i < closedMs.length; i += 2)
      expect(closedMs[i]! + closedMs[i + 1]!).toBeLessThan(100);
  });

  test('is detected while power is on', async () => {
    const pad = await openFlowing();
    pad.hands.hasFeedback = false;
    pad.hands.settle();
    await pad.pass(100);
    expect(pad.hands.relayClosed()).toBe(false);
    expect(fault(pad)).toBe(NO_FEEDBACK);
  });

  test('the backoff resets to one minute after a repair and a minute of power', async () => {
    const pad = await openPad();
    pad.hands.hasFeedback = false;
    pad.hands.setContact(true);
    pad.on(60 * MINUTE_MS);
    await pad.pass(4 * MINUTE_MS);
    pad.hands.hasFeedback = true;
    await pad.pass(4 * MINUTE_MS);
    expect(pad.hands.relayClosed()).toBe(true);
    await pad.pass(2 * MINUTE_MS);
    pad.hands.hasFeedback = false;
    pad.hands.settle();
    await pad.pass(100);
    expect(pad.hands.relayClosed()).toBe(false);
    pad.hands.hasFeedback = true;
    await pad.pass(MINUTE_MS + 1000);
    expect(pad.hands.relayClosed()).toBe(true);
  });
});

describe('contact', () => {
  test('a stuck contact is reported as closed, and gives no power without a command', async () => {
    const pad = await openPad(PAD_UNO, undefined, (_arduino, world) => world.setContact(true));
    await pad.pass(5 * MINUTE_MS);
    expect(pad.body.report()).toEqual({ contact: true, fault: null, alarm: null });
    expect(pad.hands.relayChanges.filter(({ closed }) => closed)).toEqual([]);
  });

  test('a stuck contact with power on but no current raises an alarm that names it', async () => {
    const pad = await openFlowing(undefined, 0);
    await pad.pass(9000);
    expect(alarm(pad)).toBeNull();
    await pad.pass(2000);
    expect(alarm(pad)).toBe(NO_CURRENT);
    expect(fault(pad)).toBeNull();
  });

  test('bounces of a few milliseconds are not reported', async () => {
    const pad = await openPad();
    for (let i = 0; i < 10; i++) {
      pad.hands.setContact(true);
      await pad.pass(1);
      pad.hands.setContact(false);
      await pad.pass(1);
    }
    pad.hands.setContact(true);
    await pad.pass(100);
    expect(pad.reports).toEqual([{ contact: true, fault: null, alarm: null }]);
  });

  test('a break of one millisecond opens the relay, and is not reported', async () => {
    const pad = await openFlowing();
    const reported = pad.reports.length;
    pad.hands.setContact(false);
    await pad.pass(1);
    expect(pad.hands.relayClosed()).toBe(false);
    pad.hands.setContact(true);
    await pad.pass(200);
    expect(pad.hands.relayClosed()).toBe(true);
    expect(pad.reports).toHaveLength(reported);
  });

  test('flapping is a fault until the contact is stable', async () => {
    const pad = await openFlowing();
    for (let i = 0; i < 6; i++) {
      expect(fault(pad)).toBeNull();
      pad.hands.setContact(false);
      await pad.pass(200);
      pad.hands.setContact(true);
      await pad.pass(500);
    }
    const first = fault(pad);
    expect(first).toBe(FLAPPING);
    expect(pad.hands.relayClosed()).toBe(false);
    await pad.pass(5000);
    expect(fault(pad)).toBe(first);
    await pad.pass(15_000);
    expect(fault(pad)).toBeNull();
    expect(pad.hands.relayClosed()).toBe(true);
  });

  test('continuous chatter that is too fast to count as closed is also flapping', async () => {
    const pad = await openPad();
    pad.on(MINUTE_MS);
    for (let i = 0; i < 250; i++) {
      pad.hands.setContact(true);
      await pad.pass(3);
      pad.hands.setContact(false);
      await pad.pass(3);
    }
    expect(fault(pad)).toBe(FLAPPING);
    expect(pad.hands.relayChanges.filter(({ closed }) => closed)).toEqual([]);
  });
});

describe('current', () => {
  test('a brief overcurrent is tolerated as inrush current', async () => {
    const pad = await openFlowing();
    pad.hands.onAmps(4);
    await pad.pass(60);
    pad.hands.onAmps(1);
    await pad.pass(1000);
    expect(pad.hands.relayClosed()).toBe(true);
    expect(fault(pad)).toBeNull();
  });

  test.each([4.5, -4.5])('%d A for longer open the relay at once, for a minute', async (amps) => {
    const pad = await openFlowing();
    pad.hands.loadAmps = amps;
    pad.hands.onAmps(amps);
    await pad.pass(400);
    expect(pad.hands.relayClosed()).toBe(false);
    expect(fault(pad)).toMatchSnapshot();
    pad.hands.loadAmps = 1;
    await pad.pass(MINUTE_MS);
    expect(fault(pad)).toBeNull();
    expect(pad.hands.relayClosed()).toBe(true);
  });

  test('low current raises an alarm but no fault, and the power stays on', async () => {
    const pad = await openFlowing();
    pad.hands.onAmps(0.02);
    await pad.pass(11_000);
    expect(alarm(pad)).toBe(NO_CURRENT);
    expect(fault(pad)).toBeNull();
    expect(pad.hands.relayClosed()).toBe(true);
    const reported = pad.reports.length;
    pad.hands.onAmps(0.03);
    await pad.pass(1000);
    expect(pad.reports).toHaveLength(reported);
    pad.hands.onAmps(1);
    await pad.pass(500);
    expect(alarm(pad)).toBeNull();
  });

  test.each([[0], [5]])(
    'a sensor that reads %d V is a fault: nobody would see a short circuit',
    async (volts) => {
      const pad = await openFlowing();
      pad.arduino.setVolts(0, volts);
      await pad.pass(300);
      expect(fault(pad)).toMatchSnapshot();
      expect(pad.hands.relayClosed()).toBe(false);
      pad.on(0);
      // As the relay has opened, the sensor is well again.
      await pad.pass(700);
      expect(fault(pad)).toMatchSnapshot();
      await pad.pass(300);
      expect(fault(pad)).toBeNull();
    },
  );
});

describe('lost board', () => {
  test('when unplugged, the dead-man cuts power, and the pad reports it and later resumes', async () => {
    const pad = await openFlowing();
    pad.arduino.unplug();
    await pad.pass(50);
    expect(fault(pad)).toMatchInlineSnapshot(
      `"serial port /dev/ttyACM0 was disconnected; check the cable"`,
    );
    await pad.pass(2000);
    expect(pad.hands.relayClosed()).toBe(false);
    pad.arduino.plug();
    await pad.time.until('the pad is well', () => fault(pad) === null);
    await pad.pass(200);
    expect(pad.hands.relayClosed()).toBe(true);
  });

  test('a hang trips the dead-man switch and is reported, both within 2 s', async () => {
    const pad = await openFlowing();
    pad.arduino.hang();
    await pad.pass(2000);
    expect(pad.hands.relayClosed()).toBe(false);
    expect(fault(pad)).toBe(HUNG);
    // The loss of the board is not blamed on the relay or the sensor first.
    const faults = pad.reports.flatMap((report) => report.fault ?? []);
    expect(faults).toEqual([fault(pad)]);
  });

  test('a hang during power-off leaves no welded-relay fault after the board recovers', async () => {
    const pad = await openFlowing();
    pad.arduino.hang();
    pad.body.command({ do: 'power', on: false });
    await pad.pass(3000);
    const first = fault(pad);
    expect(first).toBe(HUNG);
    pad.arduino.hang(false);
    await pad.time.until('the pad is well', () => fault(pad) === null);
    expect(pad.notices.at(-1)).toMatchInlineSnapshot(
      `"connected to the board at /dev/ttyACM0: RoostFirmata 1.0"`,
    );
    expect(pad.reports.at(-2)?.fault).toBe(first);
  });

  test('a welded relay is detected again after the board reconnects', async () => {
    const pad = await openFlowing();
    pad.hands.isWelded = true;
    pad.body.command({ do: 'power', on: false });
    await pad.pass(200);
    pad.arduino.unplug();
    await pad.pass(1000);
    expect(fault(pad)).toMatch(/port/);
    pad.arduino.plug();
    pad.hands.settle();
    pad.on(MINUTE_MS);
    await pad.time.until('the board is back', () => /welded/.test(fault(pad) ?? ''));
    await pad.pass(5000);
    expect(pad.hands.relayClosed()).toBe(false);
  });

  test('a reset releases the relay, and the board is set up again', async () => {
    const pad = await openFlowing();
    pad.arduino.reset();
    expect(pad.hands.relayClosed()).toBe(false);
    await pad.pass(1000);
    expect(pad.notices).toMatchInlineSnapshot(`
      [
        "connected to the board at /dev/ttyACM0: RoostFirmata 1.0",
        "the board at /dev/ttyACM0 was reset",
        "connected to the board at /dev/ttyACM0: RoostFirmata 1.0",
      ]
    `);
    expect(fault(pad)).toBeNull();
    expect(pad.hands.relayClosed()).toBe(true);
  });

  test('a missing board is reported as a fault after a few seconds', async () => {
    const pad = await openPad(PAD_UNO, undefined, (arduino) => arduino.unplug());
    expect(pad.time.nowMs()).toBeLessThan(5000);
    expect(fault(pad)).toMatchInlineSnapshot(`"there is no port /dev/ttyACM0"`);
    pad.arduino.plug();
    await pad.pass(6000);
    expect(fault(pad)).toBeNull();
  });

  test('firmware without a dead-man is a fault with a fix, and the relay never closes', async () => {
    const pad = await openPad(PAD_UNO, STANDARD);
    expect(fault(pad)).toMatch(/StandardFirmata 2\.5.*roost flash --arduino \/dev\/ttyACM0/);
    pad.hands.setContact(true);
    pad.on(MINUTE_MS);
    await pad.pass(30_000);
    expect(pad.hands.relayChanges).toEqual([]);
    expect(pad.notices.filter((text) => text.includes('StandardFirmata'))).toHaveLength(1);
  });

  test('the relay never closes if the board file has no dead-man switch', async () => {
    const pad = await openPad({ ...PAD_UNO, deadMan: { kind: 'none' } }, STANDARD);
    expect(fault(pad)).toMatchInlineSnapshot(
      `"this pad has no dead-man switch to cut power if Roost stops; set deadMan to firmware or pulse in the board file"`,
    );
    pad.hands.setContact(true);
    pad.on(MINUTE_MS);
    await pad.pass(5000);
    expect(pad.hands.relayChanges.filter(({ closed }) => closed)).toEqual([]);
  });
});

describe('a process that was frozen', () => {
  test('past the command’s expiry finds that the relay opened on time, without a fault', async () => {
    const pad = await openFlowing(3000);
    const frozenMs = pad.time.nowMs();
    // The board's time goes on: it is on the same clock, so the freeze is of the program alone.
    await pad.time.freeze(10_000);
    const off = pad.hands.relayChanges.at(-1)!;
    expect(off.closed).toBe(false);
    expect(pad.hands.relayClosed()).toBe(false);
    expect(fault(pad)).toBeNull();
    expect(pad.time.nowMs() - frozenMs).toBe(10_000);
  });

  test('past the dead-man timeout reports the power cut, and resumes on recovery', async () => {
    const pad = await openFlowing();
    const reported = pad.reports.length;
    await pad.time.freeze(3000);
    expect(pad.hands.relayClosed()).toBe(false);
    expect(fault(pad)).toMatchInlineSnapshot(
      `"the board's dead-man switch cut the power because Roost froze or the connection was too slow"`,
    );
    await pad.pass(900);
    expect(fault(pad)).not.toBeNull();
    await pad.pass(2000);
    expect(fault(pad)).toBeNull();
    expect(pad.hands.relayClosed()).toBe(true);
    expect(pad.reports.slice(reported).map((report) => report.fault !== null)).toEqual([
      true,
      false,
    ]);
  });
});
