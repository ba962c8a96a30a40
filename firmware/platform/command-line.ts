/** Ids and paths on a command line, where a leading dash would turn them into options. */

/** The same path in a form that no program reads as an option. */
export function pathArgument(path: string): string {
  return path.startsWith('-') ? `./${path}` : path;
}

/** The id before the options, or after them and `--` if it starts with a dash. */
export function idWithOptions(id: string, options: readonly string[]): string[] {
  return id.startsWith('-') ? [...options, '--', id] : [id, ...options];
}

/** A command to suggest for a member: `roost flash r1 --status`. `options` is quoted already. */
export function commandFor(command: string, id: string, options = ''): string {
  const args = idWithOptions(id, options === '' ? [] : [options.trim()]);
  return ['roost', command, ...args].join(' ');
}
