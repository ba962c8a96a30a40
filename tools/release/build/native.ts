/**
 * Native addons. Packages normally search the disk for their addon at load time; a release has each
 * one at a fixed path next to the bundle.
 */

import { join } from 'node:path';
import type { Plugin } from 'esbuild';
import type { Manifest } from '../../../firmware/update/index.ts';
import type { Copy } from './assets.ts';
import { CHECKOUT } from './checkout.ts';

type Arch = Manifest['arch'];

/** The serial port addon for every platform. */
export const PREBUILDS = join(CHECKOUT, 'node_modules/@serialport/bindings-cpp/prebuilds');
const SERIAL = 'serialport.node';
const SERIAL_PREBUILDS: Readonly<Record<Arch, string>> = {
  amd64: 'linux-x64/@serialport+bindings-cpp.glibc.node',
  arm64: 'linux-arm64/@serialport+bindings-cpp.armv8.glibc.node',
};

export function serialAddon(arch: Arch): Copy {
  return { path: `lib/${SERIAL}`, from: join(PREBUILDS, SERIAL_PREBUILDS[arch]) };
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
