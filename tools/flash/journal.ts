/** Reads what a rolled-back deployment logged, from the board's journal. */

import type { BoardShell } from './board-shell.ts';

/** Enough for a traceback. */
const MAX_LINES = 24;
/**
 * The guard writes `rolled-back` after it has stopped the failed member, and before it starts the
 * restored one. Both times come from the board's own clock.
 */
const LOG = [
  'cd "$ROOST_ROOT/opt/roost/deployments/$2" 2>/dev/null || exit 0',
  'journalctl -u "$1" --since "@$(stat -c %.6Y release)" --until "@$(stat -c %.6Y rolled-back)" \\',
  '  --no-pager -q -o json 2>/dev/null | tail -n 400',
].join('\n');

interface FailedTrial {
  readonly role: string;
  readonly deployment: number;
  /** The process id of the member that ran before the trial, if any. */
  readonly formerPid: string | undefined;
}

/** Returns readable lines, or none if the board has no journal. */
export async function lastLogLines(
  shell: BoardShell,
  { role, deployment, formerPid }: FailedTrial,
): Promise<string[]> {
  const args = [`roost-${role}.service`, String(deployment)];
  const { stdout } = await shell.run(LOG, { args, asRoot: true });
  return parseFailedLog(stdout, formerPid);
}

/**
 * `text` has one JSON journal entry per line. A crashing program is restarted and repeats its
 * error, so each line is kept only once.
 */
export function parseFailedLog(text: string, formerPid?: string): string[] {
  const entries = text.split('\n').flatMap((line) => {
    try {
      return line.trim() === '' ? [] : [JSON.parse(line) as Record<string, unknown>];
    } catch {
      return [];
    }
  });
  const lines = entries
    .filter(({ _SYSTEMD_INVOCATION_ID: invocation }) => typeof invocation === 'string')
    .filter(({ _PID: pid }) => formerPid === undefined || pid !== formerPid)
    .map(({ MESSAGE: message }) => plain(message));
  return [...new Set(lines)].slice(-MAX_LINES);
}

/** The member logs JSON lines, with the message in `msg`. */
function plain(message: unknown): string {
  if (typeof message !== 'string') return '(binary data)';
  try {
    const { level, msg } = JSON.parse(message) as { level?: unknown; msg?: unknown };
    return typeof msg === 'string' ? `${level}: ${msg}` : message;
  } catch {
    return message;
  }
}
