/** The port through which the monitor and the tools send an operator's command. */

import { plainLine } from '../common/plain-text.ts';
import type { CommandArguments } from '../wire/command-signature.ts';

export interface CommandPayload extends CommandArguments {
  readonly transaction: string;
}

export interface ReceivedReply {
  /** Null if the command was accepted. */
  readonly error: string | null;
  /** Present if the command was refused because of its signature. */
  readonly code?: string;
  readonly data?: unknown;
  readonly transaction?: string;
}

/**
 * Delivers one command, which may take several attempts. `exchange` publishes an attempt, and
 * resolves to the reply with its transaction, or to null if there is none.
 */
export type CommandSender = (
  command: { readonly recipient: string; readonly topic: string; readonly payload: CommandPayload },
  exchange: (payload: CommandPayload) => Promise<ReceivedReply | null>,
) => Promise<ReceivedReply | null>;

const MAX_ERROR_CHARACTERS = 500;

/** Any client can publish a reply, so its text is cut and cleaned. */
export function receivedReply(reply: Readonly<Record<string, unknown>>): ReceivedReply {
  const { status, error, code, data } = reply;
  if (status === 'ok') return { error: null };
  const text = typeof error === 'string' ? error : 'no reason given';
  const refusal = { error: plainLine(text.slice(0, MAX_ERROR_CHARACTERS)) };
  const hasCode = typeof code === 'string' && /^[a-z-]{1,40}$/.test(code);
  return hasCode ? { ...refusal, code, data } : refusal;
}
