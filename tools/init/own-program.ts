/** The starting points for a user's own robot program, which `roost init` writes. */

import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { LIBRARY_URL } from '../../hardware/program/node-runtime.ts';
import { isObject, parseJson } from '../../src/common/json.ts';
import { usageError } from '../cli/errors.ts';

export interface OwnProgram {
  /** The keys of a robot's `board`, without `leaveMs`. */
  readonly board: string;
  readonly main: string;
  /** The file with the robot's functions, which the user edits. */
  readonly motors: string;
  /** The functions move nothing. */
  readonly isSimulated: boolean;
  /** The files in examples/ that become `main` and `motors`. */
  readonly examples: readonly [main: string, motors: string];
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
  motors: 'motors.py',
  isSimulated: true,
  examples: ['drive.py', 'motors.py'],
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
    motors: `motors.${extension}`,
    isSimulated,
    examples: ['rover.ts', isSimulated ? 'motors.ts' : 'johnny-five/motors.ts'],
    projectFiles: { 'package.json': () => packageJson(types), 'tsconfig.json': tsconfigJson },
  };
}

export function roverNote({ motors }: OwnProgram): string {
  return `The rovers drive as soon as they start, so first match ${motors} to your wiring (docs/start/rover.md).`;
}

export function programFilesOf(
  { main, motors, examples, projectFiles }: OwnProgram,
  folder: string,
): [name: string, text: () => string][] {
  const missing = Object.entries(projectFiles).filter(([name]) => !existsSync(join(folder, name)));
  const read = (name: string): string => readFileSync(exampleFile(name), 'utf8');
  return [
    [main, () => read(examples[0]).replaceAll('motors.ts', motors)],
    [motors, () => read(examples[1])],
    ...missing.map(([name, text]): [string, () => string] => [name, () => text(folder)]),
  ];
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
function packageJson(types: object): string {
  return json({
    private: true,
    type: 'module',
    scripts: { check: 'tsc' },
    devDependencies: { ...types, '@types/node': '^26.0.0', typescript: '>=5.8.0' },
  });
}

/** Accepts only what Node.js runs without a build step. Roost's types are this installation's. */
function tsconfigJson(folder: string): string {
  const pathOf = (url: string): string => {
    const path = relative(realpathSync(folder), fileURLToPath(new URL(url, LIBRARY_URL)));
    return `./${path.replaceAll(sep, '/')}`.replace(/^\.\/(?=\.\.\/)/, '');
  };
  const options = {
    target: 'es2024',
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
    return json({ compilerOptions: { ...options, paths: { roost: [pathOf('index.js')] } } });
  // A checkout has no bundled declarations, so its sources are compiled, with their own settings.
  return json({
    extends: pathOf('../tsconfig.base.json'),
    compilerOptions: { ...options, allowJs: true, paths: { roost: [pathOf('index.ts')] } },
    include: [
      '**/*.ts',
      '**/*.mts',
      `${pathOf('../hardware')}/**/*.d.ts`,
      `${pathOf('../firmware/radio')}/*-transport.ts`,
    ],
  });
}

function json(value: object): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}

/** The absolute path of a file in examples/. */
export function exampleFile(name: string): string {
  return join(import.meta.dirname, '../../examples', name);
}
