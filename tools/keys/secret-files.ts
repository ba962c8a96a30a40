/** A folder's secrets: creates them, keeps them out of Git, and names those that a copy lacks. */

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import {
  ADMINISTRATOR_ID,
  keyPath,
  loadZones,
  type SwarmConfig,
  shownPath,
  writeNewSecret,
} from '../../firmware/config/index.ts';
import { ConfigError, unlessInvalid } from '../../firmware/index.ts';
import { RELEASE_KEY_FILE } from '../../firmware/update/index.ts';
import { hasGeneratedCredentials, tokensPath, usesHub } from '../broker/hub-settings.ts';
import { brokerUsers } from '../broker/mosquitto/users.ts';
import { EXIT, ExitError } from '../cli/errors.ts';
import { masterPathBeside } from './master.ts';

/** If `error` is about one missing secret, returns an error that also names the others. */
export function withMissingSecrets(
  error: unknown,
  { config, set }: { readonly config: string; readonly set: readonly string[] },
): unknown {
  if (!(error instanceof ConfigError)) return error;
  const paths = new Set(unlessInvalid(() => secretsOf(loadZones(config, { set }))));
  const missing = [...paths].filter((one) => !existsSync(one)).map(shownPath);
  const others = missing.filter((path) => !error.problems.some(({ where }) => where === path));
  if (others.length === 0 || others.length === missing.length) return error;
  const problem = {
    where: config,
    line: null,
    column: null,
    path: '',
    what: `this folder also lacks ${others.join(', ')}`,
    mend: 'Git ignores these secrets, so copy them all from the folder that flashed last, or see "Replace lost keys" in docs/run/fleet.md',
  };
  return new ConfigError(config, [...error.problems, problem]);
}

function secretsOf(zones: readonly SwarmConfig[]): string[] {
  const config = zones[0]!;
  const { broker, bridge, notify = [], update, file } = config;
  const keys = zones.flatMap(({ key }) =>
    'file' in key ? keyPath(key.file, ADMINISTRATOR_ID) : [],
  );
  const users = hasGeneratedCredentials(config) ? brokerUsers(zones) : [{ id: ADMINISTRATOR_ID }];
  const certificates = ['ca.crt', 'ca.key', 'server.crt', 'server.key'];
  const ofHub = (): string[] => [
    ...keys.map(masterPathBeside),
    tokensPath(config),
    ...certificates.map((name) => join(dirname(broker.caFile!), name)),
  ];
  return [
    ...keys,
    ...(update ? [join(dirname(file), RELEASE_KEY_FILE)] : []),
    ...notify.flatMap((target) => ('urlFile' in target ? target.urlFile : [])),
    ...(bridge?.passwordFile ? [bridge.passwordFile] : []),
    ...(usesHub(config) ? ofHub() : []),
    ...users.flatMap(({ id }) => (broker.passwordFile ? keyPath(broker.passwordFile, id) : [])),
  ];
}

const GITIGNORE_HEADER =
  '# Roost: keys and passwords are secret, and state is specific to one machine.';
const GITIGNORE_LINES = ['*.key', '*.master', '*.password', '*.passwd', 'state/', 'mosquitto.db'];

/**
 * Adds missing lines to the folder's .gitignore. Returns its path, or null if none were missing.
 */
export function ignoreSecrets(folder: string, more: readonly string[]): string | null {
  const path = join(folder, '.gitignore');
  const present = existsSync(path) ? readFileSync(path, 'utf8') : '';
  const known = present.split(/\r?\n/).map((line) => line.trim());
  const missing = [...GITIGNORE_LINES, ...more].filter((line) => !known.includes(line));
  if (missing.length === 0) return null;
  const gap = present === '' ? '' : present.endsWith('\n') ? '\n' : '\n\n';
  writeFileSync(path, `${gap}${[GITIGNORE_HEADER, ...missing].join('\n')}\n`, { flag: 'a' });
  return path;
}

/** `hint` tells the user what else to do if the file exists. */
export function writeNew(path: string, text: string, hint: string, shown = path): void {
  try {
    writeNewSecret(path, text);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    throw new ExitError(`${shown} already exists; specify another file, or ${hint}`, EXIT.usage, {
      cause: error,
    });
  }
}
