/**
 * The import rules between Roost's layers (docs/inside/code.md), and the checker that applies them.
 *
 * Banned globals are checked here as well as by the compiler, because a stray declaration or an
 * `any` would hide them from the compiler. Biome checks for import cycles.
 */

import { matchesGlob, posix } from 'node:path';
import { GUARD_NAMES } from '../../src/protocol/index.ts';
import { ENTRY_POINTS } from './entry-points.ts';
import { blankNonCode, importsOf, lineOf } from './source-text.ts';

interface Layer {
  /** The other layers that this layer may import. */
  readonly imports: readonly string[];
  /** The packages and node: modules that this layer may import. */
  readonly packages: 'any' | readonly string[];
  /** The layer uses no clock, random source or I/O. */
  readonly pure: boolean;
}

const SRC = ['src/common', 'src/protocol', 'src/radio', 'src/roles', 'src/wire', 'src/runtime'];
const PAGE_PACKAGES = [
  'preact',
  'preact/hooks',
  '@preact/signals',
  'uplot',
  'uplot/dist/uPlot.min.css',
];
const PARTS = [...SRC, 'hardware', 'firmware', 'monitor', 'sim'];

const pure = { pure: true, packages: [] } as const;
const part = { pure: false, packages: 'any' } as const;

/** A file belongs to the layer with the longest matching path. */
export const LAYERS: Readonly<Record<string, Layer>> = {
  'src/common': { ...pure, imports: [] },
  'src/protocol': { ...pure, imports: [] },
  'src/radio': { ...pure, imports: ['src/protocol'] },
  'src/roles': { ...pure, imports: ['src/protocol'] },
  'src/wire': { ...pure, imports: ['src/protocol'], packages: ['cbor-x'] },
  'src/runtime': { ...pure, imports: SRC },
  // Board descriptions, shared by the drivers and the emulator.
  'hardware/board': { ...pure, packages: ['zod'], imports: ['src/common'] },
  hardware: { ...part, imports: [...SRC, 'hardware/board'] },
  firmware: { ...part, imports: [...SRC, 'hardware'] },
  // Simulated programs run behind the firmware's real adapter, and report through its gateway.
  sim: {
    ...part,
    imports: [
      ...SRC,
      ...['hardware/board', 'hardware/program', 'firmware/telemetry/gateway', 'monitor/viewer'],
    ],
  },
  // Scenario files use the same YAML reader as swarm.yaml.
  'sim/file': { ...part, imports: [...SRC, 'hardware/board', 'firmware', 'sim'] },
  // An owner's program runs with the real library, and a member's real links to it.
  'sim/index.ts': { ...part, imports: ['sim', 'sim/floor', 'sim/testing'] },
  'sim/floor': { ...part, imports: [...SRC, 'hardware', 'firmware', 'sim'] },
  'sim/testing': { ...part, imports: [...SRC, 'hardware', 'firmware', 'sim'] },
  // The trace viewer, shared by simulator reports and the monitor page.
  'monitor/viewer': { ...part, packages: ['preact', 'preact/hooks'], imports: SRC },
  // The state of a swarm: computed in the monitor and the terminal, displayed in the browser.
  'monitor/view': { ...pure, imports: SRC },
  // Runs in a browser, and gets all its data from the monitor.
  'monitor/page': { ...part, packages: PAGE_PACKAGES, imports: ['monitor/view', 'monitor/viewer'] },
  // Builds the page in Node.js. The page may not import it.
  'monitor/page/build.ts': { ...part, imports: ['monitor/manual'] },
  'monitor/manual': { ...part, imports: [] },
  // Connects the monitor to a broker, files and keys.
  'monitor/host': { ...part, imports: [...SRC, 'hardware', 'firmware', 'monitor'] },
  monitor: { ...part, imports: [...SRC, 'monitor/view'] },
  tools: { ...part, imports: PARTS },
  bin: { ...part, imports: [...PARTS, 'tools'] },
  test: { ...part, imports: [...PARTS, 'tools', 'bin', 'scripts'] },
  scripts: { ...part, imports: ['bin', 'scripts/package', 'scripts/promised'] },
  // Builds the npm package.
  'scripts/package': { ...part, imports: [...PARTS, 'tools'] },
  // Collects the public names.
  'scripts/promised': { ...part, imports: [...PARTS, 'tools', 'bin'] },
  // Like a user's program, an example imports only the package.
  examples: { ...part, imports: [] },
};

