/** Creates a CA for the swarm, and a broker certificate signed by it. A failure is a UserError. */

import { generateKeyPairSync, randomBytes } from 'node:crypto';
import type { CertificateRequest, KeyPair } from './certificate-request.ts';
import { issue } from './issue.ts';

export const YEAR_MS = 365.25 * 24 * 3600 * 1000;
/** A board without a battery-backed clock or a time server may start in 1970. */
export const VALID_FROM_MS = 0;
/** Renewal needs the CA's key on the owner's computer, so an unattended swarm cannot renew. */
const YEARS = { authority: 30, server: 10 };
const SERIAL_BYTES = 16;
const MAX_NAME_LENGTH = 64;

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
