/** Bundles the viewer into one script, because a page opened from a file cannot load modules. */
import { fileURLToPath } from 'node:url';
import { buildSync } from 'esbuild';

export function pageScript(): string {
  const { outputFiles } = buildSync({
    entryPoints: [fileURLToPath(new URL('../../monitor/viewer/report.tsx', import.meta.url))],
    bundle: true,
    minify: true,
    jsx: 'automatic',
    jsxImportSource: 'preact',
    format: 'esm',
    target: 'es2022',
    charset: 'utf8',
    legalComments: 'none',
    write: false,
    logLevel: 'silent',
  });
  return outputFiles[0]!.text;
}
