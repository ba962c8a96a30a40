/**
 * A member's logbook: its charges, spells, maintenance, commands, alarms and the monitor's gaps. The
 * texts are built for each query, so they cost nothing per message and use the current names.
 */

import { formatWholeSeconds } from '../../src/common/format.ts';
import {
  chargeText,
  commandText,
  lengthText,
  NOTABLE_WAIT_MS,
  waitedText,
  withNotes,
} from '../../src/runtime/logbook-text.ts';
import { waitText } from '../../src/runtime/reason-text.ts';
import { PROGRAM_CODES } from '../../src/runtime/software.ts';
import { gapText, isPartial, missedMs, parkedByText } from '../view/format.ts';
import type { LogbookAnswer, LogbookEntry } from '../view/logbook.ts';
import { memberOf, namesOf } from '../view/members.ts';
import type { SwarmView } from '../view/view.ts';
import type { HistoryAlarm, HistoryCommand, HistoryGap, Uncertainty } from '../view/wire.ts';
import { MAINTENANCE_TEXTS, type MaintenanceCode } from './maintenance.ts';
import type { Span, Statements } from './rows.ts';
import { type SpanRow as Row, uncertaintyOf } from './spans.ts';
import { DISABLED, type SpellKind } from './spells.ts';
import type { StayRow } from './stays.ts';

interface LogbookQuery extends Span {
  readonly statements: Statements;
  readonly member: string;
  /** The most entries to return. */
  readonly limit?: number | undefined;
  readonly view: SwarmView;
  gaps(span: Span): readonly HistoryGap[];
  /** The row ids of the charges and spells in progress. */
  readonly ongoingStays: readonly number[];
  readonly ongoingSpells: readonly number[];
}

interface SpellRow extends Row {
  readonly kind: SpellKind;
  readonly pad: string | null;
  readonly reason: string | null;
  readonly battery: number | null;
  readonly working: number | null;
  readonly notes: string | null;
}

interface CommandRow extends Row, Omit<HistoryCommand, 'by' | 'atMs'> {
  readonly asked_by: string;
}

interface AlarmRow
  extends Row,
    Pick<HistoryAlarm, 'severity' | 'code' | 'member' | 'pad' | 'text'> {
  readonly alarm: string;
}

const DEFAULT_LIMIT = 300;
/** How long before the range a stay may have begun. It bounds the search on a busy pad. */
const LONGEST_STAY_MS = 31 * 86_400_000;
/** Over a slow radio, the state follows a command this much later at most. */
const EFFECT_WITHIN_MS = 300_000;
const OVERLAPS = 'at_ms <= :toMs AND coalesce(until_ms, :toMs) >= :fromMs';
const ONGOING_FIRST = 'ORDER BY until_ms IS NULL DESC, at_ms DESC';

export function logbook(query: LogbookQuery): Pick<LogbookAnswer, 'entries' | 'truncated'> {
  const { limit = DEFAULT_LIMIT } = query;
  // A command precedes its effects, also within one millisecond.
  const entries = [alarms, charges, spells, maintenance, commands, gaps]
    .flatMap((source) => source(query))
    .sort((a, b) => Number(b.untilMs === null) - Number(a.untilMs === null) || b.atMs - a.atMs);
  return { entries: entries.slice(0, limit), truncated: entries.length > limit };
}

function select<Found>(
  { statements, member, fromMs, toMs, limit = DEFAULT_LIMIT }: LogbookQuery,
  from: string,
  values: Record<string, string | null> = {},
): Found[] {
  return statements
    .of(`SELECT * FROM ${from}, id DESC LIMIT ${limit + 1}`)
    .all({ member, fromMs, toMs, ...values }) as Found[];
}

function headOf(
  kind: LogbookEntry['kind'],
  row: Pick<Row, 'id' | 'at_ms'>,
  untilMs: number | null,
) {
  return { id: `${kind}:${row.id}`, kind, atMs: row.at_ms, untilMs };
}

function charges(query: LogbookQuery): LogbookEntry[] {
  const { member, view } = query;
  const nameOf = namesOf(view);
  const rows = ['robot', 'pad'].flatMap((column) =>
    select<StayRow>(
      query,
      `stays WHERE ${column} = :member AND at_ms BETWEEN :fromMs - ${LONGEST_STAY_MS} AND :toMs
       AND (coalesce(until_ms, seen_ms, lease_ms, at_ms) >= :fromMs OR id IN (SELECT value FROM json_each(:ongoing)))
       AND reason IS NOT 'called-off' ORDER BY at_ms DESC`,
      { ongoing: JSON.stringify(query.ongoingStays) },
    ),
  );
  // Earlier releases stored the stays in corridors with the charges.
  const onPads = rows.filter(({ pad }) => !view.pads[pad]?.corridor);
  return onPads.map((row) => {
    const { id, at_ms: atMs, robot, pad, reason, standby } = row;
    const untilMs = query.ongoingStays.includes(id) ? null : (row.seen_ms ?? row.until_ms ?? atMs);
    const isEndUnknown = untilMs !== null && row.until_ms === null && reason === null;
    const uncertainty = { ...uncertaintyOf(row.missed), ...(isEndUnknown && { isEndUnknown }) };
    const text = stayText(query, row, untilMs, uncertainty) + missedText(uncertainty);
    return {
      ...headOf('charge', row, untilMs),
      ...uncertainty,
      severity: reason === null || reason === 'done' || standby ? 'info' : 'warning',
      code: reason,
      other: robot === member ? pad : robot,
      text: robot === member ? text : `${nameOf(robot)} ${text}`,
    };
  });
}

