/** What the emulators share at their console: typed commands, their answers, and lines of text. */

/** A line that failed to parse, with the error and a hint. */
export interface ParseFailure {
  readonly do: 'none';
  readonly wrong: string;
}

export function parseFailure(wrong: string): ParseFailure {
  return { do: 'none', wrong };
}

/** Parses the commands that take no arguments, and rejects an unknown one. */
export function plainCommand<Verb extends string>(
  verbs: readonly Verb[],
  verb: string,
  args: readonly string[],
): { readonly do: Verb } | ParseFailure {
  const known = verbs.find((one) => one === verb);
  if (!known) return parseFailure(`unknown command '${verb}'; type help to list the commands`);
  return args.length === 0 ? { do: known } : parseFailure(`${verb} takes no arguments`);
}

export interface Answer<Statistics> {
  readonly event: 'answer';
  readonly command: string;
  readonly ok: boolean;
  readonly text: string;
  readonly statistics?: Statistics;
}

/** The result of a command: its text, and with `stats` also the figures. */
export type Reply<Statistics> = string | Pick<Answer<Statistics>, 'text' | 'statistics'>;

/** Executes one command line and emits the answer. Resolves to false after `quit`. */
export async function answerLine<Statistics>(
  line: string,
  execute: (command: string) => Promise<Reply<Statistics>>,
  emit: (answer: Answer<Statistics>) => void,
): Promise<boolean> {
  const command = line.trim();
  if (command === '') return true;
  const answer = await execute(command).then(
    (reply) => ({ ok: true, ...(typeof reply === 'string' ? { text: reply } : reply) }),
    (error: unknown) => ({ ok: false, text: error instanceof Error ? error.message : 'failed' }),
  );
  emit({ event: 'answer', command, ...answer });
  return command !== 'quit';
}

/** The first column of an event's line. `atMs` is relative to the start. */
export function timeText(atMs: number): string {
  return `${(atMs / 1000).toFixed(3).padStart(9)}  `;
}
