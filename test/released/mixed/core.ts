/** The part of a release that runs in virtual time: its roles, frames, state file and program adapter. */

import { existsSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { build } from 'esbuild';
import semver from 'semver';
import type { SwarmConfig } from '../../../firmware/config/index.ts';
import { HUB, initFolder } from '../init.ts';
import type { Release } from '../releases.ts';

type Guard = 'controller' | 'robots';
/** The texts of swarm files, by name. */
type Files = Readonly<Record<string, string>>;
type Settings = Pick<SwarmConfig, 'roster' | 'timing' | 'queue' | 'charging'>;

export interface Core {
  readonly createRole: typeof import('../../../src/runtime/incarnation.ts').createRole;
  readonly freshDurable: typeof import('../../../src/protocol/index.ts').freshDurable;
  readonly encodeDurable: typeof import('../../../src/runtime/durable-file.ts').encodeDurable;
  readonly decodeDurable: typeof import('../../../src/runtime/durable-file.ts').decodeDurable;
  readonly FrameCodec: typeof import('../../../src/wire/frame.ts').FrameCodec;
  readonly Link: typeof import('../../../src/wire/link.ts').Link;
  /** Recorded from 0.3.0 on. */
  readonly OwnRobot?: typeof import('../../../hardware/program/own-robot.ts').OwnRobot;
  /** Swarm files of the release's `roost init`, recorded from 0.7.0 on. */
  readonly files: Files;
  /**
   * These files and a plain one for each `Guard`, as the release has read them. Its reader would
   * triple the size of the bundle.
   */
  readonly settings: Readonly<Record<string, Settings>>;
}

const require = createRequire(import.meta.url);

function versionOf(checkout: string): string {
  return require(join(checkout, 'package.json')).version;
}

/** Each file also comes without `waitUntilClear`, which 0.7.0 wrote but did not assume. */
export function initFiles(checkout: string, scratch: string): Files {
  const options = {
    'guard: controller': `${HUB} --guard controller`,
    'guard: robots': '--board program --guard robots',
    'guard: hub': HUB,
    '12 pads': '--board program --guard robots --pads 12',
  };
  return Object.fromEntries(
    Object.entries(options).flatMap(([name, words]) => {
      const text = initFolder(checkout, scratch, words)!['swarm.yaml']!;
      return [
        [name, text],
        [`${name} without waitUntilClear`, text.replaceAll(', waitUntilClear: true', '')],
      ];
    }),
  );
}

function plainFile(checkout: string, guard: Guard): string {
  const waits = semver.gte(versionOf(checkout), '0.4.0');
  return JSON.stringify({
    swarm: 'yard',
    zone: 'main',
    key: { file: './swarm.key' },
    radio: { mqtt: 'mqtt://127.0.0.1:1883' },
    // This equals the `wifi` profile, which the first releases lack.
    timing: { profile: 'lan', leaseMs: 30_000 },
    robots: [1, 2, 3].map((rank) => ({ id: `r${rank}`, rank, board: 'virtual' })),
    pads: [{ id: 'p1', board: 'virtual', guard, ...(waits && { waitUntilClear: true }) }],
  });
}

function readSettings(checkout: string, scratch: string, text: string): Settings {
  const path = join(scratch, 'core.yaml');
  writeFileSync(path, text);
  const { loadSwarm } = require(join(checkout, 'firmware/config/load.ts'));
  const { roster, timing, queue, charging }: SwarmConfig = loadSwarm(path, { env: {} });
  return { roster, timing, queue, charging };
}

export async function bundleCore(
  checkout: string,
  scratch: string,
  files: Files,
): Promise<Uint8Array> {
  const [controller, robots] = [plainFile(checkout, 'controller'), plainFile(checkout, 'robots')];
  const settings = Object.fromEntries(
    Object.entries({ controller, robots, ...files }).map(([name, text]) => [
      name,
      readSettings(checkout, scratch, text),
    ]),
  );
  const roles = existsSync(join(checkout, 'src/runtime/life.ts'))
    ? `export { roleOf as createRole } from './src/runtime/life.ts';`
    : `export { createRole } from './src/runtime/incarnation.ts';
       export { OwnRobot } from './hardware/program/own-robot.ts';`;
  const contents = `${roles}
    export { freshDurable } from './src/protocol/durable.ts';
    export { decodeDurable, encodeDurable } from './src/runtime/durable-file.ts';
    export { FrameCodec } from './src/wire/frame.ts';
    export { Link } from './src/wire/link.ts';
    export const files = ${JSON.stringify(files)};
    export const settings = ${JSON.stringify(settings)};`;
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: checkout },
    bundle: true,
    platform: 'node',
    format: 'esm',
    minify: true,
    write: false,
  });
  return outputFiles[0]!.contents;
}

function load(path: string, bundle: Uint8Array): Core {
  writeFileSync(path, bundle);
  return require(path);
}

export function releasedCore(release: Release, scratch: string): Core {
  return load(join(scratch, `${release.name}.mjs`), release.unpacked('core.mjs.br'));
}

/** This checkout's core, which reads the swarm files of a release. */
export async function currentCore(scratch: string, files: Files = {}): Promise<Core> {
  const checkout = join(import.meta.dirname, '../../..');
  return load(join(scratch, 'current.mjs'), await bundleCore(checkout, scratch, files));
}
