/** Queries for charges: the stays on pads, with their outcomes and battery levels. */

import type { ChargeCounts, ChargeOutcome, ChargesAnswer, HistoryCharge } from '../view/charges.ts';
import type { Statements } from './rows.ts';
import { uncertaintyOf } from './spans.ts';

export interface ChargeFilter {
  readonly pad?: string | null;
  readonly robot?: string | null;
}

const MAX_CHARGES = 200;

/** `:ongoing` is a JSON array of row ids. */
const OUTCOME = `CASE WHEN id IN (SELECT value FROM json_each(:ongoing)) THEN 'ongoing'
  WHEN reason = 'done' OR standby THEN 'completed'
  WHEN reason IS NULL THEN 'unknown' ELSE 'interrupted' END`;

export function charges(
  statements: Statements,
  { fromMs, toMs }: { readonly fromMs: number; readonly toMs: number },
  { pad = null, robot = null }: ChargeFilter,
  ongoing: readonly number[],
  corridors: ReadonlySet<string>,
): Pick<ChargesAnswer, 'pads' | 'charges' | 'truncated'> {
  // A condition is omitted rather than made optional, so that SQLite can use its index.
  const where = `at_ms BETWEEN :fromMs AND :toMs AND reason IS NOT 'called-off'
    AND pad NOT IN (SELECT value FROM json_each(:corridors))
    ${pad === null ? '' : 'AND pad = :pad'} ${robot === null ? '' : 'AND robot = :robot'}`;
  const values = {
    fromMs,
    toMs,
    ongoing: JSON.stringify(ongoing),
    // Earlier releases stored the stays in corridors with the charges.
    corridors: JSON.stringify([...corridors]),
    ...(pad !== null && { pad }),
    ...(robot !== null && { robot }),
  };
  const counted = statements
    .of(
      `SELECT pad, ${OUTCOME} AS outcome, count(*) AS count FROM stays WHERE ${where} GROUP BY +pad, outcome`,
    )
    .all(values) as { pad: string; outcome: ChargeOutcome; count: number }[];
  const pads = new Map<string, ChargeCounts>();
  for (const row of counted) {
    const counts = pads.get(row.pad) ?? { completed: 0, interrupted: 0, unknown: 0, ongoing: 0 };
    pads.set(row.pad, { ...counts, [row.outcome]: row.count });
  }
  const rows = statements
    .of(
      `SELECT pad, robot, at_ms AS fromMs, coalesce(seen_ms, until_ms, lease_ms, at_ms) AS untilMs,
         battery_before AS batteryBefore, battery_after AS batteryAfter, ${OUTCOME} AS outcome, reason, missed
       FROM stays WHERE ${where} ORDER BY at_ms DESC LIMIT ${MAX_CHARGES + 1}`,
    )
    .all(values) as unknown as (HistoryCharge & { missed: number | null })[];
  return {
    pads: Object.fromEntries(pads),
    charges: rows.slice(0, MAX_CHARGES).map(({ missed, ...row }) => ({
      ...row,
      ...uncertaintyOf(missed),
      untilMs: row.outcome === 'ongoing' ? null : row.untilMs,
    })),
    truncated: rows.length > MAX_CHARGES,
  };
}
