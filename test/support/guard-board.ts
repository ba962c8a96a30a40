/**
 * A board for tests of the guard that is a folder: ROOST_ROOT leads there, and systemctl is fake-systemctl. Its releases
 * are small, and their firmware is a shell script that does what its release is called after.
 */

import { execFileSync, type SpawnSyncReturns, spawn, spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readlinkSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ARCH, writeSums } from './fake-release.ts';
import { until } from './until.ts';

const GUARD = fileURLToPath(new URL('../../firmware/system/guard', import.meta.url));
export const FAKE_SYSTEMCTL = fileURLToPath(new URL('./fake-systemctl', import.meta.url));
const NO_SYNC = fileURLToPath(new URL('./no-sync', import.meta.url));
const WAIT_MS = 60_000;

/**
 * `refuses`: its check says no to every configuration. `silent`: it runs and says nothing of its health. `compiles`: it is
 * well, and knows compiled configurations. `follows`: it replaces its program `drive`, which may say `bad`.
 * `calls`: it has joined, and reports the content of `lib/checked-radio` once the guard requests a peer check.
 */
type Behaviour =
  'well' | 'alone' | 'exits' | 'offline' | 'silent' | 'refuses' | 'compiles' | 'calls' | 'follows';

const PROGRAM = `#!/bin/sh
folder=$(dirname "$(readlink -f "$0")")/..
does=$(cat "$folder/lib/behaviour")
if [ "$1" = check ]; then
  case "$*" in *--compile-for*)
    [ "$does" = compiles ] || exit 2
    (umask 077 && mkdir "$NODE_COMPILE_CACHE/v1" && echo code >"$NODE_COMPILE_CACHE/v1/code")
    echo compiled
    exit 0
    ;;
  esac
  [ "$does" != refuses ] || { echo "roost: swarm.yaml:3:1: this is not for me" >&2; exit 3; }
  exit 0
fi
[ "$does" != exits ] || exit 7
while [ "$does" = follows ]; do
  link=$(readlink "$ROOST_ROOT/opt/roost/current")
  if grep -qs bad "$ROOST_ROOT/opt/roost/$link/etc/drive"; then body='lost losses=2'; else body=ok; fi
  mkdir -p "$ROOST_ROOT/run/roost"
  printf '%s\\n' pid=$$ radio=joined store=ok body=$body "deployment=\${link##*/}" >"$ROOST_ROOT/run/roost/health.new"
  mv "$ROOST_ROOT/run/roost/health.new" "$ROOST_ROOT/run/roost/health"
  while [ "$ROOST_ROOT/opt/roost/current" -ef "$ROOST_ROOT/opt/roost/$link" ]; do sleep 0.05; done
done
radio=joined
while [ "$does" = calls ]; do
  mkdir -p "$ROOST_ROOT/run/roost" && cd "$ROOST_ROOT/run/roost"
  printf '%s\\n' pid=$$ radio=$radio store=ok body=ok >health.new
  mv health.new health
  echo pid=$$ >health.checked
  while [ -e health.checked ]; do sleep 0.05; done
  radio=$(cat "$folder/lib/checked-radio")
done
[ "$does" != offline ] || radio=down
[ "$does" != alone ] || radio=up
if [ "$does" != silent ] && [ "$1" != monitor ]; then
  mkdir -p "$ROOST_ROOT/run/roost"
  printf '%s\\n' pid=$$ radio=$radio store=ok body=ok >"$ROOST_ROOT/run/roost/health.new"
  mv "$ROOST_ROOT/run/roost/health.new" "$ROOST_ROOT/run/roost/health"
fi
exec sleep 300
`;

export interface FakeRelease {
  readonly id: string;
  readonly folder: string;
}

export interface ReleaseOptions {
  readonly version?: string;
  readonly behaviour?: Behaviour;
  readonly arch?: string;
  /** Of another checkout. */
  readonly guard?: string;
  /** More files, or others. */
  readonly files?: Readonly<Record<string, string>>;
}

