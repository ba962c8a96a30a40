/**
 * `roost bench ID`: manual control of one board, without the protocol or a radio. It shows a panel
 * on a terminal, reads the same commands from a pipe, or runs the single command given after the
 * id.
 *
 * Every output that the bench switched on is switched off again, however the process exits.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { connectionOf } from '../../../firmware/body/index.ts';
import {
  asListed,
  findMember,
  IDENTICAL_ID,
  isWired,
  loadSwarm,
  resolveMemberId,
  type SwarmConfig,
  shownPath,
  type WiredBoardConfig,
} from '../../../firmware/config/index.ts';
import { clockTimer, commandFor, monotonicClock } from '../../../firmware/index.ts';
import { acquireIdentity, IdentityTaken } from '../../../firmware/store/index.ts';
import type { PadBoard, RobotBoard } from '../../../hardware/board/board.ts';
import type { LinkPorts } from '../../../hardware/link/connection.ts';
import { isRobot } from '../../../src/protocol/index.ts';
import { BoardAway } from '../../../tools/bench/boards/board-session.ts';
import { PadBench } from '../../../tools/bench/boards/pad-bench.ts';
import { RobotBench } from '../../../tools/bench/boards/robot-bench.ts';
import { parseBench, type Role } from '../../../tools/bench/parse.ts';
import { EXIT, type ExitCode, ExitError, fail } from '../../errors.ts';
import { isTerminal } from '../../terminal/full-screen.ts';
import { onFile } from '../../terminal/shell.ts';
import { confirmPadIsFree } from './confirm-pad.ts';
import { type Bench, runOneCommand, runPanel, runPipedCommands, streamJson } from './modes.ts';
import { benchProgram, type ProgramBoard } from './program.ts';
import { recordingTarget, recordPose } from './record.ts';
import { benchRos2 } from './ros2.ts';
import { adoptService, becomeServiceUser, pauseService } from './service.ts';

interface BenchOptions {
  readonly id: string;
  /** A single command. Empty for the panel. */
  readonly args: readonly string[];
  readonly config: string;
  readonly set: readonly string[];
  readonly yes?: boolean | undefined;
  readonly json?: boolean | undefined;
  /** Tests a robot's own program with every case that a swarm can produce. */
  readonly check?: boolean | undefined;
  /** The pad or setting whose pose to record; true for the only pad. */
  readonly record?: string | true | undefined;
}

/** Limits each cleanup step, so that an unresponsive board cannot block the exit. */
const CLOSE_WITHIN_MS = 2000;

export async function run(given: BenchOptions): Promise<void> {
  const service = adoptService(given.config);
  const file = service?.swarmFile ?? given.config;
  const id = resolveMemberId(file, given.id, given.set);
  const options = { ...given, id, config: file };
  const config = asListed(loadSwarm(options.config, { set: options.set, member: id }));
  const role = isRobot(config.roster, findMember(config, id)) ? 'robot' : 'pad';
  const board = config.boards.get(id)!;
  const isProgram = role === 'robot' && ['program', 'socket', 'own'].includes(board.kind);
  const line = options.args.join(' ');
  if (options.record !== undefined && (options.check || line !== ''))
    throw new ExitError(
      `--record cannot be combined with ${line || '--check'}; run them separately`,
      EXIT.usage,
    );
  const target = options.record === undefined ? null : recordingTarget(config, id, options.record);
  if (isProgram && line !== '')
    throw new ExitError(
      `${id} uses its own robot program, which accepts commands only interactively; run ${commandFor('bench', id)}, then type ${line}`,
      EXIT.usage,
    );
  const checksRos2 = board.kind === 'ros2' && options.check && line === '';
  if (options.check && !isProgram && board.kind !== 'ros2')
    throw new ExitError(
      `--check applies only to ROS 2 robots and robots with their own program; omit it for ${id}`,
      EXIT.usage,
    );
  const wired = isProgram || checksRos2 || target ? null : requireWiredBoard(config, id);
  if (line !== '') validateCommand(line, role);
  const mayDock = wired === null ? target?.pad !== null : offersDocking(line, options);
  if (role === 'robot' && mayDock) await confirmPadIsFree(id, options.yes ?? false);
  const isInstalled = service?.id === (config.anonymous && role === 'robot' ? IDENTICAL_ID : id);
  const resumeService = isInstalled ? await pauseService(service) : () => {};
  if (service && wired === null) becomeServiceUser(service);
  const identity = await acquireIdentity(config.state, id).catch((error: unknown) => {
    throw error instanceof IdentityTaken ? new ExitError(error.message, EXIT.config) : error;
  });

  const interrupted = watchForExit(line === '' && !target ? EXIT.done : EXIT.timeout);
  const closers: (() => unknown)[] = [resumeService, () => identity.release()];
  const work = async (): Promise<ExitCode> => {
    if (wired === null) {
      const { set, check = false, json = false, yes: isSure = false } = options;
      const onEnd = (close: () => unknown) => void closers.push(close);
      const isCopy = service !== null;
      if (target) return await recordPose({ ...target, id, config, json, isSure, isCopy, onEnd });
      if (checksRos2) return await benchRos2({ id, config, json, onEnd });
      return await benchProgram({
        id,
        config,
        set,
        board: board as ProgramBoard,
        check,
        json,
        onEnd,
      });
    }
    const bench = await openBench(
      { id, role, board: wired, config, isSure: options.yes ?? false },
      (close) => closers.push(close),
    );
    if (line !== '') return await runOneCommand(bench, line, options.json ?? false);
    if (options.json) return await streamJson(bench);
    return isTerminal() ? await runPanel(bench) : await runPipedCommands(bench);
  };
  const end = await Promise.race([work(), interrupted]).catch(
    (error: unknown) => ({ error }) as const,
  );
  // Close in reverse order of opening: panel, board, identity lock, service.
  for (const close of closers.reverse()) await Promise.race([close(), sleep(CLOSE_WITHIN_MS)]);
  if (typeof end === 'number') process.exit(end);
  const { error } = end;
  fail(error instanceof BoardAway ? new ExitError(error.message, EXIT.unreachable) : error);
}

