/** The starting points for a user's own robot program, which `roost init` writes. */

import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { basename, join, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parse } from 'yaml';
import { quoted } from '../../firmware/index.ts';
import { LIBRARY_URL } from '../../hardware/program/node-runtime.ts';
import { isObject, parseJson } from '../../src/common/json.ts';
import { usageError } from '../cli/errors.ts';
import { withoutKey } from '../swarm-file/yaml-text.ts';

export interface OwnProgram {
  /** The keys of a robot's `board`, without `leaveMs`. */
  readonly board: string;
  readonly main: string;
  /** The functions move nothing. */
  readonly isSimulated: boolean;
  /** The file with the hardware calls, which the user edits. */
  readonly hardware: string;
  /** The files in examples/ that are copied. */
  readonly examples: readonly string[];
  /** Generated files by name, unless the folder has its own. Each function receives the folder. */
  readonly projectFiles: Readonly<Record<string, (folder: string) => string>>;
}

interface ProgramChoice {
  readonly board: string;
  /** The folder's `.ts` files would be CommonJS modules, so the program needs `.mts`. */
  readonly isCommonJs?: boolean | undefined;
}

const PYTHON: OwnProgram = {
  board: 'program: [python3, ./drive.py]',
  main: 'drive.py',
  isSimulated: true,
  hardware: 'hardware.py',
  examples: ['drive.py', 'motors.py', 'hardware.py', 'hardware_floor.py'],
  projectFiles: {},
};

/** The tape of the johnny-five rover has one branch for each robot. */
export const ROVER_LIMITS = { robots: 2, pads: 1 } as const;

export function usesNode(board: string): boolean {
  return board === 'typescript' || board === 'johnny-five';
}

/** Null if `--board` names hardware or a simulated robot. */
export function ownProgramOf({ board, isCommonJs }: ProgramChoice): OwnProgram | null {
  if (!usesNode(board)) return board === 'program' ? PYTHON : null;
  const extension = isCommonJs ? 'mts' : 'ts';
  const isSimulated = board === 'typescript';
  const types = isSimulated ? {} : { '@types/johnny-five': '^2.1.11' };
  return {
    board: `program: [node, ./rover.${extension}]`,
    main: `rover.${extension}`,
    isSimulated,
    hardware: `${isSimulated ? 'hardware' : 'motors'}.${extension}`,
    examples: [
      'rover.ts',
      ...(isSimulated
        ? ['motors.ts', 'hardware.ts', 'hardware.floor.ts']
        : ['johnny-five/motors.ts', 'johnny-five/floor.yaml']),
      'rover.test.ts',
    ],
    projectFiles: {
      'package.json': (folder) => packageJson(types, folder),
      'tsconfig.json': tsconfigJson,
    },
  };
}

export function roverNote({ hardware }: OwnProgram): string {
  return `The rovers drive as soon as they start, so first match ${hardware} to your wiring (docs/start/rover.md).`;
}

export function programFilesOf(
  { main, examples, projectFiles }: OwnProgram,
  folder: string,
  members: readonly string[],
): [name: string, text: () => string][] {
  const fitted = (name: string, text: string): string =>
    name.endsWith('floor.yaml') ? withStartsOf(members, text) : text;
  const missing = Object.entries(projectFiles).filter(([name]) => !existsSync(join(folder, name)));
  const named = (text: string): string =>
    main.endsWith('.mts')
      ? text.replace(/\b(rover|motors|hardware|floor|test)\.ts\b/g, '$1.mts')
      : text;
  return [
    ...examples.map((name): [string, () => string] => [
      named(basename(name)),
      () => named(fitted(name, readFileSync(exampleFile(name), 'utf8'))),
    ]),
    ...missing.map(([name, text]): [string, () => string] => [name, () => text(folder)]),
  ];
}

/** A floor may place only the swarm's own robots. */
function withStartsOf(members: readonly string[], text: string): string {
  return Object.keys(parse(text).starts)
    .filter((id) => !members.includes(id))
    .reduce((rest, id) => withoutKey(rest, ['starts', id]), text);
}

/** Throws an ExitError if the folder's package.json would keep any program from running. */
export function isCommonJsProject(folder: string): boolean {
  const path = join(folder, 'package.json');
  if (!existsSync(path)) return false;
  // Node.js accepts a byte order mark, which `trim` removes.
  const manifest = parseJson(readFileSync(path, 'utf8').trim());
  if (isObject(manifest)) return manifest.type !== 'module';
  throw usageError(
    `${path} is not a valid JSON object, so Node.js cannot start a program there; correct it, or choose a new directory`,
  );
}

/** Neither Roost nor johnny-five is a dependency: whatever starts the program provides them. */
function packageJson(types: object, folder: string): string {
  const supply = libraryPath(LIBRARY_URL.href.replace(/index(?=\.\w+$)/, 'supply'), folder);
  return json({
    private: true,
    type: 'module',
    scripts: { check: 'tsc', test: `node --import ${quoted(supply)} --test` },
    devDependencies: { ...types, '@types/node': '^26.0.0', typescript: '>=5.8.0' },
  });
}

/** Accepts only what Node.js runs without a build step. Roost's types are this installation's. */
function tsconfigJson(folder: string): string {
  const pathOf = (url: string): string => libraryPath(url, folder);
  const paths = (extension: string) => ({
    roost: [pathOf(`index.${extension}`)],
    'roost/*': [pathOf(`*.${extension}`)],
  });
  const options = {
    target: 'esnext',
    module: 'nodenext',
    types: ['node'],
    strict: true,
    noEmit: true,
    allowImportingTsExtensions: true,
    erasableSyntaxOnly: true,
    verbatimModuleSyntax: true,
    skipLibCheck: true,
  };
  // The compiler finds the package's index.d.ts under the name index.js.
  if (!LIBRARY_URL.pathname.endsWith('.ts'))
    return json({ compilerOptions: { ...options, paths: paths('js') } });
  // A checkout has no bundled declarations, so its sources are compiled, with their own settings.
  return json({
    extends: pathOf('../tsconfig.base.json'),
    compilerOptions: { ...options, allowJs: true, paths: paths('ts') },
    include: [
      '**/*.ts',
      '**/*.mts',
      `${pathOf('../hardware')}/**/*.d.ts`,
      `${pathOf('../firmware/radio')}/*-transport.ts`,
    ],
  });
}

/** The relative path from `folder` to a file beside the library. */
function libraryPath(url: string, folder: string): string {
  const path = relative(realpathSync(folder), fileURLToPath(new URL(url, LIBRARY_URL)));
  return `./${path.replaceAll(sep, '/')}`.replace(/^\.\/(?=\.\.\/)/, '');
}

function json(value: object): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}

/** The absolute path of a file in examples/. */
export function exampleFile(name: string): string {
  return join(import.meta.dirname, '../../examples', name);
}
