/** `roost robot ID` and `roost pad ID`: runs one member until the process is stopped. */

import { configError } from '../../../firmware/config/config-error.ts';
import { findMember } from '../../../firmware/config/find-member.ts';
import { loadMemberSwarm } from '../../../firmware/config/load-member.ts';
import { memberWarnings } from '../../../firmware/config/secret-warnings.ts';
import { ALIKE_ID } from '../../../firmware/config/shared-id.ts';
import { shownPath } from '../../../firmware/config/shown-path.ts';
import type { SwarmConfig } from '../../../firmware/config/swarm-config.ts';
import { zoneIn } from '../../../firmware/config/zone-setting.ts';
import { type MemberEnd, startMember } from '../../../firmware/member/member.ts';
import type { Seeking } from '../../../firmware/member/slots/seek-place.ts';
import { type Stay, Travel } from '../../../firmware/member/travel.ts';
import { commandFor } from '../../../firmware/platform/command-line.ts';
import { createLog, type LogLevel } from '../../../firmware/platform/log.ts';
import { version } from '../../../firmware/platform/manifest.ts';
import { openNotifier } from '../../../firmware/service/notify.ts';
import { acquireIdentity, IdentityTaken } from '../../../firmware/store/identity-lock.ts';
import type { ListenAddress } from '../../../firmware/telemetry/metrics.ts';
import { type MemberIndex, memberId, padOf } from '../../../src/protocol/index.ts';
import { EXIT, ExitError } from '../../errors.ts';
import { needTrace } from './trace-options.ts';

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
  needTrace(command);
  const name = command.id || ALIKE_ID;
  const load = (zone?: string): Promise<SwarmConfig> =>
    loadMemberSwarm(command.config, {
      member: name === ALIKE_ID ? undefined : name,
      zone,
      set: command.set,
      release: process.env.ROOST_RELEASE || null,
      onStale: (message) => createLog({ member: name, level: command.logLevel }).info(message),
    });
  const config = await load();
  const seeks = command.role === 'robot' && config.anonymous;
  if (seeks && name !== ALIKE_ID) throw drawsItsPlace(config, name);
  if (!seeks && !command.id) throw needsId(config);
  const self = seeks ? null : findMember(config, name, command.role);
  if (self !== null) needController(config, self);
  for (const warning of memberWarnings(config, name))
    createLog({ member: name, level: command.logLevel }).warn(warning);
  const travel =
    self === null || command.role === 'pad'
      ? null
      : await travelling({ config, self }, command, load);
  const lock = seeks ? await acquireIdentity(config.state, ALIKE_ID).catch(refuseTwin) : null;
  let running: { stop(reason: string): void } | null = null;
  let told: string | null = null;
  const stop = (reason: string): void => {
    told = reason;
    running?.stop(reason);
  };
  for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP'] as const)
    process.on(signal, () => stop(signal));
  // A child process stops when its parent exits, even if that happened before this line.
  const onOrphaned = (): void => stop('the parent process ended');
  process.on('disconnect', onOrphaned);
  if (process.connected === false) onOrphaned();

  for (;;) {
    const seeking = self === null ? await seek(config, command) : null;
    running = seeking;
    if (seeking && told !== null) seeking.stop();
    const place = self ?? (await seeking!.place);
    if (place === null || (seeking && told !== null)) break;
    const stay = travel?.stay ?? { config, self: place };
    const id = memberId(stay.config.roster, stay.self);
    const log = createLog({ member: id, level: command.logLevel });
    const stopped = Promise.withResolvers<MemberEnd>();
    const member = await startMember({
      ...stay,
      isNewPlace: seeking?.isNew ?? false,
      log,
      version,
      trace: command.trace ?? null,
      traceFrames: command.traceFrames ?? false,
      metrics: command.metrics ?? null,
      ...(travel ? { prepareTravel: (zone) => travel.prepare(zone) } : {}),
      onStopped: stopped.resolve,
    }).catch(refuseTwin);
    running = member;
    if (told !== null) member.stop(told);
    const end = await stopped.promise;
    if (end.how === 'twin' && self === null) {
      log.error(`another robot is ${id} as well (${end.reason}): this one draws another place`);
      const { giveUpPlace } = await import('../../../firmware/member/slots/seek-place.ts');
      await giveUpPlace(config, log);
      continue;
    }
    if (end.how === 'twin')
      throw new ExitError(
        `${id} runs elsewhere: ${end.reason}; stop one of the two, or give this one another id`,
        EXIT.config,
      );
    if (end.how === 'for-good' && openNotifier(process.env)) process.exit(EXIT.shutDown);
    if (end.how === 'travel') travel?.go();
    else if (end.how !== 'renew') break;
    if (told !== null) break;
  }
  await lock?.release();
  process.exit(EXIT.done);
}

/** Prepares travel between the zones of the swarm file, and resumes in the last zone. */
async function travelling(
  start: Stay,
  { set, logLevel }: MemberCommand,
  load: (zone: string) => Promise<SwarmConfig>,
): Promise<Travel> {
  const travel = new Travel(start, load);
  if (zoneIn(set) !== undefined) travel.forget();
  const trouble = await travel.resume();
  const member = memberId(start.config.roster, start.self);
  if (trouble !== null) createLog({ member, level: logLevel }).error(trouble);
  return travel;
}

/** Starts to acquire a slot for an identical robot. */
async function seek(config: SwarmConfig, { logLevel }: MemberCommand): Promise<Seeking> {
  const { seekPlace } = await import('../../../firmware/member/slots/seek-place.ts');
  return seekPlace({ config, log: createLog({ member: ALIKE_ID, level: logLevel }), version });
}

function drawsItsPlace({ file }: SwarmConfig, id: string): Error {
  return configError(
    shownPath(file),
    `its robots are all alike and draw their places, so none can be started as ${id}`,
    'type: roost robot',
  );
}

function needsId({ file, roster }: SwarmConfig): Error {
  const ids = roster.robots.map(({ id }) => id);
  const mend = `name one of them: ${commandFor('robot', ids[0]!)} (the robots are ${ids.join(', ')})`;
  return configError(shownPath(file), 'its robots have ids of their own', mend);
}

function needController({ roster }: SwarmConfig, self: MemberIndex): void {
  const pad = padOf(roster, self);
  if (pad === null || roster.pads[pad]!.guard === 'controller') return;
  throw new ExitError(
    `pad ${memberId(roster, self)} is guarded by the robots: it has no controller to run; start the robots, ` +
      'or set its guard to controller in the swarm file',
    EXIT.config,
  );
}

function refuseTwin(error: unknown): never {
  throw error instanceof IdentityTaken ? new ExitError(error.message, EXIT.config) : error;
}
