/** The docking sequences of a robot and a pad. Steps that need a missing sensor are omitted. */

import type { PadBoard, RobotBoard } from '../../hardware/board/board.ts';
import type { PadReadings, RobotReadings } from './boards/readings.ts';
import { formatAmps } from './rows.ts';
import type { Step } from './steps.ts';

/** A battery current above this is charging rather than noise. */
const CHARGE_AMPS = 0.02;
const SEEN_WITHIN_MS = 500;
const CHARGE_WITHIN_MS = 5000;
const ROBOT_WITHIN_MS = 60_000;

const LIGHT_ON = {
  title: 'check that the LED is blinking fast',
  act: { do: 'led', pattern: 'fast' },
} as const;
const LIGHT_OFF = {
  title: 'check that the LED is off',
  act: { do: 'led', pattern: 'dark' },
} as const;

export function robotDocking(board: RobotBoard, now: RobotReadings): Step<RobotReadings>[] {
  const { approachMs, leaveMs, speedPercent } = board.drive;
  const isThere = now.dock.closed === true;
  const steps: Step<RobotReadings>[] = board.led === null ? [] : [LIGHT_ON];
  steps.push({
    title: isThere
      ? 'the robot is already on the pad'
      : 'drive forward until the dock contact closes',
    ...(isThere
      ? { act: { do: 'nothing' } }
      : {
          act: { do: 'approach' },
          confirm: `The robot will drive forward at ${speedPercent} % for up to ${approachMs / 1000} s, so clear its path. Continue?`,
        }),
    expect: {
      what: `contact at ${board.dock.pin} closed`,
      withinMs: SEEN_WITHIN_MS,
      isSeen: ({ dock }) => dock.closed === true,
    },
  });
  if (board.battery.current !== null) {
    steps.push({
      title: 'check the charging current',
      act: { do: 'nothing' },
      expect: {
        what: `more than ${CHARGE_AMPS} A into the battery`,
        withinMs: CHARGE_WITHIN_MS,
        otherwise: 'check that the pad is powered (run relay close in roost bench for the pad)',
        isSeen: ({ battery }) => (battery.amps ?? 0) > CHARGE_AMPS,
        found: ({ battery }) => formatAmps(battery.amps ?? 0),
      },
    });
  }
  steps.push({
    title: 'reverse until clear of the pad',
    confirm: `The robot will reverse for up to ${leaveMs / 1000} s, so clear its path. Continue?`,
    act: { do: 'leave' },
    expect: {
      what: 'dock contact open',
      withinMs: SEEN_WITHIN_MS,
      isSeen: ({ dock }) => dock.closed === false,
    },
  });
  if (board.led !== null) steps.push(LIGHT_OFF);
  return steps;
}

export function padDocking(board: PadBoard): Step<PadReadings>[] {
  const { contact, relay, current, minAmps } = board;
  const hasFeedback = relay.feedback !== null;
  const steps: Step<PadReadings>[] = board.led === null ? [] : [LIGHT_ON];
  if (contact !== null) {
    steps.push({
      title: 'put a robot on the pad',
      act: { do: 'nothing' },
      expect: {
        what: `contact at ${contact.pin} closed`,
        withinMs: ROBOT_WITHIN_MS,
        isSeen: (readings) => readings.contact?.closed === true,
      },
    });
  }
  const feedback = (closed: boolean) => ({
    what: closed ? 'feedback contact closed' : 'feedback contact open',
    withinMs: relay.settleMs + SEEN_WITHIN_MS,
    isSeen: (readings: PadReadings) => readings.feedback?.closed === closed,
  });
  const switched = (closed: boolean): Pick<Step<PadReadings>, 'act' | 'expect'> => {
    const act = { do: 'relay', closed } as const;
    return hasFeedback ? { act, expect: feedback(closed) } : { act };
  };
  steps.push({
    title: 'close the relay',
    confirm: 'The charging contacts will be live for up to 10 s. Continue?',
    ...switched(true),
  });
  if (current !== null) {
    steps.push({
      title: 'check the charging current',
      act: { do: 'nothing' },
      expect: {
        what: `at least ${minAmps} A`,
        withinMs: CHARGE_WITHIN_MS,
        otherwise: 'check that the battery is not full and that the robot touches both contacts',
        isSeen: (readings) => (readings.current?.amps ?? 0) >= minAmps,
        found: (readings) => formatAmps(readings.current?.amps ?? 0),
      },
    });
  }
  steps.push({ title: 'open the relay', ...switched(false) });
  if (current !== null) {
    steps.push({
      title: 'check that the current has stopped',
      act: { do: 'nothing' },
      expect: {
        what: `less than ${minAmps} A`,
        withinMs: CHARGE_WITHIN_MS,
        otherwise: 'run zero to calibrate the sensor while no current is flowing',
        isSeen: (readings) => {
          const amps = readings.current?.amps ?? null;
          return amps !== null && amps < minAmps;
        },
        found: (readings) => formatAmps(readings.current?.amps ?? 0),
      },
    });
  }
  if (board.led !== null) steps.push(LIGHT_OFF);
  return steps;
}
