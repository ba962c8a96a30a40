/** What the member of a pad makes of the reports of `joinSwarmAsPad`. */

import { expect, test } from 'vitest';
import { PadSession, type Power } from '../../../firmware/library/pad-session.ts';
import { MIN_SILENCE_MS } from '../../../firmware/library/silence-watch.ts';
import { OwnPad } from '../../../hardware/program/program-pad.ts';
import { readPadLine } from '../../../hardware/program/read-report.ts';
import { BAD_FIELD_GRACE_MS } from '../../../hardware/program/reported.ts';
import { FakeClock } from '../../support/clock.ts';

function openPad() {
  const time = new FakeClock();
  const ports = { clock: time, makeTimer: time.makeTimer, onReport() {}, warn() {} };
  let session: PadSession;
  const body = new OwnPad(ports, (order) => session.obey(order), 'no program yet');
  const write = (line: string): void => {
    const reading = readPadLine(line);
    if (reading.issue === undefined) body.hear(reading.values, reading.bad);
  };
  const startProgram = () => {
    session = new PadSession({ ...ports, write });
    session.open();
    return session.joined({ ended: new Promise(() => {}), async close() {} });
  };
  return { time, body, startProgram, pad: startProgram(), end: () => session.end() };
}

test('the power follows the commands, and goes off when the member has exited', async () => {
  const { time, body, pad, end } = openPad();
  const powers: Power[] = [];
  pad.onPower((power) => powers.push(power));
  body.command({ do: 'power', on: true, untilMs: time.nowMs() + 1800 });
  end();
  await time.pass(1);
  expect(powers).toEqual([{ on: false }, { on: true, forMs: 1800 }, { on: false }]);
});

test('an occupied pad stays occupied, with a fault, while its contact is invalid', async () => {
  const { time, body, pad } = openPad();
  pad.report({ contact: true });
  expect(() => pad.report({ contact: 'ajar' as never })).toThrow(TypeError);
  pad.report({ contact: Number.NaN as never });
  await time.pass(BAD_FIELD_GRACE_MS);
  expect(body.report()).toMatchObject({ contact: true, fault: expect.stringContaining('contact') });
  pad.report({ contact: false });
  expect(body.report()).toMatchObject({ contact: false, fault: null });
});

test('a contact that is no longer reported on its timer becomes a fault', async () => {
  const { time, body, pad } = openPad();
  for (let second = 0; second < 30; second += 1) {
    pad.report({ contact: false });
    await time.pass(1000);
  }
  await time.pass(MIN_SILENCE_MS + BAD_FIELD_GRACE_MS);
  expect(body.report()).toMatchObject({ contact: null, fault: expect.stringContaining('contact') });
});

test("a restarted program keeps the pad occupied, but ends its predecessor's fault", () => {
  const { body, pad, startProgram } = openPad();
  pad.report({ contact: true, fault: 'overheated' });
  body.lost('it has exited');
  startProgram();
  expect(body.report()).toMatchObject({ contact: true, fault: null });
});
