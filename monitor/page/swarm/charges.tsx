/** Completed and interrupted charges from the history: their counts, and a list. */
import { useSignal } from '@preact/signals';
import type { ChargeCounts, ChargesAnswer, HistoryCharge } from '../../view/charges.ts';
import { exitText, formatDuration } from '../../view/format.ts';
import { MemberLink } from '../member-name.tsx';
import type { Store } from '../store.ts';
import { useView } from '../use-view.ts';
import { Moment } from './ages.tsx';

const SHOWN = 8;

interface CountProps {
  readonly store: Store;
  /** The counts of one or more pads, which are summed. */
  readonly counts: readonly ChargeCounts[];
  /** The start of the range, and a phrase for it. */
  readonly fromMs: number;
  readonly period: string;
}

export function ChargeCount({ store, counts, fromMs, period }: CountProps) {
  const sinceMs = useView(store, (view) => view?.hub.historySinceMs ?? null);
  const sum = (outcome: keyof ChargeCounts) => counts.reduce((all, one) => all + one[outcome], 0);
  const [interrupted, unknown] = [sum('interrupted'), sum('unknown')];
  return (
    <p class="charge-count">
      {sinceMs !== null && sinceMs <= fromMs && `Charges in the last ${period}`}
      {sinceMs !== null && sinceMs > fromMs && (
        <>
          Charges since <Moment store={store} atMs={sinceMs} />
        </>
      )}
      {sinceMs === null && 'Recorded charges'}: {sum('completed')}&nbsp;completed,{' '}
      <span class={interrupted > 0 ? 'warn' : ''}>{interrupted}&nbsp;interrupted</span>
      {unknown > 0 && `, ${unknown} with unknown result`}
    </p>
  );
}

interface ListProps {
  readonly store: Store;
  readonly answer: ChargesAnswer;
  /** A pad's list names the robot of each charge, and a robot's list the pad. */
  readonly partner: 'robot' | 'pad';
}

export function ChargeList({ store, answer: { charges, truncated }, partner }: ListProps) {
  const expanded = useSignal(false);
  if (charges.length === 0) return null;
  const isWhole = expanded.value || charges.length <= SHOWN;
  return (
    <>
      <ul class="charges" aria-label="Charges, newest first">
        {(isWhole ? charges : charges.slice(0, SHOWN)).map((charge) => (
          <li key={`${charge.fromMs} ${charge[partner]}`} data-result={charge.outcome}>
            <Moment store={store} atMs={charge.fromMs} />
            <MemberLink store={store} id={charge[partner]} />
            <span class="number">{levelsOf(charge)}</span>
            <span class="number">
              {charge.untilMs !== null && formatDuration(charge.untilMs - charge.fromMs)}
            </span>
            <span class="charge-result">{resultOf(charge)}</span>
          </li>
        ))}
      </ul>
      {!isWhole && (
        <button
          type="button"
          onClick={() => {
            expanded.value = true;
          }}
        >
          Show {charges.length - SHOWN} more
        </button>
      )}
      {isWhole && truncated && <p class="muted">Only the newest {charges.length} are listed.</p>}
    </>
  );
}

function levelsOf({ batteryBefore: before, batteryAfter: after }: HistoryCharge): string {
  const level = (percent: number | null) => (percent === null ? '?' : Math.round(percent));
  return before === null && after === null ? '' : `${level(before)} → ${level(after)} %`;
}

function resultOf({ outcome, reason }: HistoryCharge): string {
  if (outcome === 'completed') return 'Completed';
  if (outcome === 'ongoing') return 'In progress';
  if (outcome === 'unknown' || reason === null) return 'Unknown: the monitor missed the end';
  if (reason === 'offline') return 'Interrupted: the robot went offline';
  if (reason === 'restarted') return 'Interrupted: the robot restarted';
  // The clause is about the robot, which a pad's list would leave unclear.
  const clause = exitText(reason)
    .replace(/\bits\b/, "the robot's")
    .replace(/\bit\b/, 'the robot');
  return `Interrupted: ${clause}`;
}
