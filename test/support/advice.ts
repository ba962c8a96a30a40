/** Finds the commands that a message advises. */

import { execFileSync } from 'node:child_process';

/** A command ends at punctuation, or at a word that continues the sentence. */
const COMMAND =
  /(?<![\w/.-])roost (?!roost)[a-z].*?(?=["`;,)]|\.?$|\. | +#| (?:&&|or|and|to|again|first|restores) )/gm;

export function advisedCommands(text: string): string[] {
  return text.match(COMMAND) ?? [];
}

/** The arguments that a shell would pass to roost. */
export function argumentsOf(command: string): string[] {
  const words = execFileSync('sh', ['-c', `printf '%s\\n' ${command}`], { encoding: 'utf8' });
  return words.split('\n').slice(1, -1);
}
