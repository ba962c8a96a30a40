/** The token and certificate files that the monitor and `roost flash` both read. */

import { randomBytes, X509Certificate } from 'node:crypto';

/** In the monitor's state directory. */
export const CERTIFICATE_FILE = 'monitor-tls.crt';

const TOKEN_BYTES = 24;

export function newTokenLine(name: string, access: 'read' | 'charging' | 'command'): string {
  const token = randomBytes(TOKEN_BYTES).toString('hex');
  return `${name} ${token}${{ read: ' read-only', charging: ' charging', command: '' }[access]}\n`;
}

/** The SHA-256 fingerprint, as browsers show it. Null unless the text has a certificate. */
export function fingerprintOf(pem: string): string | null {
  try {
    return new X509Certificate(pem).fingerprint256;
  } catch {
    return null;
  }
}
