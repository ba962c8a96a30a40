// A johnny-five program as owners have them: CommonJS, with the REPL and the banner on stdout.
const five = require('johnny-five');
const { Firmata } = require('firmata-io');
const { SerialPort } = require('serialport');
const { runRobot } = require('roost');

const port = new SerialPort({ path: `uno-${process.env.ROOST_ID}`, baudRate: 57600 });
new five.Board({ io: new Firmata(port), timeout: 60_000 }).on('ready', () => {
  const wheel = new five.Motor({ pins: { pwm: 5, dir: 4 } });
  runRobot({
    driveTo() {},
    backOff() {},
    stop: () => wheel.stop(),
    battery: () => 80,
    work({ signal }) {
      wheel.forward(40);
      return new Promise((resolve) => signal.addEventListener('abort', resolve));
    },
  });
});
