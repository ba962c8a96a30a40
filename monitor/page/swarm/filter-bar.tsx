/** Filters a large swarm by zone, name and phase. Hidden for a small swarm with one zone. */

import { useId } from 'preact/hooks';
import { compareIds } from '../../view/format.ts';
import { useView, useViewEachSecond } from '../store.ts';
import { PhaseSign } from './phase.tsx';
import { countPhases, type RobotFilter } from './robot-order.ts';
import { statusLabel } from './status.ts';
import './filter-bar.css';

const SEEN_AT_ONCE = 15;

interface Props {
  readonly filter: RobotFilter;
  onChange(filter: RobotFilter): void;
}

export function FilterBar({ filter, onChange }: Props) {
  const field = useId();
  const choice = useId();
  const names = useView((view) => JSON.stringify(Object.keys(view?.zones ?? {})));
  const zones = (JSON.parse(names) as string[]).sort(compareIds);
  const isLarge = useView((view) => Object.keys(view?.robots ?? {}).length > SEEN_AT_ONCE);
  if (!isLarge && zones.length < 2) return null;
  return (
    <search class="filter-bar">
      <span class="field">
        <label for={field}>Search</label>
        <input
          id={field}
          type="search"
          placeholder="robot or pad"
          autocomplete="off"
          spellcheck={false}
          value={filter.text}
          onInput={(event) => onChange({ ...filter, text: event.currentTarget.value })}
        />
      </span>
      {zones.length > 1 && (
        <span class="field">
          <label for={choice}>Zone</label>
          <select
            id={choice}
            value={filter.zone ?? ''}
            // Select by index and not by value, since a zone may have any name.
            onChange={({ currentTarget }) =>
              onChange({ ...filter, zone: zones[currentTarget.selectedIndex - 1] ?? null })
            }
          >
            <option value="">All {zones.length}</option>
            {zones.map((id) => (
              <option key={id} value={id}>
                {id}
              </option>
            ))}
          </select>
        </span>
      )}
      <PhaseCounts filter={filter} onChange={onChange} />
    </search>
  );
}

function PhaseCounts({ filter, onChange }: Props) {
  const view = useViewEachSecond();
  const counts = view === null ? [] : countPhases(view, filter.zone);
  const chosen = filter.phase;
  // Keep the selected phase listed even if no robot is in it, so that it can be deselected.
  const shown =
    chosen !== null && !counts.some(([name]) => name === chosen)
      ? [...counts, [chosen, 0] as const]
      : counts;
  return (
    <fieldset class="phase-counts">
      <legend class="visually-hidden">Filter by status</legend>
      {shown.map(([name, count]) => (
        <button
          key={name}
          type="button"
          class="phase"
          data-phase={name}
          aria-pressed={chosen === name}
          onClick={() => onChange({ ...filter, phase: chosen === name ? null : name })}
        >
          <PhaseSign phase={name} />
          {statusLabel(name === 'unknown' ? null : name)} <span class="number">{count}</span>
        </button>
      ))}
    </fieldset>
  );
}
