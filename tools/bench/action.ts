/**
 * `roost bench ID`: manual control of one board, here or over SSH. A test that may drive to a pad
 * takes the place of the robot's member in the swarm.
 *
 * Every output that the bench switched on is switched off again, however the process exits.
 */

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
} from '../../firmware/config/index.ts';
import { ConfigError, commandFor, onFile, StoreError } from '../../firmware/index.ts';
import type { MemberEnd } from '../../firmware/member/index.ts';
import { acquireIdentity, IdentityTaken } from '../../firmware/store/index.ts';
import { errorMessage } from '../../src/common/format.ts';
import { isRobot } from '../../src/protocol/index.ts';
import { EXIT, type ExitCode, ExitError, usageError } from '../cli/errors.ts';
import { FACT_OPTIONS, type PhysicalFacts } from '../cli/questions.ts';
import { say } from '../cli/say.ts';
import { knownAddress } from '../shell/ssh/known-address.ts';
import { BoardAway } from './boards/board-bench.ts';
import { Lifetime } from './lifetime.ts';
import { benchWired } from './modes.ts';
import { LocalOperator } from './operator.ts';
import { isCommandName, parseBench, type Role } from './parse.ts';
import { benchProgram, type CheckResult } from './program.ts';
import { recordingTarget, recordPose } from './record.ts';
import { benchRemotely, RelayedOperator } from './remote.ts';
import { BENCH_FACTS, type BenchOptions, type Operator, type TestContext } from './request.ts';
import { benchRos2 } from './ros2.ts';
import { adoptService, type BoardService, becomeServiceUser, pauseService } from './service.ts';
import { isFlashed, joinObstacle, loadMembership, ownId } from './turn/membership.ts';
import { SwarmTurns } from './turn/swarm-turns.ts';
import { confirmWithoutTurn, NO_TURNS, TurnCanceled } from './turn/turns.ts';

/** The test that the arguments ask for. */
interface Mode {
  readonly mayDock: boolean;
  run(test: TestContext): Promise<ExitCode | CheckResult>;
}

interface Plan {
  readonly options: BenchOptions;
  readonly config: SwarmConfig;
  readonly role: Role;
  readonly mode: Mode;
  readonly service: BoardService | null;
  readonly operator: Operator;
}

export async function run(given: BenchOptions): Promise<void> {
  const plan = planOf(withoutCommandAsAddress(given));
  const { options, config, operator } = plan;
  const isRemote = options.ssh !== undefined || (await prefersBoard(plan));
  const running = isRemote ? benchRemotely(options, config, operator) : benchHere(plan);
  process.exit(await running.catch(rethrowWithExitCode));
}

/** The address is optional, so in `r1 --ssh dock` the option takes the command for it. */
function withoutCommandAsAddress(options: BenchOptions): BenchOptions {
  const { ssh, args } = options;
  if (typeof ssh !== 'string' || !isCommandName(ssh) || isCommandName(args[0] ?? ''))
    return options;
  return { ...options, ssh: true, args: [ssh, ...args] };
}

function planOf(given: BenchOptions): Plan {
  const { set, relay } = given;
  const service = adoptService(given.config);
  const file = service?.swarmFile ?? given.config;
  const id = resolveMemberId(file, given.id, set);
  const config = loadSwarm(file, { set, member: id });
  const role = isRobot(config.roster, findMember(config, id)) ? 'robot' : 'pad';
  const options = { ...given, ...statedFacts(given, file, id), id, config: file };
  const mode = modeOf(options, asListed(config), role);
  const operator = relay
    ? new RelayedOperator(relay === 'terminal', process)
    : new LocalOperator(options, service ? null : asListed(config));
  return { options, config, role, mode, service, operator };
}

/** Throws ExitError for a statement about another robot than the one under test. */
function statedFacts(given: BenchOptions, file: string, id: string): PhysicalFacts {
  const facts = BENCH_FACTS.filter((fact) => given[fact] !== undefined);
  for (const fact of facts)
    if (resolveMemberId(file, given[fact]!.join(), given.set) !== id)
      throw usageError(`${FACT_OPTIONS[fact]} must name the robot under test, which is ${id}`);
  return Object.fromEntries(facts.map((fact) => [fact, [id]]));
}

/** Only a person is offered the board, because a script may expect simulated motors. */
async function prefersBoard({
  options: { id, yes },
  config,
  mode,
  service,
  operator,
}: Plan): Promise<boolean> {
  if (service || yes || !mode.mayDock || !operator.isPresent || !isFlashed(config, id))
    return false;
  const address = knownAddress(config, id);
  const offer = `${id} runs on ${address}. The bench can test it there, as with --ssh, which moves the real robot`;
  return address !== null && (await operator.confirm(offer));
}

