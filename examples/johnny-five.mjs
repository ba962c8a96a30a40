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
const MAX_DRIVE_MS = { forward: 15_000, reverse: 3000 };
const CLEAR_MS = 300; // reversing continues this long after the contact has opened
const START_TIMEOUT_MS = 30_000;
const RESPONSE_TIMEOUT_MS = 2000; // the board sends a reading every 19 ms

const port = new SerialPort({ path: process.argv[2] ?? '/dev/ttyACM0', baudRate: 57600 });
const io = new firmata.Firmata(port);
const board = new five.Board({ io, repl: false, debug: false, sigint: false });
const state = {
  place: undefined,
  battery: null,
  fault: 'the Arduino is not responding',
  leaveMs: 900,
};
const report = (changes) => console.log(JSON.stringify(Object.assign(state, changes)));
let motors = [];
let direction = 'stop';
let driveStartMs = 0;
let isClosed = false;
let contactChangedMs = 0;
let hasQuit = false;
let watchdog = setTimeout(quit, START_TIMEOUT_MS, 'the Arduino is not responding');

port.on('close', () => quit('the Arduino was disconnected'));
io.on('error', (error) => quit(error.message));

board.on('ready', () => {
  motors = [5, 6].map((pwm) => new five.Motor({ pins: { pwm, dir: pwm === 5 ? 4 : 7 } }));
  drive('stop');
  board.pinMode(CONTACT, five.Pin.INPUT);
  board.digitalWrite(CONTACT, 1);
  board.digitalRead(CONTACT, onContact);
  setTimeout(() => state.place ?? onContact(0), 500); // Firmata assumes 0 and reports only changes
  new five.Sensor({ pin: 'A0', freq: 1000 }).on('data', function () {
    const volts = (this.value / 1023) * 5 * 3; // measured through a 3:1 voltage divider
    state.battery = Math.round(Math.min(100, Math.max(0, ((volts - 6.4) / 1.9) * 100)));
  });
  // A Sensor repeats its last value after the board disconnects, so only raw readings count.
  board.analogRead(0, onReading);
});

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

/** A repeated command does not extend the current drive. */
function drive(newDirection) {
  if (newDirection !== direction) driveStartMs = performance.now();
  direction = newDirection;
  for (const motor of motors) motor[direction](150);
}

function arrive(place) {
  drive('stop');
  report({ place });
}

/** Roost restarts a program that exits, and opening the port resets an Uno. */
function quit(fault) {
  if (hasQuit) return;
  hasQuit = true;
  process.exitCode = fault ? 1 : 0;
  if (fault) console.error(fault);
  if (port.isOpen) drive('stop');
  motors = [];
  port.drain(() => process.exit());
  setTimeout(() => process.exit(), 500); // a lost port never drains
}

const commands = {
  approach() {
    if (state.fault) return;
    report({ place: isClosed ? 'docked' : 'approaching' });
    drive(isClosed ? 'stop' : 'forward');
  },
  leave() {
    if (state.place === 'away' || state.fault) return;
    report({ place: 'leaving' });
    drive('reverse');
  },
  stop: () => drive('stop'),
  report: () => report({}),
};
createInterface({ input: process.stdin })
  .on('line', (line) => commands[JSON.parse(line).do]?.())
  .on('close', () => quit());
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => quit());
