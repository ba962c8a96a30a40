/** A definition list of names and short values. */
import type { ComponentChildren } from 'preact';

export type FactList = readonly (readonly [name: string, value: string])[];

interface Props {
  readonly class: string;
  readonly facts: FactList;
}

export function Facts({ class: look, facts }: Props) {
  return (
    <dl class={look}>
      {facts.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd class="number">{value}</dd>
        </div>
      ))}
    </dl>
  );
}

export function Fact({
  name,
  children,
}: {
  readonly name: string;
  readonly children: ComponentChildren;
}) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}

export function PanelFacts({ children }: { readonly children: ComponentChildren }) {
  return <dl class="panel-facts">{children}</dl>;
}
