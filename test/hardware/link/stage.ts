/** A link to a fake Arduino on time that is moved by hand, and everything that it tells. */

import { expect, onTestFinished } from 'vitest';
import type { DeadManState, LinkPlan, LiveBoard } from '../../../hardware/link/board-link.ts';
import { openBoardLink } from '../../../hardware/link/open.ts';
import { FakeClock } from '../../support/clock.ts';
import { FakeArduino, type FakeArduinoOptions, ROOST } from '../fake-arduino.ts';

export const PORT = '/dev/ttyACM0';

export const GUARDED: LinkPlan = {
  model: 'uno',
  deadMan: { kind: 'firmware', timeoutMs: 2000 },
  guarded: [{ pin: 'D8', safe: 'low' }],
};

export const UNGUARDED: LinkPlan = { model: 'uno', deadMan: { kind: 'none' }, guarded: [] };

type Stage = Awaited<ReturnType<typeof openStage>>;

export async function openStage(
  plan: LinkPlan = GUARDED,
  options: FakeArduinoOptions = ROOST,
  prepare: (arduino: FakeArduino) => void = () => {},
) {
  const time = FakeClock.withoutIo();
  const arduino = new FakeArduino(time, options);
  prepare(arduino);
  const ups: LiveBoard[] = [];
  const downs: string[] = [];
  const trips: DeadManState[] = [];
  const notices: string[] = [];
  const link = await openBoardLink(
    { kind: 'firmata', port: PORT },
    plan,
    {
      clock: time,
      makeTimer: time.makeTimer,
      onNotice: (text) => notices.push(text),
      openPort: arduino.openPort,
    },
    {
      onUp: (live) => ups.push(live),
      onDown: (reason) => downs.push(reason),
      onTrip: (state) => trips.push(state),
    },
  );
  return {
    time,
    arduino,
    link,
    ups,
    downs,
    trips,
    notices,
    async up(): Promise<LiveBoard> {
      await time.until('the board is up', () => link.live !== null);
      return link.live!;
    },
  };
}

/** Closes the link when the test ends, and checks that it leaves no timer. */
export async function openLink(...options: Parameters<typeof openStage>): Promise<Stage> {
  const stage = await openStage(...options);
  onTestFinished(async () => {
    await Promise.all([stage.link.close(), stage.time.pass(1500)]);
    stage.arduino.off();
    expect(stage.time.pending, 'timers that are left').toBe(0);
  });
  return stage;
}

/** Its board answers nothing until `hang(false)`. */
export const openHungLink = (): Promise<Stage> =>
  openLink(GUARDED, ROOST, (arduino) => arduino.hang());

/** The message with which the relay of GUARDED is armed. */
export const ARM = 'f00b010800500ff7';

/** What came whose hexadecimal digits begin so. */
export const writesOf = ({ arduino }: Stage, start: string) =>
  arduino.heard.filter((message) => message.startsWith(start));
