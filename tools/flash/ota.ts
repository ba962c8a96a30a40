/**
 * `roost flash ID --ota`: sends a release, the member's program and its settings over MQTT, signed.
 * With --all, members are updated one at a time.
 */

import type { KeyObject } from 'node:crypto';
import { dirname, join } from 'node:path';
import {
  findMember,
  type SwarmConfig,
  shownPath,
  simulatedAmongReal,
} from '../../firmware/config/index.ts';
import { ConfigError } from '../../firmware/index.ts';
import { ADMINISTRATOR_USER, brokerCredentials } from '../../firmware/mqtt/index.ts';
import {
  commandChecksum,
  liveSettingsOf,
  publicKeyText,
  RELEASE_KEY_FILE,
  readReleaseKey,
  settingsDigest,
  type UpdateBoard,
} from '../../firmware/update/index.ts';
import { isPassive, isRobot } from '../../src/protocol/index.ts';
import { usageError } from '../cli/errors.ts';
import { FlashError } from '../shell/flash-error.ts';
import type { Versions } from '../swarm-file/record.ts';
import { signatureWarnings } from '../swarm-file/signature-warnings.ts';
import { flashingOrder, selectedZone } from '../swarm-file/swarm-file.ts';
import { DeploymentBase, type RemoteBoard } from './base/deployment-base.ts';
import { mqttVersions } from './base/versions.ts';
import { settingsText } from './board/board-plan.ts';
import type { FlashOptions, FlashReporter, FlashRun } from './context.ts';
import { type Etc, etcFilesOf } from './etc/etc-files.ts';
import {
  abortUpdate,
  describeUpdate,
  readBoardInfo,
  sendUpdate,
  type UpdateOutcome,
} from './ota/send-update.ts';
import { type LocalProgram, localProgram } from './ota/sender.ts';
import type { SendUpdateOptions } from './ota/update-connection.ts';
import { NO_PROGRAM, programOf } from './program/program-files.ts';
import { openReleaseSource } from './release-source.ts';
import { type FlashResult, runAndReport } from './result.ts';
import { reportFiles } from './run/load.ts';

/** How long the guard lets pip install a program's requirements, before the trial. */
const INSTALL_MS = 30 * 60_000;

export async function run(command: FlashOptions): Promise<void> {
  checkOptions(command);
  await runAndReport(command, async (flashRun) => {
    const { reporter, signal } = flashRun;
    const { id, all = false, without = [] } = command;
    const config = selectedZone(command, { member: id });
    if (id !== undefined) {
      findMember(config, id);
      const why = otaObstacle(config, id);
      if (why !== null)
        throw new FlashError('refused', `${why}; flash over SSH or with an SD card instead`);
    }
    const kindOf = (one: string) =>
      isRobot(config.roster, findMember(config, one)) ? 'robots' : 'pads';
    const key = trustedKey(command, config);
    const sending = (one: string): SendUpdateOptions => ({
      owner: { swarm: config.swarm, kind: kindOf(one), id: one },
      key,
      waitMs: command.waitMs,
      ...reporter,
      log: reporter.detail,
      url: config.telemetry!.urls,
      credentials: brokerCredentials(config, ADMINISTRATOR_USER),
      signal,
    });
    if (command.abort) {
      const release = await abortUpdate(sending(id!));
      return { schemaVersion: 1, id: id!, verdict: 'aborted', release };
    }
    const ids = all
      ? flashingOrder(config, without).filter((one) => otaObstacle(config, one) === null)
      : [id!];
    const { downgrade = false, dryRun = false } = command;
    for (const warning of [...simulatedAmongReal([config]), ...signatureWarnings(config)])
      reporter.warn(warning);
    const programs = readPrograms(flashRun, config, ids);
    await using packages = openReleaseSource(command, reporter);
    await packages.check();
    const base = new DeploymentBase(flashRun, config);
    const local = (one: string): Versions => {
      const program = programs.get(one)!;
      const settings = settingsDigest(liveSettingsOf(config, one));
      return mqttVersions(program instanceof ConfigError ? null : program.id, settings);
    };
    await base.checkRemote(await readBoards(command, ids, sending, local));
    const members: FlashResult[] = [];
    for (const [next, program] of programs) {
      const board = config.boards.get(next)!;
      base.recordSending(next, local(next));
      try {
        const outcome = await sendUpdate({
          ...sending(next),
          release: packages.of,
          program,
          downgrade,
          dryRun,
          command: commandChecksum(board),
          settings: liveSettingsOf(config, next),
          warn: reporter.warn,
          waitMs: command.waitMs + ('requirements' in board ? INSTALL_MS : 0),
        });
        base.recordSuccess(next);
        members.push(report(flashRun, next, outcome));
      } catch (error) {
        throw all && error instanceof FlashError ? stoppedAt(error, members) : error;
      }
    }
    return all ? { schemaVersion: 1, members } : { schemaVersion: 1, ...members[0] };
  });
}

/** Stops at the first unavailable member. Those before it can still be updated. */
async function readBoards(
  { all }: FlashOptions,
  ids: readonly string[],
  sending: (id: string) => SendUpdateOptions,
  local: (id: string) => Versions,
): Promise<RemoteBoard[]> {
  const boards: RemoteBoard[] = [];
  try {
    for (const id of ids) {
      const { program, settings } = await readBoardInfo(sending(id));
      boards.push({ id, local: local(id), installed: mqttVersions(program, settings?.digest) });
    }
  } catch (error) {
    if (!(error instanceof FlashError)) throw error;
    if (boards.length === 0 || error.kind === 'interrupted')
      throw all ? stoppedAt(error, []) : error;
  }
  return boards;
}

