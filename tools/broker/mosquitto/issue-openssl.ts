/** Issues a certificate with the system's openssl, which can ask for the passphrase of a CA's key. */

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { isIP } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { UserError } from '../../../firmware/index.ts';

/** Keys and certificates are PEM texts. */
export interface KeyPair {
  readonly certificate: string;
  readonly key: string;
}

export interface CertificateRequest {
  readonly key: string;
  /** A common name, or the certificate whose subject is kept. */
  readonly subject: { readonly name: string } | { readonly certificate: string };
  /** Null if the certificate signs itself. */
  readonly issuer: KeyPair | null;
  /** The names and addresses of a server. A CA has none. */
  readonly hosts: readonly string[];
  readonly serial: Buffer;
  readonly notBefore: Date;
  readonly notAfter: Date;
}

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
const RENEWAL_REQUEST = 'x509 -x509toreq -in old -signkey key -out request';

/** Before OpenSSL 3.4, only `openssl ca` can set the start date. */
function signCommand({ issuer, notBefore, notAfter }: CertificateRequest): string {
  const date = (at: Date): string => at.toISOString().replace(/[-:T]|\.\d+/g, '');
  return [
    'ca -batch -notext -preserveDN -config config -in request -out certificate -extensions',
    issuer ? 'server -cert ca -keyfile ca-key' : 'authority -selfsign -keyfile key',
    `-startdate ${date(notBefore)} -enddate ${date(notAfter)}`,
  ].join(' ');
}

/** Returns a PEM text. Throws UserError. */
export function issue(request: CertificateRequest): string {
  const { key, subject, issuer, hosts } = request;
  const isNew = 'name' in subject;
  const commands = [isNew ? NEW_REQUEST : RENEWAL_REQUEST, signCommand(request)];
  const files = {
    key,
    ...(!isNew && { old: subject.certificate }),
    ...(issuer && { ca: issuer.certificate, 'ca-key': issuer.key }),
  };
  const env: NodeJS.ProcessEnv = { ...process.env, ROOST_NAME: isNew ? subject.name : '' };
  let config = CONFIG;
  for (const [index, host] of hosts.entries()) {
    env[`ROOST_HOST_${index}`] = host;
    config += `${isIP(host) === 0 ? 'DNS' : 'IP'}.${index} = $ENV::ROOST_HOST_${index}\n`;
  }
  const serial = `${request.serial.toString('hex')}\n`;
  const folder = mkdtempSync(join(tmpdir(), 'roost-certificate-'));
  try {
    for (const [file, text] of Object.entries({ ...files, config, serial, index: '' }))
      writeFileSync(join(folder, file), text, { mode: 0o600 });
    for (const command of commands) openssl(folder, command.split(' '), env);
    return readFileSync(join(folder, 'certificate'), 'utf8');
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function openssl(cwd: string, args: readonly string[], env: NodeJS.ProcessEnv): void {
  const { status, error, stderr } = spawnSync('openssl', args, { cwd, env, encoding: 'utf8' });
  if (error !== undefined && (error as NodeJS.ErrnoException).code === 'ENOENT') {
    const hint = 'install it with: sudo apt install openssl';
    throw new UserError(
      `openssl is required to sign this certificate, but was not found; ${hint}`,
      'config',
    );
  }
  if (status === 0) return;
  const why = error?.message ?? stderr.trim().split('\n').slice(-2).join('; ');
  throw new UserError(`openssl failed to create a certificate: ${why}`, 'config');
}
