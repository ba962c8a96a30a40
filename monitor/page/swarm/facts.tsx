/** A definition list of names and short values. */
import type { ComponentChildren, RenderableProps } from 'preact';

export type FactList = readonly (readonly [name: string, value: string])[];

export function Facts({ facts }: { readonly facts: FactList }) {
  return (
    <dl class="facts">
      {facts.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd class="number">{value}</dd>
        </div>
      ))}
    </dl>
  );
}

export function Fact({ name, children }: RenderableProps<{ name: string }>) {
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
