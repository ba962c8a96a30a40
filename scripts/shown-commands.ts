/** Finds the console blocks of a page that show a `$ roost` command with its output. */

const BLOCK = /^```console\n\$ roost (.+)\n([\s\S]*?)^```$/gm;

interface ShownCommand {
  /** What stands behind `roost`. */
  readonly line: string;
  /** Ends with a newline. */
  readonly output: string;
}

export function shownCommands(page: string): ShownCommand[] {
  return [...page.matchAll(BLOCK)].map(([, line, output]) => ({ line: line!, output: output! }));
}

/** Shortens `output` like `shown`, where `...` replaces one paragraph, or at the end all the rest. */
export function excerpt(output: string, shown: string): string {
  const pattern = shown.trimEnd().split('\n\n');
  const paragraphs = output.split('\n\n').map((text, at) => (pattern[at] === '...' ? '...' : text));
  if (pattern.at(-1) !== '...') return paragraphs.join('\n\n');
  return `${paragraphs.slice(0, pattern.length).join('\n\n')}\n`;
}

/** The page with what the commands print now. */
export function withOutputs(page: string, outputOf: (line: string) => string): string {
  return page.replace(
    BLOCK,
    (_, line, shown) => `\`\`\`console\n$ roost ${line}\n${excerpt(outputOf(line), shown)}\`\`\``,
  );
}
