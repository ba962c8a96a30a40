/** Pagination controls for a long list. */
import { formatCount } from '../../view/format.ts';
import type { PageOf } from './robot-order.ts';

interface Props {
  readonly what: string;
  /** Gives the two pagers of a list distinct accessible names. */
  readonly at: 'top' | 'bottom';
  readonly page: PageOf<unknown>;
  readonly turn: (page: number) => void;
}

export function Pager({ what, at, page, turn }: Props) {
  if (page.pages === 1) return null;
  const last = page.first + page.items.length;
  return (
    <nav class="pager" aria-label={`Pages of ${what}, ${at}`}>
      <button type="button" disabled={page.page === 0} onClick={() => turn(page.page - 1)}>
        Previous
      </button>
      <span class="number">
        {formatCount(page.first + 1)} to {formatCount(last)} of {formatCount(page.count)}
      </span>
      <button
        type="button"
        disabled={page.page === page.pages - 1}
        onClick={() => turn(page.page + 1)}
      >
        Next
      </button>
    </nav>
  );
}
