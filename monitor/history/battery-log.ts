/** A robot's battery levels as CSV, in the form that `roost sim --battery` reads. */

import type { Statements } from './rows.ts';

/** More than ten days of samples. The limit bounds the time for which a request blocks the monitor. */
const MAX_ROWS = 100_000;

export function batteryLog(
  statements: Statements,
  robot: string,
  { fromMs, toMs }: { readonly fromMs: number; readonly toMs: number },
  ongoing: readonly number[],
): string {
  const rows = statements
    .of(
      `SELECT strftime('%Y-%m-%dT%H:%M:%SZ', at_ms / 1000, 'unixepoch') || ',' || battery || ',' || coalesce((
         SELECT samples.at_ms <= coalesce(seen_ms, until_ms, lease_ms) OR stays.id IN (SELECT value FROM json_each(:ongoing))
         FROM stays WHERE robot = :robot AND stays.at_ms <= samples.at_ms AND reason IS NOT 'called-off'
         ORDER BY stays.at_ms DESC LIMIT 1), 0) AS line
       FROM samples WHERE member = :robot AND at_ms BETWEEN :fromMs AND :toMs
       ORDER BY at_ms DESC LIMIT ${MAX_ROWS}`,
    )
    .all({ robot, fromMs, toMs, ongoing: JSON.stringify(ongoing) });
  return ['time,percent,docked', ...rows.reverse().map(({ line }) => line), ''].join('\n');
}
