/**
 * Finds the script in a program's command line, what it imports, and what a pip requirements file
 * refers to, by reading the text.
 *
 * The results are candidates: the caller keeps those that exist. Finding too much is harmless, so
 * an import inside a string counts too. A computed import is not found, and needs `files`.
 */

import { builtinModules } from 'node:module';
import { basename, posix } from 'node:path';
import type { BoardConfig } from '../../../firmware/config/index.ts';

const INTERPRETER = /^(python[\d.]*|node|nodejs|tsx|bun|(ba|da|z)?sh|perl|ruby|java)$/;
const SCRIPT = /^[^-].*\.(py|[cm]?[jt]s|sh|rb|pl|jar)$/;
/** After these options, the interpreter runs a module or inline code instead of a script. */
const NO_SCRIPT = /^(-[a-zA-Z]*[cm]|--eval)$/;

/** The command that starts the member's program. Empty if Roost starts none. */
export function commandOf(board: BoardConfig): readonly string[] {
  return board.kind === 'program' ? board.program : [];
}

/**
 * The script that a known interpreter runs, or null. For any other command an argument may only
 * look like a file, as in `ros2 launch rover drive.launch.py`.
 */
export function scriptOf([command = '', ...args]: readonly string[]): string | null {
  if (!INTERPRETER.test(basename(command))) return null;
  const first = args.find((arg) => NO_SCRIPT.test(arg) || SCRIPT.test(arg) || /^\.?\//.test(arg));
  const isInline = /^(node|perl|ruby)/.test(basename(command)) && args[0] === '-e';
  return first === undefined || isInline || NO_SCRIPT.test(first) ? null : first;
}

/** The module of `python3 -m MODULE`, or null. */
export function pythonModuleOf(line: readonly string[]): string | null {
  if (scriptOf(line) !== null) return null;
  const [command = '', ...args] = line;
  const at = args.findIndex((arg) => /^-[a-zA-Z]*m$/.test(arg));
  return basename(command).startsWith('python') && at >= 0 ? (args[at + 1] ?? null) : null;
}

const NAME = String.raw`[\p{L}\p{N}_]`;
const PYTHON_IMPORT = new RegExp(
  String.raw`(?:^|[;:])[ \t]*(?:from[ \t]*((?:\.|${NAME})+)[ \t]+)?import\b[ \t]*(\([^()]*\)|[^\n;]*)`,
  'gmu',
);
const DOTTED_NAME = new RegExp(String.raw`^${NAME}+(?:\.${NAME}+)*`, 'u');
const JS_IMPORT = /\b(?:from|import|(?:import|require)\s*\()\s*(['"`])([^'"`\n]+)\1/g;
const JS_ENDINGS = ['.js', '.ts', '.mjs', '.cjs', '.mts', '.cts', '.json'];
const PIP_OPTION =
  /^(-[rcfe]|--(?:requirement|constraint|find-links|editable)(?=[\s=]))[\s=]*(.+)$/;

/** The files that the Python module at `path` may import. `root` is the main script's folder. */
export function pythonImports(text: string, path: string, root: string): string[] {
  const code = lines(text)
    .map((line) => line.replace(/#.*/, ''))
    .join('\n');
  return [...code.matchAll(PYTHON_IMPORT)].flatMap(([, from, list = '']) => {
    const names = list
      .replace('(', '')
      .split(',')
      .flatMap((item) => DOTTED_NAME.exec(item.trim())?.[0] ?? []);
    if (from === undefined) return names.flatMap((name) => pythonModuleFiles(root, name));
    const module = from.replace(/^\.+/, '');
    const dots = from.length - module.length;
    const base = dots === 0 ? root : posix.join(path, '../'.repeat(dots));
    return [
      ...(dots === 0 ? [] : [posix.join(base, '__init__.py')]),
      ...['', ...names].flatMap((name) => pythonModuleFiles(base, `${module}.${name}`)),
    ];
  });
}

/** The files that Python may load for a dotted name, including those of its parent packages. */
export function pythonModuleFiles(root: string, name: string): string[] {
  const parts = name.split('.').filter((part) => part !== '');
  return parts.flatMap((_, index) => {
    const stem = posix.join(root, ...parts.slice(0, index + 1));
    return [`${stem}.py`, `${stem}/__init__.py`];
  });
}

interface JavaScriptImports {
  /** For each relative import, the files that it may mean, in order of preference. */
  readonly files: readonly (readonly string[])[];
  /** The names of npm packages. */
  readonly packages: readonly string[];
}

export function javaScriptImports(text: string, path: string): JavaScriptImports {
  const specifiers = [...text.matchAll(JS_IMPORT)].map((match) => match[2]!);
  const files = specifiers
    .filter((specifier) => /^\.\.?(\/|$)/.test(specifier))
    .map((specifier) => {
      const stem = posix.join(path, '..', specifier);
      return [
        stem,
        stem.replace(/\.([cm]?)js$/, '.$1ts'),
        ...JS_ENDINGS.map((ending) => stem + ending),
        ...JS_ENDINGS.map((ending) => posix.join(stem, `index${ending}`)),
      ];
    });
  const packages = specifiers
    .flatMap((specifier) => /^(?:@[\w.-]+\/)?\w[\w.-]*(?=\/|$)/.exec(specifier)?.[0] ?? [])
    .filter((name) => !builtinModules.includes(name));
  return { files, packages };
}

interface RequirementPaths {
  /** Further requirements files. */
  readonly includes: readonly string[];
  /** Wheels, and folders of wheels. */
  readonly packages: readonly string[];
}

/**
 * The local paths in the requirements file at `path`. As in pip, an option's path is relative to
 * that file, and a package's path is relative to the working folder.
 */
export function requirementPaths(text: string, path: string): RequirementPaths {
  const includes: string[] = [];
  const packages: string[] = [];
  for (const line of lines(text).map((each) => each.replace(/(^|\s)#.*/, '').trim())) {
    const [, option, value = line] = PIP_OPTION.exec(line) ?? [];
    const target = value.replace(/(?<!\s)(\s*;|\s+--).*/, '').replace(/^(['"])(.*)\1$/, '$2');
    if (/^\/|:/.test(target)) continue;
    if (option === undefined || /^--?e/.test(option)) {
      const file = target.replace(/\[[^[]*\]$/, '');
      if (/^\.|^[^-].*(\/|\.(whl|zip|tar\.gz)$)/.test(file)) packages.push(posix.normalize(file));
    } else (/^--?f/.test(option) ? packages : includes).push(posix.join(path, '..', target));
  }
  return { includes, packages };
}

/** Logical lines: without a byte order mark, and with continuation lines joined. */
function lines(text: string): string[] {
  return text
    .replace(/^\uFEFF/, '')
    .replace(/\r\n?/g, '\n')
    .replace(/^([^#\n]*)\\\n/gm, '$1 ')
    .split('\n');
}
