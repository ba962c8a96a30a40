/**
 * Reads the last log lines of a rolled-back member from the board's journal, excluding what the
 * restored release has logged since.
 */

import type { BoardShell } from './board-shell.ts';

const MAX_LINES = 8;
const LOG = 'journalctl -u "$1" --since "@$2" --no-pager -q -o json -n 400 2>/dev/null || true';

/**
 * Returns readable lines, or none if the board has no journal. `sinceSeconds` is a Unix time that
 * must roughly match the board's clock.
 */
export async function lastLogLines(
  shell: BoardShell,
  role: string,
  sinceSeconds: number,
): Promise<string[]> {
  const args = [`roost-${role}.service`, String(sinceSeconds)];
  const { stdout } = await shell.run(LOG, { args, asRoot: true });
  return parseFailedLog(stdout);
}

/**
 * `text` has one JSON journal entry per line, from several invocations of the unit. The last
 * invocation is the restored release.
 */
export function parseFailedLog(text: string): string[] {
  const entries = text.split('\n').flatMap((line) => {
    try {
      return line.trim() === '' ? [] : [JSON.parse(line) as Record<string, unknown>];
    } catch {
      return [];
    }
  });
  const own = entries.filter(
    ({ _SYSTEMD_INVOCATION_ID: invocation }) => typeof invocation === 'string',
  );
  const last = own.at(-1)?._SYSTEMD_INVOCATION_ID;
  const invocations = new Set(own.map(({ _SYSTEMD_INVOCATION_ID: invocation }) => invocation));
  const failed = own.filter(
    ({ _SYSTEMD_INVOCATION_ID: invocation }) => invocations.size === 1 || invocation !== last,
  );
  return failed.slice(-MAX_LINES).map(({ MESSAGE: message }) => plain(message));
}

/** The member logs JSON lines, with the message in `msg`. */
function plain(message: unknown): string {
  if (typeof message !== 'string') return '(bytes that are no text)';
  try {
    const { level, msg } = JSON.parse(message) as { level?: unknown; msg?: unknown };
    return typeof msg === 'string' ? `${level}: ${msg}` : message;
  } catch {
    return message;
  }
}
