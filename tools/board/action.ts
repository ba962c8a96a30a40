/**
 * `roost board`: virtual Arduinos on ptys that run real firmware, wired to simulated robots and
 * pads. Members drive them exactly as they drive real boards.
 */

import {
  loadSwarm,
  readBoardFile,
  type SwarmConfig,
  shippedBoardFile,
} from '../../firmware/config/index.ts';
import { realTimeline } from '../../firmware/index.ts';
import type { PadBoard, RobotBoard } from '../../hardware/board/board.ts';
import {
  BoardEmulator,
  type EmulatedMember,
  Flash,
  jsonLine,
  textLine,
} from '../../sim/emulators/board/index.ts';
import { plural } from '../../src/common/format.ts';
import { listedPads, listedRobots } from '../../src/protocol/index.ts';
import { runUntilQuit } from '../cli/emulator.ts';
import { EXIT, ExitError, usageError } from '../cli/errors.ts';
import type { SwarmOptions } from '../cli/shared-options.ts';
import { firmwareText, hexFile } from '../flash/firmware-text.ts';

interface BoardCommand extends SwarmOptions {
  /** Port path for a single board. By default all boards of the swarm are simulated. */
  readonly pty?: string | undefined;
  /** With `pty`: a board file, or the name of a shipped one. */
  readonly board?: string | undefined;
  /** `standard`, `roost`, a HEX file or `none`. Defaults to what each board file requires. */
  readonly firmware?: string | undefined;
  /** A HEX file. Without a boot loader the boards cannot be flashed. */
  readonly bootLoader?: string | undefined;
  /** Speed-up of battery drain and charge. */
  readonly speed: number;
  /** Initial charge in percent. */
  readonly battery: number;
  /** Driving time from a robot's work area to the contacts. */
  readonly driveMs: number;
  readonly seed: number;
}

interface BoardSetup {
  readonly members: readonly EmulatedMember[];
  readonly bodies: { readonly robots: readonly string[]; readonly pads: readonly string[] };
}

export async function run(command: BoardCommand): Promise<void> {
  const { members, bodies } = boardSetupOf(command);
  const timeline = realTimeline();
  const { nowMs: startMs } = timeline;
  const monoAheadMs = Number(process.hrtime.bigint()) / 1e6 - timeline.nowMs;
  const open = () =>
    BoardEmulator.open({
      members,
      bodies,
      speed: command.speed,
      charge: command.battery / 100,
      driveMs: command.driveMs,
      seed: command.seed,
      timeline,
      hexOf: firmwareText,
      onEvent: (event, atMs) => {
        const line = command.json
          ? jsonLine(event, atMs + monoAheadMs)
          : textLine(event, atMs - startMs);
        process.stdout.write(`${line}\n`);
      },
    });
  const emulator = await runUntilQuit(open, `board: ${plural(members.length, 'board')} ready`);
  emulator.end();
  timeline.close();
  process.exit(EXIT.done);
}

/** Decides which members get a virtual board, and which are only simulated bodies. */
export function boardSetupOf(command: BoardCommand): BoardSetup {
  return command.pty === undefined ? swarmSetup(command) : singleBoardSetup(command, command.pty);
}

function swarmSetup(command: BoardCommand): BoardSetup {
  const { config: file, set, board } = command;
  if (board !== undefined) {
    throw usageError('--board requires --pty PATH, because it applies to a single board');
  }
  const config = loadSwarm(file, { set });
  const { roster } = config;
  const ids = {
    robots: listedRobots(roster).map(({ id }) => id),
    pads: listedPads(roster).map(({ id }) => id),
  };
  const members = [
    ...ids.robots.flatMap((id) => memberOf(config, id, 'robot', command)),
    ...ids.pads.flatMap((id) => memberOf(config, id, 'pad', command)),
  ];
  if (members.length === 0) {
    throw new ExitError(
      `${config.file}: no member uses an Arduino; to simulate one, set ` +
        'board: { johnny-five: firmata, port: /tmp/roost/%id }',
      EXIT.config,
    );
  }
  const isBody = (id: string) => !members.some((member) => member.id === id);
  return {
    members,
    bodies: { robots: ids.robots.filter(isBody), pads: ids.pads.filter(isBody) },
  };
}

function memberOf(
  config: SwarmConfig,
  id: string,
  role: 'robot' | 'pad',
  command: BoardCommand,
): EmulatedMember[] {
  const found = config.boards.get(id);
  if (found?.kind !== 'firmata') return [];
  const setting = `${role}s.${id}.board.port`;
  return [{ ...withFirmware(role, found.board, command), id, path: found.port, setting }];
}

/** A single board with a counterpart to test against: a pad for a robot, a robot for a pad. */
function singleBoardSetup(command: BoardCommand, path: string): BoardSetup {
  const { role, board } = readBoardFile(fileOf(command.board ?? 'robot-uno'), 'robot');
  const member = { ...withFirmware(role, board, command), id: role, path, setting: '--pty' };
  const other = role === 'robot' ? { robots: [], pads: ['pad'] } : { robots: ['robot'], pads: [] };
  return { members: [member], bodies: other };
}

/** A bare name refers to a shipped board file. */
function fileOf(name: string): string {
  return /^[a-z0-9-]+$/.test(name) ? shippedBoardFile(`${name}.yaml`) : name;
}

function withFirmware(
  role: 'robot' | 'pad',
  board: RobotBoard | PadBoard,
  { firmware, bootLoader }: BoardCommand,
) {
  if (board.model === 'pi') {
    throw new ExitError(
      'only Arduinos can be simulated, but the board file describes a Raspberry Pi',
      EXIT.config,
    );
  }
  const usual = board.deadMan.kind === 'firmware' ? 'roost' : 'standard';
  const hex = firmware === 'none' ? null : checked(() => firmwareText(firmware ?? usual));
  const loader = bootLoader === undefined ? null : checked(() => hexFile(bootLoader, NO_LOADER));
  // The boot loader must begin at an address where the chip starts.
  checked(() => new Flash({ hex: null, bootLoader: loader }));
  const chip = { hex, bootLoader: loader };
  return role === 'robot'
    ? { role, ...chip, board: board as RobotBoard }
    : { role, ...chip, board: board as PadBoard };
}

function checked<Value>(read: () => Value): Value {
  try {
    return read();
  } catch (error) {
    throw new ExitError((error as Error).message, EXIT.config);
  }
}

/** Debian's arduino-core-avr package has boot loaders, for example. */
const NO_LOADER = 'specify the HEX file of a boot loader';
