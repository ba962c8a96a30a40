#!/usr/bin/env node
/**
 * The portable roost command that npm installs. In a checkout on Linux, bin/roost starts faster.
 */

import { existsSync } from 'node:fs';
import { basename, delimiter, dirname, relative, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { needRuntime } from './runtime.js';

const SOURCES = fileURLToPath(new URL('./main.ts', import.meta.url));
const BUILT = fileURLToPath(new URL('../dist/lib/roost.mjs', import.meta.url));
const ROOT = fileURLToPath(new URL('..', import.meta.url));

/** How the user invoked roost, for messages that suggest a command. */
function typed() {
  const [, file = ''] = process.argv;
  const name = basename(file);
  const path = process.env.PATH?.split(delimiter) ?? [];
  // npx adds the folder to PATH for this invocation only.
  const isFound = process.env.npm_command !== 'exec' && path.includes(dirname(file));
  if (isFound || name.endsWith('.js')) return 'roost';
  const short = relative(process.cwd(), file);
  return short.includes(sep) && short.length < file.length ? short : file;
}

const isCheckout = existsSync(SOURCES);
if (isCheckout && !existsSync(new URL('../node_modules', import.meta.url))) {
  const where = ROOT.slice(0, -1);
  process.stderr.write(
    `roost: the dependencies of this checkout are not installed; run: (cd '${where}' && npm ci)\n`,
  );
  process.exit(3);
}
if (!isCheckout && !existsSync(BUILT)) {
  process.stderr.write(
    'roost: npm installed Roost from a Git URL without building it; run npm pack URL, and install the resulting file\n',
  );
  process.exit(3);
}
process.env.ROOST_COMMAND ??= typed();
await needRuntime(fileURLToPath(import.meta.url), process.argv.slice(2));
await import(pathToFileURL(isCheckout ? SOURCES : BUILT).href);
