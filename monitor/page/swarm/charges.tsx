/** The numbers of completed and interrupted charges, from the history. */
import type { ChargeCounts } from '../../view/charges.ts';
import { useView } from '../store.ts';
import { Moment } from './ages.tsx';

interface CountProps {
  /** The counts of one or more pads, which are summed. */
  readonly counts: readonly ChargeCounts[];
  /** The start of the range, and a phrase for it. */
  readonly fromMs: number;
  readonly period: string;
}

export function ChargeCount({ counts, fromMs, period }: CountProps) {
  const sinceMs = useView((view) => view?.hub.historySinceMs ?? null);
  const sum = (outcome: keyof ChargeCounts) => counts.reduce((all, one) => all + one[outcome], 0);
  const [interrupted, unknown] = [sum('interrupted'), sum('unknown')];
  return (
    <p class="charge-count">
      {sinceMs !== null && sinceMs <= fromMs && `Charges in the last ${period}`}
      {sinceMs !== null && sinceMs > fromMs && (
        <>
          Charges since <Moment atMs={sinceMs} />
        </>
      )}
      {sinceMs === null && 'Recorded charges'}: {sum('completed')}&nbsp;completed,{' '}
      <span class={interrupted > 0 ? 'warn' : ''}>{interrupted}&nbsp;interrupted</span>
      {unknown > 0 && `, ${unknown} with unknown result`}
    </p>
  );
}
