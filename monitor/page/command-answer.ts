/** Interprets the hub's HTTP responses to commands. */
import type { CommandAnswer } from '../view/wire.ts';

/** Uses the hub's error message if there is one, and otherwise explains the status code. */
export function interpretResponse(status: number, text: string): CommandAnswer {
  const { ok, error } = bodyOf(text);
  if (status === 200) {
    if (ok === true) return { schemaVersion: 1, ok: true, error: null };
    return failed(
      error ??
        (ok === false ? 'refused' : 'The monitor gave an answer that this page does not know.'),
    );
  }
  if (status === 401) {
    const cause = /^no such token(: .+)$/.exec(error ?? '')?.[1] ?? '';
    return failed(`The monitor does not know this token${cause}.`);
  }
  if (status === 403) return failed(error ?? 'This monitor takes no commands.');
  if (status === 429) {
    return failed(error ?? 'Too many commands at once. Wait a little, and try again.');
  }
  if (status === 504) return failed(error ?? 'No answer came.');
  return failed(error ?? `The monitor answers ${status}.`);
}

export function failed(error: string): CommandAnswer {
  return { schemaVersion: 1, ok: false, error };
}

/** The error message in a response body, or null. */
export function errorOf(text: string): string | null {
  return bodyOf(text).error;
}

function bodyOf(text: string): { readonly ok?: unknown; readonly error: string | null } {
  try {
    const { ok, error } = JSON.parse(text) as { ok?: unknown; error?: unknown };
    return { ok, error: typeof error === 'string' && error !== '' ? error : null };
  } catch {
    return { error: null };
  }
}
