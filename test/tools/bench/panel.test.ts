/** The panel as text, exactly as a terminal shows it. */

import { expect, test } from 'vitest';
import type { DeadManState } from '../../../hardware/link/board-link.ts';
import type {
  BoardReading,
  PadReadings,
  RobotReadings,
} from '../../../tools/bench/boards/readings.ts';
import { rowsText } from '../../../tools/bench/modes.ts';
import { formatAmps, padRows, robotRows } from '../../../tools/bench/rows.ts';
import { type PanelView, panelLines, promptLine, wrapped } from '../../../tools/bench/terminal.ts';
import { PAD_UNO } from '../../hardware/pad/boards.ts';
import { shippedBoard } from '../../hardware/robot/stage.ts';
import { ROBOT } from './boards/stage.ts';

const STATE: DeadManState = {
  armed: true,
  tripped: false,
  granted: true,
  beat: 7,
  remainingMs: 480,
  trips: 1,
  resetCause: 2,
  guardedPins: 2,
  timeoutMs: 1000,
};

const UP: BoardReading = {
  up: true,
  firmware: 'RoostFirmata 1.0',
  reason: null,
  deadMan: { kind: 'firmware', state: STATE },
};

const ROBOT_READINGS: RobotReadings = {
  role: 'robot',
  board: UP,
  battery: { volts: 7.412, raw: 505, amps: null, percent: 46, charging: null, fault: null },
  dock: { pin: 'D2', level: 'low', closed: true, openings: 3 },
  motors: { left: 60, right: -60 },
  draw: { amps: 0.31, raw: 524, fault: null },
  led: 'fast',
};

const PAD_READINGS: PadReadings = {
  role: 'pad',
  board: UP,
  relay: { pin: 'D8', closed: true, remainingMs: 4321, trouble: null },
  feedback: { pin: 'D9', level: 'low', closed: true, openings: null },
  contact: { pin: 'D2', level: 'high', closed: false, openings: 1 },
  current: { amps: 1.7, raw: 577, fault: null },
  led: 'dark',
};

const plain = (_: string, text: string) => text;

function view(size: { width: number; height: number }, log: readonly string[] = []): PanelView {
  const title = 'r2, a robot at /dev/ttyACM0';
  return {
    title,
    rows: robotRows(ROBOT_READINGS, ROBOT),
    log,
    prompt: '> ',
    input: 'rea',
    ...size,
  };
}

test('the panel shows a robot on a terminal of the usual size', () => {
  const lines = panelLines(
    view({ width: 80, height: 24 }, ['> help', 'motors off after 2.01 s']),
    plain,
  );
  expect(lines).toHaveLength(24);
  expect(lines.join('\n')).toMatchInlineSnapshot(`
    "r2, a robot at /dev/ttyACM0
    board        RoostFirmata 1.0
    dead-man     armed (1000 ms), enabled for 480 ms, 1 trip, last reset: external
    battery      7.41 V   46 %   ADC 505/1023 at A0, ratio 3
    dock         closed, on the pad   D2 is low (active low), opened 3 times
    motors       left forward 60 %, right back 60 %
      current    +0.31 A   ADC 524/1023 at A2, limit 2 A
    LED          fast
    --------------------------------------------------------------------------------
    > help
    motors off after 2.01 s












    > rea"
  `);
});

test('a small terminal drops old answers, then readings, and keeps the last answer and the prompt', () => {
  const log = Array.from({ length: 20 }, (_, index) => `answer ${index}`);
  expect(panelLines(view({ width: 30, height: 10 }, log), plain)).toMatchInlineSnapshot(`
    [
      "r2, a robot at /dev/ttyACM0",
      "board        RoostFirmata 1.0",
      "dead-man     armed (1000 ms...",
      "battery      7.41 V   46 % ...",
      "dock         closed, on the...",
      "------------------------------",
      "answer 17",
      "answer 18",
      "answer 19",
      "> rea",
    ]
  `);
  for (const [width, height] of [
    [1, 1],
    [2, 3],
    [13, 4],
    [200, 60],
  ] as const) {
    const lines = panelLines(view({ width, height }, log), plain);
    expect(lines).toHaveLength(Math.max(1, height));
    expect(lines.filter((line) => line.length > width)).toEqual([]);
  }
});

test("color codes do not count toward a line's width", () => {
  const lines = panelLines(view({ width: 30, height: 10 }), (tone, text) => `<${tone}>${text}</>`);
  expect(lines[0]).toBe('<title>r2, a robot at /dev/ttyACM0</>');
  expect(lines[4]).toMatch(/^<faint>dock {9}<\/><on>.{1,14}\.\.\.<\/>$/);
});

test('the end of a long line is seen while it is typed', () => {
  expect(promptLine({ ...view({ width: 12, height: 5 }), input: 'calibrate 7.62' })).toBe(
    'ibrate 7.62',
  );
});

