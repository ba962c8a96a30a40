/**
 * The bodies that the user's own program drives. Roost starts the program (`program`), or waits for
 * it at a Unix socket (`socket`).
 */

import { existsSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import type * as z from 'zod';
import { usesLibrary } from '../../hardware/program/node-runtime.ts';
import { SocketPathError, socketPathProblem } from '../../hardware/program/socket-path.ts';
import { shownPath } from '../platform/command-line.ts';
import { BoardError, UserError } from '../platform/errors.ts';
import type { BoardRole } from '../settings/default-boards.ts';
import type { Finding } from '../settings/finding.ts';
import { HOME, homeProblem, linkHint, membersAt, pathText, valueAt } from '../settings/path.ts';
import { optional, rule, type SchemaKit } from '../settings/schema-kit.ts';
import { sharedId } from '../settings/shared-id.ts';
import type {
  AllowConfig,
  ProgramBoardConfig,
  ProgramFilesConfig,
  SocketBoardConfig,
} from '../settings/swarm-config.ts';
import { allowSchema, groupSchema, resolveAllow } from './allow.ts';
import { type BodyContext, ownRobotPorts, portsOf } from './context.ts';
import type { BodyKind, ResolveContext } from './kind.ts';
import { programFolders, withKeysHidden } from './program-environment.ts';

interface FilesEntry {
  readonly files?: readonly string[];
  readonly requirements?: string;
}

/** Rejects a leading `~`, because no shell expands these values. */
const rejectHome = rule(homeProblem);

/** Unlike a command, a deployed path cannot be absolute, so expanding `~` would not help. */
function deployedHomeProblem(path: string): string | null {
  const home = HOME.exec(path)?.[0];
  if (home === undefined) return null;
  return (
    `'${home}' is not expanded here, and the path must be relative to the swarm file's directory; ` +
    `if it is outside, ${linkHint(path)}`
  );
}

/** A program and its arguments. */
function commandSchema({ z }: SchemaKit) {
  return z
    .array(z.string().regex(/\S/, { error: 'remove the blank argument' }).check(rejectHome))
    .min(1);
}

function filesSchema({ z }: SchemaKit): z.ZodRawShape {
  const path = z
    .string()
    .regex(/\S/, { error: 'specify a path, or remove the entry' })
    .check(rule(deployedHomeProblem));
  return {
    files: optional(
      z.array(path),
      'Additional files and directories that roost flash deploys with your program, relative to the ' +
        "swarm file. %id is replaced with the member's ID.",
      ['./lib', './maps/%id.json'],
    ),
    requirements: optional(
      path,
      'A pip requirements file that lists the Python packages that your program needs.',
      './requirements.txt',
    ),
  };
}

function resolveFiles(
  { files, requirements }: FilesEntry,
  { withId, folder }: ResolveContext,
): ProgramFilesConfig {
  return {
    folder,
    ...(files && { files: files.map(withId) }),
    ...(requirements && { requirements: withId(requirements) }),
  };
}

interface CommonEntry extends FilesEntry {
  readonly leaveMs?: number;
  readonly allow?: Partial<AllowConfig>;
}

/** The option `leaveMs`, which only a robot has. */
export function leaveMsSchema({ z }: SchemaKit, role: BoardRole): z.ZodRawShape {
  if (role === 'pad') return {};
  return {
    leaveMs: optional(
      z.int().positive(),
      'The longest time that the robot needs to clear the pad after it is told to leave, in milliseconds.',
      4000,
    ),
  };
}

const COMMON = {
  options: ['leaveMs', 'files', 'requirements'],
  label: () => 'a custom program',
};

function resolveCommon(entry: CommonEntry, context: ResolveContext) {
  return {
    ...resolveFiles(entry, context),
    ...resolveAllow(entry.allow, context),
    leaveMs: entry.leaveMs ?? null,
  };
}

/** Both kinds of connection speak the same protocol (hardware/program). */
const OPENERS: Pick<BodyKind<ProgramBoardConfig | SocketBoardConfig>, 'openRobot' | 'openPad'> = {
  async openRobot(board, context, onReport) {
    const { openProgramRobot } = await import('../../hardware/program/program-robot.ts');
    const connection = await programConnection(board, context);
    return withUserErrors(openProgramRobot(connection, ownRobotPorts(context, onReport)));
  },
  async openPad(board, context, onReport) {
    const { openProgramPad } = await import('../../hardware/program/program-pad.ts');
    const connection = await programConnection(board, context);
    return withUserErrors(openProgramPad(connection, portsOf(context, onReport)));
  },
};

export const programBody: BodyKind<ProgramBoardConfig, CommonEntry & { program: string[] }> = {
  name: 'program',
  kinds: ['program'],
  ...COMMON,
  options: [...COMMON.options, 'allow'],
  schema(kit, role) {
    const example = role === 'robot' ? ['python3', './drive.py'] : ['./pad.sh'];
    return {
      program: optional(
        commandSchema(kit),
        'Your program and its arguments. Roost starts it in the directory of the swarm file, and exchanges ' +
          "JSON lines with it over stdin and stdout. %id is replaced with the member's ID.",
        example,
      ),
      ...leaveMsSchema(kit, role),
      ...filesSchema(kit),
      ...allowSchema(kit),
    };
  },
  resolve: (entry, context) => ({
    kind: 'program',
    program: entry.program.map(context.withId),
    ...resolveCommon(entry, context),
  }),
  describe: ({ program, folder }) =>
    `program ${program.join(' ')}, started in ${shownPath(folder) || '.'}`,
  localWarnings: missingProgram,
  ...OPENERS,
};

export const socketBody: BodyKind<
  SocketBoardConfig,
  CommonEntry & { socket: string; group?: string }
> = {
  name: 'socket',
  kinds: ['socket'],
  ...COMMON,
  options: [...COMMON.options, 'group'],
  schema: (kit, role) => ({
    socket: optional(
      kit.z.string().min(1).check(rejectHome),
      "The Unix socket that your program connects to. %id is replaced with the member's ID.",
      './run/%id.sock',
    ),
    group: optional(
      groupSchema(kit),
      'The Linux group that may connect to the socket. Set it if your program runs as a different user.',
      'rover',
    ),
    ...leaveMsSchema(kit, role),
    ...filesSchema(kit),
  }),
  resolve: (entry, context) => ({
    kind: 'socket',
    path: resolve(context.folder, context.withId(entry.socket)),
    written: context.withId(entry.socket),
    ...(entry.group && { group: entry.group }),
    ...resolveCommon(entry, context),
  }),
  describe: ({ path }) => `a program that connects to ${shownPath(path)}`,
  localWarnings: ({ path }) => [socketPathProblem(path) ?? []].flat(),
  startProblem: ({ path }) => socketPathProblem(path),
  ...OPENERS,
};

/** `own: true, run: COMMAND` is read as `program: COMMAND`, so no resolved board has this kind. */
export const ownBody: BodyKind<ProgramBoardConfig, CommonEntry & { run: string[] }> = {
  ...programBody,
  name: 'own',
  kinds: [],
  options: [...programBody.options, 'run'],
  schema: (kit) => ({
    own: optional(
      kit.z.literal(true),
      'Marks run as a program that uses the Roost library, even if the command does not name its script.',
      true,
    ),
    run: optional(commandSchema(kit), 'The same as program, for a board with own: true.', [
      './start.sh',
    ]),
  }),
  editorRules: { own: { required: ['run'] } },
  resolve: (entry, context) => ({
    ...programBody.resolve({ ...entry, program: entry.run }, context),
    usesLibrary: true,
  }),
};

/** Rejects `own` without `run` in a zone as written, which may be invalid. */
export function ownWithoutRun(zone: unknown): Finding[] {
  const identical = { member: valueAt(zone, ['robots']), path: ['robots'] };
  const members = [identical, ...membersAt(zone, 'robots'), ...membersAt(zone, 'pads')];
  return members.flatMap(({ member, path: at }) => {
    const board = valueAt(member, ['board']);
    const isOwn = board === 'own' || valueAt(board, ['own']) !== undefined;
    if (!isOwn || valueAt(board, ['run']) !== undefined) return [];
    const path = [...at, 'board'];
    return {
      path,
      what: `${pathText(path)} uses own without run, but a program cannot run its own member`,
      fix:
        'replace own with program: [node, ./rover.ts] so that Roost starts the program, or with ' +
        'socket: ./run/%id.sock for a program that you start and that exchanges JSON lines',
    };
  });
}

async function programConnection(
  board: ProgramBoardConfig | SocketBoardConfig,
  { config, self }: BodyContext,
) {
  if (board.kind === 'socket') return board;
  return withKeysHidden({ ...board, ...programFolders(config, sharedId(config, self)) }, config);
}

/** Marks a failure to open as permanent: restarting the member would not help. */
async function withUserErrors<Opened>(opening: Promise<Opened>): Promise<Opened> {
  try {
    return await opening;
  } catch (error) {
    if (error instanceof SocketPathError) throw new UserError(error.message, 'config');
    throw new BoardError((error as Error).message, { cause: error });
  }
}

function missingProgram(board: ProgramBoardConfig): string[] {
  const [command = '', ...args] = board.program;
  const isHere = (path: string): boolean => existsSync(resolve(board.folder, path));
  const onPath = (process.env.PATH ?? '').split(delimiter).map((each) => join(each, command));
  const isSupplied = command === 'node' && usesLibrary(board);
  if (!isSupplied && !(command.includes('/') ? [command] : onPath).some(isHere))
    return /\s/.test(command)
      ? [
          `'${command}' is treated as a single program name; use program: [${[...command.split(/\s+/), ...args].join(', ')}]`,
        ]
      : [`program ${command} not found on this machine; install it, or correct its name`];
  const [script = ''] = args;
  const isScript = /^[^-].*\.(?:py|[cm]?[jt]s|sh|rb|pl|jar)$/.test(script);
  return isScript && !isHere(script)
    ? [
        `program ${shownPath(resolve(board.folder, script))} not found; copy it there, or correct its path`,
      ]
    : [];
}