const BANNED: readonly { readonly pattern: RegExp; readonly use: string }[] = [
  { pattern: /(?<![.\w$])Date\b/g, use: 'the Clock port' },
  { pattern: /\bMath\s*(?:\.\s*random\b|\[)/g, use: 'the Random port' },
  { pattern: /=\s*Math\b(?!\s*\.)/g, use: 'Math by its full name' },
  { pattern: /(?<![.\w$])performance\b/g, use: 'the Clock port' },
  { pattern: /(?<![.\w$])(?:set|clear)(?:Timeout|Interval|Immediate)\b/g, use: 'the Timer port' },
  { pattern: /(?<![.\w$])queueMicrotask\b/g, use: 'an output of the step' },
  { pattern: /(?<![.\w$])process\b/g, use: 'an argument' },
  { pattern: /(?<![.\w$])console\b/g, use: 'an output of the step' },
  { pattern: /(?<![.\w$])globalThis\b/g, use: 'an argument' },
  {
    pattern: /\bcrypto\s*\.\s*(?:subtle|getRandomValues|randomUUID)\b|\bwebcrypto\b/g,
    use: 'the Crypto port',
  },
  { pattern: /(?<![.\w$])fetch\b/g, use: 'a port' },
  { pattern: /(?<![.\w$])(?:Buffer|TextEncoder|TextDecoder)\b/g, use: 'Uint8Array' },
  { pattern: /\bimport\s*\.\s*meta\b/g, use: 'an argument' },
  { pattern: /\bdeclare\s+(?:global|const|let|var|function)\b/g, use: 'an import' },
];

/** The layer of a path relative to the repository, or null. A layer may be a single file. */
function layerOf(path: string): string | null {
  const names = Object.keys(LAYERS).filter((name) => path === name || path.startsWith(`${name}/`));
  return names.sort((a, b) => b.length - a.length)[0] ?? null;
}

/** The violations in a file, each as `path:line: problem; fix`. */
export function violationsOf(path: string, text: string): string[] {
  const name = layerOf(path);
  const layer = name === null ? undefined : LAYERS[name];
  if (name === null || layer === undefined) {
    return [`${path}:1: belongs to no layer; put it into one of ${Object.keys(LAYERS).join(', ')}`];
  }
  const found: string[] = path.endsWith('.css') ? foreignIn(path, text) : [];
  for (const { specifier, line } of path.endsWith('.css') ? [] : importsOf(path, text)) {
    const problem = importProblem(path, name, layer, specifier);
    if (problem !== null) found.push(`${path}:${line}: ${problem}`);
  }
  if (layer.pure) found.push(...impurities(path, text));
  if (name === 'src/roles') found.push(...foreignWrites(path, text));
  return found;
}

/** Each field has one owner: a class assigns only its own, and those of its file's private records. */
function foreignWrites(path: string, text: string): string[] {
  const code = blankNonCode(path, text);
  const records = code.match(/^interface \w+ \{$[^}]*/gm)?.join('') ?? '';
  const assignments = new RegExp(String.raw`(?<!\bthis)\.(\w+)(?=${ASSIGNMENT})`, 'g');
  return [...code.matchAll(assignments)]
    .filter(([, field]) => !records.includes(`\n  ${field}:`))
    .map(
      ({ 1: field, index }) =>
        `${path}:${lineOf(code, index)}: '${field}' belongs to another object; call a method of its owner`,
    );
}

const ASSIGNMENT = String.raw` (?:[-+*/]|\?\?|\|\||&&)?=\s|\+\+|--`;
const MUTATION = String.raw`\.(?:add|set|delete|clear|push|pop|shift|unshift|splice)\(`;
const FIELD_WRITE = new RegExp(String.raw`(\w*)[!?]?\.(\w+)(?=${ASSIGNMENT}|${MUTATION})`, 'g');
const BULK_WRITE = /Object\.assign\(\s*(\w+),\s*\{([^}]*)\}/g;

/** The fields of other objects that a file assigns, or whose collections it changes. */
function writtenFields(path: string, text: string): string[] {
  const code = blankNonCode(path, text);
  const single = [...code.matchAll(FIELD_WRITE)].map(([, object, field]) => [object!, field!]);
  const bulk = [...code.matchAll(BULK_WRITE)].flatMap(([, object, fields]) =>
    [...fields!.matchAll(/(?:^|,)\s*(\w+)/g)].map(([, field]) => [object!, field!]),
  );
  const fields = [...single, ...bulk]
    // Any module may mark a record as changed in the registry.
    .filter(([object]) => !['this', 'registry', 'touched'].includes(object!))
    // These objects have fields with the same names as a member's.
    .map(([object, field]) =>
      ['zone', 'changes'].includes(object!) ? `${object}.${field}` : field!,
    );
  return [...new Set(fields)];
}

/** The monitor's fold shares its records, so each field has one file that writes it. */
export function sharedWrites(files: readonly (readonly [path: string, text: string])[]): string[] {
  const writes = files.flatMap(([path, text]) =>
    writtenFields(path, text).map((field) => ({ field, path })),
  );
  return [...Map.groupBy(writes, ({ field }) => field)]
    .filter(([, writers]) => writers.length > 1)
    .map(
      ([field, writers]) =>
        `'${field}' is written in ${writers.map(({ path }) => path).join(' and ')}; call a function of its owner`,
    );
}

const GUARD_NAME = `'(?:${GUARD_NAMES.join('|')})'`;
const GUARD_COMPARISON = new RegExp(
  String.raw`[gG]uard\b['\])]* [!=]== ${GUARD_NAME}|${GUARD_NAME} [!=]== \S*guard\b|switch \(\S*guard\)`,
  'g',
);

export function guardComparisons(path: string, text: string): string[] {
  return [...text.matchAll(GUARD_COMPARISON)].map(
    ({ index }) =>
      `${path}:${lineOf(text, index)}: ask hasController, isPassive, robotsAccept or isJoint instead`,
  );
}

/** A style sheet may not load external resources or bypass the bundler. */
function foreignIn(path: string, text: string): string[] {
  const code = text.replace(/\/\*[\s\S]*?\*\//g, (comment) => comment.replace(/[^\n]/g, ' '));
  return [...code.matchAll(/@import\b|\burl\(|https?:/g)].map(
    (match) =>
      `${path}:${lineOf(code, match.index)}: '${match[0]}': a style sheet may not load other files`,
  );
}

function importProblem(
  path: string,
  name: string,
  layer: Layer,
  specifier: string | null,
): string | null {
  if (specifier === null) {
    return layer.pure ? 'imports a computed name; name the module' : null;
  }
  if (!specifier.startsWith('.') && !specifier.startsWith('/')) {
    if (layer.packages === 'any' || layer.packages.includes(specifier)) return null;
    return `${name} may not import the package '${specifier}'`;
  }
  const target = posix.join(posix.dirname(path), specifier);
  const targetLayer = layerOf(target);
  if (targetLayer === name) return null;
  if (targetLayer === null) {
    return layer.pure ? `${name} may not import ${target}, which is in no layer` : null;
  }
  const allowed = layer.imports.some((other) => target.startsWith(`${other}/`));
  if (!allowed) return `${name} may not import ${targetLayer} ('${specifier}')`;
  return mayEnter(path, target) ? null : `'${specifier}' is internal to ${targetLayer}: ${ENTER}`;
}

const ENTER = 'import an entry point (test/support/entry-points.ts)';

/** Tests exercise single parts, so they may import internal files, except those of the protocol. */
function mayEnter(path: string, target: string): boolean {
  const owner = Object.keys(ENTRY_POINTS).find((name) => target.startsWith(`${name}/`));
  if (owner === undefined || path.startsWith(`${owner}/`)) return true;
  if (path.startsWith(owner === 'src/protocol' ? 'test/src/protocol/' : 'test/')) return true;
  return ENTRY_POINTS[owner]!.some((pattern) => matchesGlob(target, `${owner}/${pattern}.ts`));
}

/** The folders, at any depth, that import themselves through their siblings. */
export function folderCycles(files: readonly (readonly [path: string, text: string])[]): string[] {
  const imported = new Map<string, Set<string>>();
  for (const [path, text] of files)
    for (const { specifier } of importsOf(path, text)) {
      if (!specifier?.startsWith('.')) continue;
      const from = posix.dirname(path).split('/');
      const to = posix.dirname(posix.join(...from, specifier)).split('/');
      const depth = from.findIndex((name, at) => name !== to[at]) + 1;
      if (depth === 0 || depth > to.length) continue;
      const [one, other] = [from, to].map((names) => names.slice(0, depth).join('/'));
      imported.getOrInsertComputed(one!, () => new Set()).add(other!);
    }
  return [...imported.keys()].filter((folder) => {
    const reached = new Set(imported.get(folder));
    for (const one of reached) for (const next of imported.get(one) ?? []) reached.add(next);
    return reached.has(folder);
  });
}

function impurities(path: string, text: string): string[] {
  const code = blankNonCode(path, text);
  const found: string[] = [];
  for (const { pattern, use } of BANNED) {
    for (const match of code.matchAll(pattern)) {
      const what = match[0].replace(/\s+/g, ' ');
      found.push(`${path}:${lineOf(code, match.index)}: '${what}' is banned in src; use ${use}`);
    }
  }
  for (const match of text.matchAll(/@ts-(?:ignore|expect-error|nocheck)/g)) {
    found.push(`${path}:${lineOf(text, match.index)}: '${match[0]}' hides what src may not do`);
  }
  return found;
}
