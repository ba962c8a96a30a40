/**
 * Robot program for an Arduino that drives straight onto its pad.
 * Install its dependencies with: npm install johnny-five firmata-io serialport
 *
 * WARNING: StandardFirmata keeps its outputs in their last state. If this program is killed or
 * freezes, or the cable is unplugged during a drive, THE MOTORS KEEP RUNNING. Test with the wheels
 * off the ground. An unattended robot needs a board with a watchdog: see docs/start/safety.md.
 */

import { createInterface } from 'node:readline';
import firmata from 'firmata-io';
import five from 'johnny-five';
import { SerialPort } from 'serialport';

// The dock contact closes to ground. Do not use pins 0 to 7: a write to the motor pins on that port
// would disable its pull-up.
const CONTACT = 8;
const TOOL = 3; // switches the robot's work, such as a brush
const MAX_DRIVE_MS = { forward: 15_000, reverse: 3000 };
const CLEAR_MS = 300; // reversing continues this long after the contact has opened
const START_TIMEOUT_MS = 30_000;
const RESPONSE_TIMEOUT_MS = 2000; // the board sends a reading every 19 ms

const CHEMISTRY = 'lithium-ion';
const CELLS = 2; // in series; a 12 V lead-acid battery has 6
const DIVIDER_RATIO = 3; // the pin must stay below 5 V, also on the charger
// A resting cell's millivolts at each of these levels.
const PERCENTS = [0, 5, 10, 20, 30, 40, 50, 60, 70, 80, 90, 100];
const MILLIVOLTS = {
  'lithium-ion': [3200, 3428, 3514, 3608, 3666, 3713, 3770, 3836, 3912, 3988, 4064, 4150],
  lifepo4: [3000, 3100, 3192, 3232, 3264, 3280, 3288, 3296, 3308, 3328, 3336, 3400],
  nimh: [1050, 1113, 1148, 1186, 1211, 1225, 1236, 1246, 1256, 1270, 1306, 1400],
  'lead-acid': [1930, 1944, 1958, 1982, 2004, 2024, 2044, 2062, 2080, 2098, 2114, 2130],
};
if (CHEMISTRY !== 'lithium-ion') {
  console.error(
    `${CHEMISTRY} voltage gives a rough level, so ready may come early; use a fuel gauge`,
  );
}

const port = new SerialPort({ path: process.argv[2] ?? '/dev/ttyACM0', baudRate: 57600 });
const io = new firmata.Firmata(port);
const board = new five.Board({ io, repl: false, debug: false, sigint: false });
const state = {
  place: undefined,
  battery: null,
  fault: 'the Arduino is not responding',
  roostGauge: 'voltage',
  roostWorking: false,
};
const report = (changes) => console.log(JSON.stringify(Object.assign(state, changes)));
let motors = [];
let tool = null;
let direction = 'stop';
let driveStartMs = 0;
let isClosed = false;
let contactChangedMs = 0;
let isPlaceKnown = false; // after a restart, an open contact does not prove that the pad is clear
let hasQuit = false;
let watchdog = setTimeout(quit, START_TIMEOUT_MS, 'the Arduino is not responding');

port.on('close', () => quit('the Arduino was disconnected'));
io.on('error', (error) => quit(error.message));
process.on('uncaughtException', (error) => quit(error?.stack ?? String(error)));

board.on('ready', () => {
  motors = [5, 6].map((pwm) => new five.Motor({ pins: { pwm, dir: pwm === 5 ? 4 : 7 } }));
  tool = new five.Relay(TOOL);
  drive('stop');
  board.pinMode(CONTACT, five.Pin.INPUT);
  board.digitalWrite(CONTACT, 1);
  board.digitalRead(CONTACT, onContact);
  setTimeout(() => state.place ?? onContact(0), 500); // Firmata assumes 0 and reports only changes
  new five.Sensor({ pin: 'A0', freq: 1000 }).on('data', function () {
    const volts = (this.value / 1023) * 5 * DIVIDER_RATIO;
    state.battery = volts > 1 ? percentOfVolts(volts) : null; // a loose wire is not an empty battery
  });
  // A Sensor repeats its last value after the board disconnects, so only raw readings count.
  board.analogRead(0, onReading);
});

/** Do not smooth the result: Roost recognizes sags and the charger by their steps. */
function percentOfVolts(volts) {
  const curve = MILLIVOLTS[CHEMISTRY];
  const cell = (1000 * volts) / CELLS;
  const above = curve.findIndex((point) => point >= cell);
  if (above <= 0) return PERCENTS.at(above);
  const part = (cell - curve[above - 1]) / (curve[above] - curve[above - 1]);
  return Math.round(PERCENTS[above - 1] + part * (PERCENTS[above] - PERCENTS[above - 1]));
}

function onContact(level) {
  isClosed = level === 0;
  contactChangedMs = performance.now();
  if (state.place === undefined) report({ place: isClosed ? 'docked' : 'away', fault: null });
  if (isClosed && state.place === 'approaching') arrive('docked');
}

/** Drives finish here instead of in a timer, so an unresponsive robot is never reported as away. */
function onReading() {
  clearTimeout(watchdog);
  watchdog = setTimeout(quit, RESPONSE_TIMEOUT_MS, 'the Arduino has stopped responding');
  const nowMs = performance.now();
  const isOverdue = nowMs - driveStartMs > MAX_DRIVE_MS[direction];
  const isClear = !isClosed && nowMs - Math.max(contactChangedMs, driveStartMs) > CLEAR_MS;
  if (direction === 'forward' && isOverdue) commands.leave();
  else if (direction === 'reverse' && isClear) arrive('away');
  else if (direction === 'reverse' && isOverdue) arrive('docked');
}

/** Replace this with the robot's job. It must not block. */
function setWorking(isOn) {
  tool?.[isOn ? 'close' : 'open']();
  state.roostWorking = isOn;
}

/** Every drive or stop ends the work. A repeated command does not extend the current drive. */
function drive(newDirection) {
  if (newDirection !== 'stop') setWorking(false);
  if (newDirection !== direction) driveStartMs = performance.now();
  direction = newDirection;
  for (const motor of motors) motor[direction](150);
  if (direction === 'stop') setWorking(false); // last, so that an error there cannot prevent a stop
}

function arrive(place) {
  isPlaceKnown = true;
  drive('stop');
  report({ place });
}

/** Roost restarts a program that exits, and opening the port resets an Uno. */
function quit(fault) {
  if (hasQuit) return;
  hasQuit = true;
  process.exitCode = fault ? 1 : 0;
  if (fault) console.error(fault);
  setTimeout(() => process.exit(), 500); // a lost port never drains
  if (port.isOpen) drive('stop');
  port.drain(() => process.exit());
}

const commands = {
  approach() {
    if (state.fault) return;
    report({ place: isClosed ? 'docked' : 'approaching' });
    drive(isClosed ? 'stop' : 'forward');
  },
  leave() {
    if (state.fault || (state.place === 'away' && isPlaceKnown)) return;
    report({ place: 'leaving' });
    drive('reverse');
  },
  work: () => setWorking(state.place === 'away'),
  wait: () => drive('stop'),
  stop: () => drive('stop'),
  report: () => report({}),
};
createInterface({ input: process.stdin })
  .on('line', (line) => hasQuit || commands[JSON.parse(line).do]?.())
  .on('close', () => quit());
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => quit());
