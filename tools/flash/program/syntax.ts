/** Checks a program's changed files with the board's interpreter, without running or storing them. */

import { posix } from 'node:path';
import { plainLines } from '../../../src/common/plain-text.ts';
import type { BoardShell } from '../../shell/board-shell.ts';
import { FlashError } from '../../shell/flash-error.ts';
import {
  javaScriptImports,
  pythonImports,
  pythonModuleFiles,
  pythonModuleOf,
  scriptOf,
} from './imports.ts';
import type { Program, ProgramFile } from './program-files.ts';

interface Language {
  readonly interpreter: RegExp;
  readonly file: RegExp;
  /** The interpreter's arguments to parse stdin. A file is valid if one of the attempts succeeds. */
  attempts(path: string): string[][];
  /** Finds the diagnosis in stderr. Any other failure says nothing about the file. */
  readonly error: RegExp;
  /**
   * The files that this one loads unconditionally. Absent if the interpreter parses while it runs,
   * and so may never reach an error.
   */
  imports?(
    text: string,
    at: { path: string; root: string; isMain: boolean },
  ): readonly (readonly string[])[];
}

const PYTHON_CHECK = `import sys
sys.tracebacklimit = 0
compile(open(0, "rb").read(), sys.argv[1], "exec")`;
const MAIN_BLOCK = /^if __name__ *== *["']__main__["']:.*(\n+([ \t]+).*(?:\n+[ \t#].*)*)/m;
const TYPESCRIPT_CHECK = `require("module").stripTypeScriptTypes(fs.readFileSync(0, "utf8"))`;

const LANGUAGES: readonly Language[] = [
  {
    interpreter: /^python[\d.]*$/,
    file: /\.py$/,
    attempts: (path) => [['-I', '-B', '-Wignore', '-c', PYTHON_CHECK, path]],
    error: /[\s\S]*^(Syntax|Indentation|Tab)Error.*/m,
    imports(text, { path, root, isMain }) {
      const code = text.replace(/("""|''')[\s\S]*?\1/g, '');
      const [, block = '', indent = ''] = (isMain && MAIN_BLOCK.exec(code)) || [];
      const topLevel = code + block.replaceAll(`\n${indent}`, '\n');
      const statements = topLevel.match(/^(import|from) .*/gm) ?? [];
      return pythonImports(statements.join('\n'), path, root).map((file) => [file]);
    },
  },
  {
    interpreter: /^node(js)?$/,
    file: /\.[cm]?[jt]s$/,
    attempts: (path) =>
      path.endsWith('ts')
        ? [['--no-warnings', '-e', TYPESCRIPT_CHECK]]
        : ['module', 'commonjs'].map((type) => ['--check', `--input-type=${type}`]),
    // A loader or a compiler may handle what Node.js does not, such as an enum.
    error: /^(\[stdin\])?:\d+$[\s\S]*?^SyntaxError(?! \[ERR_UNSUPPORTED).*/m,
    imports(text, { path }) {
      const code = text.replace(/\/\*[\s\S]*?\*\//g, '');
      const statements = code.match(
        /^(import (?!type )[^'"(]*|(const|let|var) [^=\n]*= require\()(['"]).*?\3/gm,
      );
      return javaScriptImports(statements?.join('\n') ?? '', path).files;
    },
  },
  {
    interpreter: /^(ba|da)?sh$/,
    file: /\.sh$/,
    attempts: () => [['-n']],
    error: /.*syntax error.*/i,
  },
];

/** Runs a command from the services' PATH. The swarm file names it, so root does not run it. */
const AS_SERVICE = `cd /
# A custom PATH may select a newer interpreter.
! grep -qs "^ *Environment.*[ =\\"]PATH=" "$ROOST_ROOT"/etc/systemd/system/roost-*.service.d/*.conf || exit 0
current=$ROOST_ROOT/opt/roost/current
PATH=$current/venv/bin:$PATH:$current/release/bin
[ -n "$ROOST_ROOT" ] || set -- setpriv --reuid 65534 --regid 65534 --clear-groups "$@"
exec timeout 30 "$@"`;
/** Each file starts the interpreter, so a copied library is left to the health check. */
const MAX_FILES = 30;
const MAX_LINE_CHARACTERS = 200;

/**
 * Rejects with a FlashError if the program cannot start. Resolves to the errors in other files,
 * which the program may never load.
 */
export async function checkSyntax(
  shell: BoardShell,
  program: Pick<Program, 'command' | 'files'>,
  changed: readonly string[],
): Promise<string[]> {
  const files = new Map(program.files.map((file) => [file.path, file]));
  const command = withInterpreter(program.command, files);
  const [interpreter = ''] = command;
  const language = LANGUAGES.find((one) => one.interpreter.test(posix.basename(interpreter)));
  if (language === undefined) return [];
  const loaded = loadedAtStart(language, command, files);
  const paths = new Set([
    ...changed.filter((path) => loaded.has(path)),
    ...changed.filter((path) => language.file.test(path) && !path.includes('node_modules/')),
  ]);
  const doubts: string[] = [];
  for (const path of [...paths].slice(0, MAX_FILES)) {
    const error = await errorIn(files.get(path)!, { shell, language, interpreter });
    if (error === null) continue;
    const text = `the board's ${interpreter} finds a syntax error in ${path}:\n${error}\n`;
    if (loaded.has(path))
      throw new FlashError(
        'refused',
        `${shell.shown}: ${text}Correct it, and flash again. No board was changed`,
      );
    doubts.push(`${text}The program will fail if it reaches this code`);
  }
  return doubts;
}

/** An executable script names its interpreter in its first line. */
function withInterpreter(
  command: readonly string[],
  files: ReadonlyMap<string, ProgramFile>,
): readonly string[] {
  const head = files.get(posix.normalize(command[0] ?? ''))?.content.toString('utf8', 0, 256);
  const words = /^#! *(?:\S*\/env +(?:-S +)?)?(.+)/.exec(head ?? '')?.[1];
  return [...(words?.trim().split(/\s+/) ?? []), ...command];
}

function loadedAtStart(
  language: Language,
  command: readonly string[],
  files: ReadonlyMap<string, ProgramFile>,
): Set<string> {
  const [script, module] = [scriptOf(command), pythonModuleOf(command)];
  // A long option of the interpreter may add syntax, as a loader does.
  if (language.imports === undefined || /^-[-rx]/.test(command[1] ?? '')) return new Set();
  const entries =
    module === null
      ? [posix.normalize(script ?? '')]
      : pythonModuleFiles('.', `${module}.__main__`);
  const loaded = new Set(
    entries.filter(
      (path) => files.has(path) && (language.file.test(path) || posix.extname(path) === ''),
    ),
  );
  const main = [...loaded].at(-1);
  const root = posix.dirname(script ?? '');
  for (const path of loaded)
    for (const choices of language.imports(
      files
        .get(path)!
        .content.toString()
        .replace(/^\uFEFF|\r/g, ''),
      { path, root, isMain: path === main },
    )) {
      const found = choices.find((choice) => files.has(choice));
      if (found !== undefined && language.file.test(found)) loaded.add(found);
    }
  return loaded;
}

async function errorIn(
  { path, content }: ProgramFile,
  { shell, language, interpreter }: { shell: BoardShell; language: Language; interpreter: string },
): Promise<string | null> {
  let first: string | undefined;
  for (const attempt of language.attempts(path)) {
    const args = [interpreter, ...attempt];
    const { code, stderr } = await shell.run(AS_SERVICE, { args, input: content, asRoot: true });
    const error = language.error.exec(stderr)?.[0];
    if (code === 0 || error === undefined) return null;
    first ??= error.replace(/^(\[stdin\])?(?=:)/, () => path);
  }
  const lines = first!.split(/\r?\n/).filter((line) => line.trim() !== '');
  return plainLines(lines.map((line) => `  ${line.slice(0, MAX_LINE_CHARACTERS)}`).join('\n'));
}
