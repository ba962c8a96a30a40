/** Releases of a few kilobytes for tests of flashing: whole as far as the guard looks, with a shell script as the member. */

import { createHash } from 'node:crypto';
import { chmodSync, cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { MANIFEST_FILE } from '../../firmware/update/release.ts';

const GUARD = join(import.meta.dirname, '../../firmware/system/guard');

export interface FakeReleaseOptions {
  readonly version?: string;
  readonly arch?: string;
  readonly wire?: number;
  /** What the member does: sh, which may set radio, store and body, or end. */
  readonly behaviour?: string;
  /** In place of that script: the whole of bin/roost. */
  readonly program?: string;
  /** Further files, by path. */
  readonly files?: Readonly<Record<string, string | Buffer>>;
}

/** Says how it is, and sleeps: as long as it is let, but not for ever. */
const MEMBER = `#!/bin/sh
here=$(dirname "$(readlink -f "$0")")
if [ "$1" = check ]; then . "$here/../lib/check"; exit; fi
radio=joined store=ok body=ok
. "$here/../lib/behaviour"
mkdir -p "$ROOST_ROOT/run/roost"
printf '%s\\n' "pid=$$" "role=$1" "id=$2" "radio=$radio" "store=$store" "body=$body" > "$ROOST_ROOT/run/roost/health"
exec sleep 300
`;

/** This machine, as Debian calls it. */
export const ARCH = process.arch === 'arm64' ? 'arm64' : 'amd64';

/** Writes it into `folder`, which becomes that; returns the id. */
export function makeRelease(folder: string, options: FakeReleaseOptions = {}): string {
  const { version = '1.1.0', arch = ARCH, wire = 1, behaviour = '', program = MEMBER } = options;
  mkdirSync(folder, { recursive: true });
  cpSync(GUARD, join(folder, 'guard'), { recursive: true });
  const manifest = { schemaVersion: 1, name: 'roost', version, arch, node: '24.21.0', wire };
  const files = {
    [MANIFEST_FILE]: JSON.stringify(manifest),
    'bin/roost': program,
    'lib/behaviour': behaviour,
    'lib/check': 'exit 0\n',
    'lib/big.bin': Buffer.alloc(200_000, 'the same in all releases '),
    'systemd/roost-robot.service': '[Service]\n',
    'systemd/roost-pad.service': '[Service]\n',
    'systemd/roost-monitor.service': '[Service]\n',
    ...options.files,
  };
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content, { mode: path.startsWith('bin/') ? 0o755 : 0o644 });
  }
  return `${version}-${writeSums(folder)}`;
}

/** Writes SHA256SUMS anew; returns its digits in the id. */
export function writeSums(folder: string): string {
  const paths = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.name !== 'SHA256SUMS')
    .map(({ parentPath, name }) => join(parentPath, name).slice(folder.length + 1))
    .sort();
  const sha256 = (data: Buffer) => createHash('sha256').update(data).digest('hex');
  const lines = paths.map((path) => `${sha256(readFileSync(join(folder, path)))}  ${path}\n`);
  writeFileSync(join(folder, 'SHA256SUMS'), lines.join(''));
  for (const path of ['bin/roost', 'guard/slots']) chmodSync(join(folder, path), 0o755);
  return sha256(Buffer.from(lines.join(''))).slice(0, 12);
}

/** A copy of the release in `from`, with a change. */
export function variantOf(from: string, folder: string, change: (folder: string) => void): string {
  cpSync(from, folder, { recursive: true });
  change(folder);
  writeSums(folder);
  return folder;
}
