/** Reads the validity of a broker's certificate and CA, with a TLS handshake that does not log in. */

import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import type { DetailedPeerCertificate } from 'node:tls';
import { isSecure, parseBrokerUrl } from '../settings/broker-url.ts';
import { readAuthority } from './broker-access.ts';
import { tlsOpener } from './open-client.ts';
import { connectTcp, MAX_HANDSHAKE_MS } from './tcp.ts';

export interface CertificateDates {
  readonly isAuthority: boolean;
  readonly fromMs: number;
  readonly untilMs: number;
}

const PEM = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;

/** Never rejects. Resolves to null if the broker does not use TLS, or the handshake fails. */
export async function certificateDates(
  url: string,
  caFile: string | null,
): Promise<CertificateDates[] | null> {
  const at = parseBrokerUrl(url);
  if (typeof at === 'string' || !isSecure(at)) return null;
  const ca = readAuthority(caFile);
  if (typeof ca === 'string') return null;
  const openTls = await tlsOpener();
  const socket = openTls(at, ca, connectTcp(at).unref()).on('error', () => {});
  try {
    await once(socket, 'secureConnect', { signal: AbortSignal.timeout(MAX_HANDSHAKE_MS) });
    const chain = chainOf(socket.getPeerCertificate(true));
    // The local copy of the CA decides. Its file may also hold replaced or unrelated CAs.
    const authorities = (ca?.toString().match(PEM) ?? [])
      .map((pem) => new X509Certificate(pem))
      .filter(({ publicKey }) => chain.some((certificate) => certificate.verify(publicKey)))
      .sort((a, b) => Date.parse(b.validTo) - Date.parse(a.validTo));
    return [chain[0]!, ...authorities.slice(0, 1)].map(({ validFrom, validTo }, index) => ({
      isAuthority: index > 0,
      fromMs: Date.parse(validFrom),
      untilMs: Date.parse(validTo),
    }));
  } catch {
    return null;
  } finally {
    socket.destroy();
  }
}

function chainOf(leaf: DetailedPeerCertificate): X509Certificate[] {
  // A root is its own issuer.
  const chain = new Set([leaf]);
  for (const { issuerCertificate } of chain) if (issuerCertificate) chain.add(issuerCertificate);
  return [...chain].map(({ raw }) => new X509Certificate(raw));
}
