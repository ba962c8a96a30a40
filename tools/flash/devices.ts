/**
 * Checks a board for the serial ports and pins that its member needs. These are only warnings,
 * because a device may be plugged in later.
 */

import type { BoardShell } from './board-shell.ts';

/** The group that gives the member's user access to each kind of device. */
const GROUPS: readonly (readonly [device: RegExp, group: string])[] = [
  [/^\/dev\/gpiochip/, 'gpio'],
  [/^\/dev\/tty/, 'dialout'],
];

/** `groups` are the groups that exist on the board. */
export async function warnOfDevices(
  { shell, warn }: { readonly shell: BoardShell; readonly warn: (line: string) => void },
  devices: readonly string[],
  groups: readonly string[],
): Promise<void> {
  for (const [device, group] of GROUPS)
    if (devices.some((path) => device.test(path)) && !groups.includes(group))
      warn(
        `${shell.shown} has no ${group} group, so the service may not be able to open ${devices.find((path) => device.test(path))}; ` +
          `run ${shell.manualCommand(`sudo groupadd --system ${group}`)}, and assign the device to the group with a udev rule`,
      );
  const script = 'for device; do [ -e "$device" ] || echo "$device"; done';
  const { stdout } = await shell.run(script, { args: devices, asRoot: true });
  for (const device of stdout.split('\n').filter((line) => line !== '')) {
    const hint = device.startsWith('/dev/gpiochip')
      ? 'the swarm file expects the GPIO pins of a Raspberry Pi'
      : 'plug it in, or correct the port in the swarm file';
    warn(`${device} not found on ${shell.shown}; ${hint}`);
  }
}
