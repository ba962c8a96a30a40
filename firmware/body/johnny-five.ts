/**
 * The body `board: { johnny-five: ... }`: Roost drives the pins of an Arduino or a Raspberry Pi, as
 * a board file describes them. config/boards.ts reads and validates the board files.
 */

import { basename } from 'node:path';
import type { PadBoard, RobotBoard } from '../../hardware/board/board.ts';
import { MODELS } from '../../hardware/board/pins.ts';
import type { Connection } from '../../hardware/link/connection.ts';
import { isShippedBoard } from '../config/default-boards.ts';
import type { SchemaKit } from '../config/schema-kit.ts';
import { shownPath } from '../config/shown-path.ts';
import type { WiredBoardConfig } from '../config/swarm-config.ts';
import { BoardError } from '../platform/board-error.ts';
import { type BodyContext, portsOf } from './context.ts';
import type { BodyKind } from './kind.ts';

/** The device of a Raspberry Pi's pins. */
export const GPIO_DEVICE = '/dev/gpiochip0';

const schema = ({ z }: SchemaKit) => ({
  'johnny-five': z
    .enum(['firmata', 'gpio'])
    .optional()
    .meta({
      description: 'How to reach the board: an Arduino over USB, or the pins of this Raspberry Pi',
      examples: ['firmata'],
    }),
  port: z
    .string()
    .min(1)
    .optional()
    .meta({
      description: "Serial port of the Arduino; %id in it stands for the member's own id",
      examples: ['/dev/ttyACM0'],
    }),
  file: z
    .string()
    .min(1)
    .optional()
    .meta({
      description:
        'What leads to which pin: a board file. %id in it stands for the id of the member; the usual board of a ' +
        'robot or of a pad without it',
      examples: ['./boards/r1.yaml'],
    }),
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
      return [{ key: 'port', message: 'the pins of a Raspberry Pi have no port; leave it out' }];
    }
    if (link !== 'firmata' || port !== undefined) return [];
    const message = 'an Arduino is at a serial port; add for instance port: /dev/ttyACM0';
    return [{ key: 'port', message }];
  },
  resolve(_entry, { wired }) {
    // A valid swarm file has a board, and a port for an Arduino.
    const { link: kind, port, file, board } = wired!;
    const wiring = { file, board: board! };
    return kind === 'gpio' ? { kind, ...wiring } : { kind, port: port!, ...wiring };
  },
  describe(config) {
    const { file, board } = config;
    const wiring = isShippedBoard(file) ? `the usual wiring (${basename(file)})` : shownPath(file);
    const { name } = MODELS[board.model];
    return `${name}${config.kind === 'firmata' ? ` at ${config.port}` : ''}, ${wiring}`;
  },
  label: ({ kind }) => (kind === 'gpio' ? 'the pins of a computer' : 'an Arduino'),
  devices: (board) => [
    board.kind === 'gpio' ? { path: GPIO_DEVICE } : { path: board.port, standIn: 'board' },
  ],
  async openRobot(board, context, onReport) {
    const connection = await connectionOf(board, context);
    context.onBoard?.(false);
    const { openRobotBody } = await import('../../hardware/robot-body.ts');
    // Validation rejects a pad's board file for a robot, and the reverse.
    return openRobotBody(connection, board.board as RobotBoard, portsOf(context, onReport));
  },
  async openPad(board, context, onReport) {
    const connection = await connectionOf(board, context);
    context.onBoard?.(false);
    const { openPadBody } = await import('../../hardware/pad-body.ts');
    return openPadBody(connection, board.board as PadBoard, portsOf(context, onReport));
  },
};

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
