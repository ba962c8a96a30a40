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
  return (
    <details class="v-filters" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>Filters{left > 0 && ` (${plural(left, 'member')} not shown)`}</summary>
      {open &&
        filterGroupsOf(data).map((group) => (
          <Boxes
            key={group.of}
            group={group}
            swatches={swatches}
            hidden={choice.hidden}
            onSet={set}
          />
        ))}
    </details>
  );
}

interface BoxesProps {
  readonly group: FilterGroup;
  readonly swatches: ReadonlyMap<string, string>;
  readonly hidden: ReadonlySet<string>;
  onSet(boxes: readonly string[], on: boolean): void;
}

function Boxes({ group: { title, of, names }, swatches, hidden, onSet }: BoxesProps) {
  const boxes = names.map((name) => `${of} ${name}`);
  return (
    <fieldset>
      <legend>
        {title}{' '}
        {names.length > 2 && (
          <button
            type="button"
            aria-label={`${title}: Toggle all`}
            onClick={() =>
              onSet(
                boxes,
                boxes.some((box) => hidden.has(box)),
              )
            }
          >
            Toggle all
          </button>
        )}
      </legend>
      {names.map((name, index) => {
        const box = boxes[index]!;
        const swatch = swatches.get(box);
        return (
          <label key={name}>
            <input
              type="checkbox"
              checked={!hidden.has(box)}
              onChange={({ currentTarget }) => onSet([box], currentTarget.checked)}
            />
            {swatch !== undefined && <span class={`v-dot v-${swatch}`} />}
            {filterLabel(of, name)}
          </label>
        );
      })}
    </fieldset>
  );
}
