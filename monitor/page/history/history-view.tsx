/** The history view: the past day's commands, with reasons and outcomes, and its alarms. */

import { useEffect, useState } from 'preact/hooks';
import { durationText, errorMessage, gapText, isPartial } from '../../view/format.ts';
import { namesOf } from '../../view/members.ts';
import type { CommandsAnswer, HistoryCommand, TimelineAnswer } from '../../view/wire.ts';
import { AlarmHelp } from '../manual-link.tsx';
import { MemberLink } from '../member-name.tsx';
import { store } from '../store.ts';
import { moment } from '../times.ts';
import './history.css';
import { Table } from '../table.tsx';

const DAY_MS = 24 * 60 * 60 * 1000;
const AROUND_MS = 5 * 60 * 1000;

interface Day extends Required<Pick<TimelineAnswer, 'alarms' | 'gaps' | 'truncated'>> {
  readonly atMs: number;
  readonly commands: readonly HistoryCommand[];
}

export function HistoryView() {
  // Null while loading, or the reason for a failure.
  const [day, setDay] = useState<Day | string | null>(null);
  const look = () => void loadDay().catch(errorMessage).then(setDay);
  useEffect(look, [store.reconnects.value]);
  const isLoaded = day !== null && typeof day !== 'string';
  return (
    <>
      <div class="section-head">
        <h1 class="view-title">Last 24 hours</h1>
        <p class="buttons">
          {isLoaded && <span class="muted">as of {moment(day.atMs, day.atMs)}</span>}
          <button type="button" onClick={look}>
            Refresh
          </button>
        </p>
      </div>
      <p role="status" class="notice">
        {day === null && 'Loading...'}
        {typeof day === 'string' && `Failed to load the history: ${day}.`}
      </p>
      {isLoaded && (
        <>
          <Commands {...day} />
          <AlarmsOfTheDay {...day} />
          <Gaps {...day} />
          {day.truncated && (
            <p class="notice">
              This list may be incomplete. Select a shorter range on the timeline to see everything.
            </p>
          )}
        </>
      )}
    </>
  );
}

async function loadDay(): Promise<Day> {
  // Query slightly past now, since the monitor's clock may be ahead of its last report.
  const toMs = Math.round(store.nowMs.peek()) + 5000;
  const range = `from=${toMs - DAY_MS}&to=${toMs}`;
  const [{ commands }, { alarms, truncated, gaps = [] }] = await Promise.all([
    store.get<CommandsAnswer>(`api/history/commands?${range}`),
    store.get<TimelineAnswer>(`api/history/timeline?${range}`),
  ]);
  const newestFirst = alarms.toSorted((a, b) => b.sinceMs - a.sinceMs);
  return { atMs: store.nowMs.peek(), commands, alarms: newestFirst, gaps, truncated };
}

/** A link to the timeline around an instant, with that instant selected. */
function aroundHash(atMs: number): string {
  const at = Math.round(atMs);
  return `#timeline?from=${at - AROUND_MS}&to=${at + AROUND_MS}&at=${at}`;
}

const OUTCOMES: Readonly<Record<HistoryCommand['outcome'], string>> = {
  sent: 'no reply yet',
  ok: 'accepted',
  refused: 'refused',
  'no-answer': 'no reply',
};

function Commands({ commands, atMs: nowMs }: Day) {
  return (
    <section class="history-part" aria-labelledby="commands-title">
      <h2 id="commands-title">Commands</h2>
      {commands.length === 0 ? (
        <p class="notice">No commands were recorded.</p>
      ) : (
        <Table
          class="history-table"
          caption="Commands, newest first"
          heads={['Time', 'User', 'Command', 'Target', 'Reason', 'Result']}
        >
          {commands.map((command) => (
            <tr key={`${command.atMs} ${command.member} ${command.verb} ${command.by}`}>
              <td class="when">{moment(command.atMs, nowMs)}</td>
              <td>{command.by || <span class="unknown">unknown</span>}</td>
              <td>
                {command.verb === 'looked' ? 'acknowledge' : command.verb}
                {command.argument && ` ${command.argument}`}
              </td>
              <td>
                <MemberLink id={command.member} />
              </td>
              <td class="told">{command.reason ?? <span class="unknown">none</span>}</td>
              <td data-outcome={command.outcome}>
                {OUTCOMES[command.outcome]}
                {command.error !== null && `: ${command.error}`}
              </td>
            </tr>
          ))}
        </Table>
      )}
    </section>
  );
}

function Gaps({ gaps, atMs: nowMs }: Day) {
  if (gaps.length === 0) return null;
  return (
    <section class="history-part" aria-labelledby="gaps-title">
      <h2 id="gaps-title">Gaps in the history</h2>
      <ul class="notice">
        {[...gaps].reverse().map((gap) => (
          <li key={gap.fromMs}>
            From {moment(gap.fromMs, nowMs)}: {gapText(gap)}.
          </li>
        ))}
      </ul>
    </section>
  );
}

function AlarmsOfTheDay({ alarms, atMs: nowMs }: Day) {
  return (
    <section class="history-part" aria-labelledby="past-alarms-title">
      <h2 id="past-alarms-title">Alarms</h2>
      {alarms.length === 0 ? (
        <p class="notice">No alarms were recorded.</p>
      ) : (
        <Table
          class="history-table"
          caption="Alarms, newest first"
          heads={[
            'Started',
            'Duration',
            'Severity',
            'Message',
            'Source',
            <span key="link" class="visually-hidden">
              Timeline
            </span>,
          ]}
          numeric={['Duration']}
        >
          {alarms.map((alarm) => (
            <tr key={`${alarm.id} ${alarm.sinceMs}`}>
              <td>
                <span class="when">{moment(alarm.sinceMs, nowMs)}</span>
                {alarm.isSinceUnknown && ' or earlier'}
              </td>
              <td class={isPartial(alarm) ? 'numeric' : 'numeric when'}>
                {alarm.untilMs === null
                  ? 'active'
                  : durationText(alarm.untilMs - alarm.sinceMs, alarm)}
              </td>
              <td class={alarm.severity === 'critical' ? 'bad' : 'warn'}>
                {alarm.severity === 'critical' ? 'critical' : 'warning'}
              </td>
              <td class="told">
                {alarm.text} {alarm.code !== null && <AlarmHelp code={alarm.code} />}
              </td>
              <td>
                {[...new Set([alarm.member, alarm.pad])]
                  .map((id) => id && namesOf(store.view.peek())(id))
                  .concat(alarm.zone)
                  .filter(Boolean)
                  .join(', ')}
              </td>
              <td>
                <a href={aroundHash(alarm.sinceMs)}>
                  Show
                  <span class="visually-hidden"> on the timeline: {alarm.text}</span>
                </a>
              </td>
            </tr>
          ))}
        </Table>
      )}
    </section>
  );
}
