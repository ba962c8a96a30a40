/** Everything that a simulation needs to know of an owner's files, as plain data. */

import type { ProgramConnection } from '../../hardware/program/link.ts';
import type { Description } from '../floor/description.ts';
import type { PadPlace } from '../floor/layout.ts';
import type { Scenario } from '../scenario/scenario.ts';

export type Command = ProgramConnection & { readonly kind: 'program' };

export interface RobotSetup {
  readonly id: string;
  readonly command: Command;
  readonly leaveMs: number | null;
}

export interface Setup {
  /** The members, links, timing and levels of one zone. */
  readonly scenario: Scenario;
  readonly robots: readonly RobotSetup[];
  /** A wired pad has a relay and a contact sensor. */
  readonly pads: readonly (PadPlace & { readonly isWired: boolean })[];
  readonly description: Description;
  /** The folder of the Python module `roost_floor`. */
  readonly pythonFolder: string;
}

export interface NodeCommand {
  readonly execArgv: readonly string[];
  readonly script: string;
  readonly args: readonly string[];
}

/** Null unless the command is `node`, options with two dashes, and a script. */
export function nodeCommandOf({ program: [file, ...words] }: Command): NodeCommand | null {
  const at = words.findIndex((word) => !word.startsWith('--'));
  const script = words[at] ?? '';
  if (!/(^|\/)node$/.test(file!) || !/\.[cm]?[jt]s$/.test(script)) return null;
  return { execArgv: words.slice(0, at), script, args: words.slice(at + 1) };
}

/** A single program in another language makes all of them run in real time. */
export function isVirtual({ robots }: Setup): boolean {
  return robots.every(({ command }) => nodeCommandOf(command) !== null);
}
