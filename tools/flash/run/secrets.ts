/** Gives every flashing method the secrets that a swarm with a hub lacks, such as a new robot's password. */

import { dirname } from 'node:path';
import { configError, shownPath } from '../../../firmware/config/index.ts';
import { swarmCommand } from '../../../firmware/index.ts';
import { MONITOR_USER } from '../../../firmware/mqtt/index.ts';
import { TOKENS_FILE, usesHub } from '../../broker/hub-settings.ts';
import { type NewSecrets, passwordPath } from '../../hub/secrets.ts';
import { ignoreSecrets } from '../../keys/ignore-secrets.ts';
import { allZones, namedHub } from '../../swarm-file/swarm-file.ts';
import type { FlashOptions, FlashRun } from '../context.ts';

/** Throws a ConfigError instead of giving a board new credentials that the broker will not get. */
export function completeSecrets(
  secrets: NewSecrets,
  options: FlashOptions,
  { updatesBroker = false } = {},
): void {
  const { status, rollback } = options;
  if (namedHub(options) === undefined) return;
  const zones = allZones(options);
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
      `copy them from the folder that flashed last, or replace them on all boards with ${swarmCommand('flash', '--all')}`,
    );
}

/** Call this before a secret leaves the computer. */
export function keepSecrets(
  secrets: NewSecrets,
  { options, reporter }: Pick<FlashRun, 'options' | 'reporter'>,
): void {
  const paths = secrets.keep();
  if (paths.length === 0) return;
  ignoreSecrets(dirname(options.config), [TOKENS_FILE]);
  reporter.log(`created ${paths.map(shownPath).join(', ')}; update your backup of this folder`);
}
