/**
 * Native addons. Packages normally search the disk for their addon at load time; a release has each
 * one at a fixed path next to the bundle.
 */

import { join } from 'node:path';
import type { Plugin } from 'esbuild';
import type { Manifest } from '../../../firmware/update/index.ts';
import { npmPackage } from './npm-package.ts';

type Arch = Manifest['arch'];

/** Maps Debian architecture names to those of Node.js. */
export const NODE_ARCH: Readonly<Record<Arch, string>> = { amd64: 'x64', arm64: 'arm64' };

/** A path in the release, and the local file to copy there. */
export interface Copy {
  readonly path: string;
  readonly from: string;
}

interface NativeParts {
  readonly copies: readonly Copy[];
  /** Folders of the packages that are copied unbundled, for the bill of materials. */
  readonly packages: readonly string[];
}

const SERIAL = 'serialport.node';
const SERIAL_PREBUILDS: Readonly<Record<Arch, string>> = {
  amd64: 'linux-x64/@serialport+bindings-cpp.glibc.node',
  arm64: 'linux-arm64/@serialport+bindings-cpp.armv8.glibc.node',
};
/** The GPIO driver for the Raspberry Pi. It exists only for arm64. */
const GPIO = '@iiot2k/gpiox';
const GPIO_FILES = ['LICENSE', 'package.json', 'gpiox.js', 'gpiox_arm64.node'];

/** Fetches packages that are not installed. Throws ConfigError or FlashError. */
export async function nativeParts(arch: Arch, log: (line: string) => void): Promise<NativeParts> {
  const serial = await npmPackage('@serialport/bindings-cpp', log);
  const copies: Copy[] = [
    { path: `lib/${SERIAL}`, from: join(serial, 'prebuilds', SERIAL_PREBUILDS[arch]) },
  ];
  if (arch !== 'arm64') return { copies, packages: [] };
  const gpio = await npmPackage(GPIO, log);
  // The bundle imports this package by name, as a checkout does.
  for (const name of GPIO_FILES)
    copies.push({ path: `lib/node_modules/${GPIO}/${name}`, from: join(gpio, name) });
  return { copies, packages: [gpio] };
}

/** An esbuild plugin that redirects node-gyp-build to the addon next to the bundle. */
export function nativePlugin(): Plugin {
  return {
    name: 'native',
    setup(build) {
      build.onResolve({ filter: /^node-gyp-build$/ }, ({ path }) => ({
        path,
        namespace: 'native',
      }));
      build.onLoad({ filter: /.*/, namespace: 'native' }, () => ({
        contents: `module.exports = () => require('./${SERIAL}');`,
        loader: 'js',
      }));
      build.onResolve({ filter: /\.node$/ }, ({ path, namespace }) =>
        namespace === 'native' ? { path, external: true } : null,
      );
    },
  };
}
