/**
 * Files that the program reads at run time, relative to a source file. A release has no source
 * files, so it keeps these assets in share/ with the checkout's layout, and the bundler redirects
 * `import.meta` there.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { join, posix, relative, sep } from 'node:path';
import type { Plugin } from 'esbuild';
import { CHECKOUT } from './checkout.ts';

/** A path in the release, and the local file to copy there. */
export interface Copy {
  readonly path: string;
  readonly from: string;
}

/** Where monitor/page/build.ts looks for a page that is built. */
export const PAGE_FOLDER = 'share/monitor/page/dist/shipped';

/** Source files that read by their own place, and what: a new one has to be thought of here. */
const READERS: readonly string[] = [
  'tools/sim/action.ts',
  'tools/cli/help.ts',
  'tools/init/own-program.ts',
  'firmware/settings/default-boards.ts',
  'hardware/program/launch.ts',
  'scripts/package/prebuilt.ts',
  'tools/release/build/npm-package.ts',
  'tools/release/build/packages.ts',
  'tools/flash/board/guard.ts',
  'firmware/platform/manifest.ts',
  'monitor/page/build.ts',
  'sim/emulators/board/mcu/firmware.ts',
  'sim/tour/report/comparison.ts',
  'sim/tour/report/space-time.ts',
  'sim/report/document.ts',
];

/** Of files and folders by their paths in the checkout. */
export function assetCopies(assets: readonly string[]): Copy[] {
  return assets
    .flatMap((asset) =>
      asset.endsWith('/')
        ? readdirSync(join(CHECKOUT, asset)).map((name) => asset + name)
        : [asset],
    )
    .filter((path) => !path.endsWith('/__pycache__'))
    .map((path) => ({ path: `share/${path}`, from: join(CHECKOUT, path) }));
}

/** A source file that is to run by itself, named by whoever starts it. */
const STARTED = /new URL\('([^']+\.ts)', import\.meta\.url\)/g;

/**
 * For esbuild. Fails when a source file reads by its place and nobody has said what; one of the entry points, by their
 * names, may always be named.
 */
export function assetsPlugin(entryPoints: Readonly<Record<string, string>>): Plugin {
  const names = new Map(Object.entries(entryPoints).map(([name, path]) => [path, name]));
  const helper = join(import.meta.dirname, 'placed.ts');
  return {
    name: 'assets',
    setup(build) {
      build.onLoad({ filter: /\.tsx?$/ }, ({ path }) => {
        const place = relative(CHECKOUT, path).replaceAll(sep, '/');
        if (path === helper || place.startsWith('node_modules/')) return null;
        const source = readFileSync(path, 'utf8');
        if (!source.includes('import.meta.')) return null;
        const text = source.replace(STARTED, (whole, started: string) => {
          const name = names.get(posix.join(posix.dirname(place), started));
          return name === undefined ? whole : `new URL('./${name}.mjs', $self)`;
        });
        if (text.includes('import.meta.') && !READERS.includes(place))
          return {
            errors: [
              {
                text: `${place} reads files relative to its own location; list them in tools/release/build/assets.ts`,
              },
            ],
          };
        const head = `import{placed as $placed}from${JSON.stringify(helper)};const $here=$placed(${JSON.stringify(place)}),$self=import.meta.url;`;
        return { contents: head + text.replaceAll('import.meta.', '$here.'), loader: 'ts' };
      });
    },
  };
}