/** Writes its tree into a folder of its own below `parent`. */
export function makeFakeRelease(parent: string, options: ReleaseOptions = {}): FakeRelease {
  const { version = '1.0.0', behaviour = 'well', arch = ARCH, files = {} } = options;
  const { guard = GUARD } = options;
  const folder = join(parent, `${version}-${behaviour}-${readdirSync(parent).length}`);
  const contents: Record<string, string> = {
    'bin/roost': PROGRAM,
    'lib/behaviour': behaviour,
    'lib/runtime': 'the same in all releases\n'.repeat(1000),
    'manifest.json': JSON.stringify({ schemaVersion: 1, name: 'roost', version, arch, wire: 1 }),
    ...Object.fromEntries(
      ['robot', 'pad', 'monitor'].map((role) => [`systemd/roost-${role}.service`, '[Unit]\n']),
    ),
    ...files,
  };
  for (const [path, content] of Object.entries(contents)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  cpSync(guard, join(folder, 'guard'), { recursive: true });
  return { id: `${version}-${writeSums(folder)}`, folder };
}

export function tarOf(folder: string, paths: readonly string[] = ['.']): Buffer {
  return execFileSync('tar', ['-c', '-f', '-', '-C', folder, ...paths], { maxBuffer: 1 << 28 });
}

interface Ran {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export class GuardBoard {
  /** Its root. */
  readonly root: string;
  /** More for the environment of the guard. */
  env: Record<string, string> = { ROOST_STAY_S: '0', ROOST_RETRY_S: '0' };

  private readonly first: string;

  /** `root` may be there from another board. `first`: the guard that comes to it first. */
  constructor(root: string, first = GUARD) {
    this.root = root;
    this.first = first;
    mkdirSync(join(root, 'etc/systemd/system'), { recursive: true });
  }

  /** A command of the guard: of the one on the board, or else of the first. */
  slots(argv: readonly string[], input: Buffer | string = ''): Ran {
    return this.run([this.guard, ...argv], input);
  }

  /** Runs shell code that may call and replace the functions of the guard. */
  call(code: string, input: Buffer | string = ''): Ran {
    const load = 'set -- result; . "$0" >/dev/null; beside';
    return this.run(['sh', '-c', `${load}\n${code}`, this.guard], input);
  }

  get guard(): string {
    const own = join(this.root, 'opt/roost/guard/slots');
    return existsSync(own) ? own : join(this.first, 'slots');
  }

  run([program, ...args]: readonly string[], input: Buffer | string = ''): Ran {
    const ran: SpawnSyncReturns<string> = spawnSync(program!, args, {
      env: { ...process.env, ...this.environment(), ...this.env },
      input,
      encoding: 'utf8',
      timeout: 2 * WAIT_MS,
    });
    if (ran.error !== undefined) throw ran.error;
    return { code: ran.status, stdout: ran.stdout, stderr: ran.stderr };
  }

  /** Somebody has a deployment tried, and goes away as soon as the trial has begun. */
  async tryAndGo(...argv: readonly string[]): Promise<void> {
    const env = { ...process.env, ...this.environment(), ...this.env };
    const asks = spawn(this.guard, ['try', ...argv], { env, stdio: 'ignore' });
    const gone = new Promise((resolve) => asks.once('close', resolve));
    try {
      await until('the trial', () => existsSync(join(this.root, 'opt/roost/trial')), WAIT_MS);
    } finally {
      // The guard ignores signals until it has recorded the trial.
      const signals = setInterval(() => asks.kill('SIGTERM'), 50);
      await gone;
      clearInterval(signals);
    }
  }

  /** What tells the guard that this is its board. */
  environment(): Record<string, string> {
    const PATH = `${NO_SYNC}:${process.env.PATH}`;
    return { PATH, LC_ALL: 'C', ROOST_ROOT: this.root, ROOST_SYSTEMCTL: FAKE_SYSTEMCTL };
  }

  /** Throws what it complained, unless it ends with 0. */
  must(argv: readonly string[], input: Buffer | string = ''): string {
    const { code, stdout, stderr } = this.slots(argv, input);
    if (code !== 0)
      throw new Error(`slots ${argv.join(' ')} ended with ${code}: ${stderr}${stdout}`);
    return stdout.trim();
  }

  /** Takes it, with a configuration, and tries it: what the guard says in the end. */
  flash({ id, folder }: FakeRelease, { etc = etcTar(), wait = '60' } = {}): string {
    this.must(['bootstrap']);
    this.must(['receive', id], tarOf(folder));
    const number = this.must(['deploy', id, '--etc'], etc);
    this.slots(['try', number, '--wait', wait]);
    return this.must(['result']);
  }

  /** The release behind `current`; null when nothing is deployed. */
  current(): string | null {
    try {
      const deployment = readlinkSync(join(this.root, 'opt/roost/current'));
      const release = readlinkSync(join(this.root, 'opt/roost', deployment, 'release'));
      return release.split('/').at(-1)!;
    } catch {
      return null;
    }
  }

  facts(): Map<string, string> {
    const lines = this.must(['facts']).split('\n');
    return new Map(lines.map((line) => [line.split('=')[0]!, line.slice(line.indexOf('=') + 1)]));
  }

  /** Kills all processes of its units, as a power cut does, and forgets /run. */
  powerCut(): void {
    const { code, stderr } = this.run([FAKE_SYSTEMCTL, 'power-cut']);
    if (code !== 0) throw new Error(stderr);
    rmSync(join(this.root, 'run'), { recursive: true, force: true });
  }

  /**
   * Waits until the guard sees a running member. Starts are asynchronous, so call this after a boot or a rollback and
   * before a step that depends on the member's health, which includes the next flash.
   */
  waitForMember(): void {
    const isActive = `grep -qsx active "$ROOST_ROOT"/run/fake/roost-robot.service.state`;
    const script = `until [ -s "$ROOST_ROOT/run/roost/health" ] && ${isActive}; do sleep 0.05; done`;
    const { code } = this.run(['timeout', `${WAIT_MS / 1000}`, 'sh', '-c', script]);
    if (code !== 0) throw new Error(`the member of ${this.root} does not start`);
  }

  /** Another board with what is on this one, whose power has to be off. It boots, and its member is well. */
  copy(root: string): GuardBoard {
    cpSync(this.root, root, { recursive: true, verbatimSymlinks: true, preserveTimestamps: true });
    const board = new GuardBoard(root);
    board.boot();
    board.waitForMember();
    return board;
  }

  /** What a boot starts: the member, and the trial when there is one. */
  boot(): void {
    const wanted = join(this.root, 'etc/systemd/system/multi-user.target.wants');
    const units = readdirSync(wanted).filter((name) => /^roost-(robot|pad)/.test(name));
    if (this.current() !== null) this.run([FAKE_SYSTEMCTL, 'start', ...units]);
    if (existsSync(join(this.root, 'opt/roost/trial'))) this.slots(['trial']);
  }
}

/** A configuration; the scratch of it is gone when this returns. */
export function etcTar({
  role = 'robot',
  id = 'r1',
  more = {} as Record<string, string>,
} = {}): Buffer {
  const folder = mkdtempSync(join(tmpdir(), 'roost-etc-'));
  const files = {
    'swarm.yaml': 'swarm: test\n',
    'member.env': `ROOST_ROLE=${role}\nROOST_ID=${id}\nROOST_MONITOR=no\nROOST_CONFIGURATION=0123456789ab\n`,
    'swarm.key': 'secret\n',
    ...more,
  };
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  const tar = tarOf(folder);
  rmSync(folder, { recursive: true });
  return tar;
}
