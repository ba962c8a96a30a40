/**
 * `roost flash --arduino PORT`: flashes an Arduino Uno or a compatible board, and reports the
 * firmware before and after.
 */

import { describe, type Identity } from '../../hardware/link/identity.ts';
import { holderOf, type PortHolder } from '../../hardware/serial/port-holder.ts';
import { confirmation } from '../cli/confirm.ts';
import { FlashError } from '../shell/flash-error.ts';
import { openBoardPort } from './arduino/port.ts';
import { probeFirmware } from './arduino/probe.ts';
import {
  type ExistingFirmware,
  type ProgramResult,
  program,
  type Step,
} from './arduino/program.ts';
import { ProgrammerError } from './arduino/programmer-error.ts';
import { type ArduinoPlan, arduinoPlan } from './arduino-plan.ts';
import { createArduinoReporter } from './arduino-reporter.ts';
import type { FlashCommand } from './command.ts';
import { type FlashResult, runAndReport } from './result.ts';

export async function run(command: FlashCommand): Promise<void> {
  await runAndReport(command, async ({ signal }) => {
    const plan = arduinoPlan(command);
    await refusePortInUse(plan.path);
    try {
      return command.status ? await status(plan, command) : await flash(plan, command, signal);
    } catch (error) {
      if (error instanceof FlashError) throw error;
      // The error from opening a port is also fit to show as it is.
      const kind = error instanceof ProgrammerError ? error.kind : 'unreachable';
      throw new FlashError(kind, (error as Error).message, { cause: error });
    }
  });
}

async function refusePortInUse(path: string): Promise<void> {
  const holder = await holderOf(path);
  if (holder !== null) throw portInUseError(path, holder);
}

export function portInUseError(path: string, holder: PortHolder): FlashError {
  return new FlashError(
    'refused',
    `${path} is in use by process ${holder.pid} (${holder.command}); stop that process first. If it is a Roost service, ` +
      'run: sudo systemctl stop roost-robot (or roost-pad)',
  );
}

async function status({ path }: ArduinoPlan, { id }: FlashCommand): Promise<FlashResult> {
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

async function flash(
  plan: ArduinoPlan,
  command: FlashCommand,
  signal: AbortSignal,
): Promise<FlashResult> {
  const { path, title, image, expected } = plan;
  const reporter = createArduinoReporter();
  let step: Step = 'look';
  const interrupted = new Promise<never>((_, reject) => {
    signal.addEventListener('abort', () => {
      reporter.end();
      reject(new FlashError('interrupted', `${path}: ${stateAfter(step)}`));
    });
  });
  const done = await Promise.race([
    interrupted,
    program({
      path,
      image,
      expected,
      dryRun: command.dryRun ?? false,
      force: command.force ?? false,
      openPort: openBoardPort,
      confirm: () => confirmation()({ statement: `${title} will overwrite this firmware` }),
      onFound: (found) => reporter.log(`${path}: ${describeFirmware(found)}`),
      onProgress(next, doneBytes, ofBytes) {
        step = next;
        reporter.progress(next, doneBytes, ofBytes, title);
      },
    }),
  ]).finally(() => reporter.end());
  return documentOf(plan, command, done);
}

function documentOf(
  { path, firmware, title, image }: ArduinoPlan,
  { id }: FlashCommand,
  { found, bootLoader, did, now }: ProgramResult,
): FlashResult {
  const texts = {
    written: `${path}: wrote and verified ${title} (${image.length} bytes); the board reports ${answer(now)}`,
    same: `${path}: ${title} is already installed; nothing was written`,
    nothing: `${path}: would write ${title} (${image.length} bytes); nothing was written`,
  };
  const verdicts = { written: 'good', same: 'unchanged', nothing: 'planned' };
  return {
    schemaVersion: 1,
    id: id ?? null,
    board: path,
    verdict: verdicts[did],
    asked: firmware,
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

function answer(identity: Identity | null): string {
  return identity === null ? 'no Firmata version' : describe(identity);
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
