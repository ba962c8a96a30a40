/** Why a robot waits, where the reason is not just the queue. */

import { explainWait } from '../../view/blockers.ts';
import type { SwarmView, WaitingView } from '../../view/view.ts';
import { useNamed } from '../member-name.tsx';
import { store, useView } from '../store.ts';

/** The reason and its hint, with names in place of IDs. */
export function useWaitText(waiting: WaitingView | null) {
  const explain = (view: SwarmView | null) => waiting && explainWait(view, waiting);
  const label = useNamed(useView((view) => explain(view)?.label ?? '', [waiting]));
  const text = explain(store.view.peek());
  const hint = useNamed(text?.hint ?? '');
  return text && { ...text, label, hint: hint || null };
}

export function WaitReason({ waiting }: { readonly waiting: WaitingView | null }) {
  const text = useWaitText(waiting?.reason === 'queue' ? null : waiting);
  if (text === null) return null;
  const { label, hint } = text;
  return (
    <>
      {' '}
      <span class="marks">
        <span class={text.needsAction ? 'mark bad' : 'mark warn'} title={hint || undefined}>
          {label}
        </span>
      </span>
    </>
  );
}
