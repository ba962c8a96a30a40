/** Identifies the script in a program's command line. */

import { basename } from 'node:path';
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
