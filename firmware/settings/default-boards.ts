/** The shipped board files. They apply when swarm.yaml names none, and users can copy them. */

import { fileURLToPath } from 'node:url';

export type BoardRole = 'robot' | 'pad';
export type BoardLink = 'firmata' | 'gpio';

const FOLDER = new URL('../../hardware/boards/', import.meta.url);

const FILES: Readonly<Record<BoardLink, Readonly<Record<BoardRole, string>>>> = {
  firmata: { robot: 'robot-uno.yaml', pad: 'pad-uno.yaml' },
  gpio: { robot: 'robot-pi.yaml', pad: 'pad-pi.yaml' },
};

/** Returns an absolute path. */
export function defaultBoardFile(link: BoardLink, role: BoardRole): string {
  return shippedBoardFile(FILES[link][role]);
}

/** The absolute path of the shipped board file `name`. */
export function shippedBoardFile(name: string): string {
  return fileURLToPath(new URL(name, FOLDER));
}

/** Whether the absolute path `file` belongs to Roost rather than to the user. */
export function isShippedBoard(file: string): boolean {
  return file.startsWith(fileURLToPath(FOLDER));
}
