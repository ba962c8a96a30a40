/** Reads a member's log from its board's journal. */

import { PassThrough } from 'node:stream';
import { isObject, type JsonObject, parseJson, parseObject } from '../../src/common/json.ts';
import { plainLines } from '../../src/common/plain-text.ts';
import type { OutputLine } from '../../src/runtime/software.ts';
import { type BoardShell, errorSummary, runAsRoot } from './board-shell.ts';
import { FlashError } from './flash-error.ts';

/** Enough for a traceback. */
const MAX_LINES = 24;
/**
 * The guard writes `rolled-back` after the health check has failed, and before it starts the
 * restored deployment. Both times come from the board's own clock.
 */
const LOG = [
  'cd "$ROOST_ROOT/opt/roost/deployments/$2" 2>/dev/null || exit 0',
  'journalctl -u "$1" --since "@$(stat -c %.6Y release)" --until "@$(stat -c %.6Y rolled-back)" \\',
  '  --no-pager -q -o json 2>/dev/null | tail -n 400',
].join('\n');

/** $1 is a number of seconds. Following ends with stdin, and so with the connection. */
const RECENT = `follows=$2
set -- -u roost-robot.service -u roost-pad.service --since "-$1s" --no-pager -q -a -o json
[ -n "$follows" ] || exec journalctl "$@"
exec 3<&0
{ cat <&3; kill $$; } >/dev/null 2>&1 &
exec journalctl "$@" --follow --no-tail`;

/** Includes the member's own lines, since a library shares their stream. Rejects with a FlashError. */
export async function readJournal(
  shell: BoardShell,
  { fromMs, follow }: { readonly fromMs: number; readonly follow?: boolean | undefined },
  print: (line: OutputLine) => void,
): Promise<void> {
  const seconds = Math.max(0, Math.ceil((Date.now() - fromMs) / 1000));
  const result = await runAsRoot(shell, RECENT, {
    args: [String(seconds), follow ? 'yes' : ''],
    input: new PassThrough(),
    onLine(line) {
      for (const { MESSAGE: message, __REALTIME_TIMESTAMP: micros } of entriesIn(line)) {
        const atMs = new Date(Number(micros) / 1000).getTime() || Date.now();
        print({ atMs, kind: 'print', text: plainLines(plain(message)) });
      }
    },
  });
  if (result.code !== 0)
    throw new FlashError(
      'refused',
      `${shell.shown}: cannot read the journal: ${errorSummary(result)}`,
    );
}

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
  const lines = entriesIn(text)
    .filter(({ _SYSTEMD_INVOCATION_ID: invocation }) => typeof invocation === 'string')
    .filter(({ _PID: pid }) => formerPid === undefined || pid !== formerPid)
    .map(({ MESSAGE: message }) => plain(message));
  return [...new Set(lines)].slice(-MAX_LINES);
}

function entriesIn(text: string): JsonObject[] {
  const lines = text.split('\n').filter((line) => line.startsWith('{'));
  return lines.map(parseJson).filter(isObject);
}

/** The member logs JSON lines, with the message in `msg`. */
function plain(message: unknown): string {
  if (typeof message !== 'string') return '(binary data)';
  const { level, msg } = parseObject(message);
  return typeof msg === 'string' ? `${level}: ${msg}` : message;
}
