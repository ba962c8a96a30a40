/**
 * Selects the Node.js that runs Roost: the pinned version if npm installed it, otherwise the
 * current one.
 *
 * This file is JavaScript because an older Node.js must be able to run it and hand over.
 */

import { spawn } from 'node:child_process';
import { existsSync, realpathSync } from 'node:fs';
import { createRequire } from 'node:module';
import { constants } from 'node:os';
import { dirname, join } from 'node:path';

const { engines } = createRequire(import.meta.url)('../package.json');
/** The oldest major version that can run Roost. Older ones can still start the pinned runtime. */
const OLDEST_NODE = Number(engines.node.replace('>=', ''));

/** The glibc loader by architecture. The pinned runtime needs it, and Alpine and NixOS lack it. */
const LOADERS = { x64: '/lib64/ld-linux-x86-64.so.2', arm64: '/lib/ld-linux-aarch64.so.1' };
/** Signals to forward to the child, because a service manager knows only this process. */
const PASSED_ON = /** @type {const} */ (['SIGTERM', 'SIGHUP', 'SIGINT', 'SIGUSR2']);

/**
 * The path of the pinned runtime as resolved from the file `from`, hoisted or not, or null.
 *
 * @param {string} from
 * @param {{ platform: string, arch: string, exists?: (path: string) => boolean }} machine
 * @returns {string | null}
 */
export function pinnedRuntime(from, { platform, arch, exists = existsSync }) {
  const loader = platform === 'linux' ? LOADERS[/** @type {'x64'} */ (arch)] : undefined;
  if (loader === undefined || !exists(loader)) return null;
  try {
    const found = createRequire(from).resolve(`node-linux-${arch}/package.json`);
    const node = join(dirname(found), 'bin/node');
    return exists(node) ? node : null;
  } catch {
    return null;
  }
}

/**
 * Why this Node.js version cannot run Roost, or null if it can.
 *
 * @param {string} version
 * @param {{ platform: string, arch: string }} machine
 * @returns {string | null}
 */
export function tooOld(version, { platform, arch }) {
  if (Number.parseInt(version, 10) >= OLDEST_NODE) return null;
  const brings =
    platform === 'linux' && arch in LOADERS
      ? ', or reinstall Roost without --omit=optional to get its bundled Node.js'
      : '';
  return `Roost requires Node.js ${OLDEST_NODE} or later (found ${version}); install it from https://nodejs.org${brings}`;
}

/**
 * Ensures that a file runs under a suitable Node.js. Returns if this process is suitable. Otherwise
 * another process takes over, and the promise never resolves.
 *
 * @param {string} file
 * @param {readonly string[]} args
 * @returns {Promise<void>}
 */
export async function needRuntime(file, args) {
  const runtime = pinnedRuntime(import.meta.url, process);
  if (runtime !== null && realpathSync(runtime) !== realpathSync(process.execPath)) {
    handOver(runtime, [file, ...args]);
    return new Promise(() => {});
  }
  const trouble = runtime === null ? tooOld(process.versions.node, process) : null;
  if (trouble !== null) {
    process.stderr.write(`roost: ${trouble}\n`);
    process.exit(3);
  }
  if (process.connected) endWithParent();
}

/**
 * Keeps the process id where possible, because the parent process knows it.
 *
 * @param {string} runtime
 * @param {readonly string[]} words
 */
function handOver(runtime, words) {
  const { env } = process;
  if (process.execve !== undefined && !process.connected)
    process.execve(runtime, [runtime, ...words], env);
  // The IPC channel lets the child notice when this process is killed.
  const child = spawn(runtime, words, { env, stdio: ['inherit', 'inherit', 'inherit', 'ipc'] });
  for (const signal of PASSED_ON) {
    process.on(signal, () => {
      // A terminal already sends Ctrl-C to both processes.
      if (signal !== 'SIGINT' || !process.stdin.isTTY) child.kill(signal);
    });
  }
  if (process.connected) process.on('disconnect', () => child.disconnect());
  child.on('error', (error) => {
    process.stderr.write(`roost: cannot start ${runtime}: ${error.message}\n`);
    process.exit(3);
  });
  child.on('exit', (code, signal) => {
    process.exit(code ?? 128 + constants.signals[/** @type {NodeJS.Signals} */ (signal)]);
  });
}

/** Stops this process when its parent exits, for commands that do not handle that themselves. */
function endWithParent() {
  process.on('disconnect', () => process.kill(process.pid, 'SIGTERM'));
  // The channel alone must not keep the process alive.
  process.channel?.unref();
}