/** Reads all programs at once, so that an edit during the update cannot mix two versions. */
function readPrograms(
  run: FlashRun,
  config: SwarmConfig,
  ids: readonly string[],
): Map<string, LocalProgram | ConfigError> {
  const notes: Pick<Etc, 'warnings' | 'program'>[] = [];
  const pool = new Map<string, Buffer>();
  const read = (id: string): LocalProgram | ConfigError => {
    try {
      const program = programOf(config, id);
      notes.push({ warnings: program.warnings, program: { ...program, files: [] } });
      return localProgram(program.files, pool);
    } catch (error) {
      if (error instanceof ConfigError) return error;
      throw error;
    }
  };
  const programs = new Map(ids.map((id) => [id, read(id)]));
  reportFiles(run, notes);
  return programs;
}

/** Prints one member's outcome. With an outdated configuration, it is a warning. */
function report(
  { options: command, reporter }: FlashRun,
  id: string,
  { verdict, release, bytes, program, board, hasNewSettings }: UpdateOutcome,
): FlashResult {
  const update = describeUpdate(release, program);
  const result = {
    id,
    verdict,
    release,
    bytes,
    ...(program === null ? {} : { program }),
    ...(hasNewSettings && { verdict: command.dryRun ? 'planned' : 'good' }),
  };
  const isStale = isOutdated(command, reporter, id, board);
  if (isStale) reporter.warn(outdatedText(id, verdict, update));
  else reporter.done(outcomeText(id, verdict, update));
  if (hasNewSettings) reporter.log(settingsText(id, { isDryRun: command.dryRun ?? false }));
  return isStale ? { ...result, outdated: true } : result;
}

export function outcomeText(id: string, verdict: UpdateOutcome['verdict'], update: string): string {
  return {
    good: `${id} passed its health check and is running ${update}`,
    unchanged: `${id} is already running ${update}`,
    planned: `would update ${id} to ${update}, sending only the files that the board does not have`,
  }[verdict];
}

export function outdatedText(
  id: string,
  verdict: UpdateOutcome['verdict'],
  update: string,
): string {
  return (
    `${id} ${verdict === 'planned' ? 'would run' : 'is running'} ${update}, but its configuration ` +
    'differs from yours. Of the swarm file, only levels, schedules and names can be updated over MQTT; ' +
    'flash the board over SSH or with an SD card'
  );
}

/** Whether flashing over ssh would change more of the configuration than MQTT can. */
function isOutdated(
  { config, set }: FlashOptions,
  reporter: FlashReporter,
  id: string,
  { configuration = null, settings }: UpdateBoard,
): boolean {
  if (configuration === null) return false;
  const matches = (monitor: boolean): boolean => {
    const { digest, fixedDigest } = etcFilesOf({ config, set, id, monitor, program: NO_PROGRAM });
    return digest === configuration || fixedDigest === settings?.fixed;
  };
  let isCompared = false;
  try {
    if (matches(false)) return false;
    isCompared = true;
    return !matches(true);
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    // An update needs only the release key, so the master key may be missing here.
    if (!isCompared) reporter.warn(`cannot check the configuration of ${id}: ${error.message}`);
    return isCompared;
  }
}

function stoppedAt(error: FlashError, members: readonly FlashResult[]): FlashError {
  const done = members.map(({ id }) => id).join(', ') || 'none';
  const message = `${error.message}. Members updated so far: ${done}. Run the same command again to continue`;
  return new FlashError(error.kind, message, { cause: error, details: { members } });
}

function checkOptions({ id, all, abort, status, rollback, monitor }: FlashOptions): void {
  if (all && (id !== undefined || abort))
    throw usageError(
      '--all cannot be used with a member ID or --abort; remove --all and specify one member',
    );
  if (!all && id === undefined) throw usageError('a member ID is required: roost flash ID --ota');
  const odd = [status && '--status', rollback && '--rollback', monitor && '--monitor'].find(
    Boolean,
  );
  if (odd) throw usageError(`${odd} requires shell access to the board; omit --ota to use SSH`);
}

/** Why the member cannot be updated over MQTT, or null if it can. */
function otaObstacle({ telemetry, roster }: SwarmConfig, id: string): string | null {
  if (telemetry === null) return 'updates over MQTT require a telemetry broker in the swarm file';
  if (telemetry.gateway !== null && telemetry.gateway !== id)
    return `${id} reaches the broker only through the radio gateway ${telemetry.gateway}, which cannot forward updates`;
  const hasNoProcess = roster.pads.some((pad) => pad.id === id && isPassive(pad));
  return hasNoProcess ? `pad ${id} has no controller to update (guard: robots)` : null;
}

/** The signing key. Throws unless it matches the public key in the swarm file. */
function trustedKey({ releaseKey }: FlashOptions, config: SwarmConfig): KeyObject {
  const path = releaseKey ?? join(dirname(config.file), RELEASE_KEY_FILE);
  const file = shownPath(config.file);
  if (config.update === null) {
    throw new FlashError(
      'refused',
      `${file} has no update.publicKey, which updates over MQTT require; run roost keygen --release, add the line ` +
        'that it prints to the file, and flash each board over SSH once',
    );
  }
  const key = readReleaseKey(path);
  if (publicKeyText(key) === config.update.publicKey) return key;
  throw new FlashError(
    'refused',
    `${shownPath(path)} does not match update.publicKey in ${file}; specify the matching key with --release-key`,
  );
}
