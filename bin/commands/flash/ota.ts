/**
 * `roost flash ID --ota`: sends a signed update over MQTT. With --all, members are updated one at a
 * time.
 */

import type { KeyObject } from 'node:crypto';
import { dirname, join } from 'node:path';
import type { SwarmConfig } from '../../../firmware/config/index.ts';
import { findMember, loadSwarm, shownPath } from '../../../firmware/config/index.ts';
import { ADMINISTRATOR_USER, brokerCredentials } from '../../../firmware/mqtt/index.ts';
import { publicKeyText, RELEASE_KEY_FILE, readReleaseKey } from '../../../firmware/update/index.ts';
import { isRobot } from '../../../src/protocol/index.ts';
import { flashingOrder } from '../../../tools/flash/flash-all.ts';
import { FlashError } from '../../../tools/flash/flash-error.ts';
import {
  abortUpdate,
  type SendUpdateOptions,
  sendUpdate,
} from '../../../tools/flash/ota/send-update.ts';
import { openReleaseSource, type ReleaseSource } from '../../../tools/flash/release-source.ts';
import { EXIT, ExitError } from '../../errors.ts';
import type { FlashCommand } from './command.ts';
import { listenForInterruption } from './interruption.ts';
import { createFlashReporter } from './reporter.ts';
import { type FlashResult, runAndReport } from './result.ts';

export async function run(command: FlashCommand): Promise<void> {
  checkOptions(command);
  const interruption = listenForInterruption();
  await runAndReport(command, interruption, async () => {
    const reporter = createFlashReporter();
    const { id, all = false, without = [] } = command;
    const config = loadSwarm(command.config, { set: command.set, member: id });
    if (id !== undefined) requireOtaRoute(config, id);
    const key = trustedKey(command, config);
    const sending = (one: string): SendUpdateOptions => ({
      ...{ owner: ownerOf(config, one), key, waitMs: command.waitMs, ...reporter },
      url: config.telemetry!.mqtt,
      credentials: brokerCredentials(config, ADMINISTRATOR_USER),
      signal: interruption.signal,
    });
    if (command.abort) {
      const { release } = await abortUpdate(sending(id!));
      return { schemaVersion: 1, id: id!, verdict: 'aborted', release };
    }
    await using packages = openReleaseSource(command, reporter);
    await packages.check();
    if (!all) return { schemaVersion: 1, ...(await one(command, sending(id!), packages)) };
    const members: FlashResult[] = [];
    for (const next of flashingOrder(config.roster, without)) {
      if (otaObstacle(config, next) !== null) continue;
      try {
        members.push(await one(command, sending(next), packages));
      } catch (error) {
        throw error instanceof FlashError ? stoppedAt(error, members) : error;
      }
    }
    return { schemaVersion: 1, members };
  });
}

async function one(
  command: FlashCommand,
  sending: SendUpdateOptions,
  packages: ReleaseSource,
): Promise<FlashResult> {
  const { downgrade = false, dryRun = false } = command;
  const { id } = sending.owner;
  const sent = await sendUpdate({ ...sending, release: packages.of, downgrade, dryRun });
  const { release, bytes, isUnchanged, phase } = sent;
  const verdict = !isUnchanged ? 'good' : phase === 'good' ? 'unchanged' : 'planned';
  sending.log(
    verdict === 'good'
      ? `${id} is well with ${release}`
      : verdict === 'unchanged'
        ? `${id} runs ${release} already`
        : `${id} would be given ${release}; what its board has already is not sent`,
  );
  return { id, verdict, release, bytes };
}

function stoppedAt(error: FlashError, members: readonly FlashResult[]): FlashError {
  const done = members.map(({ id }) => id).join(', ') || 'nobody';
  const message = `${error.message}. Stopped there; done so far: ${done}. The same command goes on`;
  return new FlashError(error.kind, message, { cause: error, details: { members } });
}

function checkOptions({ id, all, abort, status, rollback, monitor }: FlashCommand): void {
  const usage = (message: string) => new ExitError(message, EXIT.usage);
  if (all && (id !== undefined || abort))
    throw usage('--all is for all, and to give up none; name one member');
  if (!all && id === undefined) throw usage('say which member: roost flash ID --ota');
  const odd = [status && '--status', rollback && '--rollback', monitor && '--monitor'].find(
    Boolean,
  );
  if (odd) throw usage(`${odd} needs a shell on the board: use --ssh in place of --ota`);
}

function ownerOf(config: SwarmConfig, id: string) {
  const { roster, swarm } = config;
  const kind = isRobot(roster, findMember(config, id)) ? 'robots' : 'pads';
  return { swarm, kind, id } as const;
}

/** Throws a ConfigError or a FlashError unless the member can be updated over MQTT. */
function requireOtaRoute(config: SwarmConfig, id: string): void {
  findMember(config, id);
  const why = otaObstacle(config, id);
  if (why !== null) throw new FlashError('refused', `${why}; flash it over ssh, or with a card`);
}

/** Why the member cannot be updated over MQTT, or null if it can. */
function otaObstacle({ telemetry, roster }: SwarmConfig, id: string): string | null {
  if (telemetry === null) return 'the swarm file names no broker for telemetry';
  if (telemetry.gateway !== null && telemetry.gateway !== id)
    return `${id} has a radio and no network: ${telemetry.gateway} speaks for it, and files are too large for that`;
  const isPassive = roster.pads.some((pad) => pad.id === id && pad.guard === 'robots');
  return isPassive ? `pad ${id} is guarded by the robots, and has no board` : null;
}

/** The signing key. Throws unless it matches the public key in the swarm file. */
function trustedKey({ releaseKey }: FlashCommand, config: SwarmConfig): KeyObject {
  const path = releaseKey ?? join(dirname(config.file), RELEASE_KEY_FILE);
  const file = shownPath(config.file);
  if (config.update === null) {
    throw new FlashError(
      'refused',
      `${file} names no release key, so its members take no updates over MQTT; type roost keygen --release, put the line ` +
        'that it prints into the file, and flash each board over ssh once',
    );
  }
  const key = readReleaseKey(path);
  if (publicKeyText(key) === config.update.publicKey) return key;
  throw new FlashError(
    'refused',
    `${shownPath(path)} is not the key that ${file} names as update.publicKey; name the right one with --release-key`,
  );
}
