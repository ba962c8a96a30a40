/**
 * `roost flash --arduino PORT`: flashes an Arduino Uno or a compatible board, and reports the
 * firmware before and after.
 */

import { bodyOf } from '../../firmware/body/index.ts';
import { findMember, serialLink, shownPath } from '../../firmware/config/index.ts';
import { realPath } from '../../firmware/index.ts';
import { describe, type Identity, OWN_FIRMWARE } from '../../hardware/link/identity.ts';
import { holderOf, type PortHolder } from '../../hardware/serial/port-holder.ts';
import { confirmation } from '../cli/confirm.ts';
import { EXIT, ExitError, usageError } from '../cli/errors.ts';
import { FlashError, unlessInterrupted } from '../shell/flash-error.ts';
import { selectedZone } from '../swarm-file/swarm-file.ts';
import { openBoardPort } from './arduino/port.ts';
import { probeFirmware } from './arduino/probe.ts';
import { type ExistingFirmware, program, type Step } from './arduino/program.ts';
import { type Image, imageOf } from './arduino/stk500-client.ts';
import type { FlashOptions } from './context.ts';
import { firmwareText } from './firmware-text.ts';
import { type FlashResult, runAndReport, type TerminalRun } from './result.ts';

export async function run(command: FlashOptions): Promise<void> {
  await runAndReport(command, async (run) => {
    const plan = arduinoPlan(command);
    const holder = await holderOf(plan.path);
    if (holder !== null) throw portInUseError(plan.path, holder);
    try {
      return command.status ? await status(plan, command) : await flash(plan, run);
    } catch (error) {
      if (error instanceof FlashError) throw error;
      // The error from opening a port is also fit to show as it is.
      throw new FlashError('unreachable', (error as Error).message, { cause: error });
    }
  });
}

export function portInUseError(path: string, holder: PortHolder): FlashError {
  return new FlashError(
    'refused',
    `${path} is in use by process ${holder.pid} (${holder.command}); stop that process first. If it is a Roost service, ` +
      'run: sudo systemctl stop roost-robot (or roost-pad)',
  );
}

async function status({ path }: ArduinoPlan, { id }: FlashOptions): Promise<FlashResult> {
  const looked = await probeFirmware(path, openBoardPort);
  const { identity } = looked;
  return {
    schemaVersion: 1,
    id: id ?? null,
    board: path,
    verdict: 'status',
    firmware: shown(identity),
    text: `${path}: ${describeFirmware({ ...looked, empty: null })}`,
  };
}

async function flash(plan: ArduinoPlan, run: TerminalRun): Promise<FlashResult> {
  const { options: command, reporter, signal } = run;
  const { path, title, image, expected } = plan;
  let step: Step | null = null;
  const programming = program({
    path,
    image,
    expected,
    dryRun: command.dryRun ?? false,
    force: command.force ?? false,
    openPort: openBoardPort,
    confirm: () => confirmation()({ statement: `${title} will overwrite this firmware` }),
    onFound: (found) => reporter.log(`${path}: ${describeFirmware(found)}`),
    onProgress(next, doneBytes, ofBytes) {
      if (step !== next) reporter.log(stepText(next, title));
      step = next;
      if (ofBytes > 0)
        reporter.progress(`  ${doneBytes} of ${ofBytes} bytes`, doneBytes >= ofBytes);
    },
  });
  const whatRemains = (): string => `${path}: ${stateAfter(step ?? 'look')}`;
  const { found, bootLoader, did, now } = await unlessInterrupted(programming, signal, whatRemains);
  const answer = now === null ? 'no Firmata version' : describe(now);
  const texts = {
    written: `${path}: wrote and verified ${title} (${image.length} bytes); the board reports ${answer}`,
    same: `${path}: ${title} is already installed; nothing was written`,
    nothing: `${path}: would write ${title} (${image.length} bytes); nothing was written`,
  };
  const verdicts = { written: 'good', same: 'unchanged', nothing: 'planned' };
  return {
    schemaVersion: 1,
    id: command.id ?? null,
    board: path,
    verdict: verdicts[did],
    asked: plan.firmware,
    bytes: image.length,
    chip: bootLoader.chip,
    bootLoaderBaud: bootLoader.baud,
    found: { firmware: shown(found.identity), empty: found.empty ?? false },
    firmware: shown(now),
    text: texts[did],
  };
}

/** Name and versions for the JSON output. Null if the firmware does not report them. */
function shown(identity: Identity | null): object | null {
  if (identity === null) return null;
  const { name, major, minor, protocol } = identity;
  return { name, version: `${major}.${minor}`, firmata: `${protocol.major}.${protocol.minor}` };
}

function describeFirmware({ identity, empty, noise }: ExistingFirmware): string {
  if (identity !== null) return `running ${describe(identity)}`;
  if (empty) return 'no firmware installed';
  if (noise) return 'running unknown firmware that sends data other than Firmata';
  return empty === null
    ? 'no Firmata response; the board is blank or runs other firmware'
    : 'running unknown firmware that does not respond to Firmata';
}

/** What an interruption during `step` leaves on the board. */
export function stateAfter(step: Step): string {
  switch (step) {
    case 'look':
    case 'reach':
    case 'compare':
      return 'nothing was written';
    case 'write':
      return 'the firmware is only partly written, but the boot loader is intact; run the same command again';
    case 'verify':
    case 'ask':
      return 'the firmware was written but not verified; run the same command again';
  }
}

interface ArduinoPlan {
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

/**
 * Chooses the firmware for an Arduino. The default is Roost's own, which switches all outputs off
 * when the computer stops sending. If a member is named, it must have an Arduino, and the port of
 * its radio module is refused.
 * Throws FlashError, ConfigError, or ExitError for conflicting options.
 */
function arduinoPlan(command: FlashOptions): ArduinoPlan {
  const path = command.arduino!;
  checkOptions(command);
  if (command.firmware === undefined) checkMember(command, path);
  const firmware = command.firmware ?? 'roost';
  const expected = TITLES[firmware] ?? null;
  return { path, firmware, title: expected ?? firmware, expected, image: read(firmware) };
}

function checkOptions(command: FlashOptions): void {
  if (command.rollback) {
    throw usageError(
      '--rollback cannot be used with --arduino, because an Arduino stores only one firmware; choose the firmware with --firmware',
    );
  }
  // action.ts has refused the other methods.
  const other = (['all', 'image', 'monitor'] as const).find((name) => command[name]);
  if (other !== undefined) {
    throw usageError(
      `--${other} cannot be used with --arduino; flash the Arduino first, then flash its host computer with a separate command`,
    );
  }
}

function checkMember({ id, config: file, set }: FlashOptions, path: string): void {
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

export function stepText(step: Step, title: string): string {
  return {
    look: 'detecting the installed firmware',
    reach: 'resetting the board and connecting to the boot loader',
    compare: `comparing the flash memory with ${title}`,
    write: `writing ${title}`,
    verify: 'verifying the flash memory',
    ask: 'checking that the new firmware responds',
  }[step];
}
