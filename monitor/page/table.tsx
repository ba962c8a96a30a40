/** A table that scrolls on a narrow screen. */

import type { ComponentChildren } from 'preact';

interface Props {
  readonly class: string;
  /** For screen readers. */
  readonly caption?: string;
  readonly heads: readonly ComponentChildren[];
  /** The heads of the columns that hold numbers. */
  readonly numeric?: readonly ComponentChildren[];
  readonly children: ComponentChildren;
}

export function Table({ class: look, caption, heads, numeric = [], children }: Props) {
  return (
    <div class="scroll">
      <table class={look}>
        {caption && <caption class="visually-hidden">{caption}</caption>}
        <thead>
          <tr>
            {heads.map((head, column) => (
              <th key={column} scope="col" class={numeric.includes(head) ? 'numeric' : undefined}>
                {head}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>{children}</tbody>
      </table>
    </div>
  );
}