/**
 * Catches signals, a closed stdout and crashes, so that the caller can switch outputs off before
 * the process exits. Resolves with `interrupted`, or rejects with the error of a crash.
 */
function watchForExit(interrupted: ExitCode): Promise<ExitCode> {
  const { promise, resolve, reject } = Promise.withResolvers<ExitCode>();
  // The promise may reject before the caller awaits it.
  promise.catch(() => {});
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.on(signal, () => resolve(interrupted));
  }
  // The reader of stdout has exited.
  process.stdout.on('error', () => resolve(interrupted));
  // The default handler would exit immediately and leave the motors on.
  process.removeListener('uncaughtException', fail);
  process.on('uncaughtException', reject);
  return promise;
}

interface BenchTarget {
  readonly id: string;
  readonly role: Role;
  readonly board: WiredBoardConfig;
  readonly config: SwarmConfig;
  readonly isSure: boolean;
}

/** Rejects if the board is unreachable or cannot be driven from this machine. */
async function openBench(
  { id, role, board, config, isSure }: BenchTarget,
  onEnd: (close: () => unknown) => void,
): Promise<Bench> {
  let notice = (text: string): void => void process.stderr.write(`bench: ${text}\n`);
  const clock = monotonicClock();
  const ports: LinkPorts = {
    clock,
    makeTimer: (fire) => clockTimer(clock, fire),
    onNotice: (text) => notice(text),
  };
  const connection = await connectionOf(board);
  const bench =
    role === 'robot'
      ? await RobotBench.open(connection, board.board as RobotBoard, ports)
      : await PadBench.open(connection, board.board as PadBoard, ports);
  onEnd(() => bench.close());
  const at = board.kind === 'firmata' ? board.port : "this machine's GPIO pins";
  return {
    id,
    title: `${id} (${role}) on ${at}`,
    context: {
      bench,
      file: { id, role, file: board.file, swarmFile: config.file },
      skipConfirmation: isSure,
      clock,
      makeTimer: ports.makeTimer,
    },
    setNoticeHandler: (to) => {
      notice = to;
    },
    onEnd,
  };
}

function requireWiredBoard(config: SwarmConfig, id: string): WiredBoardConfig {
  const board = config.boards.get(id)!;
  if (isWired(board)) return board;
  const file = shownPath(config.file);
  if (board.kind === 'ros2')
    throw new ExitError(
      `${id} is a ROS 2 robot, which has no manual commands; run roost bench ${id} --check${onFile(file)}, or use --record to record a pose`,
      EXIT.config,
    );
  if (board.kind !== 'virtual') {
    const what = `cannot test ${id}: its board type in ${file} is ${board.kind}, and roost bench supports only Arduino boards, GPIO pins, ROS 2 robots and robot programs`;
    throw new ExitError(what, EXIT.config);
  }
  throw new ExitError(
    `${id} is simulated (board: virtual), so it has no hardware to test; to try an emulated Arduino, ` +
      `set board: { johnny-five: firmata, port: /tmp/roost-%id } in ${file}, and run roost board${onFile(file)}`,
    EXIT.config,
  );
}

/** Whether a wired robot may get `dock`. Its other motor commands ask for raised wheels. */
function offersDocking(line: string, { json }: BenchOptions): boolean {
  return line === '' ? !json : parseBench(line, 'robot').do === 'dock';
}

/** Reports a mistyped command before the board is opened. */
function validateCommand(line: string, role: Role): void {
  const command = parseBench(line, role);
  if (command.do === 'none') throw new ExitError(command.wrong, EXIT.usage);
  if (command.do === 'stop' || command.do === 'quit')
    throw new ExitError(
      `${command.do} is available only in an interactive session; all outputs are already off`,
      EXIT.usage,
    );
}
