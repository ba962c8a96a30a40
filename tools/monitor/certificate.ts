/**
 * The monitor's certificate for HTTPS: the owner's, or a self-signed one in the state directory.
 * The latter is no CA, so a client that trusts it trusts nothing else.
 */

import { createPrivateKey, generateKeyPairSync, randomBytes, X509Certificate } from 'node:crypto';
import { mkdirSync } from 'node:fs';
import { isIP } from 'node:net';
import { join } from 'node:path';
import { createSecureContext } from 'node:tls';
import {
  decodeText,
  MAX_CERTIFICATES_BYTES,
  PLAIN,
  readBytes,
  type SwarmConfig,
  shownPath,
} from '../../firmware/config/index.ts';
import { writeAtomically } from '../../firmware/store/index.ts';
import { ownAddresses } from '../../monitor/host/page-url.ts';
import type { TlsIdentity } from '../../monitor/web/https.ts';
import { errorMessage } from '../../src/common/format.ts';
import { EXIT, ExitError, usageError } from '../cli/errors.ts';
import { CERTIFICATE_FILE } from '../hub/monitor-files.ts';

interface Wanted {
  readonly tlsCert?: string | undefined;
  readonly tlsKey?: string | undefined;
  readonly isOnNetwork: boolean;
  readonly names: readonly string[];
}

const KEY_FILE = 'monitor-tls.key';
const HINTS = { what: PLAIN, missing: 'check its path', folder: 'specify a file in it' };
const DAY_MS = 86_400_000;
/** Apple rejects a certificate that lasts longer than 825 days. */
const VALID_DAYS = 820;

/** Null if the monitor needs none. Throws ExitError if the owner's files are unusable. */
export async function openCertificate(
  { state }: Pick<SwarmConfig, 'state'>,
  { tlsCert, tlsKey, isOnNetwork, names }: Wanted,
  log: { warn(text: string): void },
  nowMs = Date.now(),
): Promise<TlsIdentity | null> {
  if (tlsCert !== undefined || tlsKey !== undefined) return readOwners(tlsCert, tlsKey);
  if (!isOnNetwork) return null;
  const [certFile, keyFile] = [join(state, CERTIFICATE_FILE), join(state, KEY_FILE)];
  const hosts = names.filter((name) => isIP(name) !== 0 || /^[\w-]+(\.[\w-]+)*$/.test(name));
  const stored = readStored(certFile, keyFile, hosts, nowMs);
  if (stored !== null) return stored;
  const identity = await selfSigned([...hosts, ...ownAddresses(), 'localhost', '127.0.0.1'], nowMs);
  try {
    mkdirSync(state, { recursive: true, mode: 0o700 });
    writeAtomically(keyFile, identity.key, 0o600);
    writeAtomically(certFile, identity.cert);
  } catch (error) {
    // A full disk must not stop the notifications.
    log.warn(
      `cannot save ${shownPath(certFile)}, so the certificate changes at the next start: ${errorMessage(error)}`,
    );
  }
  return identity;
}

function readOwners(certFile: string | undefined, keyFile: string | undefined): TlsIdentity {
  if (certFile === undefined || keyFile === undefined)
    throw usageError('specify both --tls-cert and --tls-key');
  try {
    return readPair(certFile, keyFile);
  } catch (error) {
    throw new ExitError(
      `cannot use --tls-cert ${shownPath(certFile)} with --tls-key ${shownPath(keyFile)}: ${errorMessage(error)}; ` +
        'specify a certificate and its unencrypted key as PEM files that the monitor can read',
      EXIT.config,
    );
  }
}

/**
 * Null if it is missing, damaged or expired, or lacks a name. A new address or a clock that is behind
 * changes nothing, because a new certificate makes every browser warn again.
 */
function readStored(
  certFile: string,
  keyFile: string,
  hosts: readonly string[],
  nowMs: number,
): TlsIdentity | null {
  try {
    const identity = readPair(certFile, keyFile);
    const parsed = new X509Certificate(identity.cert);
    const hasNames = hosts.every((host) =>
      isIP(host) === 0 ? parsed.checkHost(host) : parsed.checkIP(host),
    );
    return hasNames && parsed.validToDate.getTime() > nowMs ? identity : null;
  } catch {
    return null;
  }
}

function readPair(certFile: string, keyFile: string): TlsIdentity {
  const read = (path: string): string =>
    decodeText(readBytes(path, MAX_CERTIFICATES_BYTES, HINTS).bytes);
  const identity = { cert: read(certFile), key: read(keyFile) };
  if (!new X509Certificate(identity.cert).checkPrivateKey(createPrivateKey(identity.key)))
    throw new Error('the key belongs to another certificate');
  createSecureContext(identity);
  return identity;
}

async function selfSigned(hosts: readonly string[], nowMs: number): Promise<TlsIdentity> {
  // The library is needed once in two years, so it is not loaded at every start.
  const { issue } = await import('../broker/mosquitto/issue.ts');
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const key = privateKey.export({ type: 'pkcs8', format: 'pem' }).toString();
  const cert = issue({
    key,
    subject: { name: 'Roost monitor' },
    issuer: null,
    hosts: [...new Set(hosts)],
    // The first byte keeps the random number positive.
    serial: randomBytes(16).fill(0x7f, 0, 1),
    notBefore: new Date(nowMs - DAY_MS),
    notAfter: new Date(nowMs + VALID_DAYS * DAY_MS),
  });
  return { cert, key };
}