function stayText(
  query: LogbookQuery,
  row: StayRow,
  untilMs: number | null,
  uncertainty: Uncertainty,
): string {
  const { battery_before: before, battery_after: after, reason } = row;
  const [pad, notes] = [namesOf(query.view)(row.pad), notesOf(row)];
  if (untilMs === null) return withNotes(`started a turn on ${pad}${batteryText(before)}`, notes);
  const text = chargeText({
    ...{ pad, before, after, reason, notes, isStandby: row.standby === 1 },
    ...{ lengthMs: untilMs - row.at_ms, isPartial: isPartial(uncertainty) },
    cause: reason === 'released' ? commandCause(query, row, pad, untilMs) : undefined,
  });
  return reason === null && !uncertainty.isEndUnknown
    ? `${text}; the reason for its end is unknown`
    : text;
}

/** A robot reports every command that ends its turn as `released`. */
function commandCause(
  { statements }: LogbookQuery,
  { robot, pad, at_ms: fromMs }: StayRow,
  padName: string,
  toMs: number,
): string | undefined {
  const command = statements
    .of(
      `SELECT verb FROM commands WHERE member IN (:robot, :pad) AND at_ms BETWEEN :fromMs AND :toMs
       AND outcome != 'refused' AND (verb IN ('release', 'cancel', 'disable') OR member = :pad AND verb = 'hold')
       ORDER BY at_ms LIMIT 1`,
    )
    .get({ robot, pad, toMs, fromMs: Math.max(fromMs, toMs - EFFECT_WITHIN_MS) });
  return {
    release: 'an operator released it',
    cancel: 'its request was canceled',
    disable: 'it was taken out of service',
    hold: `${padName} was taken out of service`,
  }[String(command?.verb)];
}

function spells(query: LogbookQuery): LogbookEntry[] {
  const rows = select<SpellRow>(
    query,
    `spells WHERE member = :member AND ${OVERLAPS}
     AND (kind IN ('hold', 'offline') OR coalesce(until_ms, :toMs) - at_ms >= ${NOTABLE_WAIT_MS})
     ${ONGOING_FIRST}`,
  );
  // A spell whose end could not be written has no known length.
  const known = rows.filter((row) => row.until_ms !== null || query.ongoingSpells.includes(row.id));
  return known.map((row) => {
    const { kind, pad, reason } = row;
    const isRoutine =
      reason && (kind === 'parked' || (pad && !waitText({ pad, reason, position: 1 }).needsAction));
    return {
      ...headOf(kind, row, row.until_ms),
      ...uncertaintyOf(row.missed),
      severity: isRoutine ? 'info' : 'warning',
      code: reason,
      other: pad,
      text: withNotes(spellText(query, row), notesOf(row)) + unseenText(query, row),
    };
  });
}

function spellText(query: LogbookQuery, row: SpellRow): string {
  const { kind, pad, reason, battery } = row;
  const lengthMs = row.until_ms === null ? null : row.until_ms - row.at_ms;
  const isCut = isPartial(uncertaintyOf(row.missed));
  const length = lengthMs === null ? '' : ` for ${lengthText(lengthMs, isCut)}`;
  switch (kind) {
    case 'wait': {
      const name = namesOf(query.view)(pad!);
      const text = row.working
        ? `${lengthMs === null ? 'working' : `kept working${length}`} while ${waitedText(name, reason!, null)}`
        : waitedText(name, reason!, lengthMs, isCut);
      return reason === 'pad-out-of-service' ? text + holderText(query, pad!, row) : text;
    }
    case 'hold':
      if (lengthMs !== null) return `was on hold${length}${holderText(query, query.member, row)}`;
      return `on hold${holderText(query, query.member, row)}, so it ${
        Object.hasOwn(query.view.pads, query.member) ? 'accepts no requests' : 'requests no pad'
      }`;
    case 'parked':
      if (reason === DISABLED) return `out of service${length}`;
      return `parked${reason === null ? '' : ` ${parkedByText(reason)}`}${length}${battery === null ? '' : `, starting${batteryText(battery)}`}`;
    case 'offline':
      return `offline${length}${battery === null ? '' : `, last seen${batteryText(battery)}`}`;
  }
}

