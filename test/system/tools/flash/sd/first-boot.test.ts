/**
 * The script of the first boot, run in a folder as its root, with programs in place of dpkg, systemctl and the guard that note
 * what they are asked for. Power fails before each third program that it calls; with ROOST_EVERY_STEP=1, before each.
 * test/tools/flash/sd/first-boot.test.ts has the wording of its report.
 */

import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { networkConfig } from '../../../../../tools/flash/sd/cloud-init.ts';
import { firstBootScript } from '../../../../../tools/flash/sd/first-boot.ts';
import { scratchFolder } from '../../../../support/scratch.ts';
import { fakeRequest, SECRET } from '../../../../tools/flash/sd/fake-card.ts';

const scratch = scratchFolder();
const request = fakeRequest();
const release = request.package.release;

const STEP = process.env.ROOST_EVERY_STEP === '1' ? 1 : 3;
/** Ends with this when its power is cut. */
const POWER_CUT = 99;
/** Programs that the script calls, each a place where power may fail. */
const CALLED = [
  'cat',
  'chmod',
  'cp',
  'cut',
  'date',
  'dd',
  'dirname',
  'dpkg',
  'grep',
  'mkdir',
  'mv',
  'rm',
  'sed',
  'sha256sum',
  'stat',
  'sync',
  'systemctl',
  'tail',
  'tr',
  'wc',
];

interface Fakes {
  readonly dpkg?: string;
  readonly deploy?: string;
  readonly try?: string;
}

class Board {
  readonly root: string;
  readonly boot: string;
  readonly #bin: string;
  readonly #env: NodeJS.ProcessEnv;

  constructor(name: string, fakes: Fakes = {}) {
    this.root = join(scratch, name);
    this.boot = join(this.root, 'boot/firmware');
    this.#bin = join(this.root, 'bin');
    for (const folder of [
      'boot/firmware/roost',
      'bin',
      'etc/systemd/system',
      'var/lib/cloud',
      'var/log',
      'run/roost',
      'usr/lib/roost/release/guard',
    ])
      mkdirSync(join(this.root, folder), { recursive: true });
    this.#env = {
      ...process.env,
      ROOST_ROOT: this.root,
      PATH: `${this.#bin}:${process.env.PATH}`,
      CUT_AT: '0',
    };
    this.fill();
    this.#program('dpkg', fakes.dpkg ?? 'exit 0');
    this.#program('systemctl', 'exit 0');
    this.#program(
      'slots',
      `case $1 in
      deploy) cat >"$ROOST_ROOT/given.part"; ${fakes.deploy ?? 'mv "$ROOST_ROOT/given.part" "$ROOST_ROOT/given"; echo 1'} ;;
      try) ${fakes.try ?? 'echo "good 1" >"$ROOST_ROOT/result"; echo VERDICT'} ;;
      result) [ ! -f "$ROOST_ROOT/result" ] || cat "$ROOST_ROOT/result" ;;
    esac`,
      'usr/lib/roost/release/guard/slots',
    );
    for (const called of CALLED.filter((one) => one !== 'dpkg' && one !== 'systemctl'))
      this.#program(called, `PATH=${process.env.PATH} exec ${called} "$@"`);
  }

  /** As roost flash leaves it. */
  fill(job = request.job, etcTar = request.etcTar): void {
    const changed = { ...request, job, etcTar };
    mkdirSync(join(this.boot, 'roost'), { recursive: true });
    writeFileSync(join(this.boot, 'roost/etc.tar'), etcTar);
    writeFileSync(join(this.boot, `roost/${release}.deb`), request.package.content);
    writeFileSync(join(this.boot, 'roost/first-boot.sh'), firstBootScript(changed));
    writeFileSync(join(this.boot, 'network-config'), networkConfig(request.settings.wifi!));
  }

  /** Each first counts, and dies with its parent at the one that it is told. */
  #program(name: string, text: string, path = `bin/${name}`): void {
    // Programs of one pipe come here at the same time.
    const power = `printf . >>"$ROOST_ROOT/count"
read -r dots <"$ROOST_ROOT/count" || true
[ "$CUT_AT" = 0 ] || [ "\${#dots}" -lt "$CUT_AT" ] || { kill -9 0; exit ${POWER_CUT}; }`;
    const note = ['dpkg', 'systemctl', 'slots'].includes(name)
      ? `echo "${name} $*" >>"$ROOST_ROOT/calls"`
      : '';
    writeFileSync(join(this.root, path), `#!/bin/sh\n${power}\n${note}\n${text}\n`, {
      mode: 0o755,
    });
  }

  /** `arm` as cloud-init does at each boot, then the unit if there is one. Null when power failed. */
  start(cutAt = 0): number | null {
    rmSync(join(this.root, 'count'), { force: true });
    const onCard = join(this.boot, 'roost/first-boot.sh');
    if (existsSync(onCard) && this.#sh(onCard, ['arm', 'start'], cutAt) === null) return null;
    return this.hasUnit
      ? this.#sh(join(this.root, 'var/lib/roost-first-boot/first-boot.sh'), ['run'], cutAt)
      : 0;
  }

  get hasUnit(): boolean {
    return existsSync(join(this.root, 'etc/systemd/system/roost-first-boot.service'));
  }

  #sh(script: string, args: string[], cutAt: number): number | null {
    const { status, signal } = spawnSync('setsid', ['-w', 'sh', script, ...args], {
      env: { ...this.#env, CUT_AT: `${cutAt}` },
    });
    return signal !== null || status === 137 ? null : status;
  }

  read(path: string): string {
    const full = join(this.root, path);
    return existsSync(full) ? readFileSync(full, 'utf8') : '';
  }

  get report(): string {
    return this.read('boot/firmware/roost-first-boot.txt');
  }

  /** The last line of the report, without its time. */
  get lastReported(): string {
    return this.report.trimEnd().split('\n').at(-1)!.replace(/^\S+ /, '');
  }

  /** Files below a folder with the secret in them. */
  holding(secret: string, below = ''): string[] {
    const { stdout } = spawnSync('grep', ['-rlF', '-e', secret, join(this.root, below)], {
      encoding: 'utf8',
    });
    return stdout
      .split('\n')
      .filter((line) => line !== '')
      .map((line) => line.slice(this.root.length + 1))
      .sort();
  }
}

