/** `roost robot ID` and `roost pad ID`: runs one member until the process is stopped. */

import type { SwarmConfig } from '../../../firmware/config/index.ts';
import { commandFor, createLog, type LogLevel, version } from '../../../firmware/index.ts';
import {
  acquireIdentity,
  configError,
  findMember,
  IDENTICAL_ID,
  IdentityTaken,
  loadStartConfig,
  type MemberEnd,
  memberWarnings,
  missingLockHint,
  openNotifier,
  shownPath,
  startMember,
  Travel,
  type ZoneMembership,
  zoneIn,
} from '../../../firmware/member/index.ts';
import type { SlotSearch } from '../../../firmware/member/slots/index.ts';
import type { ListenAddress } from '../../../firmware/telemetry/index.ts';
import { type MemberIndex, memberId, padOf } from '../../../src/protocol/index.ts';
import { EXIT, ExitError } from '../../errors.ts';
import { validateTraceOptions } from './trace-options.ts';

export interface MemberCommand {
  readonly role: 'robot' | 'pad';
  /** Missing, or `robot`, for an identical robot, which acquires its slot at run time. */
  readonly id?: string | undefined;
  readonly config: string;
  readonly set: readonly string[];
  readonly trace?: string | undefined;
  readonly traceFrames?: boolean | undefined;
  readonly metrics?: ListenAddress | undefined;
  readonly logLevel: LogLevel;
}

export async function run(command: MemberCommand): Promise<void> {
  validateTraceOptions(command);
  const name = command.id || IDENTICAL_ID;
  const load = (zone?: string): Promise<SwarmConfig> =>
    loadStartConfig(command.config, {
      member: name === IDENTICAL_ID ? undefined : name,
      zone,
      set: command.set,
      release: process.env.ROOST_RELEASE || null,
      onStale: (message) => createLog({ member: name, level: command.logLevel }).info(message),
    });
  const config = await load();
  const needsSlot = command.role === 'robot' && config.anonymous;
  if (needsSlot && name !== IDENTICAL_ID) throw unexpectedIdError(config, name);
  if (!needsSlot && !command.id) throw missingIdError(config);
  const self = needsSlot ? null : findMember(config, name, command.role);
  if (self !== null) requireController(config, self);
  for (const warning of memberWarnings(config, name))
    createLog({ member: name, level: command.logLevel }).warn(warning);
  const travel =
    self === null || command.role === 'pad'
      ? null
      : await resumeTravel({ config, self }, command, load);
  const lock = needsSlot
    ? await acquireIdentity(config.state, IDENTICAL_ID).catch(rethrowIdentityTaken)
    : null;
  let running: { stop(reason: string): void } | null = null;
  let stopReason: string | null = null;
  const stop = (reason: string): void => {
    stopReason = reason;
    running?.stop(reason);
  };
  for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP'] as const)
    process.on(signal, () => stop(signal));
  // A child process stops when its parent exits, even if that happened before this line.
  const onOrphaned = (): void => stop('the parent process ended');
  process.on('disconnect', onOrphaned);
  if (process.connected === false) onOrphaned();

  for (;;) {
    const search = self === null ? await startSlotSearch(config, command) : null;
    running = search;
    if (search && stopReason !== null) search.stop();
    const slot = self ?? (await search!.slot);
    if (slot === null || (search && stopReason !== null)) break;
    const stay = travel?.stay ?? { config, self: slot };
    const id = memberId(stay.config.roster, stay.self);
    const log = createLog({ member: id, level: command.logLevel });
    const stopped = Promise.withResolvers<MemberEnd>();
    const member = await startMember({
      ...stay,
      reload: () => load(stay.config.zone === config.zone ? undefined : stay.config.zone),
      isNewSlot: search?.isNew ?? false,
      log,
      version,
      trace: command.trace ?? null,
      traceFrames: command.traceFrames ?? false,
      metrics: command.metrics ?? null,
      ...(travel ? { prepareTravel: (zone) => travel.prepare(zone) } : {}),
      onStopped: stopped.resolve,
    }).catch(rethrowIdentityTaken);
    running = member;
    if (stopReason !== null) member.stop(stopReason);
    const end = await stopped.promise;
    if (end.how === 'failed') throw end.error;
    if (end.how === 'twin' && self === null) {
      log.error(
        `another robot is also using the ID ${id} (${end.reason}); acquiring a different slot`,
      );
      const { giveUpSlot } = await import('../../../firmware/member/slots/index.ts');
      await giveUpSlot(config, log);
      continue;
    }
    if (end.how === 'twin') {
      const hint = missingLockHint(stay.config);
      if (hint) log.warn(hint);
      throw new ExitError(duplicateIdText(id, end.reason) + newcomerHint(stay), EXIT.config);
    }
    if (end.how === 'for-good' && openNotifier(process.env)) process.exit(EXIT.shutDown);
    if (end.how === 'travel') travel?.go();
    else if (end.how !== 'renew') break;
    if (stopReason !== null) break;
  }
  await lock?.release();
  process.exit(EXIT.done);
}

