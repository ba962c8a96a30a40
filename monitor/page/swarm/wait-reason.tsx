/** Why a robot waits, where the reason is not just the queue. */

import { waitText } from '../../view/format.ts';
import type { WaitingView } from '../../view/view.ts';

export function WaitReason({ waiting }: { readonly waiting: WaitingView | null }) {
  if (waiting === null || waiting.reason === 'queue') return null;
  const { label, hint, needsAction } = waitText(waiting);
  return (
    <>
      {' '}
      <span class="marks">
        <span class={needsAction ? 'mark bad' : 'mark warn'} title={hint ?? undefined}>
          {label}
        </span>
      </span>
    </>
  );
}
