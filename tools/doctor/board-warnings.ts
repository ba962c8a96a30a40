/** Warnings about boards that are valid but risky, for `roost check`. */

import { bodyOf } from '../../firmware/body/index.ts';
import { isWired, type SwarmConfig } from '../../firmware/config/index.ts';
import type { PadBoard, RobotBoard } from '../../hardware/board/board.ts';
import { listedRobots } from '../../src/protocol/index.ts';

export function boardWarnings(config: SwarmConfig): string[] {
  const { boards } = config;
  const real = [...boards].flatMap(([id, one]) =>
    isWired(one) ? [{ id, config: one, board: one.board }] : [],
  );
  const ports = Map.groupBy(
    real.flatMap(({ id, config }) => (config.kind === 'firmata' ? [{ id, ...config }] : [])),
    ({ port }) => port,
  );
  return [
    ...[...ports].flatMap(([port, members]) =>
      members.length > 1 ? [samePort(port, namesOf(members))] : [],
    ),
    ...new Set([...boards.values()].flatMap((board) => bodyOf(board).localWarnings?.(board) ?? [])),
    ...hazards(config),
    ...about(real, hasNoStop, runsOn),
    ...about(real, hasBlindRelay, weldedUnseen),
  ];
}

interface Member {
  readonly id: string;
  readonly board: RobotBoard | PadBoard;
}

function about(
  members: readonly Member[],
  is: (member: Member) => boolean,
  format: (names: string) => string,
): string[] {
  const found = members.filter(is);
  return found.length === 0 ? [] : [format(namesOf(found))];
}

/** Not an error: all members read the same file, and most run on separate computers. */
function samePort(port: string, names: string): string {
  return (
    `${names} use the same port ${port}, which works only if they run on separate computers; on one computer, ` +
    'give each a different port, using %id in the path or a name from /dev/serial/by-id'
  );
}

function hazards(config: SwarmConfig): string[] {
  const found = listedRobots(config.roster).flatMap(({ id }) => {
    const hazard = bodyOf(config.boards.get(id)!).hazard?.(config, id);
    return hazard ? [{ id, text: `${hazard.what}; ${hazard.fix}` }] : [];
  });
  return [...Map.groupBy(found, ({ text }) => text)].map(
    ([text, robots]) => `${namesOf(robots)} will not start, because ${text}`,
  );
}

function hasNoStop({ board }: Member): boolean {
  return 'drive' in board && board.deadMan.kind === 'none';
}

function runsOn(names: string): string {
  return (
    `the motors of ${names} will keep running if the process crashes or freezes; install Roost's firmware on the ` +
    'Arduino, and set deadMan: firmware in the board file'
  );
}

function hasBlindRelay({ board }: Member): boolean {
  return 'relay' in board && board.relay.feedback === null && board.current === null;
}

function weldedUnseen(names: string): string {
  return (
    `a welded relay on ${names} cannot be detected; wire the relay's second ` +
    'contact to a pin and set relay.feedback, or add a current sensor'
  );
}

function namesOf(members: readonly { readonly id: string }[]): string {
  const ids = members.map(({ id }) => id);
  return [ids.slice(0, -1).join(', '), ...ids.slice(-1)]
    .filter((part) => part !== '')
    .join(' and ');
}