test('answers wrap at spaces, and overlong words are split', () => {
  expect(wrapped('the relay opened after 2 s', 16)).toEqual(['the relay opened', '  after 2 s']);
  expect(wrapped('/a/very/long/path/without/spaces', 12)).toEqual([
    '/a/very/long',
    '  /path/with',
    '  out/spaces',
  ]);
  expect(wrapped('', 10)).toEqual(['']);
  expect(wrapped('read   x', 10)).toEqual(['read   x']);
});

test('the panel shows a powered pad', () => {
  expect(rowsText(padRows(PAD_READINGS, PAD_UNO))).toMatchInlineSnapshot(`
    "board       RoostFirmata 1.0
    dead-man    armed (1000 ms), enabled for 480 ms, 1 trip, last reset: external
    contact     open, pad empty   D2 is high (active low), opened once
    relay       switched on, 4.3 s left (D8)
      feedback  closed, matches the relay   D9 is low (active low)
    current     +1.70 A   ADC 577/1023 at A0, expected 0.05 to 3 A
    LED         dark
    "
  `);
});

test('the panel shows a pad that has only a relay', () => {
  const board = { ...PAD_UNO, contact: null, current: null, led: null };
  const relay = { ...PAD_READINGS.relay, closed: false, remainingMs: 0 };
  const bare = { ...PAD_READINGS, relay, contact: null, current: null, feedback: null, led: null };
  expect(padRows(bare, board).slice(2)).toMatchInlineSnapshot(`
    [
      {
        "label": "relay",
        "text": "switched off (D8)",
        "tone": "plain",
      },
    ]
  `);
});

test.each(['welded', 'silent'] as const)('the panel shows a relay that is %s', (problem) => {
  const relay = { ...PAD_READINGS.relay, trouble: problem };
  const rows = padRows({ ...PAD_READINGS, relay }, PAD_UNO);
  expect(rows.filter(({ tone }) => tone === 'bad')).toMatchSnapshot();
});

test('the panel shows whether an INA219 measures a charging current', () => {
  const board = shippedBoard('robot-uno-ina219');
  const battery = { ...ROBOT_READINGS.battery, raw: null, amps: 0.412, charging: true };
  const rows = robotRows({ ...ROBOT_READINGS, battery }, board);
  expect(rows.slice(2, 4)).toMatchInlineSnapshot(`
    [
      {
        "label": "battery",
        "text": "7.41 V   46 %   INA219 at 0x40",
        "tone": "plain",
      },
      {
        "label": "  current",
        "text": "+0.41 A into the battery, charging",
        "tone": "good",
      },
    ]
  `);
  const fault = 'no INA219 answers at address 0x40: look at its wires and address';
  const gone = { ...battery, volts: null, amps: null, percent: null, charging: null, fault };
  expect(robotRows({ ...ROBOT_READINGS, battery: gone }, board).slice(2, 4)).toMatchInlineSnapshot(`
    [
      {
        "label": "battery",
        "text": "no reading   INA219 at 0x40   no INA219 answers at address 0x40: look at its wires and address",
        "tone": "bad",
      },
      {
        "label": "  current",
        "text": "no reading",
        "tone": "bad",
      },
    ]
  `);
});

test('the panel shows the state of the dead-man switch', () => {
  const args = (deadMan: BoardReading['deadMan']) =>
    robotRows({ ...ROBOT_READINGS, board: { ...UP, deadMan } }, ROBOT)[1];
  const state = { ...STATE, granted: false, trips: 2, tripped: true, resetCause: 12 };
  expect(args({ kind: 'firmware', state })).toMatchInlineSnapshot(`
    {
      "label": "dead-man",
      "text": "armed (1000 ms), TRIPPED, 2 trips, last reset: brownout and watchdog",
      "tone": "bad",
    }
  `);
  const calm = { ...STATE, granted: false, resetCause: 0, trips: 0 };
  expect(args({ kind: 'firmware', state: calm })).toMatchInlineSnapshot(`
    {
      "label": "dead-man",
      "text": "armed (1000 ms), outputs disabled, 0 trips, last reset: unknown",
      "tone": "plain",
    }
  `);
  expect(args({ kind: 'none', state: null })).toMatchInlineSnapshot(`
    {
      "label": "dead-man",
      "text": "none: outputs stay on if this computer fails",
      "tone": "bad",
    }
  `);
  expect(args({ kind: 'pulse', state: null })!.text).toMatchInlineSnapshot(
    `"external timer (state not readable)"`,
  );
});

test('a missing board shows the reason instead of readings', () => {
  const board = { ...UP, up: false, firmware: null, reason: 'the port is gone: was it unplugged?' };
  expect(robotRows({ ...ROBOT_READINGS, board }, ROBOT)).toMatchInlineSnapshot(`
    [
      {
        "label": "board",
        "text": "not connected: the port is gone: was it unplugged?",
        "tone": "bad",
      },
    ]
  `);
  expect(padRows({ ...PAD_READINGS, board }, PAD_UNO)).toHaveLength(1);
});

test('a current is shown with its sign', () => {
  expect([0.5, -0.5, 0, -0.001].map(formatAmps)).toEqual([
    '+0.50 A',
    '-0.50 A',
    '+0.00 A',
    '+0.00 A',
  ]);
});
