/** Creates, checks and renews the files of the CA and of the broker's certificate. */

import { createPrivateKey, generateKeyPairSync, randomBytes, X509Certificate } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { isIP } from 'node:net';
import { join } from 'node:path';
import { type SwarmConfig, shownPath, writeNewSecret } from '../../../firmware/config/index.ts';
import { attempt, UserError } from '../../../firmware/index.ts';
import { writeAtomically } from '../../../firmware/store/index.ts';
import { issue } from './issue.ts';
import type { CertificateRequest, KeyPair } from './issue-openssl.ts';

export const YEAR_MS = 365.25 * 24 * 3600 * 1000;
/** A board without a battery-backed clock or a time server may start in 1970. */
const VALID_FROM_MS = 0;
/** Renewal needs the CA's key on the owner's computer, so an unattended swarm cannot renew. */
const YEARS = { authority: 30, server: 10 };
const SERIAL_BYTES = 16;
const MAX_NAME_LENGTH = 64;

const SOON_MS = 60 * 24 * 3600 * 1000;
/** Years may pass until the owner flashes again. */
const RENEW_WITHIN_MS = 3 * YEAR_MS;

interface Outcome {
  readonly written: string[];
  readonly notes: string[];
}

interface Wanted extends Pick<SetUpOptions, 'folder' | 'hosts' | 'nowMs'> {
  readonly swarm: string;
}

/** A certificate and its key on disk. Each is undefined if it is missing or damaged. */
interface StoredPair {
  readonly certificateFile: string;
  readonly keyFile: string;
  readonly certificate: X509Certificate | undefined;
  readonly key: string | undefined;
}

/** Never overwrites a file. Throws UserError if a certificate lacks its key, or the reverse. */
export function ensureCertificates({ config, folder, hosts, nowMs }: SetUpOptions): Outcome {
  const [ca, server] = [readPair(folder, 'ca'), readPair(folder, 'server')];
  const written: string[] = [];
  const hasServer = isPair(
    server,
    'delete the remaining file and repeat this command to generate both',
  );
  // The CA's key is best stored elsewhere, and is needed only for a new certificate.
  const isKeptApart = hasServer && existsSync(ca.certificateFile) && !existsSync(ca.keyFile);
  if (!isKeptApart && !isPair(ca, 'restore the missing file'))
    written.push(...writePair(ca, newAuthority(config.swarm, nowMs)));
  if (!hasServer) {
    written.push(...writePair(server, newServer(textsOf(ca), hosts, nowMs)));
    return { written, notes: [] };
  }
  const fix =
    'to generate a new certificate, delete server.crt and server.key and repeat this command';
  const faults = [
    ...identityFaults(server, readPair(folder, 'ca'), hosts),
    ...expiry(server, nowMs + SOON_MS),
  ];
  return { written, notes: faults.map((fault) => `${fault}; ${fix}`) };
}

/**
 * Creates or replaces whatever a hub needs for the next years. Keys are kept, so a renewal replaces
 * single files, and any mix of old and new ones works. Throws UserError if the certificate does not
 * work and the CA's key is unavailable.
 */
export function renewCertificates(wanted: Wanted): Outcome {
  const { swarm, folder, hosts, nowMs } = wanted;
  mkdirSync(folder, { recursive: true });
  const [ca, server] = [readPair(folder, 'ca'), readPair(folder, 'server')];
  const isNew = !existsSync(ca.certificateFile) && !existsSync(ca.keyFile);
  if (!isNew && keyFaults(ca).length > 0)
    return { written: [], notes: checkWithoutKey(server, ca, wanted) };
  const written: string[] = [];
  if (ca.certificate === undefined)
    written.push(...writePair(ca, newAuthority(swarm, nowMs, ca.key)));
  // Only its issuer can renew an intermediate CA.
  else if (renewalReasons(ca, nowMs).length > 0 && ca.certificate.checkIssued(ca.certificate))
    written.push(...writePair(ca, renewedAuthority(textsOf(ca), nowMs)));
  const reasons = [
    ...identityFaults(server, readPair(folder, 'ca'), hosts),
    ...keyFaults(server),
    ...renewalReasons(server, nowMs),
  ];
  if (reasons.length > 0)
    written.push(...writePair(server, newServer(textsOf(ca), hosts, nowMs, server.key)));
  return { written, notes: [] };
}

function checkWithoutKey(server: StoredPair, ca: StoredPair, { hosts, nowMs }: Wanted): string[] {
  const fix =
    `Roost cannot renew the certificate, because ${keyFaults(ca)[0]}. Restore that file and repeat this command. ` +
    'If the key is lost, remove ca.crt and any ca.key to create a new CA, and flash every board';
  const [fault] = [
    ...identityFaults(server, ca, hosts),
    ...keyFaults(server),
    ...expiry(server, nowMs),
    ...expiry(ca, nowMs),
  ];
  if (fault !== undefined) throw new UserError(`${fault}. ${fix}`, 'config');
  const [reason] = [server, ca].flatMap((pair) => renewalReasons(pair, nowMs));
  return reason === undefined ? [] : [`${reason}. ${fix}`];
}

function isPair({ certificateFile: certificate, keyFile: key }: StoredPair, hint: string): boolean {
  const [one, other] = [certificate, key].map((path) => existsSync(path));
  if (one === other) return one!;
  const [here, gone] = one ? [certificate, key] : [key, certificate];
  const text = `${shownPath(here)} exists, but ${shownPath(gone)} is missing; ${hint}`;
  throw new UserError(text, 'config');
}

