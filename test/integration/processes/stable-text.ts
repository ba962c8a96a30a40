/** Extracts the parts of a command's output that tests compare. */

/** Replaces each value by `<name>`, and release hashes, architectures, ssh users and sizes by placeholders. */
export function stableText(text: string, values: Readonly<Record<string, string>> = {}): string {
  return Object.entries(values)
    .reduce((result, [name, value]) => result.replaceAll(value, `<${name}>`), text)
    .replaceAll(/(?<=\d\.\d+\.\d+-)[0-9a-f]{12}/g, '<hash>')
    .replaceAll(/\b(amd|arm)64\b/g, '<arch>')
    .replaceAll(/[\w.-]+(?=@127\.0\.0\.1)/g, '<user>')
    .replaceAll(/\d+(\.\d+)? [kMGT]B\b/g, '<size>')
    .trim();
}

/** The error that a command printed last, without the progress lines before it. */
export function finalError(stderr: string): string {
  const start = [...stderr.matchAll(/^roost: /gm)].at(-1)?.index;
  if (start === undefined) throw new Error(`the command printed no error: ${stderr}`);
  return stderr.slice(start);
}

/** The messages in a member's JSON log, optionally only those of one level. */
export function logMessages(log: string, level?: 'info' | 'warn' | 'error'): string[] {
  const lines = log.split('\n').slice(0, -1);
  const entries = lines.filter((line) => line.startsWith('{')).map((line) => JSON.parse(line));
  return entries
    .filter((entry) => level === undefined || entry.level === level)
    .map(({ msg }) => msg);
}

/** A pattern for a product message, in which the argument passed to `build` stands for any text. */
export function messagePattern(build: (anyText: string) => string): RegExp {
  const parts = build('\0').split('\0');
  return new RegExp(parts.map((part) => part.replace(/[^\w ]/g, '\\$&')).join('.*'));
}
