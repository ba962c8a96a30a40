/** Looks into gzip and zip files, because a backup of the swarm's directory may have any name. */

import { constants, gunzipSync } from 'node:zlib';

/** Expands to at most about 64 MB. */
const GZIP_HEAD_BYTES = 64 * 1024;
const ZIP_TAIL_BYTES = 1024 * 1024;
const ZIP_ENTRY = Buffer.from('PK\x01\x02', 'latin1');
const ZIP_NAME_LENGTH_AT = 28;
const ZIP_NAME_AT = 46;
const PRIVATE_ENTRY =
  /(^|\/)((swarm|release|ca)\.key|[^/]+\.(master|password)|roost\.passwd|notify\.url|tokens)$/;

/** The start of a gzip file's content. Null for any other file. */
export function gzipHead(content: Buffer): Buffer | null {
  if (content[0] !== 0x1f || content[1] !== 0x8b) return null;
  try {
    const head = content.subarray(0, GZIP_HEAD_BYTES);
    return gunzipSync(head, { finishFlush: constants.Z_SYNC_FLUSH });
  } catch {
    // The first bytes matched by chance.
    return null;
  }
}

/** Whether a zip file lists an entry with the name of one of Roost's secrets. */
export function isZipOfSecrets(content: Buffer): boolean {
  if (content.toString('latin1', 0, 4) !== 'PK\x03\x04') return false;
  const tail = content.subarray(-ZIP_TAIL_BYTES);
  for (let at = tail.indexOf(ZIP_ENTRY); at >= 0; at = tail.indexOf(ZIP_ENTRY, at)) {
    const start = at + ZIP_NAME_AT;
    if (start > tail.length) break;
    at = start + tail.readUInt16LE(at + ZIP_NAME_LENGTH_AT);
    if (PRIVATE_ENTRY.test(tail.toString('latin1', start, at))) return true;
  }
  return false;
}
