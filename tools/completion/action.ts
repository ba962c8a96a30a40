/** `roost completion`: prints a script for a shell, from the tree that also parses the commands. */

import type { Command, Option } from 'commander';
import { shellWord } from '../../firmware/index.ts';

export function run(shell: Shell, program: Command): void {
  process.stdout.write(completionScript(shell, commandSpecsOf(program)));
}

interface OptionSpec {
  /** `--config` */
  readonly long: string;
  /** `-c`, or null. */
  readonly short: string | null;
  readonly description: string;
  /** The name of the value, such as `file`. Null for a flag. */
  readonly value: string | null;
  /** The allowed values. Empty if any value is allowed. */
  readonly choices: readonly string[];
}

interface CommandSpec {
  readonly name: string;
  readonly description: string;
  readonly options: readonly OptionSpec[];
  /** The allowed values of the first argument. Empty if any value is allowed. */
  readonly choices: readonly string[];
  readonly takesArgument: boolean;
}

export function commandSpecsOf(program: Command): CommandSpec[] {
  // Leaves out hidden commands, and the built-in `help`, which is added below.
  const visible = program
    .createHelp()
    .visibleCommands(program)
    .filter((command) => program.commands.includes(command));
  const commands = visible.map((command) => ({
    name: command.name(),
    description: command.description(),
    options: command.createHelp().visibleOptions(command).map(optionSpecOf),
    choices: command.registeredArguments[0]?.argChoices ?? [],
    takesArgument: command.registeredArguments.length > 0,
  }));
  const help = {
    name: 'help',
    description: 'print help for a command',
    options: [],
    choices: commands.map(({ name }) => name),
    takesArgument: true,
  };
  return [...commands, help];
}

function optionSpecOf(option: Option): OptionSpec {
  return {
    long: option.long ?? option.flags,
    short: option.short ?? null,
    description: option.description,
    value: /<([^>]+)>/.exec(option.flags)?.[1] ?? null,
    choices: option.argChoices ?? [],
  };
}

type Shell = 'bash' | 'zsh' | 'fish';

export function completionScript(shell: Shell, commands: readonly CommandSpec[]): string {
  return { bash, zsh, fish }[shell](commands);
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
