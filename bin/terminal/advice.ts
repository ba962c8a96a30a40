/**
 * Repeats the user's options in advised commands, so that they reach the same swarm and board.
 * This happens on output, because the code that gives the advice does not know the command line.
 */

import { onFile, quoted } from '../../firmware/index.ts';

export interface Invocation {
  readonly config?: string | undefined;
  /** These are printed, so they must not contain secrets. */
  readonly set?: readonly string[] | undefined;
  /** How `roost flash` reaches the board of `id`, or every board. */
  readonly method?: { readonly option: string; readonly id?: string | undefined } | undefined;
}

const ID = '\\w[\\w-]*';
const FLAG = ' --(?:all|status|rollback|dry-run|monitor|ota|yes|pad|readmit|again)\\b';
/** Without arguments, `roost flash` only names the command, as in "the next roost flash". */
const FORMS = [
  `flash(?: (${ID})(?= -|[";,)]|$)|(?= -))`,
  `(?:member (?:add|remove|replace|rank)|join|revoke|pad)(?: ${ID}|(?= -))`,
  '(?<!roost flash or roost |last ran roost )(?:up|top|rotate)\\b',
  'clean(?= -)',
];
const ADVICE = new RegExp(`(?<![\\w/.-])roost (?:${FORMS.join('|')})(?:${FLAG})*`, 'gm');

let current: Invocation = {};

export function setInvocation(invocation: Invocation): void {
  current = invocation;
}

export function setFlashMethod(method: Invocation['method']): void {
  current = { ...current, method };
}

export function withInvokedOptions(text: string, invocation = current): string {
  const { config, set = [], method } = invocation;
  // `roost init` needs -c even for the default file.
  const named = text.replace(/(?<=roost init -c )swarm\.yaml(?= )/g, (file) =>
    quoted(config ?? file),
  );
  return named.replace(ADVICE, (start: string, id: string | undefined, at: number) => {
    const command = start + named.slice(at + start.length).split(/[;,] |\n| roost /, 1)[0];
    const needsMethod =
      start.startsWith('roost flash') && !/ --(ssh|sd|ota|arduino|here)\b/.test(command);
    const member = id ?? / -- ([\w-]+)/.exec(command)?.[1];
    return [
      start,
      needsMethod && method && (method.id ?? member) === member ? ` ${method.option}` : '',
      config === undefined || command.includes(' -c ') ? '' : onFile(config),
      ...set.map(setOption).filter((option) => !command.includes(option)),
    ].join('');
  });
}

function setOption(setting: string): string {
  return ` --set ${/^[\w.=-]+$/.test(setting) ? setting : quoted(setting)}`;
}
