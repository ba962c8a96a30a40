/** Creates the CA and the broker's certificate if they are missing, and checks them otherwise. */

import { X509Certificate } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { isIP } from 'node:net';
import { join } from 'node:path';
import { shownPath, writeNewSecret } from '../../../firmware/config/index.ts';
import { UserError } from '../../../firmware/index.ts';
import { type KeyPair, newAuthority, newServer } from './certificates.ts';
import type { SetUpOptions } from './set-up-options.ts';

const SOON_MS = 60 * 24 * 3600 * 1000;

interface Outcome {
  readonly written: readonly string[];
  readonly notes: readonly string[];
}

/** Throws UserError if a certificate exists without its key, or the reverse. */
export function ensureCertificates(options: SetUpOptions): Outcome {
  const { config, folder, hosts } = options;
  const [caFile, caKeyFile] = [join(folder, 'ca.crt'), join(folder, 'ca.key')];
  const [serverFile, serverKeyFile] = [join(folder, 'server.crt'), join(folder, 'server.key')];
  const written: string[] = [];
  const write = (pair: KeyPair, certificateFile: string, keyFile: string): void => {
    writeNewSecret(keyFile, pair.key);
    writeFileSync(certificateFile, pair.certificate, { flag: 'wx' });
    written.push(certificateFile, keyFile);
  };
  const hasServer = isPair(
    serverFile,
    serverKeyFile,
    'delete the remaining file and repeat this command to generate both',
  );
  // The CA's key is best stored elsewhere, and is needed only for a new certificate.
  const isKeptApart = hasServer && existsSync(caFile) && !existsSync(caKeyFile);
  if (!isKeptApart && !isPair(caFile, caKeyFile, 'restore the missing file')) {
    write(newAuthority(config.swarm), caFile, caKeyFile);
  }
  if (hasServer) return { written, notes: checkCertificate(serverFile, caFile, options) };
  const authority = {
    certificate: readFileSync(caFile, 'utf8'),
    key: readFileSync(caKeyFile, 'utf8'),
  };
  write(newServer(authority, hosts), serverFile, serverKeyFile);
  return { written, notes: [] };
}

function isPair(certificate: string, key: string, hint: string): boolean {
  const [one, other] = [certificate, key].map((path) => existsSync(path));
  if (one === other) return one!;
  const [here, gone] = one ? [certificate, key] : [key, certificate];
  const text = `${shownPath(here)} exists, but ${shownPath(gone)} is missing; ${hint}`;
  throw new UserError(text, 'config');
}

function checkCertificate(
  serverFile: string,
  caFile: string,
  { hosts, nowMs }: SetUpOptions,
): string[] {
  const server = new X509Certificate(readFileSync(serverFile));
  const authority = new X509Certificate(readFileSync(caFile));
  const shown = shownPath(serverFile);
  const anew =
    'to generate a new certificate, delete server.crt and server.key and repeat this command';
  const unnamed = hosts.filter((host) => {
    return (isIP(host) === 0 ? server.checkHost(host) : server.checkIP(host)) === undefined;
  });
  const endMs = Date.parse(server.validTo);
  const day = new Date(endMs).toISOString().slice(0, 10);
  return [
    ...(server.verify(authority.publicKey)
      ? []
      : [`${shown} was not signed by the CA in ${shownPath(caFile)}; ${anew}`]),
    ...(unnamed.length === 0 ? [] : [`${shown} is not valid for ${unnamed.join(', ')}; ${anew}`]),
    ...(endMs > nowMs + SOON_MS ? [] : [`${shown} is only valid until ${day}; ${anew}`]),
  ];
}
