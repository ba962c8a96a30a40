/**
 * Builds the page's static files on demand, when they are missing or their sources have changed.
 * This is the only file in this folder that runs in Node.
 *
 * Each build is renamed atomically into a folder named after a hash of its sources. Two processes
 * can therefore build at the same time, and a running monitor keeps its older build.
 */
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { mkdir, readdir, rename, rm, stat } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { promisify } from 'node:util';

const PAGE = import.meta.dirname;
const BUILDS = join(PAGE, 'dist');
/** A release contains this prebuilt page and no sources (tools/release/build/assets.ts). */
const SHIPPED = join(BUILDS, 'shipped');
/** Old builds are kept this long, because a monitor may still serve one. */
const KEPT_MS = 24 * 60 * 60 * 1000;

/** The folder of the built page: `index.html`, `manual/`, and files with hashed names in `assets/`. */
export async function pageFolder(
  log: (text: string) => void = (text) => process.stderr.write(text),
): Promise<string> {
  if (existsSync(join(SHIPPED, 'index.html'))) return SHIPPED;
  const folder = join(BUILDS, await fingerprint());
  if (existsSync(join(folder, 'index.html'))) return folder;
  log('roost: building the monitor page; this happens once and takes a few seconds\n');
  const unfinished = `${folder}.${process.pid}.unfinished`;
  try {
    await mkdir(BUILDS, { recursive: true });
    await buildInChildProcess(unfinished);
    await rename(unfinished, folder).catch((error: unknown) => {
      // Another process finished the same build first.
      if (!existsSync(join(folder, 'index.html'))) throw error;
    });
  } catch (error) {
    if (!isForbidden(error)) throw error;
    throw new Error(
      `the monitor page is not built yet, and ${BUILDS} is not writable; run this command once as the owner of that directory`,
    );
  } finally {
    await rm(unfinished, { recursive: true, force: true });
  }
  await removeOldBuilds(folder);
  return folder;
}

/**
 * Builds in a child process. The bundler takes a hundred megabytes that the monitor would never free,
 * and its output depends on NODE_ENV, which tests change.
 */
async function buildInChildProcess(outDir: string): Promise<void> {
  const env = { ...process.env, NODE_ENV: 'production' };
  await promisify(execFile)(process.execPath, [import.meta.filename, outDir], { env }).catch(
    (error: Error & { readonly stderr?: string }) => {
      throw new Error(`failed to build the monitor page: ${error.stderr || error.message}`);
    },
  );
}

/** Returns the folders of the packages that are bundled into the page. */
async function build(outDir: string): Promise<string[]> {
  const vite = await import('vite').catch((error: unknown) => {
    throw new Error(`vite is not installed; run npm ci (${String(error)})`);
  });
  const built = await vite.build({
    configFile: false,
    root: PAGE,
    // Relative URLs also work under a reverse proxy's path prefix.
    base: './',
    logLevel: 'warn',
    publicDir: false,
    oxc: { jsx: { runtime: 'automatic', importSource: 'preact', development: false } },
    build: {
      outDir,
      emptyOutDir: true,
      target: 'es2022',
      // No inlining: the monitor's content security policy allows only its own files.
      assetsInlineLimit: 0,
      modulePreload: { polyfill: false },
      // The hashes in the file names depend on the modules' paths from this directory.
      rolldownOptions: { cwd: PAGE },
    },
  });
  if ('on' in built) throw new Error('vite unexpectedly started in watch mode');
  (await import('../manual/build.ts')).buildManual(join(outDir, 'manual'));
  const chunks = [built].flat().flatMap(({ output }) => output);
  const modules = chunks.flatMap((chunk) => (chunk.type === 'chunk' ? chunk.moduleIds : []));
  const folders = modules.map((id) => /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(id)?.[0]);
  return [...new Set(folders)].filter((folder) => folder !== undefined).sort();
}

function isForbidden(error: unknown): boolean {
  const code = (error as { readonly code?: unknown } | null)?.code;
  return code === 'EACCES' || code === 'EROFS' || code === 'EPERM';
}

/** A hash of the page's sources. */
async function fingerprint(): Promise<string> {
  const hash = createHash('sha256');
  const folders = ['.', '../view', '../manual', '../viewer', '../../src', '../../docs'].map(
    (path) => join(PAGE, path),
  );
  const files = (await Promise.all(folders.map(filesOf))).flat();
  // The lock file covers the dependencies' versions.
  files.push(join(PAGE, '../../package-lock.json'));
  for (const file of files.sort()) {
    hash.update(`${relative(PAGE, file)}\0`);
    hash.update(readFileSync(file));
    hash.update('\0');
  }
  return hash.digest('hex').slice(0, 16);
}

async function filesOf(folder: string): Promise<string[]> {
  const found: string[] = [];
  for (const entry of await readdir(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (path === BUILDS) continue;
    if (entry.isDirectory()) found.push(...(await filesOf(path)));
    else if (/\.(?:tsx?|css|html|svg|md|png|json|yaml)$/.test(entry.name)) found.push(path);
  }
  return found;
}

async function removeOldBuilds(current: string): Promise<void> {
  for (const name of await readdir(BUILDS)) {
    const path = join(BUILDS, name);
    if (path === current) continue;
    const { mtimeMs } = await stat(path).catch(() => ({ mtimeMs: Number.POSITIVE_INFINITY }));
    if (Date.now() - mtimeMs > KEPT_MS) await rm(path, { recursive: true, force: true });
  }
}

if (process.argv[1] === import.meta.filename) {
  try {
    const packages = await build(process.argv[2]!);
    process.stdout.write(`${JSON.stringify({ packages })}\n`);
  } catch (error) {
    process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
    process.exitCode = 1;
  }
}
