/** The bundle: what packages give is found by its name, and nothing reads a file that a release does not have. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { minVersion } from 'semver';
import { expect, test } from 'vitest';
import { NPM } from '../../../../scripts/package/kind.ts';
import { assetsPlugin } from '../../../../tools/release/build/assets.ts';
import { bundle } from '../../../../tools/release/build/bundle.ts';
import { BOARD } from '../../../../tools/release/build/kinds.ts';
import { run } from '../../../bin/run-roost.ts';
import { normalize, rejectionOf } from '../../../support/messages.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const CHECKOUT = join(import.meta.dirname, '../../../..');
const scratch = scratchFolder();

test.each([
  ['a board', BOARD],
  ['npm', NPM],
])(
  'for %s, lazily loaded CommonJS packages keep their named exports',
  async (_, kind) => {
    const { files } = await bundle(kind);
    const chunks = [...files].filter(([path]) => /^lib\/serialport-[A-Z0-9]+\.mjs$/.test(path));
    expect(chunks).toHaveLength(1);
    expect(Buffer.from(chunks[0]![1]).toString()).toMatch(/export\{.*\bas\sSerialPort\b.*\}/s);
    for (const [path, content] of files)
      expect(Buffer.from(content).includes(CHECKOUT), path).toBe(false);
  },
  60_000,
);

test('an unlisted source file that reads relative to its own location fails the build', async () => {
  const contents = "import './tools/release/build/checkout.ts';";
  const options = { bundle: true, platform: 'node', write: false, logLevel: 'silent' } as const;
  const stdin = { contents, resolveDir: CHECKOUT };
  const attempt = build({ ...options, format: 'esm', stdin, plugins: [assetsPlugin({})] });
  expect(
    normalize(await rejectionOf(attempt), { checkout: `${process.cwd()}/` }),
  ).toMatchInlineSnapshot(`
    "Error: Build failed with 1 error:
    <stdin>:1:7: ERROR: [plugin: assets] tools/release/build/checkout.ts reads files relative to its own location; list them in tools/release/build/assets.ts"
  `);
});

test('a source file that is an entry point is referenced by its bundled name', async () => {
  const { files } = await bundle(NPM);
  // The bundler wraps long lines, also inside strings.
  const text = Buffer.concat([...files.values()])
    .toString()
    .replaceAll(/\\?\n/g, '');
  for (const name of ['roost', 'worker']) {
    expect(files.has(`lib/${name}.mjs`), name).toBe(true);
    expect(text).toMatch(new RegExp(`new URL\\("\\./${name}\\.mjs",`));
  }
  expect(text).not.toMatch(/new URL\("[^"]*\.ts"/);
}, 60_000);

test('few chunks define the CommonJS globals, and zod has only its English messages', async () => {
  const { files, metafile } = await bundle(BOARD);
  const withGlobals = [...files.values()].filter((file) =>
    Buffer.from(file).includes('createRequire('),
  );
  expect(withGlobals.length).toBeLessThan(files.size / 10);
  expect(Object.keys(metafile.inputs).filter((path) => path.includes('/v4/locales/'))).toEqual([
    expect.stringMatching(/\/zod\/.*\/en\.js$/),
  ]);
}, 60_000);

test('the public API has the version of the package, and requires its Node.js', async () => {
  const { version, engines } = JSON.parse(readFileSync(join(CHECKOUT, 'package.json'), 'utf8'));
  const path = join(scratch, 'index.mjs');
  writeFileSync(path, (await bundle(BOARD)).files.get('lib/index.mjs')!);
  const script = `
    Object.defineProperty(process.versions, 'node', { value: '20.0.0' });
    const { version, joinSwarm } = await import(process.argv[1]);
    await joinSwarm().catch(({ message }) => console.log(version, message));`;
  const { stdout } = await run(process.execPath, ['--input-type=module', '-e', script, path]);
  expect(stdout.split(' ')).toEqual(
    expect.arrayContaining([version, minVersion(engines.node)!.major.toString()]),
  );
}, 60_000);
