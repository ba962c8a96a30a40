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
