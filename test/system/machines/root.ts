/**
 * Root file systems of Debian, as tarballs in the user's cache: made once for each choice of suite, kind of
 * machine and packages (20 to 40 seconds), unpacked for each test (a second).
 */

import { createHash } from 'node:crypto';
import { existsSync, mkdirSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { registerArm } from './binfmt.ts';
import { must, mustBeRoot } from './must.ts';

export interface Root {
  readonly suite: 'bookworm' | 'trixie';
  readonly arch: 'amd64' | 'arm64';
  readonly packages: readonly string[];
}

const OWN_ARCH = process.arch === 'arm64' ? 'arm64' : 'amd64';
const BOOTS = [
  'systemd',
  'systemd-sysv',
  'dbus',
  'openssh-server',
  'sudo',
  'iproute2',
  'libatomic1',
];

/** What a robot board has before anything of ours is on it. */
export const BOARD: Root = { suite: 'bookworm', arch: OWN_ARCH, packages: BOOTS };

/** A board with Python, as Raspberry Pi OS has it. */
export const PYTHON_BOARD: Root = { ...BOARD, packages: [...BOOTS, 'python3-venv'] };

/** A board that answers to its .local name, with the packages that First charge asks for. */
export const MDNS_BOARD: Root = {
  ...BOARD,
  packages: [...BOOTS, 'python3', 'avahi-daemon', 'libnss-mdns'],
};

/** A board that is set up at its first boot by what lies on its boot partition. */
export const CLOUD_BOARD: Root = {
  suite: 'trixie',
  arch: OWN_ARCH,
  packages: [...BOOTS, 'cloud-init', 'netplan.io'],
};

/** Third-party servers that Roost connects to. */
export const SERVERS: Root = {
  suite: 'trixie',
  arch: OWN_ARCH,
  packages: [
    ...BOOTS,
    'python3',
    'curl',
    'ca-certificates',
    'mosquitto',
    'mosquitto-clients',
    'nats-server',
    'ejabberd',
    'prometheus',
    'ntfy',
  ],
};

/** A board with the libraries that robot programs commonly use. */
export const LIBRARY_BOARD: Root = {
  suite: 'trixie',
  arch: OWN_ARCH,
  packages: [
    ...BOOTS,
    'mosquitto',
    'openssl',
    'python3-opencv',
    'python3-serial',
    'python3-gpiozero',
    'python3-smbus2',
    'python3-spidev',
    'libfastdds-dev',
    'fastdds-tools',
    'g++',
  ],
};

/** Programs of a 64-bit ARM; it is entered, not booted: units are looked at on the others. */
export const ARM_BOARD: Root = {
  suite: 'bookworm',
  arch: 'arm64',
  packages: ['systemd', 'libstdc++6', 'libatomic1'],
};

/** Unpacks one into an empty folder. Needs root; the first time also the Debian mirror. */
export function unpackRoot(root: Root, folder: string): void {
  mustBeRoot();
  if (root.arch === 'arm64') registerArm();
  must('tar', '-xpf', tarball(root), '-C', folder, '--numeric-owner');
}

/** The folder of a flat apt repository with these Debian packages and their dependencies. */
export function aptRepository(contents: Root): string {
  const download = `mkdir -p "$new" && cd "$new" &&
    mmdebstrap --variant=extract --extract-hook='sync-out /var/cache/apt/archives .' "$@" /dev/null &&
    dpkg-scanpackages . >Packages`;
  return cached(contents, 'apt', download);
}

/** The path of the cached root, which is downloaded if necessary. */
export function tarball(root: Root): string {
  return cached(root, 'tar', 'mmdebstrap --format=tar --variant=minbase "$@" "$new"');
}

/** `script` gets mmdebstrap's arguments, and writes to `$new`. */
function cached({ suite, arch, packages }: Root, extension: string, script: string): string {
  const cache = process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache');
  const folder = join(cache, 'roost-machines');
  const key = createHash('sha256').update(packages.join(' ')).digest('hex').slice(0, 8);
  const file = join(folder, `${suite}-${arch}-${key}.${extension}`);
  if (existsSync(file)) return file;
  mkdirSync(folder, { recursive: true });
  process.stderr.write(`downloading Debian packages: ${suite} for ${arch}\n`);
  // Files of tests run side by side: one makes it, and the others wait.
  const make = `file=$1 new=$1.new; shift; [ -e "$file" ] || { ${script} && mv "$new" "$file"; }`;
  must('flock', `${file}.lock`, 'sh', '-c', make, 'sh', file, ...options(arch, packages), suite);
  return file;
}

function options(arch: string, packages: readonly string[]): string[] {
  const include = packages.length > 0 ? [`--include=${packages.join(',')}`] : [];
  return ['--quiet', `--architectures=${arch}`, ...include];
}
