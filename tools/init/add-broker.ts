/** `roost init --mosquitto`: writes a broker's folder for a swarm, and prints the next steps. */

import { join, resolve } from 'node:path';
import { parseBrokerUrl } from '../../firmware/config/choices.ts';
import { configError, type SwarmConfig, shownPath } from '../../firmware/config/index.ts';
import { quoted } from '../../firmware/index.ts';
import { type BrokerAddress, isSecure } from '../../firmware/mqtt/index.ts';
import { brokerUrlsOf } from '../broker/hub-settings.ts';
import { LOOPBACK_HOSTS } from '../broker/mosquitto/configuration.ts';
import { otherBrokerNotes, swarmFileLines } from '../broker/mosquitto/readme.ts';
import { setUpMosquitto } from '../broker/mosquitto/set-up.ts';
import { usageError } from '../cli/errors.ts';
import { say } from '../cli/say.ts';

interface AddBroker {
  /** All zones of one swarm file. */
  readonly zones: readonly SwarmConfig[];
  /** As typed on the command line. */
  readonly folder: string;
  /** The URL at which members reach the broker. Null means the one in the swarm file. */
  readonly url: string | null;
}

const PORT = 8883;

/** Returns `url` if it uses TLS and contains no user name. Throws ExitError otherwise. */
export function secureUrl(url: string): string {
  const address = addressOf(url);
  if (!isSecure(address) || address.userName !== null) {
    const hint = `use --broker mqtts://HOST:${PORT}`;
    const text = `${address.shown}: --mosquitto requires a TLS URL without a username`;
    throw usageError(`${text}; ${hint}`);
  }
  return url;
}

export function addBroker({ zones, folder, url }: AddBroker): void {
  const config = zones[0]!;
  const known = [...new Set(zones.flatMap(brokerUrlsOf))];
  const urls = url === null ? known : [secureUrl(url), ...known];
  if (known.length === 0) {
    throw configError(
      shownPath(config.file),
      'this swarm does not use an MQTT broker',
      'add a line such as telemetry: { mqtt: "mqtts://localhost:8883" }',
    );
  }
  const addresses = urls.map(addressOf);
  const options = {
    zones,
    config,
    folder: resolve(folder),
    hosts: [...new Set([...addresses.map(({ host }) => host), ...LOOPBACK_HOSTS])],
    port: addresses.find(isSecure)?.port ?? PORT,
    nowMs: Date.now(),
  };
  const { written, users, notes } = setUpMosquitto(options);
  const shown = written.map(shownPath).filter((path) => !path.endsWith('.password'));
  const done = written.length === 0 ? 'already up to date' : `wrote ${shown.join(', ')}`;
  say(`${shownPath(options.folder)}: ${done}`);
  if (users.length > 0) say(`new users: ${users.join(', ')}`);
  for (const note of [...notes, ...otherBrokerNotes(options)]) say(note);
  process.stdout.write(nextSteps(options, isAsked(config, options.folder)));
}

/** Whether the swarm file already points to this broker. */
function isAsked(config: SwarmConfig, folder: string): boolean {
  const { passwordFile, caFile } = config.broker;
  const isOurs =
    passwordFile === join(folder, 'passwords', '%id.password') && caFile === join(folder, 'ca.crt');
  return isOurs && brokerUrlsOf(config).every((url) => isSecure(addressOf(url)));
}

function nextSteps(options: Parameters<typeof swarmFileLines>[0], isInFile: boolean): string {
  const folder = quoted(shownPath(options.folder));
  const lines = swarmFileLines(options).map((line) => `  ${line}`);
  const adding = `Add these lines to ${shownPath(options.config.file)}, replacing any existing settings with the same names:`;
  return [
    ...(isInFile ? [] : [adding, ...lines]),
    'Start the broker on this machine, or follow its README to install it:',
    `  mosquitto -c ${folder}/mosquitto.conf`,
    `  less ${folder}/README.txt`,
    '',
  ].join('\n');
}

function addressOf(url: string): BrokerAddress {
  const address = parseBrokerUrl(url);
  if (typeof address === 'string') throw usageError(address);
  return address;
}