describe('the first boot', () => {
  test('installs and deploys the firmware, and removes the secrets and its own files', () => {
    const board = new Board('well');
    const key = request.settings.wifi!.key!;
    writeFileSync(join(board.root, 'var/log/cloud-init.log'), `config: {'password': '${key}'}\n`);
    expect(board.start()).toBe(0);
    expect(board.read('given')).toBe(SECRET.repeat(300));
    expect(board.read('calls').split('\n')).toEqual([
      'systemctl daemon-reload',
      'systemctl enable roost-first-boot.service',
      'systemctl start --no-block roost-first-boot.service',
      'dpkg --configure -a',
      `dpkg -i ${board.boot}/roost/${release}.deb`,
      'slots result',
      `slots deploy ${release} --etc`,
      'slots try 1 --wait 120 --need store=ok',
      'systemctl disable roost-first-boot.service',
      'systemctl daemon-reload',
      '',
    ]);
    expect(board.holding(SECRET)).toEqual(['given']);
    expect(board.holding(key)).toEqual([]);
    expect(board.read('var/log/cloud-init.log')).toBe(
      `config: {'password': '${'x'.repeat(64)}'}\n`,
    );
    expect(readdirSync(board.boot).sort()).toEqual(['network-config', 'roost-first-boot.txt']);
    expect(existsSync(join(board.root, 'var/lib/roost-first-boot'))).toBe(false);
    expect(board.hasUnit).toBe(false);
    expect(board.report).toContain('VERDICT');
  });

  test('finishes after a power cut at any step, and neither loses the key nor leaves a copy', () => {
    const whole = new Board('whole');
    whole.start();
    const programs = whole.read('count').length;
    expect(programs).toBeGreaterThan(40);
    let cuts = 0;
    for (let at = 1; at <= programs; at += STEP) {
      const board = new Board(`cut-${at}`);
      if (board.start(at) === null) cuts++;
      // Until it is handed over, it is somewhere.
      if (board.read('given') === '') expect(board.holding(SECRET), `cut at ${at}`).not.toEqual([]);
      for (
        let boot = 0;
        boot < 3 && (board.hasUnit || existsSync(join(board.boot, 'roost')));
        boot++
      )
        board.start();
      expect(board.read('given'), `cut at ${at}`).toBe(SECRET.repeat(300));
      expect(
        board.holding(SECRET).filter((path) => !path.startsWith('given')),
        `cut at ${at}`,
      ).toEqual([]);
      expect(board.report).toContain(whole.lastReported);
      expect(board.hasUnit).toBe(false);
      rmSync(board.root, { recursive: true });
    }
    expect(cuts).toBeGreaterThan(programs / STEP / 2);
  });

  test('waits for a trial that resumed after a power cut, and starts no second one', () => {
    const board = new Board('trial', {
      try: 'echo trial >"$ROOST_ROOT/result"; exit 1',
    });
    expect(board.start()).toBe(1);
    // The trial ends when the script waits for it.
    const sleep = '#!/bin/sh\necho "good 1" >"$ROOST_ROOT/result"\n';
    writeFileSync(join(board.root, 'bin/sleep'), sleep, { mode: 0o755 });
    expect(board.start()).toBe(0);
    expect(board.read('calls').match(/slots try/g)).toHaveLength(1);
    expect(board.hasUnit).toBe(false);
  });

  test('tries a failing installation ten times, and then removes the key', () => {
    const board = new Board('dpkg', { dpkg: 'echo "DPKG_ERROR"; exit 1' });
    for (let boot = 1; boot <= 9; boot++) expect(board.start(), `${boot}`).toBe(1);
    expect(board.report).toContain('DPKG_ERROR');
    expect(board.holding(SECRET)).toEqual(['var/lib/roost-first-boot/etc.tar']);
    expect(board.start()).toBe(0);
    expect(board.read('calls').match(/dpkg -i/g)).toHaveLength(10);
    expect(board.holding(SECRET)).toEqual([]);
    expect(board.hasUnit).toBe(false);
    expect(existsSync(join(board.boot, 'roost'))).toBe(false);
  });

  test("reports the guard's reason for a refused configuration or a failed health check", () => {
    const refused = new Board('refused', {
      deploy: 'rm "$ROOST_ROOT/given.part"; echo "slots: swarm.yaml:3 is wrong" >&2; exit 3',
    });
    expect(refused.start()).toBe(1);
    expect(refused.report).toContain('swarm.yaml:3');
    const ill = new Board('ill', { try: 'echo "rolled-back 1 store=trouble"; exit 1' });
    expect(ill.start()).toBe(1);
    expect(ill.report).toContain('rolled-back 1 store=trouble');
    expect(ill.start()).toBe(1);
    expect(ill.read('calls').match(/slots deploy/g)).toHaveLength(2);
  });

  test('does not install a corrupted package or configuration', () => {
    const spoilt = new Board('spoilt');
    writeFileSync(join(spoilt.boot, `roost/${release}.deb`), 'another package');
    expect(spoilt.start()).toBe(1);
    expect(spoilt.read('calls')).not.toMatch(/dpkg -i/);
    const torn = new Board('torn');
    writeFileSync(join(torn.boot, 'roost/etc.tar'), request.etcTar.subarray(0, 500));
    torn.start();
    expect(torn.read('calls')).toBe('');
    expect(torn.report).not.toBe('');
    expect(torn.holding(SECRET)).toEqual([]);
    expect(torn.hasUnit).toBe(false);
  });

  test('removes a key that cannot be copied from the card after ten boots', () => {
    const board = new Board('full');
    // In the place of the folder: as little can be made of it as on a full partition.
    writeFileSync(join(board.root, 'var/lib/roost-first-boot'), '');
    for (let boot = 1; boot <= 9; boot++) board.start();
    expect(board.holding(SECRET)).toEqual(['boot/firmware/roost/etc.tar']);
    expect(board.report).not.toBe('');
    board.start();
    expect(board.holding(SECRET)).toEqual([]);
  });

  test('starts over if the card is flashed again before the setup has finished', () => {
    const board = new Board('anew', { dpkg: 'exit 1' });
    board.start();
    board.fill('roost-r3-00000002', Buffer.from('another secret'.repeat(50)));
    expect(board.start()).toBe(1);
    expect(board.read('var/lib/roost-first-boot/starts')).toBe('1\n');
    expect(board.holding(SECRET)).toEqual([]);
    expect(board.holding('another secret')).toEqual(['var/lib/roost-first-boot/etc.tar']);
  });
});
