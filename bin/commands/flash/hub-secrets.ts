/** Gives every flashing method the secrets that a swarm with a hub lacks, such as a new robot's password. */

import { dirname } from 'node:path';
import { loadZones, readSource, shownPath, withoutZone } from '../../../firmware/config/index.ts';
import type { NewSecrets } from '../../../tools/hub/secrets.ts';
import { TOKENS_FILE } from '../../../tools/hub/tokens.ts';
import { ignoreSecrets } from '../../../tools/keys/ignore-secrets.ts';
import type { FlashCommand } from './command.ts';
import type { FlashRun } from './members.ts';

export function completeSecrets(secrets: NewSecrets, { config, set }: FlashCommand): void {
  if (readSource(config).value.hub !== undefined)
    secrets.complete(loadZones(config, { set: withoutZone(set) }));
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
