/**
 * The body `board: { johnny-five: ... }`: Roost drives the pins of an Arduino or a Raspberry Pi, as
 * a board file describes them. config/boards.ts reads and validates the board files.
 */

import { basename } from 'node:path';
import type { PadBoard, RobotBoard } from '../../hardware/board/board.ts';
import { MODELS } from '../../hardware/board/pins.ts';
import type { Connection } from '../../hardware/link/connection.ts';
import { listedRobots } from '../../src/protocol/index.ts';
import { shownPath } from '../platform/command-line.ts';
import { BoardError } from '../platform/errors.ts';
import { isShippedBoard } from '../settings/default-boards.ts';
import { optional, type SchemaKit } from '../settings/schema-kit.ts';
import type { SwarmConfig, WiredBoardConfig } from '../settings/swarm-config.ts';
import { type BodyContext, portsOf, usablePads } from './context.ts';
import type { BodyKind } from './kind.ts';

/** The device of a Raspberry Pi's pins. */
export const GPIO_DEVICE = '/dev/gpiochip0';

const schema = ({ z }: SchemaKit) => ({
  'johnny-five': optional(
    z.enum(['firmata', 'gpio']),
    'How the hardware is connected: through an Arduino on USB (firmata), or to the pins of this Raspberry Pi (gpio).',
    'firmata',
  ),
  port: optional(
    z.string().min(1),
    "The serial port of the Arduino. %id is replaced with the member's ID.",
    '/dev/ttyACM0',
  ),
  file: optional(
    z.string().min(1),
    "The board file, which describes the wiring. %id is replaced with the member's ID. " +
      'Defaults to the standard wiring for a robot or pad.',
    './boards/r1.yaml',
  ),
});

export const johnnyFiveBody: BodyKind<WiredBoardConfig> = {
  name: 'johnny-five',
  kinds: ['firmata', 'gpio'],
  options: ['port', 'file'],
  pathOptions: ['port', 'file'],
  isBuiltIn: true,
  schema,
  editorRules: {
    port: { properties: { 'johnny-five': { const: 'firmata' } } },
    'johnny-five': {
      anyOf: [{ properties: { 'johnny-five': { const: 'gpio' } } }, { required: ['port'] }],
    },
  },
  validateEntry({ 'johnny-five': link, port }) {
    if (link === 'gpio' && port !== undefined) {
      return [
        { key: 'port', message: 'johnny-five: gpio does not use a serial port; remove port' },
      ];
    }
    if (link !== 'firmata' || port !== undefined) return [];
    const message = 'a serial port is required for an Arduino; for example, add port: /dev/ttyACM0';
    return [{ key: 'port', message }];
  },
  resolve(_entry, { wired }) {
    // A valid swarm file has a board, and a port for an Arduino.
    const { link: kind, port, file, board } = wired!;
    const wiring = { file, board: board! };
    return kind === 'gpio' ? { kind, ...wiring } : { kind, port: port!, ...wiring };
  },
  hazard: (config, id) => (sharesPad(config, id) ? SHARED_PAD : null),
  describe(config) {
    const { file, board } = config;
    const wiring = isShippedBoard(file) ? `default wiring (${basename(file)})` : shownPath(file);
    const { name } = MODELS[board.model];
    return `${name}${config.kind === 'firmata' ? ` at ${config.port}` : ''}, ${wiring}`;
  },
  label: ({ kind }) => (kind === 'gpio' ? 'a Raspberry Pi with GPIO wiring' : 'an Arduino'),
  devices: (board) => [
    board.kind === 'gpio' ? { path: GPIO_DEVICE } : { path: board.port, standIn: 'board' },
  ],
  async openRobot(board, context, onReport) {
    const connection = await connectionOf(board, context);
    context.onBoard?.(false);
    const { openRobotBody } = await import('../../hardware/robot-body.ts');
    // Validation rejects a pad's board file for a robot, and the reverse.
    const ports = { ...portsOf(context, onReport), memory: context.memory };
    return openRobotBody(connection, board.board as RobotBoard, ports);
  },
  async openPad(board, context, onReport) {
    const connection = await connectionOf(board, context);
    context.onBoard?.(false);
    const { openPadBody } = await import('../../hardware/pad-body.ts');
    return openPadBody(connection, board.board as PadBoard, portsOf(context, onReport));
  },
};

const SHARED_PAD = {
  what: 'a shuttle cannot steer around another robot that uses its pad',
  fix: 'give each shuttle a pad that no other robot uses, as in pads: [p1], or use a program that leaves the lane, as with roost init --board johnny-five',
};

/** A shuttle only drives forward and back, so it never leaves the way to its pad to another robot. */
function sharesPad(config: SwarmConfig, id: string): boolean {
  const { boards, roster } = config;
  const own = usablePads(config, id);
  return listedRobots(roster).some(
    (other) =>
      other.id !== id &&
      boards.get(other.id)?.kind !== 'virtual' &&
      usablePads(config, other.id).some((pad) => own.includes(pad)),
  );
}

/**
 * Rejects with BoardError if the GPIO package is missing, since waiting would not help. A missing
 * Arduino is no error, because it may be plugged in later.
 */
export async function connectionOf(
  board: WiredBoardConfig,
  { needGpio = loadGpio }: Pick<BodyContext, 'needGpio'> = {},
): Promise<Connection> {
  if (board.kind === 'firmata') return { kind: 'firmata', port: board.port };
  try {
    await needGpio();
  } catch (error) {
    throw new BoardError((error as Error).message, { cause: error });
  }
  return { kind: 'gpio' };
}

async function loadGpio(): Promise<void> {
  const { loadGpioBinding } = await import('../../hardware/gpio/binding.ts');
  await loadGpioBinding();
}
