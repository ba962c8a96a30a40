/** What a person should know of the boards of a swarm although they can be used: `roost check` tells it. */

import { existsSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { shownPath } from '../../firmware/config/shown-path.ts';
import { type BoardConfig, isWired, type SwarmConfig } from '../../firmware/config/swarm-config.ts';
import type { PadBoard, RobotBoard } from '../../hardware/board/board.ts';
import { socketPathProblem } from '../../hardware/program/socket-path.ts';

export function boardWarnings({ boards }: SwarmConfig): string[] {
  const real = [...boards].flatMap(([id, config]) =>
    isWired(config) ? [{ id, config, board: config.board }] : [],
  );
  const ports = Map.groupBy(
    real.flatMap(({ id, config }) => (config.kind === 'firmata' ? [{ id, ...config }] : [])),
    ({ port }) => port,
  );
  return [
    ...[...ports].flatMap(([port, members]) =>
      members.length > 1 ? [samePort(port, namesOf(members))] : [],
    ),
    ...new Set([...boards.values()].flatMap(programWarnings)),
    ...about(real, hasNoStop, runsOn),
    ...about(real, hasBlindRelay, weldedUnseen),
  ];
}

/** Not errors: the robot's own computer may have other files than this one. */
function programWarnings(board: BoardConfig): string[] {
  if (board.kind === 'socket') return [socketPathProblem(board.path) ?? []].flat();
  if (board.kind !== 'program') return [];
  const [command = '', ...args] = board.program;
  const isHere = (path: string): boolean => existsSync(resolve(board.folder, path));
  const onPath = (process.env.PATH ?? '').split(delimiter).map((each) => join(each, command));
  if (!(command.includes('/') ? [command] : onPath).some(isHere))
    return /\s/.test(command)
      ? [
          `'${command}' is read as the name of one program; write program: [${[...command.split(/\s+/), ...args].join(', ')}]`,
        ]
      : [`the program ${command} does not exist on this machine; install it, or correct its name`];
  const [script = ''] = args;
  const isScript = /^[^-].*\.(?:py|[cm]?[jt]s|sh|rb|pl|jar)$/.test(script);
  return isScript && !isHere(script)
    ? [
        `the program ${shownPath(resolve(board.folder, script))} does not exist; copy it there, or correct its path`,
      ]
    : [];
}

interface Member {
  readonly id: string;
  readonly board: RobotBoard | PadBoard;
}

function about(
  members: readonly Member[],
  is: (board: RobotBoard | PadBoard) => boolean,
  words: (names: string) => string,
): string[] {
  const found = members.filter(({ board }) => is(board));
  return found.length === 0 ? [] : [words(namesOf(found))];
}

/** No error: every member reads the same file, and most have a computer of their own. */
function samePort(port: string, names: string): string {
  return (
    `${names} have the same port ${port}: right when each runs on a computer of its own; on one computer ` +
    'give each its own port, with %id in the path or by its name below /dev/serial/by-id'
  );
}

function hasNoStop(board: RobotBoard | PadBoard): boolean {
  return 'drive' in board && board.deadMan.kind === 'none';
}

function runsOn(names: string): string {
  return (
    `nothing stops the motors of ${names} when the process dies or freezes; put Roost's own firmware on the ` +
    'Arduino, and write deadMan: firmware into the board file'
  );
}

function hasBlindRelay(board: RobotBoard | PadBoard): boolean {
  return 'relay' in board && board.relay.feedback === null && board.current === null;
}

function weldedUnseen(names: string): string {
  return (
    `nothing tells whether the relay of ${names} opens: a welded one would not be noticed; wire its second ` +
    'contact as relay.feedback, or measure the current'
  );
}

function namesOf(members: readonly { readonly id: string }[]): string {
  const ids = members.map(({ id }) => id);
  return [ids.slice(0, -1).join(', '), ...ids.slice(-1)]
    .filter((part) => part !== '')
    .join(' and ');
}
