/**
 * Chooses the firmware for an Arduino. The default is Roost's own, which switches all outputs off
 * when the computer stops sending. If a member is named, it must have an Arduino, and the port of
 * its radio module is refused.
 */

import { bodyOf } from '../../firmware/body/index.ts';
import { findMember, serialLink, shownPath } from '../../firmware/config/index.ts';
import { OWN_FIRMWARE } from '../../hardware/link/identity.ts';
import { EXIT, ExitError } from '../cli/errors.ts';
import { FlashError } from '../shell/flash-error.ts';
import { selectedZone } from '../swarm-file/swarm-file.ts';
import { type Image, imageOf } from './arduino/image.ts';
import type { FlashCommand } from './command.ts';
import { firmwareText } from './firmware-text.ts';
import { realPath } from './program/private-files.ts';

export interface ArduinoPlan {
  readonly path: string;
  /** `roost`, `standard` or the path of a HEX file. */
  readonly firmware: string;
  /** The firmware's name in messages. */
  readonly title: string;
  readonly image: Image;
  /** The name that the firmware reports over Firmata, or null if it need not speak Firmata. */
  readonly expected: string | null;
}

const TITLES: Readonly<Record<string, string>> = {
  roost: OWN_FIRMWARE,
  standard: 'StandardFirmata',
};

/** Throws FlashError, ConfigError, or ExitError for conflicting options. */
export function arduinoPlan(command: FlashCommand): ArduinoPlan {
  const path = command.arduino!;
  checkOptions(command);
  if (command.firmware === undefined) checkMember(command, path);
  const firmware = command.firmware ?? 'roost';
  const expected = TITLES[firmware] ?? null;
  return { path, firmware, title: expected ?? firmware, expected, image: read(firmware) };
}

function checkOptions({ all, rollback, ota, ssh, sd, here, image, monitor }: FlashCommand): void {
  if (rollback) {
    throw new ExitError(
      '--rollback cannot be used with --arduino, because an Arduino stores only one firmware; choose the firmware with --firmware',
      EXIT.usage,
    );
  }
  const other = [
    [all, '--all'],
    [ota, '--ota'],
    [ssh, '--ssh'],
    [sd, '--sd'],
    [here, '--here'],
    [image, '--image'],
    [monitor, '--monitor'],
  ].find(([given]) => given !== undefined && given !== false);
  if (other !== undefined) {
    throw new ExitError(
      `${other[1]} cannot be used with --arduino; flash the Arduino first, then flash its host computer with a separate command`,
      EXIT.usage,
    );
  }
}

function checkMember({ id, config: file, set }: FlashCommand, path: string): void {
  if (id === undefined) return;
  const config = selectedZone({ config: file, set }, { member: id });
  findMember(config, id);
  const radio = serialLink(config.links)?.serial.path.replaceAll('%id', id);
  const where = shownPath(config.file);
  // Links such as those in /dev/serial/by-id give one device several names.
  if (radio !== undefined && realPath(radio) === realPath(path)) {
    throw new FlashError(
      'refused',
      `${path} is the radio module of ${id} according to ${where}; specify the port of its Arduino instead`,
    );
  }
  const board = config.boards.get(id)!;
  if (board.kind === 'firmata') return;
  const what = bodyOf(board).label(board);
  throw new FlashError(
    'refused',
    `${id} does not use an Arduino (its board in ${where} is ${what}); set board: { johnny-five: firmata, port: ... }, ` +
      `or omit the ID: roost flash --arduino ${path}`,
  );
}

function read(firmware: string): Image {
  try {
    return imageOf(firmwareText(firmware));
  } catch (error) {
    const text = (error as Error).message;
    throw new ExitError(text.startsWith('firmware ') ? text : `${firmware}: ${text}`, EXIT.config);
  }
}
