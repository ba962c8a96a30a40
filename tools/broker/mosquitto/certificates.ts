/**
 * Creates a CA for the swarm, and a broker certificate signed by it.
 *
 * Runs the system's openssl in a private folder. All settings are passed explicitly, so the
 * machine's OpenSSL configuration has no effect.
 */

import { spawnSync } from 'node:child_process';
import { generateKeyPairSync, randomBytes } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { isIP } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { UserError } from '../../../firmware/index.ts';

export interface KeyPair {
  /** Both are PEM texts. */
  readonly certificate: string;
  readonly key: string;
}

export const YEAR_MS = 365.25 * 24 * 3600 * 1000;
/** A board without a battery-backed clock or a time server may start in 1970. */
export const VALID_FROM_MS = 0;
/** Renewal needs the CA's key on the owner's computer, so an unattended swarm cannot renew. */
const YEARS = { authority: 30, server: 10 };
const SERIAL_BYTES = 16;
const MAX_NAME_LENGTH = 64;

/** Names come from the environment, whose values openssl does not parse as configuration. */
const CONFIG = `[req]
distinguished_name = name
prompt = no
[name]
CN = $ENV::ROOST_NAME
[ca]
default_ca = signer
[signer]
database = index
serial = serial
new_certs_dir = .
default_md = sha256
policy = policy
[policy]
commonName = optional
[authority]
basicConstraints = critical, CA:TRUE, pathlen:0
keyUsage = critical, keyCertSign, cRLSign
subjectKeyIdentifier = hash
[server]
basicConstraints = critical, CA:FALSE
keyUsage = critical, digitalSignature
extendedKeyUsage = serverAuth
subjectKeyIdentifier = hash
authorityKeyIdentifier = keyid
subjectAltName = @hosts
[hosts]
`;
const NEW_REQUEST = 'req -new -config config -key key -out request';

export function newKey(): string {
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  return privateKey.export({ type: 'pkcs8', format: 'pem' }).toString();
}

/** Throws UserError if openssl is not installed, as do the functions below. */
export function newAuthority(swarm: string, nowMs: number, key = newKey()): KeyPair {
  const commands = [NEW_REQUEST, signCommand('authority', nowMs)];
  return issue(commands, { key }, `Roost authority of ${swarm}`);
}

/** Keeps the key and the subject, so either certificate of the CA verifies the same brokers. */
export function renewedAuthority({ certificate, key }: KeyPair, nowMs: number): KeyPair {
  const request = 'x509 -x509toreq -in ca -signkey key -out request';
  return issue([request, signCommand('authority', nowMs)], { key, ca: certificate });
}

/** `hosts` are the broker's host names or addresses. The first is the common name. */
export function newServer(
  authority: KeyPair,
  hosts: readonly string[],
  nowMs: number,
  key = newKey(),
): KeyPair {
  const files = { key, ca: authority.certificate, 'ca-key': authority.key };
  return issue([NEW_REQUEST, signCommand('server', nowMs)], files, hosts[0], hosts);
}

/** Before OpenSSL 3.4, only `openssl ca` can set the start date. */
function signCommand(kind: keyof typeof YEARS, nowMs: number): string {
  const date = (ms: number): string => new Date(ms).toISOString().replace(/[-:T]|\.\d+/g, '');
  return [
    `ca -batch -notext -preserveDN -config config -extensions ${kind} -in request -out certificate`,
    kind === 'authority' ? '-selfsign -keyfile key' : '-cert ca -keyfile ca-key',
    `-startdate ${date(VALID_FROM_MS)} -enddate ${date(nowMs + YEARS[kind] * YEAR_MS)}`,
  ].join(' ');
}

function issue(
  commands: readonly string[],
  files: Readonly<Record<string, string> & { key: string }>,
  name = '',
  hosts: readonly string[] = [],
): KeyPair {
  const env: NodeJS.ProcessEnv = { ...process.env, ROOST_NAME: name.slice(0, MAX_NAME_LENGTH) };
  let config = CONFIG;
  for (const [index, host] of hosts.entries()) {
    env[`ROOST_HOST_${index}`] = host;
    config += `${isIP(host) === 0 ? 'DNS' : 'IP'}.${index} = $ENV::ROOST_HOST_${index}\n`;
  }
  // The leading 7f keeps the random serial number positive.
  const serial = `7f${randomBytes(SERIAL_BYTES - 1).toString('hex')}\n`;
  const folder = mkdtempSync(join(tmpdir(), 'roost-certificate-'));
  try {
    for (const [file, text] of Object.entries({ ...files, config, serial, index: '' }))
      writeFileSync(join(folder, file), text, { mode: 0o600 });
    for (const command of commands) openssl(folder, command.split(' '), env);
    return { certificate: readFileSync(join(folder, 'certificate'), 'utf8'), key: files.key };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function openssl(cwd: string, args: readonly string[], env: NodeJS.ProcessEnv): void {
  const { status, error, stderr } = spawnSync('openssl', args, { cwd, env, encoding: 'utf8' });
  if (error !== undefined && (error as NodeJS.ErrnoException).code === 'ENOENT') {
    const hint = 'install it with: sudo apt install openssl';
    throw new UserError(
      `openssl is required to create certificates, but was not found; ${hint}`,
      'config',
    );
  }
  if (status === 0) return;
  const why = error?.message ?? stderr.trim().split('\n').slice(-2).join('; ');
  throw new UserError(`openssl failed to create a certificate: ${why}`, 'config');
}
