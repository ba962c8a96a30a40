/** `roost connect`: prints what the owner's software needs to reach the swarm. */

import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { loadZones, type SwarmConfig, shownPath } from '../../firmware/config/index.ts';
import { swarmCommand } from '../../firmware/index.ts';
import { brokerCredentials } from '../../firmware/mqtt/index.ts';
import { telemetryUrls } from '../../firmware/telemetry/index.ts';
import { parseTokenLine } from '../../monitor/web/tokens.ts';
import { hasGeneratedCredentials, tokensPath, usesHub } from '../broker/hub-settings.ts';
import { SOFTWARE_USER } from '../broker/mosquitto/users.ts';
import { EXIT, ExitError } from '../cli/errors.ts';
import { printJson, warn } from '../cli/say.ts';
import type { SwarmOptions } from '../cli/shared-options.ts';
import { newTokenLine } from '../hub/monitor-files.ts';
import { passwordPath } from '../hub/secrets.ts';

export function run({ config: file, set, json }: SwarmOptions): void {
  const zones = loadZones(file, { set });
  const config = zones[0]!;
  const [url] = [telemetryUrls(zones)].flat();
  const values = { swarm: config.swarm, url, ...loginOf(config), token: tokenOf(config) };
  if (json) printJson({ schemaVersion: 1, ...values });
  else
    for (const [name, value] of Object.entries(values))
      if (value) process.stdout.write(`ROOST_${name.toUpperCase()}="${value}"\n`);
}

/** A login that all members share could free a pad, so it is never printed. */
function loginOf(config: SwarmConfig): object {
  if (!hasGeneratedCredentials(config)) {
    if (config.broker.user) warn('Roost did not set up this broker, so create a login there');
    return { ca: config.broker.caFile };
  }
  const path = passwordPath(config, SOFTWARE_USER);
  const fix = usesHub(config)
    ? swarmCommand('flash', '--all')
    : `roost init -c ${shownPath(config.file)} --mosquitto broker`;
  if (!existsSync(path))
    throw new ExitError(
      `${shownPath(path)} does not exist yet; to create the account, run: ${fix}`,
      EXIT.config,
    );
  const { user, password, caFile: ca } = brokerCredentials(config, SOFTWARE_USER, {});
  return { ca, user, password };
}

function tokenOf(config: SwarmConfig): string | undefined {
  const path = tokensPath(config);
  if (!usesHub(config) || !existsSync(path)) return undefined;
  const text = readFileSync(path, 'utf8');
  const lines = text.split('\n').flatMap((line) => parseTokenLine(line) ?? []);
  const token = lines.find(({ access }) => access === 'charging')?.token;
  if (token) return token;
  const isTaken = lines.some(({ name }) => name === SOFTWARE_USER);
  const line = newTokenLine(isTaken ? 'software-charging' : SOFTWARE_USER, 'charging');
  appendFileSync(path, text.endsWith('\n') ? line : `\n${line}`);
  warn(`added a token to ${shownPath(path)}; it works after: ${swarmCommand('flash', '--all')}`);
  return tokenOf(config);
}
