/** Fits Raspberry Pi OS to a member: buses, the sensor's driver, the watchdog and the time zone. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { shellWord } from '../../../firmware/index.ts';
import type { SystemNeeds } from '../../shell/system-needs.ts';
import type { Card } from './card.ts';
import { type CardRequest, MARK, type PlannedFile } from './card-request.ts';

/** The chips of the kernel's ina2xx driver. */
const INA2XX = /^ina2(19|20|26|30|31)$/;

/** Appends to config.txt, where later lines win, so the owner's lines stay as they are. */
export function configFile({ folder }: Card, { i2c, spi, uart }: SystemNeeds): PlannedFile[] {
  const before = readFileSync(join(folder, 'config.txt'));
  const text = before.toString().replaceAll('\r\n', '\n');
  const lines: string[] = [];
  if (i2c) lines.push('dtparam=i2c_arm=on');
  if (spi) lines.push('dtparam=spi=on');
  if (uart) lines.push('enable_uart=1');
  if (uart === '/dev/ttyAMA0') {
    // Before the Pi 5, Bluetooth occupies this port.
    if (!/^dtoverlay=(pi3-)?miniuart-bt/m.test(text))
      for (const model of ['pi02', 'pi3', 'pi4']) lines.push(`[${model}]`, 'dtoverlay=disable-bt');
    lines.push('[pi5]', 'dtparam=uart0=on', '[all]');
  }
  const block = `\n# ${MARK}\n[all]\n${lines.join('\n')}\n`;
  if (lines.length === 0 || text.includes(block)) return [];
  const content = Buffer.concat([before, Buffer.from(block)]);
  const what = `turns on ${[i2c && 'I2C', spi && 'SPI', uart].filter(Boolean).join(', ')}`;
  return [{ path: 'config.txt', content, isSecret: false, what }];
}

/** A login console would answer the radio's frames. */
export function withFreeUart(cmdline: string, { uart }: SystemNeeds): string {
  return uart ? withoutTokens(cmdline, /^console=(serial0|ttyAMA0|ttyS0)(,|$)/) : cmdline;
}

const REGION = 'cfg80211.ieee80211_regdom=';

export function withoutTokens(line: string, pattern: RegExp): string {
  return line
    .split(/\s+/)
    .filter((word) => word !== '' && !pattern.test(word))
    .join(' ');
}

/**
 * Sets the Wi-Fi regulatory domain. Without it, the kernel allows only what is legal worldwide, and
 * Raspberry Pi OS keeps Wi-Fi off.
 */
export function withRegion(line: string, country: string): string {
  return `${withoutTokens(line, /^cfg80211\.ieee80211_regdom=/)} ${REGION}${country}`;
}

/**
 * udev rules that bind the hwmon driver. They load it first, or the IIO driver ina2xx_adc would take
 * the chip. The default shunt of 0.01 Ω would read ten times too high.
 */
export function sensorRules(chip: string): string {
  return `ACTION=="add", SUBSYSTEM=="i2c", KERNEL=="i2c-1", PROGRAM="/sbin/modprobe ina2xx", ATTR{new_device}="${chip} 0x40"
ACTION=="add", SUBSYSTEM=="hwmon", KERNELS=="1-0040", ATTR{shunt_resistor}="100000"`;
}

/** The function `set_up_system` of the first-boot script. It keeps whatever the owner has set. */
export function systemScript({ needs: { i2c, sensor }, settings }: CardRequest): string {
  const steps = [
    ...(i2c ? ['add_file modules-load.d/roost.conf i2c-dev && live modprobe i2c-dev'] : []),
    ...(sensor && INA2XX.test(sensor) ? [`set_sensor ${shellWord(sensorRules(sensor))}`] : []),
    'set_watchdog',
    `set_time_zone ${shellWord(settings.timeZone)}`,
  ];
  return `
add_file() {
  [ -s "$ROOT/etc/$1" ] || (umask 022 && mkdir -p "$ROOT/etc/\${1%/*}" && printf '%s\\n' "$2" >"$ROOT/etc/$1")
}

# Applies a setting now. If that fails, it takes effect at the next boot.
live() {
  [ -n "$ROOT" ] || "$@" >/dev/null 2>&1
}

set_sensor() {
  ! grep -qs '^dtoverlay=.*ina2' "$BOOT/config.txt" || return 0
  add_file udev/rules.d/60-roost-sensor.rules "$1"
  live udevadm control --reload
  live udevadm trigger --action=add --subsystem-match=i2c --sysname-match=i2c-1
}

# The watchdog of a Raspberry Pi counts at most 15 s.
set_watchdog() {
  grep -qsr '^RuntimeWatchdogSec' "$ROOT"/etc/systemd/system.conf* "$ROOT"/usr/lib/systemd/system.conf* ||
    add_file systemd/system.conf.d/10-roost.conf '[Manager]
RuntimeWatchdogSec=15'
}

# Replaces only the default of Raspberry Pi OS.
set_time_zone() {
  case $(readlink "$ROOT/etc/localtime") in */Europe/London) ;; *) return 0 ;; esac
  if [ -f "$ROOT/usr/share/zoneinfo/$1" ]; then
    [ ! -f "$ROOT/etc/timezone" ] || echo "$1" >"$ROOT/etc/timezone"
    ln -sfn "/usr/share/zoneinfo/$1" "$ROOT/etc/localtime"
  else
    say "this system does not know the time zone $1; set it with sudo raspi-config"
  fi
}

set_up_system() {
  ${steps.join('\n  ')}
}
`;
}