function identityFaults(server: StoredPair, ca: StoredPair, hosts: readonly string[]): string[] {
  const { certificate } = server;
  const [shown, shownCa] = [server, ca].map((pair) => shownPath(pair.certificateFile));
  if (ca.certificate === undefined) return [`${shownCa} is missing or damaged`];
  if (certificate === undefined) return [`${shown} is missing or damaged`];
  const isSigned =
    certificate.checkIssued(ca.certificate) && certificate.verify(ca.certificate.publicKey);
  const unnamed = hosts.filter(
    (host) => !(isIP(host) === 0 ? certificate.checkHost(host) : certificate.checkIP(host)),
  );
  return [
    ...(isSigned ? [] : [`${shown} was not signed by the CA in ${shownCa}`]),
    ...(unnamed.length === 0 ? [] : [`${shown} is not valid for ${unnamed.join(', ')}`]),
  ];
}

function keyFaults({ certificate, key, certificateFile, keyFile }: StoredPair): string[] {
  if (key === undefined)
    return [`${shownPath(keyFile)} is ${existsSync(keyFile) ? 'unreadable' : 'missing'}`];
  if (certificate === undefined || certificate.checkPrivateKey(createPrivateKey(key))) return [];
  return [`${shownPath(keyFile)} does not match ${shownPath(certificateFile)}`];
}

function expiry({ certificate, certificateFile }: StoredPair, neededUntilMs: number): string[] {
  if (certificate === undefined || Date.parse(certificate.validTo) > neededUntilMs) return [];
  const day = new Date(certificate.validTo).toISOString().slice(0, 10);
  return [`${shownPath(certificateFile)} is only valid until ${day}`];
}

function renewalReasons(pair: StoredPair, nowMs: number): string[] {
  const reasons = expiry(pair, nowMs + RENEW_WITHIN_MS);
  if (pair.certificate && Date.parse(pair.certificate.validFrom) > VALID_FROM_MS)
    reasons.push(
      `${shownPath(pair.certificateFile)} is not valid on a board whose clock is far behind`,
    );
  return reasons;
}

function readPair(folder: string, name: 'ca' | 'server'): StoredPair {
  const [certificateFile, keyFile] = [join(folder, `${name}.crt`), join(folder, `${name}.key`)];
  const key = attempt(() => readFileSync(keyFile));
  return {
    certificateFile,
    keyFile,
    certificate: attempt(() => new X509Certificate(readFileSync(certificateFile))) ?? undefined,
    key: key !== null && attempt(() => createPrivateKey(key)) ? key.toString() : undefined,
  };
}

function textsOf({ certificateFile, keyFile }: StoredPair): KeyPair {
  return { certificate: readFileSync(certificateFile, 'utf8'), key: readFileSync(keyFile, 'utf8') };
}

/** Writes the key first, because a certificate can be recreated from it. Returns the files written. */
function writePair(stored: StoredPair, { certificate, key }: KeyPair): string[] {
  const { certificateFile, keyFile } = stored;
  const isNewKey = key !== stored.key;
  if (isNewKey) {
    rmSync(keyFile, { force: true });
    writeNewSecret(keyFile, key);
  }
  writeAtomically(certificateFile, certificate);
  return isNewKey ? [certificateFile, keyFile] : [certificateFile];
}

export function newKey(): string {
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  return privateKey.export({ type: 'pkcs8', format: 'pem' }).toString();
}

export function newAuthority(swarm: string, nowMs: number, key = newKey()): KeyPair {
  const subject = { name: `Roost authority of ${swarm}` };
  return pairOf({ key, subject, issuer: null, hosts: [] }, nowMs);
}

/** Keeps the key and the subject, so either certificate of the CA verifies the same brokers. */
export function renewedAuthority({ certificate, key }: KeyPair, nowMs: number): KeyPair {
  return pairOf({ key, subject: { certificate }, issuer: null, hosts: [] }, nowMs);
}

/** `hosts` are the broker's host names or addresses. The first is the common name. */
export function newServer(
  issuer: KeyPair,
  hosts: readonly string[],
  nowMs: number,
  key = newKey(),
): KeyPair {
  const subject = { name: hosts[0]!.slice(0, MAX_NAME_LENGTH) };
  return pairOf({ key, subject, issuer, hosts }, nowMs);
}

function pairOf(
  request: Pick<CertificateRequest, 'key' | 'subject' | 'issuer' | 'hosts'>,
  nowMs: number,
): KeyPair {
  const certificate = issue({
    ...request,
    // The first byte keeps the random number positive.
    serial: randomBytes(SERIAL_BYTES).fill(0x7f, 0, 1),
    notBefore: new Date(VALID_FROM_MS),
    notAfter: new Date(nowMs + YEARS[request.issuer ? 'server' : 'authority'] * YEAR_MS),
  });
  return { certificate, key: request.key };
}

export interface SetUpOptions {
  /** All zones that use this broker. */
  readonly zones: readonly SwarmConfig[];
  /** The first zone, which supplies the swarm's name and file. */
  readonly config: SwarmConfig;
  /** Absolute. */
  readonly folder: string;
  /** The names and addresses of the broker's machine. The first is the primary one. */
  readonly hosts: readonly string[];
  readonly port: number;
  readonly nowMs: number;
}
