/** Recent statistics for operators: the number of charging sessions, and wait times. */
import type { FiguresView } from '../../view/view.ts';
import { span } from '../../view/words.ts';
import type { Store } from '../store.ts';
import { useView } from '../use-view.ts';
import { Facts } from './facts.tsx';

export function Figures({ store }: { readonly store: Store }) {
  const figures = useView(store, (view) => view?.figures ?? null);
  if (figures === null) return null;
  return (
    <section aria-labelledby="figures-title">
      <h2 id="figures-title">Last ten minutes</h2>
      <Facts class="facts" facts={factsOf(figures)} />
    </section>
  );
}

function factsOf({ entries, waitP50Ms, waitP99Ms }: FiguresView) {
  const wait = (ms: number | null) => (ms === null ? 'nobody waited' : span(ms));
  return [
    ['Charges begun', `${entries}`],
    ['Half of them waited less than', wait(waitP50Ms)],
    ['99 % waited less than', wait(waitP99Ms)],
  ] as const;
}
