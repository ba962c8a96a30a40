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
  { asserted }: { readonly asserted: boolean },
): Promise<string | null> {
  if (await port.setLine(line, asserted)) return null;
  return (
    `cannot configure the module: the serial port has no ${line.toUpperCase()} line; ` +
    'use an adapter that has this line, or remove the lines setting and configure the module manually'
  );
}

/** Changes the port's baud rate. Resolves to an error message or null. */
export async function useBaud({ port }: SetupContext, baud: number): Promise<string | null> {
  return (await port.setBaud(baud))
    ? null
    : `the serial port does not support ${baud} baud; use another baud rate`;
}

/** The error message for a missing reply. It distinguishes garbage from silence. */
export function noAnswerError(
  module: string,
  question: string,
  inbox: Inbox,
  hint: string,
): string {
  if (inbox.size > 0)
    return `${module} sent an unreadable reply to ${question}; check the baud rate`;
  return `${module} is not responding to ${question}; ${hint}`;
}
