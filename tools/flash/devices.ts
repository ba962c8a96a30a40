/** Serial ports and pins that a member needs: told before it is switched to, for they may be plugged in later. */

import type { BoardShell } from './board-shell.ts';

/** Whose the files of devices are, so that the member's user may use them. */
const GROUPS: readonly (readonly [device: RegExp, group: string])[] = [
  [/^\/dev\/gpiochip/, 'gpio'],
  [/^\/dev\/tty/, 'dialout'],
];

/** `groups`: those that the board has. */
export async function warnOfDevices(
  { shell, warn }: { readonly shell: BoardShell; readonly warn: (line: string) => void },
  devices: readonly string[],
  groups: readonly string[],
): Promise<void> {
  for (const [device, group] of GROUPS)
    if (devices.some((path) => device.test(path)) && !groups.includes(group))
      warn(
        `${shell.shown} has no group ${group}, so the member may not use ${devices.find((path) => device.test(path))}: ` +
          `a system of Raspberry Pi has it; elsewhere: ${shell.byHand(`sudo groupadd --system ${group}`)}, and a udev rule`,
      );
  const script = 'for device; do [ -e "$device" ] || echo "$device"; done';
  const { stdout } = await shell.run(script, { args: devices });
  for (const device of stdout.split('\n').filter((line) => line !== '')) {
    const mend = device.startsWith('/dev/gpiochip')
      ? 'the swarm file gives it the pins of a Raspberry Pi'
      : 'plug it in, or mend the port in the swarm file';
    warn(`${shell.shown} has no ${device}: ${mend}`);
  }
}
