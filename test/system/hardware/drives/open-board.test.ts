/** `openBoard` in a real program, apart from the failures of table.test.ts. */

import { describe, expect, test } from 'vitest';
import { attachSonar } from '../../../hardware/arduino/devices.ts';
import { openRig } from './rig.ts';

const MOTOR = 'new five.Motor({ pins: { pwm: 5, dir: 4 } })';

describe('StandardFirmata', () => {
  test('is refused, with the command that replaces it and the way to opt out', async () => {
    const rig = await openRig('standard');
    const { child } = await rig.start('motorPins: [5]', `${MOTOR}.forward(200);`);
    expect(child.exitCode).toBe(1);
    expect(rig.output).toContain('roost flash --arduino');
    expect(rig.output).toContain("deadMan: 'optional'");
    expect(rig.arduino.duty('D5')).toBe(0);
  });

  test.each(['SIGINT', 'SIGTERM', 'SIGHUP', 'exit'] as const)(
    'has its motors stopped at %s, if the program has opted out',
    async (end) => {
      const rig = await openRig('standard');
      const { arduino, meter } = rig;
      const program = await rig.start(
        "deadMan: 'optional'",
        `const inverted = new five.Motor({ pins: { pwm: 3, dir: 2 }, invertPWM: true }).forward(200);
        process.on('exit', () => inverted.stop());
        ${MOTOR}.forward(200);
        new five.Servo.Continuous(9).cw(1);`,
      );
      const powers = () => [
        arduino.duty('D2') - arduino.duty('D3'),
        arduino.duty('D5'),
        meter.widthUs('D9'),
      ];
      await rig.until('all three turn', () => !powers().includes(0));
      if (end === 'exit') program.run('process.exit()');
      else program.child.kill(end);
      await rig.until('the program has ended', () => program.hasEnded);
      await rig.pass(300);
      expect(powers()).toEqual([0, 0, 0]);
      expect(program.child.signalCode).toBe(end === 'exit' ? null : end);
    },
  );
});

test("a program's own signal handler decides whether it ends", async () => {
  const rig = await openRig('roost');
  const program = await rig.start('', "process.once('SIGINT', () => console.log('handled'));");
  program.child.kill('SIGINT');
  await rig.until('the handler has run', () => rig.output.includes('handled'));
  program.run(`${MOTOR}.forward(200)`);
  await rig.until('the motor runs', () => rig.arduino.duty('D5') > 0);
  program.child.kill('SIGINT');
  await rig.until('the program has ended', () => program.hasEnded);
  expect(program.child.signalCode).toBe('SIGINT');
});

test.each([
  ['a preset', 'five.Motor.SHIELD_CONFIGS.ADAFRUIT_V2.M1'],
  [
    'a virtual board',
    "{ pins: [8, 9, 10], board: new five.Board.Virtual(new five.Expander({ controller: 'PCA9685', address: 0x60 })) }",
  ],
])('a shield is guarded if the statement that starts it hangs, with %s', async (_, options) => {
  const rig = await openRig('roost');
  const program = await rig.start('', '');
  program.run(`new five.Motor(${options}).forward(200); block()`);
  await rig.until('the motor runs', () => rig.shield.duty(8) > 0);
  await rig.pass(1000);
  expect(rig.shield.duty(8)).toBe(0);
});

test.each([
  'new five.Servo(2); new five.Motor({ pins: [9, 4] }).forward(200);',
  'const motor = new five.Motor({ pins: [9, 4] }); new five.Servo(2); motor.forward(200);',
])('a motor cannot share its timer with a servo: %s', async (setup) => {
  const rig = await openRig('roost');
  const { child } = await rig.start('', setup);
  expect(child.exitCode).toBe(1);
  expect(rig.output).toContain('3, 5, 6 or 11');
});

test('a lost port is a disturbance, and ends the program', async () => {
  const rig = await openRig('roost');
  const program = await rig.start('', `${MOTOR}.forward(200);`);
  await rig.pty.unplug();
  await rig.until('the program has ended', () => program.hasEnded);
  expect(rig.output).toMatch(/^disturbance 1$/m);
  expect(program.child.exitCode).toBe(1);
});

test('a board confirms a move only if it answers', async () => {
  const rig = await openRig('roost');
  const program = await rig.start('', `${MOTOR}.forward(200);`);
  const confirm = "confirmBoards().then(() => console.log('confirmed', disturbances))";
  program.run(confirm);
  await rig.until('the board has answered', () => rig.output.includes('confirmed 0'));
  rig.output = '';
  rig.cable = () => Buffer.alloc(0);
  await rig.pass(50);
  program.run(confirm);
  await rig.until('the program has ended', () => program.hasEnded);
  expect(rig.output).toContain('disturbance 1');
  expect(rig.output).not.toContain('confirmed 0');
});

test('an HC-SR04 is read, and continues after a lost request', async () => {
  const rig = await openRig('roost');
  let cm = 10;
  attachSonar(rig.arduino, 'D7', () => 58.2 * cm);
  await rig.start(
    '',
    "new five.Proximity({ controller: 'HCSR04', pin: 7 }).on('change', ({ cm }) => console.log(Math.round(cm), 'cm'));",
  );
  await rig.until('it reads 10 cm', () => /^10 cm$/m.test(rig.output));
  rig.cable = (bytes) => {
    const at = bytes.indexOf(Uint8Array.of(0xf0, 0x75));
    if (at < 0) return bytes;
    rig.cable = (intact) => intact;
    cm = 80;
    return Buffer.from([...bytes].toSpliced(at + 2, 1));
  };
  await rig.until('it reads 80 cm', () => /^80 cm$/m.test(rig.output));
  expect(rig.output).not.toContain('disturbance');
});
