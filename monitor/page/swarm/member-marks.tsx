/** Status badges beside a member's name: offline, stale, fault, alarm, held and others. */

import { phaseLabel } from '../../view/format.ts';
import type { PadView, RobotView } from '../../view/view.ts';
import type { Store } from '../store.ts';
import { Age } from './ages.tsx';

interface Props {
  readonly member: RobotView | PadView;
  readonly store: Store;
}

export function MemberMarks({ member, store }: Props) {
  const { online, onlineSinceMs, stale, looked, fault, alarm, standing } = member;
  const isOut = 'member' in member && !member.member;
  return (
    <span class="marks">
      {online === false && (
        <span class={looked || isOut ? 'mark' : 'mark bad'}>
          {looked ? 'off, looked after' : 'silent'}
          {onlineSinceMs !== null && (
            <>
              {' '}
              for <Age store={store} sinceMs={onlineSinceMs} />
            </>
          )}
        </span>
      )}
      {isOut && <span class="mark">not in the swarm</span>}
      {online === null && <span class="mark">not heard yet</span>}
      {online !== false && stale && <span class="mark warn">old news</span>}
      {fault !== null && <span class="mark bad">fault: {fault}</span>}
      {alarm !== null && <span class="mark warn">{alarm}</span>}
      {standing === 'joining' && <span class="mark">joining</span>}
      {standing === 'outsider' && <span class="mark">has lost its memory</span>}
      {'waking' in member && member.waking && <span class="mark warn">waking a flat robot</span>}
      {'standby' in member && <span class="mark">on standby</span>}
      {'held' in member && member.held && <span class="mark">kept off the pads</span>}
      {'service' in member && member.service !== 'open' && (
        <span class="mark warn">{phaseLabel(member.service)}</span>
      )}
    </span>
  );
}
