/** The ar format, the container of a Debian package: a few files, each after a 60-byte header. */

const MAGIC = '!<arch>\n';
const HEADER = 60;
const NAME = 16;
const SIZE_AT = 48;
const SIZE = 10;

interface ArFile {
  readonly name: string;
  readonly bytes: Uint8Array;
}

/** All files get the same fixed time, owner and mode. */
export function writeAr(files: readonly ArFile[]): Buffer {
  const pieces: Uint8Array[] = [Buffer.from(MAGIC)];
  for (const { name, bytes } of files) {
    const fields = [
      name.padEnd(NAME),
      '315532800'.padEnd(12),
      '0'.padEnd(6),
      '0'.padEnd(6),
      '100644'.padEnd(8),
    ];
    pieces.push(Buffer.from(`${fields.join('')}${String(bytes.length).padEnd(SIZE)}\`\n`), bytes);
    if (bytes.length % 2 === 1) pieces.push(Buffer.from('\n'));
  }
  return Buffer.concat(pieces);
}

/** Returns null for an invalid or truncated archive. The files' bytes are views into `archive`. */
export function readAr(archive: Buffer): ArFile[] | null {
  if (archive.toString('latin1', 0, MAGIC.length) !== MAGIC) return null;
  const files: ArFile[] = [];
  for (let at = MAGIC.length; at < archive.length;) {
    const header = archive.toString('latin1', at, at + HEADER);
    const digits = header.slice(SIZE_AT, SIZE_AT + SIZE).trim();
    if (header.length < HEADER || !header.endsWith('`\n') || !/^\d+$/.test(digits)) return null;
    const start = at + HEADER;
    const end = start + Number(digits);
    if (end > archive.length) return null;
    files.push({
      name: header.slice(0, NAME).trim().replace(/\/$/, ''),
      bytes: archive.subarray(start, end),
    });
    at = end + (end % 2);
  }
  return files;
}
