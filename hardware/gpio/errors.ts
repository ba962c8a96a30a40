/** Error messages for unusable GPIO pins, each with a suggested fix. */

import { accessSync, constants } from 'node:fs';

/** This process's access to a path. */
export type Access = 'fine' | 'absent' | 'denied';

export function gpioMissing(error: unknown): Error {
  const isNotFound = Object(error).code === 'ERR_MODULE_NOT_FOUND';
  const why = error instanceof Error && !isNotFound ? ` (${error.message})` : '';
  return new Error(
    `GPIO access requires the package @iiot2k/gpiox, which is not installed${why}; run ` +
      'npm install @iiot2k/gpiox@2.1.4 on the Raspberry Pi, or use an Arduino (johnny-five: firmata)',
  );
}

/**
 * The GPIO devices, in the order that the package tries them. The first is a Pi 5 on older kernels.
 */
const CHIPS = ['/dev/gpiochip4', '/dev/gpiochip0'] as const;

/** `detail` is the package's `error_text` after a failed call. */
export function describeGpioError(
  pinName: string,
  detail: string,
  accessTo: (path: string) => Access = machineAccess,
): string {
  if (detail === 'chip error') return noChip(CHIPS.map(accessTo));
  if (detail === 'sys error') {
    return (
      `${pinName} is in use by another process or a kernel driver; ` +
      'run gpioinfo to find out which, and release the pin or use another one'
    );
  }
  if (detail === 'pin used') return `${pinName} is already open in this process; close it first`;
  return `cannot use ${pinName}: ${detail === '' ? 'unknown error' : detail}`;
}

function noChip(found: readonly Access[]): string {
  if (found.includes('denied')) {
    return (
      'permission denied for the GPIO pins (/dev/gpiochip0); ' +
      'run sudo usermod -aG gpio $USER, and log in again'
    );
  }
  if (found.includes('fine')) {
    return '/dev/gpiochip0 does not support version 2 of the GPIO interface; upgrade to Linux 5.10 or later';
  }
  return (
    'this machine has no GPIO pins (/dev/gpiochip0 not found); ' +
    'use a Raspberry Pi, or an Arduino (johnny-five: firmata)'
  );
}

function machineAccess(path: string): Access {
  try {
    accessSync(path, constants.R_OK | constants.W_OK);
    return 'fine';
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? error.code : '';
    return code === 'EACCES' || code === 'EPERM' ? 'denied' : 'absent';
  }
}
