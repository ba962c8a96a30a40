/** The context and the shared steps for configuring a transparent module. */

import type { SetupContext } from './driver.ts';
import type { Inbox } from './inbox.ts';
import type { OutputLine } from './port.ts';

export interface ModuleSetupContext extends SetupContext {
  readonly inbox: Inbox;
  /** The operating baud rate, at which the port was opened. */
  readonly baud: number;
}

/** Drives the line that a module's pin is wired to. Resolves to an error message or null. */
export async function driveLine(
  { port }: SetupContext,
  line: OutputLine,
  asserted: boolean,
): Promise<string | null> {
  if (await port.setLine(line, asserted)) return null;
  return (
    `the port has no line ${line.toUpperCase()} to set the module with; ` +
    'use a port that has it, or leave lines out and set the module by hand'
  );
}

/** Changes the port's baud rate. Resolves to an error message or null. */
export async function useBaud({ port }: SetupContext, baud: number): Promise<string | null> {
  return (await port.setBaud(baud)) ? null : `the port can't do ${baud} baud; choose another baud`;
}

/** The error message for a missing reply. It distinguishes garbage from silence. */
export function noAnswerError(
  module: string,
  question: string,
  inbox: Inbox,
  hint: string,
): string {
  if (inbox.size > 0) return `${module} answered ${question} with garbage: is the baud rate right?`;
  return `${module} does not answer ${question}: ${hint}`;
}
