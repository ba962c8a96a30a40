/**
 * Reads the certificate of the CA that signs the broker's certificate.
 *
 * The file is read at each connect, because a member outlives its certificates and renewal only
 * copies a file. TLS accepts any bytes as a CA list and fails later with an unhelpful error, so the
 * file is validated here.
 */

import { X509Certificate } from 'node:crypto';
import { shownPath } from '../platform/command-line.ts';
import { ConfigError } from '../settings/config-error.ts';
import { decodeText } from '../settings/text/decode.ts';
import { MAX_CERTIFICATES_BYTES, readBytes } from '../settings/text/read-file.ts';

const HINT = "copy the broker's ca.crt to that path, or fix broker.caFile";
const HINTS = { what: 'the CA certificate', missing: HINT, folder: HINT };

/** Returns the certificate, an error message, or null if no file is configured. */
export function readAuthority(caFile: string | null): Buffer | string | null {
  if (caFile === null) return null;
  try {
    const { bytes } = readBytes(caFile, MAX_CERTIFICATES_BYTES, HINTS);
    const certificate = Buffer.from(decodeText(bytes));
    new X509Certificate(certificate);
    return certificate;
  } catch (error) {
    if (error instanceof ConfigError) return error.message;
    return `${shownPath(caFile)} is not a valid CA certificate; ${HINT}`;
  }
}
