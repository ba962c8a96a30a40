/** The source files that a real robot process loads, in each form in which Roost is run. */

import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { globSync, mkdtempSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { NPM } from '../../../../scripts/package/kind.ts';
import { assetCopies } from '../../../../tools/release/build/assets.ts';
import { bundle } from '../../../../tools/release/build/bundle.ts';
import { CHECKOUT } from '../../../../tools/release/build/checkout.ts';
import { BOARD, type BundleKind } from '../../../../tools/release/build/kinds.ts';
import { writeFiles } from '../../../../tools/release/build/prebuilt.ts';
import { startMosquitto } from '../../../support/mosquitto.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { until } from '../../../support/until.ts';

interface Build {
  readonly command: string;
  sourcesOf(file: string): string[];
}

const scratch = scratchFolder();
const FOLDERS = globSync('firmware/telemetry/*/extension.ts', { cwd: CHECKOUT }).map(dirname);
const RECORD_LOADS = `
  const { appendFileSync } = require('node:fs');
  require('node:module').registerHooks({
    load(url, context, next) {
      appendFileSync('loaded', url + '\\n');
      return next(url, context);
    },
  });`;

const SOURCES: Build = {
  command: join(CHECKOUT, 'bin/main.ts'),
  sourcesOf: (file) => [relative(CHECKOUT, file)],
};

async function bundled(kind: BundleKind): Promise<Build> {
  const out = realpathSync(mkdtempSync(join(scratch, 'build-')));
  const { files, metafile } = await bundle(kind);
  await writeFiles(out, assetCopies(kind.assets), Object.fromEntries(files));
  return {
    command: join(out, 'lib/roost.mjs'),
    sourcesOf: (file) => Object.keys(metafile.outputs[relative(out, file)]?.inputs ?? {}),
  };
}

/** Runs r1 until its telemetry has connected. Returns the integrations' files that it has loaded. */
async function loadedBy(build: Build, settings: object): Promise<string[]> {
  const broker = await startMosquitto();
  onTestFinished(() => broker.dispose());
  const cwd = mkdtempSync(join(scratch, 'swarm-'));
  const serial = { driver: 'transparent', path: join(cwd, 'unplugged') };
  const swarm = {
    swarm: 'orchard',
    zone: 'main',
    key: { file: 'swarm.key' },
    state: cwd,
    radio: 'gateway' in settings ? { serial } : { mqtt: broker.url },
    telemetry: { mqtt: broker.url, ...settings },
    robots: [{ id: 'r1', board: 'virtual' }],
    pads: [{ id: 'p1', board: 'virtual' }],
  };
  writeFileSync(join(cwd, 'swarm.yaml'), JSON.stringify(swarm));
  writeFileSync(join(cwd, 'swarm.key'), randomBytes(32).toString('hex'), { mode: 0o600 });
  writeFileSync(join(cwd, 'record.cjs'), RECORD_LOADS);
  const args = [build.command, 'robot', 'r1'];
  const robot = spawn(process.execPath, ['--require', './record.cjs', ...args], { cwd });
  const closed = once(robot, 'close');
  let log = '';
  robot.stderr.on('data', (data) => {
    log += data;
  });
  try {
    await until(
      'r1 connects',
      () => log.includes('telemetry: connected') || robot.exitCode !== null,
    );
  } finally {
    robot.kill('SIGKILL');
    await closed;
  }
  expect(log).toContain('telemetry: connected');
  const urls = readFileSync(join(cwd, 'loaded'), 'utf8').match(/^file:.*/gm) ?? [];
  const sources = urls.flatMap((url) => build.sourcesOf(fileURLToPath(url)));
  return sources.filter((source) => FOLDERS.some((folder) => source.startsWith(`${folder}/`)));
}

describe.each([
  ['a checkout', null],
  ["a board's release", BOARD],
  ['the npm package', NPM],
])('in %s', (_, kind) => {
  let build = SOURCES;
  beforeAll(async () => {
    if (kind) build = await bundled(kind);
  });

  test('a robot loads no integration unless one is configured', async () => {
    expect(await loadedBy(build, {})).toEqual([]);
  });

  test('a robot has loaded all configured integrations before it connects', async () => {
    const all = { homeAssistant: true, vda5050: '3.0', gateway: 'r1' };
    const loaded = await loadedBy(build, all);
    for (const folder of FOLDERS) expect(loaded).toContain(`${folder}/extension.ts`);
  });
});
