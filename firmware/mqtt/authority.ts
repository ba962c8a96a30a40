/**
 * Reads the certificate of the CA that signs the broker's certificate.
 *
 * The file is read at each connect, because a member outlives its certificates and renewal only
 * copies a file. TLS accepts any bytes as a CA list and fails later with an unhelpful error, so the
 * file is validated here.
 */

import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { shownPath } from '../config/shown-path.ts';
import { decodeText } from '../config/text/decode.ts';

const HINT = "copy the broker's ca.crt to that path, or fix broker.caFile";

/** Returns the certificate, an error message, or null if no file is configured. */
export function readAuthority(caFile: string | null): Buffer | string | null {
  if (caFile === null) return null;
  const where = shownPath(caFile);
  let bytes: Buffer;
  try {
    bytes = readFileSync(caFile);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    const what = code === 'ENOENT' ? 'was not found' : `cannot be read (${message})`;
    return `the CA certificate ${where} ${what}; ${HINT}`;
  }
  const certificate = Buffer.from(decodeText(bytes));
  try {
    new X509Certificate(certificate);
  } catch {
    return `${where} is not a valid CA certificate; ${HINT}`;
  }
  return certificate;
}
