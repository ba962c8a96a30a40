/** Fetches a pinned package with the real npm from a private registry that the test runs. */

import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { npmPackage } from '../../../../../tools/release/build/npm-package.ts';
import { tarGz } from '../../../../../tools/release/build/packages.ts';
import { type PinnedPackage, RUNTIMES } from '../../../../../tools/release/build/pins.ts';
import { scratchFolder } from '../../../../support/scratch.ts';

const NAME = '@farm/runtime';
const TOKEN = 'secret';
const scratch = scratchFolder();
const startFolder = process.cwd();

function archiveOf(program: string): Promise<Buffer> {
  const files = {
    'package.json': JSON.stringify({ name: NAME, version: '1.0.0' }),
    'bin/node': program,
  };
  return tarGz(
    Object.entries(files).map(([path, text]) => ({
      path: `package/${path}`,
      content: Buffer.from(text),
      isProgram: true,
    })),
  );
}

const genuine = await archiveOf('genuine');
const pin: PinnedPackage = {
  name: NAME,
  version: '1.0.0',
  license: 'MIT',
  integrity: `sha512-${createHash('sha512').update(genuine).digest('base64')}`,
  files: { 'bin/node': createHash('sha256').update('genuine').digest('hex') },
};

let served: Buffer;
let home: string;
let log: string[];
const registry = createServer(({ url, headers }, response) => {
  if (headers.authorization !== `Bearer ${TOKEN}`) return response.writeHead(401).end();
  if (url!.endsWith('.tgz')) return response.end(served);
  const dist = { tarball: `http://${headers.host}/runtime.tgz` };
  const versions = { '1.0.0': { name: NAME, version: '1.0.0', dist } };
  return response.end(JSON.stringify({ name: NAME, versions }));
});

function writeNpmrc(token: string): void {
  const address = `//127.0.0.1:${(registry.address() as AddressInfo).port}/`;
  writeFileSync('.npmrc', `@farm:registry=http:${address}\n${address}:_authToken=${token}\n`);
}

beforeAll(() => once(registry.listen(0, '127.0.0.1'), 'listening'));
afterAll(() => void registry.close());

beforeEach(() => {
  served = genuine;
  log = [];
  home = mkdtempSync(join(scratch, 'my farm '));
  process.chdir(home);
  writeFileSync('package.json', '{}');
  writeNpmrc(TOKEN);
  vi.stubEnv('XDG_CACHE_HOME', home);
  vi.stubEnv('npm_config_cache', join(home, 'npm-cache'));
  vi.stubEnv('npm_config_update_notifier', 'false');
});

afterEach(() => {
  process.chdir(startFolder);
  vi.unstubAllEnvs();
});

async function fetchProgram(): Promise<string> {
  return join(await npmPackage(pin, (line) => log.push(line)), 'bin/node');
}

test("the project's registry and token apply, and only a damaged cache is fetched again", async () => {
  const program = await fetchProgram();
  await fetchProgram();
  expect(log).toEqual([expect.stringContaining('@farm/runtime@1.0.0')]);
  writeFileSync(program, 'damaged');
  expect(readFileSync(await fetchProgram(), 'utf8')).toBe('genuine');
});

test('an archive with another hash is refused, and nothing is kept', async () => {
  served = await archiveOf('other');
  await expect(fetchProgram()).rejects.toThrow(pin.integrity);
  expect(readdirSync(join(home, 'roost/npm'))).toEqual([]);
});

test('without access to the registry, the error says where to put the archive', async () => {
  writeNpmrc('expired');
  const { message } = await fetchProgram().catch((error) => error);
  const archive = join(home, 'roost/npm/farm-runtime-1.0.0.tgz');
  expect(message).toContain('E401');
  expect(message).toContain(archive);
  writeFileSync(archive, genuine.subarray(0, 50));
  await expect(fetchProgram()).rejects.toThrow(pin.integrity);
  writeFileSync(archive, genuine);
  expect(readFileSync(await fetchProgram(), 'utf8')).toBe('genuine');
});

test('the installed runtime is used only if it has the pinned hashes', async () => {
  vi.stubEnv('PATH', home);
  const runtime = RUNTIMES[process.arch === 'arm64' ? 'arm64' : 'amd64'];
  expect(await npmPackage(runtime, () => {})).toContain(`/node_modules/${runtime.name}`);
  expect(existsSync(join(home, 'roost'))).toBe(false);
  await expect(npmPackage({ ...runtime, files: pin.files }, () => {})).rejects.toMatchObject({
    kind: 'unreachable',
  });
});
