import { setTimeout as sleep } from 'node:timers/promises';
import five from 'johnny-five';
import { openBoard, percentOfVolts, runRobot } from 'roost';

await openBoard(five, { port: '/dev/ttyACM0', motorPins: [5, 6] });
const wheels = new five.Motors([{ pins: { pwm: 5, dir: 4 } }, { pins: { pwm: 6, dir: 7 } }]);
const contacts = new five.Switch(2);
const gauge = new five.Sensor('A0'); // behind a 3:1 voltage divider

await runRobot({
  async driveTo(_pad, { signal }) {
    wheels.forward(150);
    while (!contacts.isClosed) await sleep(20, undefined, { signal });
  },
  async backOff({ signal }) {
    wheels.reverse(150);
    await sleep(2000, undefined, { signal });
  },
  stop: () => wheels.stop(),
  isDocked: () => contacts.isClosed,
  battery: () => percentOfVolts((3 * 5 * gauge.value) / 1023, 'lithium-ion', 2),
});
