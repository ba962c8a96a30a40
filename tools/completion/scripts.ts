/** Generates the completion scripts for bash, zsh and fish from one description. */

import { shellWord } from '../../firmware/index.ts';
import type { CommandSpec, OptionSpec } from './spec.ts';

export type Shell = 'bash' | 'zsh' | 'fish';

export function completionScript(shell: Shell, commands: readonly CommandSpec[]): string {
  switch (shell) {
    case 'bash':
      return bash(commands);
    case 'zsh':
      return zsh(commands);
    case 'fish':
      return fish(commands);
  }
}

function namesOf({ long, short }: OptionSpec): string[] {
  return short === null ? [long] : [short, long];
}

/** Anything not listed falls back to readline, which completes file names. */
function bash(commands: readonly CommandSpec[]): string {
  const values = commands.flatMap(({ name, options }) =>
    options
      .filter(({ value }) => value !== null)
      .map((option) => {
        const cases = namesOf(option).map((flag) => shellWord(`${name} ${flag}`));
        return `    ${cases.join(' | ')}) words=${shellWord(option.choices.join(' '))} ;;`;
      }),
  );
  const rest = commands.map(({ name, options, choices }) => {
    const flags = options.flatMap(namesOf);
    return `        ${name}) words=${shellWord([...choices, ...flags].join(' '))} ;;`;
  });
  return `# bash completion for roost
_roost() {
  local word=\${COMP_WORDS[COMP_CWORD]} before=\${COMP_WORDS[COMP_CWORD - 1]}
  local command='' words='' i
  for ((i = 1; i < COMP_CWORD; i++)); do
    if [[ \${COMP_WORDS[i]} != -* ]]; then
      command=\${COMP_WORDS[i]}
      break
    fi
  done
  case "$command $before" in
${values.join('\n')}
    *)
      case $command in
        '') words=${shellWord([...commands.map(({ name }) => name), '--help', '--version'].join(' '))} ;;
${rest.join('\n')}
      esac
      ;;
  esac
  COMPREPLY=($(compgen -W "$words" -- "$word"))
}
complete -o default -F _roost roost
`;
}

function zsh(commands: readonly CommandSpec[]): string {
  const described = commands.map(
    ({ name, description }) =>
      `      ${shellWord(`${name}:${description.replaceAll(':', '\\:')}`)}`,
  );
  const cases = commands.map(({ name, options, choices, takesArgument }) => {
    const specs = options.flatMap((option) => namesOf(option).map((flag) => spec(flag, option)));
    if (takesArgument) specs.push(`1:argument:${actionOf(choices)}`);
    const lines = ['_arguments', ...specs.map(shellWord)];
    return `    ${name}) ${lines.join(' \\\n        ')} ;;`;
  });
  return `#compdef roost
# zsh completion for roost
_roost() {
  if ((CURRENT == 2)); then
    local -a commands=(
${described.join('\n')}
    )
    _describe command commands
    return
  fi
  local command=$words[2]
  shift words
  ((CURRENT--))
  case $command in
${cases.join('\n')}
  esac
}
if [[ $funcstack[1] == _roost ]]; then _roost "$@"; else compdef _roost roost; fi
`;
}

function spec(flag: string, { description, value, choices }: OptionSpec): string {
  const text = description.replaceAll(/[[\]:\\]/g, '\\$&');
  return `${flag}[${text}]${value === null ? '' : `:${value}:${actionOf(choices)}`}`;
}

function actionOf(choices: readonly string[]): string {
  return choices.length === 0 ? '_files' : `(${choices.join(' ')})`;
}

function fish(commands: readonly CommandSpec[]): string {
  const lines = ['# fish completion for roost'];
  for (const { name, description, options, choices } of commands) {
    lines.push(
      `complete -c roost -f -n __fish_use_subcommand -a ${name} -d ${fishQuoted(description)}`,
    );
    const here = `complete -c roost -n '__fish_seen_subcommand_from ${name}'`;
    if (choices.length > 0) lines.push(`${here} -f -a ${fishQuoted(choices.join(' '))}`);
    for (const option of options) {
      const short = option.short === null ? '' : ` -s ${option.short.slice(1)}`;
      const flag = `${here}${short} -l ${option.long.slice(2)}`;
      let value = '';
      if (option.choices.length > 0) value = ` -x -a ${fishQuoted(option.choices.join(' '))}`;
      else if (option.value !== null) value = ' -r';
      lines.push(`${flag}${value} -d ${fishQuoted(option.description)}`);
    }
  }
  return `${lines.join('\n')}\n`;
}

function fishQuoted(text: string): string {
  return `'${text.replaceAll(/[\\']/g, '\\$&')}'`;
}
