/** Interprets the monitor's HTTP responses to commands. */
import type { CommandAnswer } from '../view/wire.ts';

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
    if (ok === true)
      return {
        schemaVersion: 1,
        ok: true,
        error: null,
        ...(typeof warning === 'string' && { warning }),
      };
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

function bodyOf(text: string): {
  readonly ok?: unknown;
  readonly warning?: unknown;
  readonly error: string | null;
} {
  try {
    const { ok, error, warning } = JSON.parse(text) as Record<string, unknown>;
    return { ok, warning, error: typeof error === 'string' && error !== '' ? error : null };
  } catch {
    return { error: null };
  }
}
