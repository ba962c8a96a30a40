/** A text as one word of any POSIX shell, whatever is in it. */
export function shellWord(text: string): string {
  return `'${text.replaceAll("'", "'\\''")}'`;
}

/** As `shellWord`, for a person to read and paste: in quotes only where it needs them. */
export function quoted(text: string): string {
  return /^[\w./@:+-]+$/.test(text) ? text : shellWord(text);
}

/** What follows a command that is about this swarm file: nothing where it is the usual one. */
export function onFile(file: string): string {
  return file === 'swarm.yaml' ? '' : ` -c ${quoted(file)}`;
}