/** Who ordered the member's hold that overlaps the spell, and why. Empty if no command was seen. */
function holderText({ statements, toMs }: LogbookQuery, member: string, spell: Row): string {
  const command = statements
    .of(
      `SELECT verb, asked_by, reason FROM commands, (
         SELECT at_ms AS since_ms FROM spells WHERE member = :member AND kind = 'hold' AND ${OVERLAPS}
         ORDER BY at_ms DESC LIMIT 1)
       WHERE member = :member AND verb IN ('hold', 'drain', 'quiesce', 'resume') AND outcome != 'refused'
         AND at_ms BETWEEN since_ms - ${EFFECT_WITHIN_MS} AND since_ms ORDER BY at_ms DESC LIMIT 1`,
    )
    .get({ member, fromMs: spell.at_ms, toMs: spell.until_ms ?? toMs });
  if (command === undefined || command.verb === 'resume') return '';
  const reason = command.verb === 'quiesce' ? 'shutdown' : command.reason;
  const parts = [command.asked_by && `by ${command.asked_by}`, reason].filter(Boolean);
  return parts.length === 0 ? '' : ` (${parts.join(': ')})`;
}

function missedText({ isSinceUnknown, isEndUnknown }: Uncertainty): string {
  const ends = [isSinceUnknown && 'the start', isEndUnknown && 'the end'].filter(Boolean);
  return ends.length === 0
    ? ''
    : `; its duration is unknown, because the monitor missed ${ends.join(' and ')}`;
}

/** A spell or an alarm that was found again after a gap may have paused during it. */
function unseenText(query: LogbookQuery, row: Row, isGap = false): string {
  const { at_ms: fromMs, until_ms, missed } = row;
  const toMs = until_ms ?? query.toMs;
  const unseenMs = isGap ? 0 : missedMs(query.gaps({ fromMs, toMs }), fromMs, toMs);
  const unseen =
    unseenMs < 1000 ? '' : `; the monitor missed ${formatWholeSeconds(unseenMs)} of this time`;
  return missedText(uncertaintyOf(missed)) || unseen;
}

function gaps(query: LogbookQuery): LogbookEntry[] {
  return query.gaps(query).map((gap) => ({
    ...headOf('gap', { id: gap.fromMs, at_ms: gap.fromMs }, gap.untilMs),
    severity: 'warning',
    code: gap.cause,
    other: null,
    text: gapText(gap),
  }));
}

function notesOf({ notes }: StayRow | SpellRow): string[] {
  return notes?.split(' ') ?? [];
}

function batteryText(percent: number | null): string {
  return percent === null ? '' : ` with ${percent} % battery`;
}

function maintenance(query: LogbookQuery): LogbookEntry[] {
  const rows = select<Row & { reason: MaintenanceCode; notes: string | null }>(
    query,
    `spells WHERE member = :member AND kind = 'maintenance' AND at_ms BETWEEN :fromMs AND :toMs
     ORDER BY at_ms DESC`,
  );
  return rows.map(({ reason: code, notes, ...row }) => ({
    ...headOf('maintenance', row, row.at_ms),
    severity: code === 'rolled-back' ? 'warning' : 'info',
    code,
    other: null,
    text: `${MAINTENANCE_TEXTS[code] ?? code}${notes ? `: ${notes}` : ''}`,
  }));
}

function commands(query: LogbookQuery): LogbookEntry[] {
  const from =
    'commands WHERE member = :member AND at_ms BETWEEN :fromMs AND :toMs ORDER BY at_ms DESC';
  return select<CommandRow>(query, from).map((row) => {
    const { asked_by: by, verb, outcome, error } = row;
    const failure = {
      ok: null,
      sent: 'was sent',
      refused: `was refused: ${error}`,
      'no-answer': 'got no reply',
    }[outcome];
    return {
      ...headOf('command', row, row.at_ms),
      severity: outcome === 'ok' || outcome === 'sent' ? 'info' : 'warning',
      code: verb,
      other: null,
      text: commandText({ ...row, by }, failure),
    };
  });
}

/** Includes the alarms about the member's whole zone or swarm, such as too few pads. */
function alarms(query: LogbookQuery): LogbookEntry[] {
  const { member, view } = query;
  const rows = select<AlarmRow>(
    query,
    `alarms WHERE (member = :member OR pad = :member
       OR member IS NULL AND +pad IS NULL AND (zone IS NULL OR zone = :zone))
     AND +${OVERLAPS} ${ONGOING_FIRST}`,
    { zone: memberOf(view, member)?.zone ?? null },
  );
  return rows.map((row) => {
    const { at_ms: atMs, until_ms: untilMs, severity, code, text } = row;
    // A program's later texts have their own entries.
    const live = PROGRAM_CODES.has(code)
      ? undefined
      : view.alarms.find((one) => one.id === row.alarm);
    const uncertainty = uncertaintyOf(row.missed);
    const length =
      untilMs === null || (untilMs === atMs && !row.missed)
        ? ''
        : ` (lasted ${lengthText(untilMs - atMs, isPartial(uncertainty))})`;
    return {
      ...headOf('alarm', row, untilMs),
      ...uncertainty,
      severity,
      code,
      other: [row.member, row.pad].find((one) => one !== null && one !== member) ?? null,
      text:
        (untilMs === null ? (live?.text ?? text) : text + length) +
        unseenText(query, row, code === 'broker-down'),
    };
  });
}
