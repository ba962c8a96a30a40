/** Why a robot waits, where the reason is not just the queue. */

import { waitText } from '../../view/format.ts';
import type { WaitingView } from '../../view/view.ts';
import { useNamed } from '../member-name.tsx';
import type { Store } from '../store.ts';

interface Props {
  readonly store: Store;
  readonly waiting: WaitingView | null;
}

export function WaitReason({ store, waiting }: Props) {
  const text = waiting === null || waiting.reason === 'queue' ? null : waitText(waiting);
  const label = useNamed(store, text?.label ?? '');
  const hint = useNamed(store, text?.hint ?? '');
  if (text === null) return null;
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
