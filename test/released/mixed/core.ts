/** The part of a release that runs in virtual time: its roles, frames, state file and program adapter. */

import { existsSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { build } from 'esbuild';
import semver from 'semver';
import type { SwarmConfig } from '../../../firmware/config/index.ts';
import type { Release } from '../releases.ts';

export type Guard = 'controller' | 'robots';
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
  /** The swarm file as the release has read it. Its reader would triple the size of the bundle. */
  readonly settings: Readonly<Record<Guard, Settings>>;
}

const require = createRequire(import.meta.url);

function versionOf(checkout: string): string {
  return require(join(checkout, 'package.json')).version;
}

function readSettings(checkout: string, scratch: string, guard: Guard): Settings {
  const waits = semver.gte(versionOf(checkout), '0.4.0');
  const file = {
    swarm: 'yard',
    zone: 'main',
    key: { file: './swarm.key' },
    radio: { mqtt: 'mqtt://127.0.0.1:1883' },
    // This equals the `wifi` profile, which the first releases lack.
    timing: { profile: 'lan', leaseMs: 30_000 },
    robots: [1, 2, 3].map((rank) => ({ id: `r${rank}`, rank, board: 'virtual' })),
    pads: [{ id: 'p1', board: 'virtual', guard, ...(waits && { waitUntilClear: true }) }],
  };
  const path = join(scratch, 'core.yaml');
  writeFileSync(path, JSON.stringify(file));
  const { loadSwarm } = require(join(checkout, 'firmware/config/load.ts'));
  const { roster, timing, queue, charging }: SwarmConfig = loadSwarm(path, { env: {} });
  return { roster, timing, queue, charging };
}

export async function bundleCore(checkout: string, scratch: string): Promise<Uint8Array> {
  const settings: Core['settings'] = {
    controller: readSettings(checkout, scratch, 'controller'),
    robots: readSettings(checkout, scratch, 'robots'),
  };
  const roles = existsSync(join(checkout, 'src/runtime/life.ts'))
    ? `export { roleOf as createRole } from './src/runtime/life.ts';`
    : `export { createRole } from './src/runtime/incarnation.ts';
       export { OwnRobot } from './hardware/program/own-robot.ts';`;
  const contents = `${roles}
    export { freshDurable } from './src/protocol/durable.ts';
    export { decodeDurable, encodeDurable } from './src/runtime/durable-file.ts';
    export { FrameCodec } from './src/wire/frame.ts';
    export { Link } from './src/wire/link.ts';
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

export async function currentCore(scratch: string): Promise<Core> {
  const checkout = join(import.meta.dirname, '../../..');
  return load(join(scratch, 'current.mjs'), await bundleCore(checkout, scratch));
}
