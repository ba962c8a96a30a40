/** Interprets the monitor's HTTP responses to commands. */
import { type CommandAnswer, parseJson } from '../view/wire.ts';

const STATUS_TEXTS: Readonly<Record<number, string>> = {
  401: 'invalid token',
  403: 'the monitor is read-only',
  429: 'too many requests; try again in a few seconds',
  504: 'no reply; the command may still have been executed',
};

/** Uses the monitor's error message if there is one, and otherwise explains the status code. */
export function interpretResponse(status: number, text: string): CommandAnswer {
  const { ok, error, warning } = bodyOf(text);
  if (status === 200) {
    const caveat = typeof warning === 'string' && { warning };
    if (ok === true) return { schemaVersion: 1, ok, error: null, ...caveat };
    return failed(error ?? (ok === false ? 'refused' : 'unexpected response from the monitor'));
  }
  return failed(error ?? STATUS_TEXTS[status] ?? `the monitor returned HTTP ${status}`);
}

export function failed(error: string): CommandAnswer {
  return { schemaVersion: 1, ok: false, error };
}

/** The error message in a response body, or null. */
export function errorOf(text: string): string | null {
  return bodyOf(text).error;
}

function bodyOf(text: string) {
  const { ok, error, warning }: Record<string, unknown> = Object(parseJson(text));
  return { ok, warning, error: typeof error === 'string' && error !== '' ? error : null };
}
