/**
 * Resolves a member's broker credentials: user, password and trusted CA.
 *
 * All members share one swarm file, which uses `%id` in place of the member's id. A member resolves
 * its credentials once, for all its connections.
 */

import { X509Certificate } from 'node:crypto';
import { shownPath } from '../platform/command-line.ts';
import { type BrokerCredentials, NO_CREDENTIALS } from '../settings/broker-url.ts';
import { ConfigError, configError } from '../settings/config-error.ts';
import { readSecret } from '../settings/key.ts';
import { connectsToTelemetry, type SwarmConfig } from '../settings/swarm-config.ts';
import { decodeText } from '../settings/text/decode.ts';
import { MAX_CERTIFICATES_BYTES, readBytes, textOf } from '../settings/text/read-file.ts';

export { type BrokerCredentials, NO_CREDENTIALS };

/** Replace `%id` for clients that are not members, so no member may have these ids. */
export const MONITOR_USER = 'monitor';
export const ADMINISTRATOR_USER = 'administrator';

/** These variables override both the swarm file and the URL. */
const USER_VARIABLE = 'ROOST_BROKER_USER';
const PASSWORD_VARIABLE = 'ROOST_BROKER_PASSWORD';

const MAX_PASSWORD_BYTES = 1024;

/** Throws ConfigError if the password file of `id` cannot be used. */
export function brokerCredentials(
  { broker }: Pick<SwarmConfig, 'broker'>,
  id: string,
  env: NodeJS.ProcessEnv = process.env,
): BrokerCredentials {
  const { user, passwordFile, caFile } = broker;
  const ownUser = user?.replaceAll('%id', id) ?? null;
  const givenUser = env[USER_VARIABLE] || null;
  const givenPassword = env[PASSWORD_VARIABLE] || null;
  if (givenUser !== null || givenPassword !== null) {
    return { user: givenUser ?? ownUser ?? id, password: givenPassword, caFile };
  }
  if (passwordFile === null) return { user: ownUser, password: null, caFile };
  const password = readPassword(passwordFile.replaceAll('%id', id));
  return { user: ownUser ?? id, password, caFile };
}

/** Like `brokerCredentials`, but a member that uses no broker needs no password file. */
export function memberCredentials(
  config: Pick<SwarmConfig, 'broker' | 'links' | 'telemetry'>,
  id: string,
  env: NodeJS.ProcessEnv = process.env,
): BrokerCredentials {
  return connectsToBroker(config, id) ? brokerCredentials(config, id, env) : NO_CREDENTIALS;
}

export function connectsToBroker(
  { links, telemetry }: Pick<SwarmConfig, 'links' | 'telemetry'>,
  id: string,
): boolean {
  const hasTelemetry = connectsToTelemetry({ telemetry }, id);
  return links.some((link) => link.mqtt !== undefined) || hasTelemetry;
}

/** The single line of the file, without a byte order mark or line ending. */
function readPassword(path: string): string {
  const where = shownPath(path);
  const bytes = readSecret(path, {
    what: 'the broker password',
    missing: 'save the password there, copy the file that roost init created, or fix passwordFile',
    folder: 'set passwordFile to a file',
  });
  const text = textOf(bytes, where).replace(/[\r\n]+$/, '');
  const refuse = (what: string): never => {
    throw configError(where, what, 'the file must contain only the password, on a single line');
  };
  if (text === '') refuse('the password file is empty');
  if (bytes.length > MAX_PASSWORD_BYTES || /[\r\n]/.test(text)) {
    refuse('the password file is too long or has more than one line');
  }
  return text;
}

const CA_HINT = "copy the broker's ca.crt to that path, or fix broker.caFile";
const CA_HINTS = { what: 'the CA certificate', missing: CA_HINT, folder: CA_HINT };

/**
 * Returns the certificate of the CA, an error message, or null if no file is configured.
 *
 * The file is read at each connect, because a member outlives its certificates and renewal only
 * copies a file. TLS accepts any bytes as a CA list and fails later with an unhelpful error, so the
 * file is validated here.
 */
export function readAuthority(caFile: string | null): Buffer | string | null {
  if (caFile === null) return null;
  try {
    const { bytes } = readBytes(caFile, MAX_CERTIFICATES_BYTES, CA_HINTS);
    const certificate = Buffer.from(decodeText(bytes));
    new X509Certificate(certificate);
    return certificate;
  } catch (error) {
    if (error instanceof ConfigError) return error.message;
    return `${shownPath(caFile)} is not a valid CA certificate; ${CA_HINT}`;
  }
}