export function duplicateIdText(id: string, reason: string): string {
  return `${id} is already running elsewhere: ${reason}; stop one of them, or give this one a different ID`;
}

/**
 * A robot that was appended without `added: true` takes the first pad's index, and a pad without
 * `addedAfter` that of an added robot. The owner of the index then answers as a duplicate.
 */
export function newcomerHint({
  config: { roster },
  self,
}: Pick<ZoneMembership, 'config' | 'self'>): string {
  const id = memberId(roster, self);
  const pad = padOf(roster, self);
  if (pad === null && self === roster.robots.length - 1)
    return `. If ${id} is new to this swarm, set added: true on its line in the swarm file, start it, then run: ${commandFor('member add', id)}`;
  if (pad !== null && pad > 0 && roster.pads[pad]!.addedAt === undefined)
    return `. If ${id} is new to this swarm, remove its line from the swarm file, then run: ${commandFor('member add', id, '--pad')}`;
  return '';
}

/** Prepares travel between the zones of the swarm file, and resumes in the last zone. */
async function resumeTravel(
  start: ZoneMembership,
  { set, logLevel }: MemberCommand,
  load: (zone: string) => Promise<SwarmConfig>,
): Promise<Travel> {
  const travel = new Travel(start, load);
  if (zoneIn(set) !== undefined) travel.forget();
  const problem = await travel.resume();
  const member = memberId(start.config.roster, start.self);
  if (problem !== null) createLog({ member, level: logLevel }).error(problem);
  return travel;
}

/** Starts to acquire a slot for an identical robot. */
async function startSlotSearch(
  config: SwarmConfig,
  { logLevel }: MemberCommand,
): Promise<SlotSearch> {
  const { acquireSlot } = await import('../../../firmware/member/slots/index.ts');
  return acquireSlot({
    config,
    log: createLog({ member: IDENTICAL_ID, level: logLevel }),
    version,
  });
}

function unexpectedIdError({ file }: SwarmConfig, id: string): Error {
  return configError(
    shownPath(file),
    `cannot start a robot as ${id}, because identical robots get their IDs automatically`,
    'omit the ID: roost robot',
  );
}

function missingIdError({ file, roster }: SwarmConfig): Error {
  const ids = roster.robots.map(({ id }) => id);
  const hint = `specify one, for example: ${commandFor('robot', ids[0]!)} (the robots are ${ids.join(', ')})`;
  return configError(shownPath(file), 'a robot ID is required', hint);
}

function requireController({ roster }: SwarmConfig, self: MemberIndex): void {
  const pad = padOf(roster, self);
  if (pad === null || roster.pads[pad]!.guard === 'controller') return;
  throw new ExitError(
    `pad ${memberId(roster, self)} has no controller to run (guard: robots); start only the robots, ` +
      'or set guard: controller in the swarm file',
    EXIT.config,
  );
}

function rethrowIdentityTaken(error: unknown): never {
  throw error instanceof IdentityTaken ? new ExitError(error.message, EXIT.config) : error;
}
