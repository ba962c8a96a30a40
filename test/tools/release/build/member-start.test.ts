/** What a member of a release loads before it runs, and what it leaves for those who need it. */
import { expect, test } from 'vitest';
import { bundle } from '../../../../tools/release/build/bundle.ts';
import { BOARD } from '../../../../tools/release/build/kinds.ts';

const bundled = bundle(BOARD);

/** Sources of all files that the entry points load before they do anything. */
async function loadedBy(...entryPoints: string[]): Promise<string[]> {
  const { outputs } = (await bundled).metafile;
  const waiting = Object.keys(outputs).filter((path) =>
    entryPoints.includes(outputs[path]!.entryPoint ?? ''),
  );
  expect(waiting).toHaveLength(entryPoints.length);
  const found = new Set<string>();
  for (const path of waiting) {
    for (const source of Object.keys(outputs[path]!.inputs)) found.add(source);
    for (const { path: next, kind, external } of outputs[path]!.imports)
      if (kind === 'import-statement' && !external && !waiting.includes(next)) waiting.push(next);
  }
  return [...found];
}

function packagesOf(sources: readonly string[]): string[] {
  const names = sources.flatMap((source) => {
    const name = /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(source)?.[1];
    return name === undefined ? [] : [name];
  });
  return [...new Set(names)].sort();
}

test('a member with a broker and a virtual board starts without a parser, a checker, TLS or HTTP', async () => {
  const sources = await loadedBy('bin/member-main.ts', 'tools/robot/action.ts');
  // Whoever adds one here measures it first: npm run bench -- --only firmware
  expect(packagesOf(sources)).toEqual([
    '@exodus/bytes',
    'bl',
    'cbor-x',
    'inherits',
    'mqtt',
    'mqtt-packet',
    'process-nextick-args',
    'rfdc',
  ]);
  const own = sources.filter((source) =>
    /\/(load|schema|settings|metrics|program)\.ts$|^firmware\/library\//.test(source),
  );
  expect(own).toEqual([]);
});

test('the command, the library and the loader of the swarm file import no integration', async () => {
  const sources = await loadedBy(
    'bin/member-main.ts',
    'tools/robot/action.ts',
    'firmware/library/index.ts',
    'firmware/config/load.ts',
  );
  const integration = /^firmware\/telemetry\/(?!output\/).*\//;
  expect(sources.filter((source) => integration.test(source))).toEqual([]);
});

test('check and plan estimate the capacity without loading the simulator', async () => {
  const sources = await loadedBy(
    'tools/check/action.ts',
    'tools/plan/action.ts',
    'tools/plan/zone-plan.ts',
  );
  expect(sources.filter((source) => /^sim\/(run\/|world\/swarm)/.test(source))).toEqual([]);
});
