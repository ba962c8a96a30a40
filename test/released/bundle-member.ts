/** The firmware of a release as one small file: what `roost robot` and `roost pad` need over MQTT, with computed bodies. */

import { join } from 'node:path';
import { build, type Plugin } from 'esbuild';
import { namedPlugin } from '../../tools/release/build/bundle.ts';
import { leanPlugin } from '../../tools/release/build/lean.ts';

/** What packages give to modules as they are, and not to a bundle. */
const BANNER =
  "import{createRequire as $require}from'node:module';" +
  'const require=$require(import.meta.url),__filename=import.meta.filename,__dirname=import.meta.dirname;';

/** Modules that such a member never loads: other commands, real boards and ROS 2. */
const NEVER = /\/bin\/commands\/(?!robot\/)|\/(robot-body|pad-body|ros2-body|binding)\.ts$/;
/** A command's options load its code. Up to 0.7.0, `NEVER` covers that. */
const OTHER_COMMAND = /\/tools\/(?!robot\/)[^/]+\/options\.ts$/;
const NO_PACKAGES = ['serialport', 'johnny-five', 'vite', 'tar', 'socks', 'ws'];

export async function bundleMember(checkout: string): Promise<Uint8Array> {
  const { outputFiles } = await build({
    absWorkingDir: checkout,
    entryPoints: [join(checkout, 'bin/main.ts')],
    bundle: true,
    platform: 'node',
    target: 'node24',
    format: 'esm',
    minify: true,
    legalComments: 'none',
    external: NO_PACKAGES,
    plugins: [neverPlugin(), leanPlugin(), namedPlugin()],
    banner: { js: BANNER },
    write: false,
    logLevel: 'silent',
  });
  return outputFiles[0]!.contents;
}

function neverPlugin(): Plugin {
  return {
    name: 'never',
    setup({ onResolve }) {
      onResolve({ filter: /\.ts$/ }, ({ path, kind, resolveDir, importer }) =>
        kind === 'dynamic-import' &&
        (NEVER.test(join(resolveDir, path)) || OTHER_COMMAND.test(importer))
          ? { path, external: true }
          : null,
      );
    },
  };
}
