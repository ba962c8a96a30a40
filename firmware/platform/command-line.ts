/**
 * Formats the paths and commands that messages show. A leading dash must not turn an ID or a path
 * into an option.
 */

import { relative, sep } from 'node:path';

/** The same path in a form that no program reads as an option. */
export function pathArgument(path: string): string {
  return path.startsWith('-') ? `./${path}` : path;
}

/** The id before the options, or after them and `--` if it starts with a dash. */
export function idWithOptions(id: string, options: readonly string[]): string[] {
  return id.startsWith('-') ? [...options, '--', id] : [id, ...options];
}

/** The user's options, which a suggested command repeats to reach the same swarm and board. */
export interface Invocation {
  readonly config?: string | undefined;
  /** These are printed, so they must not contain secrets. */
  readonly set?: readonly string[] | undefined;
  /** How `roost flash` reaches the board of `id`, or every board. */
  readonly method?: { readonly option: string; readonly id?: string | undefined } | undefined;
}

let current: Invocation = {};

export function setInvocation(invocation: Invocation): void {
  current = invocation;
}

export function setFlashMethod(method: Invocation['method']): void {
  current = { ...current, method };
}

/**
 * A command to suggest: `roost flash r1 --status`. `options` is quoted already. `own` takes
 * precedence over the user's options.
 */
export function commandFor(
  command: string,
  id?: string,
  options = '',
  own: Invocation = {},
): string {
  const { config = current.config, method = current.method } = own;
  const settings = new Set([...(current.set ?? []), ...(own.set ?? [])]);
  const all = [
    options,
    command === 'flash' && method && (method.id ?? id) === id ? method.option : '',
    config === undefined ? '' : onFile(config),
    ...[...settings].map((one) => `--set ${/^[\w.=-]+$/.test(one) ? one : quoted(one)}`),
  ].flatMap((option) => option.trim() || []);
  return ['roost', command, ...(id === undefined ? all : idWithOptions(id, all))].join(' ');
}

/** A command to suggest for the whole swarm: `roost flash --all`. */
export function swarmCommand(command: string, options = '', own: Invocation = {}): string {
  return commandFor(command, undefined, options, own);
}

/** Relative for a path below the working folder, absolute otherwise. */
export function shownPath(path: string): string {
  const near = relative(process.cwd(), path);
  return near === '' || near === '..' || near.startsWith(`..${sep}`) ? path : pathArgument(near);
}

/** Quotes any text as a single word for a POSIX shell. */
export function shellWord(text: string): string {
  return `'${text.replaceAll("'", "'\\''")}'`;
}

/** Like `shellWord`, but quotes only if necessary, for commands shown to the user. */
export function quoted(text: string): string {
  return /^[\w./@:+-]+$/.test(text) ? text : shellWord(text);
}

/** The `-c FILE` option for a suggested command. Empty for the default swarm file. */
export function onFile(file: string): string {
  return file === 'swarm.yaml' ? '' : ` -c ${quoted(file)}`;
}
