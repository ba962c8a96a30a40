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

/** The page with what the commands print now. */
export function withOutputs(page: string, outputOf: (line: string) => string): string {
  return page.replace(
    BLOCK,
    (_, line) => `\`\`\`console\n$ roost ${line}\n${outputOf(line)}\`\`\``,
  );
}