async function benchHere({
  options,
  config,
  role,
  mode,
  service,
  operator,
}: Plan): Promise<ExitCode> {
  const { id } = options;
  const isInstalled =
    service && service.id === (config.anonymous && role === 'robot' ? IDENTICAL_ID : id);
  if (options.relay && !isInstalled)
    throw new ExitError(
      `this board runs ${service?.id ?? 'no member'}, not ${id}; check the SSH address`,
      EXIT.config,
    );
  const test = { ...options, config: asListed(config), operator, turns: NO_TURNS };
  const obstacle = mode.mayDock ? joinObstacle(config, id, isInstalled) : null;
  if (obstacle !== null) await confirmWithoutSwarm(test, obstacle);
  const resumeService = isInstalled ? await pauseService(service) : null;
  if (service && !isWired(config.boards.get(id)!)) becomeServiceUser(service);
  const identity = await acquireIdentity(config.state, id);

  const lifetime = new Lifetime(options);
  if (operator instanceof RelayedOperator) void operator.gone.then(() => lifetime.interrupt());
  if (resumeService) lifetime.onEnd(resumeService);
  lifetime.onEnd(() => identity.release());
  const end = await lifetime.run(async () => {
    const joins = mode.mayDock && obstacle === null;
    const swarm = joins && (await joinSwarm(test, lifetime, { restartsService: !!resumeService }));
    lifetime.signal.throwIfAborted();
    return await mode.run({ ...test, ...swarm, onEnd: (close) => lifetime.onEnd(close) });
  });
  if (typeof end === 'number') return end;
  const { code, measuredLeaveMs } = end;
  if (measuredLeaveMs !== null) await lifetime.run(() => operator.offerLeaveMs(measuredLeaveMs));
  return code;
}

function rethrowWithExitCode(error: unknown): never {
  if (error instanceof BoardAway) throw new ExitError(error.message, EXIT.unreachable);
  if (error instanceof IdentityTaken) throw new ExitError(error.message, EXIT.config);
  throw error instanceof TurnCanceled ? usageError(error.message) : error;
}

/** Throws ExitError for arguments that do not fit each other or the board. */
function modeOf(options: BenchOptions, config: SwarmConfig, role: Role): Mode {
  const { id, check, record, save } = options;
  const { kind } = config.boards.get(id)!;
  const line = options.args.join(' ');
  if (save && !check)
    throw usageError('--save writes the leaveMs that --check measures; add --check');
  if (record !== undefined) {
    if (check || line !== '')
      throw usageError(
        `--record cannot be combined with ${line || '--check'}; run them separately`,
      );
    const { pad } = recordingTarget(config, id, record);
    const run: Mode['run'] = (test) =>
      recordPose({ ...test, ...recordingTarget(test.config, id, record) });
    return { mayDock: pad !== null, run };
  }
  if (role === 'robot' && ['program', 'socket'].includes(kind)) {
    if (line === '') return { mayDock: true, run: benchProgram };
    throw usageError(
      `${id} uses its own robot program, which accepts commands only interactively; run ${commandFor('bench', id)}, then type ${line}`,
    );
  }
  if (check && kind !== 'ros2')
    throw usageError(
      `--check applies only to ROS 2 robots and robots with their own program; omit it for ${id}`,
    );
  if (check && line === '') return { mayDock: true, run: benchRos2 };
  const board = requireWiredBoard(config, id);
  if (line !== '') validateCommand(line, role);
  const mayDock = role === 'robot' && offersDocking(line, options);
  return { mayDock, run: (test) => benchWired(test, role, board) };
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
  if (command.do === 'none') throw usageError(command.wrong);
  if (command.do === 'stop' || command.do === 'quit')
    throw usageError(
      `${command.do} is available only in an interactive session; all outputs are already off`,
    );
}

type Test = Pick<TestContext, 'id' | 'config' | 'set' | 'withoutTurn' | 'operator'>;

/** Rejects with TurnCanceled. */
function confirmWithoutSwarm(test: Test, obstacle: string): Promise<void> {
  const confirm = (statement: string): Promise<boolean> => test.operator.confirm(statement);
  return confirmWithoutTurn(test.id, obstacle, { answers: test, say, confirm });
}

/** The result has the zone to which the robot may have traveled. */
async function joinSwarm(
  test: Test,
  lifetime: Lifetime,
  { restartsService }: { readonly restartsService: boolean },
): Promise<Pick<TestContext, 'config' | 'turns'>> {
  const { id, config, set, withoutTurn, operator } = test;
  try {
    const member = ownId(config, id);
    const identity = member === id ? null : await acquireIdentity(config.state, member);
    lifetime.onEnd(() => identity?.release());
    const membership = await loadMembership(config.file, member, set);
    const turns = await SwarmTurns.join({
      ...membership,
      testedId: id,
      answers: test,
      mayAsk: operator.isPresent && !withoutTurn,
      say,
      confirm: (statement) => operator.confirm(statement),
      onEnded: (end) => lifetime.fail(errorOf(id, end)),
    });
    lifetime.signal.addEventListener('abort', () => turns.interrupt());
    lifetime.onEnd(() => turns.close());
    if (!restartsService) lifetime.onEnd(() => reportBlockedPads(member, turns));
    return { config: asListed(membership.config), turns };
  } catch (error) {
    if (![ConfigError, StoreError, IdentityTaken].some((kind) => error instanceof kind))
      throw error;
    await confirmWithoutSwarm(test, `it cannot join the swarm (${errorMessage(error)})`);
    return { config, turns: NO_TURNS };
  }
}

function errorOf(id: string, end: MemberEnd): Error {
  if (end.how === 'failed') return end.error;
  return new ExitError(`${id} was told to leave the swarm, so the test has ended`, EXIT.timeout);
}

function reportBlockedPads(id: string, { blockedPads: pads, hearsSwarm }: SwarmTurns): void {
  if (pads.length === 0 || !hearsSwarm) return;
  const releases = pads.map((pad) => commandFor('release', pad.id, `--moved ${id}`)).join('; ');
  say(
    `${id} may still be at ${pads.map((pad) => pad.id).join(' or ')}, so the other robots wait. Start ${id}, which then undocks, or move it away and run: ${releases}`,
  );
}
