/**
 * What a person can do about a problem: sentences whose commands are data. A terminal prints each
 * command with the user's options, and the page shows a button for it.
 */

export interface FixCommand {
  readonly command:
    | 'charge'
    | 'release'
    | 'hold'
    | 'park'
    | 'resume'
    | 'acknowledge'
    | 'logs'
    | 'logs --output'
    | 'member add'
    | 'member replace'
    | 'flash'
    | 'up';
  readonly member?: string;
  readonly all?: true;
  /** The command states that a person has moved this robot out of the way. */
  readonly moved?: string;
}

export type FixPart = string | FixCommand;
export type Fix = string | readonly FixPart[];

export const FLASH_ALL: FixCommand = { command: 'flash', all: true };
export const UP: FixCommand = { command: 'up' };

export function roost(
  command: FixCommand['command'],
  member: string,
  moved?: string | null,
): FixCommand {
  return { command, member, ...(moved && { moved }) };
}

/** A template tag. An inserted string stays text, whatever it contains. */
export function advise(texts: TemplateStringsArray, ...values: (Fix | FixCommand)[]): Fix {
  const parts: FixPart[] = [];
  for (const part of texts.flatMap((text, at) => [text, values[at] ?? ''].flat())) {
    const last = parts.at(-1);
    if (typeof part === 'string' && typeof last === 'string') parts[parts.length - 1] = last + part;
    else if (part !== '') parts.push(part);
  }
  return parts;
}

export function partsOf(fix: Fix): readonly FixPart[] {
  return typeof fix === 'string' ? [fix] : fix;
}

export function commandsIn(fix: Fix = []): FixCommand[] {
  return partsOf(fix).filter((part) => typeof part !== 'string');
}

/** The command as it is typed in the directory of `swarm.yaml`. */
export function commandLine(part: FixCommand): string {
  const { command, member } = part;
  const options = optionsOf(part);
  const words = member?.startsWith('-') ? [options, '--', member] : [member, options];
  return ['roost', command, ...words].filter(Boolean).join(' ');
}

export function optionsOf({ all, moved }: FixCommand): string {
  if (all) return '--all';
  return moved ? `--moved ${moved}` : '';
}

export function fixText(fix: Fix, lineOf = commandLine): string {
  return partsOf(fix)
    .map((part) => (typeof part === 'string' ? part : `"${lineOf(part)}"`))
    .join('');
}
