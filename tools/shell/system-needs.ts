/** What a member needs from Raspberry Pi OS. `flash --sd` sets it up, and `flash --ssh` checks it. */

import type { BoardConfig } from '../../firmware/config/index.ts';
import type { BoardShell } from './board-shell.ts';

export interface SystemNeeds {
  readonly i2c: boolean;
  readonly spi: boolean;
  /** The chip that the kernel must read through hwmon. */
  readonly sensor: string | null;
  /** A serial port on the GPIO header. */
  readonly uart: string | null;
}

const HEADER_UART = /^\/dev\/(serial0|ttyAMA0|ttyS0)$/;

export function systemNeedsOf(config: BoardConfig, devices: readonly string[]): SystemNeeds {
  const granted = ('allow' in config && config.allow?.devices) || [];
  const all: readonly string[] = [...devices, ...granted];
  const sensor = sensorOf(config);
  return {
    i2c: sensor !== null || all.some((name) => /^(i2c|\/dev\/i2c-1)$/.test(name)),
    spi: all.some((name) => /^(spi|\/dev\/spidev0\.\d)$/.test(name)),
    sensor,
    uart: all.find((name) => HEADER_UART.test(name)) ?? null,
  };
}

function sensorOf(config: BoardConfig): string | null {
  if (config.kind !== 'gpio') return null;
  const { board } = config;
  const sensors =
    'battery' in board ? [board.battery.volts, board.battery.current] : [board.current];
  return sensors.find((sensor) => sensor?.kind === 'hwmon')?.chip ?? null;
}

/** Prints what a Raspberry Pi lacks. $1 is the sensor, and $2 the serial port. */
const SCRIPT = `R=\${ROOST_ROOT:-}
grep -qas 'Raspberry Pi' "$R/proc/device-tree/model" || exit 0
[ -e "$R/sys/bus/i2c/devices/i2c-1" ] || echo i2c
[ -e "$R/dev/spidev0.0" ] || echo spi
grep -qsxF -e "$1" "$R"/sys/class/hwmon/*/name || echo sensor
[ -e "$R$2" ] && ! grep -qs "^$(basename "$(readlink -f "$R$2")") " "$R/proc/consoles" || echo uart
! grep -qsx inactive "$R/sys/class/watchdog/watchdog0/state" || echo watchdog`;

/** Only warns, because Roost does not change a system that its owner has set up. */
export async function systemWarnings(
  shell: BoardShell,
  { i2c, spi, sensor, uart }: SystemNeeds,
): Promise<string[]> {
  const enable = (bus: string): string =>
    `run ${shell.manualCommand(`sudo raspi-config nonint do_${bus} 0`)}`;
  const problems = new Map([
    ['i2c', i2c && `I2C is off; ${enable('i2c')}`],
    ['spi', spi && `SPI is off; ${enable('spi')}`],
    [
      'sensor',
      sensor &&
        `the kernel does not read the sensor ${sensor}; check its wiring, and load its driver (docs/reference/boards.md)`,
    ],
    [
      'uart',
      uart &&
        `${uart} is off or runs a login console; in raspi-config, turn the serial port on and its login shell off, then reboot`,
    ],
    [
      'watchdog',
      'the hardware watchdog is off, so the board does not restart if it hangs; set RuntimeWatchdogSec=15 in /etc/systemd/system.conf, then reboot',
    ],
  ]);
  const { stdout } = await shell.run(SCRIPT, { args: [sensor ?? '', uart ?? ''], asRoot: true });
  const found = stdout.split('\n').flatMap((missing) => problems.get(missing) || []);
  return found.map((problem) => `${shell.shown}: ${problem}`);
}
