/** Gives every flashing method the secrets that a swarm with a hub lacks, such as a new robot's password. */

import { dirname } from 'node:path';
import {
  configError,
  loadZones,
  readSource,
  shownPath,
  withoutZone,
} from '../../../firmware/config/index.ts';
import { MONITOR_USER } from '../../../firmware/mqtt/index.ts';
import { TOKENS_FILE, usesHub } from '../../../tools/broker/hub-settings.ts';
import { type NewSecrets, passwordPath } from '../../../tools/hub/secrets.ts';
import { ignoreSecrets } from '../../../tools/keys/ignore-secrets.ts';
import type { FlashCommand } from './command.ts';
import type { FlashRun } from './members.ts';

/** Throws a ConfigError instead of giving a board new credentials that the broker will not get. */
export function completeSecrets(
  secrets: NewSecrets,
  command: FlashCommand,
  { updatesBroker = false } = {},
): void {
  const { config: path, set, status, rollback } = command;
  if (readSource(path).value.hub === undefined) return;
  const zones = loadZones(path, { set: withoutZone(set) });
  secrets.complete(zones);
  const config = zones[0]!;
  if (updatesBroker || status || rollback || !usesHub(config)) return;
  const lost = [config.broker.caFile!, passwordPath(config, MONITOR_USER)].find((one) =>
    secrets.isNew(one),
  );
  if (lost !== undefined)
    throw configError(
      shownPath(lost),
      "this folder lacks the broker's credentials",
      'copy them from the folder that flashed last, or replace them on all boards with roost flash --all',
    );
}

/** Call this before a secret leaves the computer. */
export function keepSecrets(
  secrets: NewSecrets,
  { command, reporter }: Pick<FlashRun, 'command' | 'reporter'>,
): void {
  const paths = command.dryRun ? [] : secrets.keep();
  if (paths.length === 0) return;
  ignoreSecrets(dirname(command.config), [TOKENS_FILE]);
  reporter.log(`created ${paths.map(shownPath).join(', ')}; update your backup of this folder`);
}
