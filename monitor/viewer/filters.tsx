/** Checkboxes that filter the viewer by frame kind, delivery outcome, member, fault and event. */

import { useState } from 'preact/hooks';
import { plural } from '../../src/common/format.ts';
import { filterLabel } from './filter-labels.ts';
import {
  type FilteredModel,
  type FilterGroup,
  type FilterState,
  filterGroupsOf,
} from './filtered-model.ts';
import type { ModelIndex } from './model-index.ts';
import { tint } from './theme.ts';

interface Props {
  readonly data: ModelIndex;
  readonly shown: FilteredModel;
  onChoice(choice: FilterState): void;
}

export function Filters({ data, shown, onChoice }: Props) {
  const [open, setOpen] = useState(false);
  const { choice, left } = shown;
  const set = (boxes: readonly string[], on: boolean) => {
    const hidden = new Set(choice.hidden);
    for (const box of boxes) {
      if (on) hidden.delete(box);
      else hidden.add(box);
    }
    onChoice({ ...choice, hidden });
  };
  const swatches = new Map(data.model.kinds.map(({ name, group }) => [`kind ${name}`, group]));
  const boxesOf = ({ title, of, names }: FilterGroup) => {
    const boxes = names.map((name) => `${of} ${name}`);
    const isAnyHidden = boxes.some((box) => choice.hidden.has(box));
    return (
      <fieldset key={of}>
        <legend>
          {title}{' '}
          {names.length > 2 && (
            <button
              type="button"
              aria-label={`${title}: Toggle all`}
              onClick={() => set(boxes, isAnyHidden)}
            >
              Toggle all
            </button>
          )}
        </legend>
        {boxes.map((box, index) => (
          <label key={box}>
            <input
              type="checkbox"
              checked={!choice.hidden.has(box)}
              onChange={({ currentTarget }) => set([box], currentTarget.checked)}
            />
            {swatches.has(box) && <span class="v-dot" style={tint(swatches.get(box)!)} />}
            {filterLabel(of, names[index]!)}
          </label>
        ))}
      </fieldset>
    );
  };
  return (
    <details class="v-filters" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>Filters{left > 0 && ` (${plural(left, 'member')} not shown)`}</summary>
      {open && filterGroupsOf(data).map(boxesOf)}
    </details>
  );
}
