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
  const { online, onlineSinceMs, heardAtMs, stale, looked, fault, alarm, standing } = member;
  const isPad = 'queue' in member;
  const isRemoved = !isPad && !member.member;
  // A pad without a controller never reports.
  const isUnheard = online === null && heardAtMs === null && !(isPad && member.guard === 'robots');
  // An offline member's alarm may have ended since.
  const prefix = online === false ? 'Last report: ' : '';
  return (
    <span class="marks">
      {online === false && (
        <span class={looked || isRemoved ? 'mark' : 'mark bad'}>
          Offline
          {onlineSinceMs !== null && (
            <>
              {' '}
              for <Age store={store} sinceMs={onlineSinceMs} />
            </>
          )}
          {looked && (isPad ? ', dismissed' : ', acknowledged')}
        </span>
      )}
      {isRemoved && <span class="mark">Not a member</span>}
      {online !== false && stale && <span class="mark warn">Stale data</span>}
      {isUnheard && !stale && <span class="mark">No data yet</span>}
      {fault !== null && <span class="mark bad">{`${prefix}Fault: ${fault}`}</span>}
      {alarm !== null && alarm !== fault && <span class="mark warn">{`${prefix}${alarm}`}</span>}
      {online !== false && standing === 'joining' && <span class="mark">Joining</span>}
      {standing === 'outsider' && <span class="mark">Stored state lost</span>}
      {!isPad && member.held && <span class="mark">On hold</span>}
      {isPad && member.waking && <span class="mark warn">Waking a flat robot</span>}
      {isPad && member.service !== 'open' && (
        <span class="mark warn">{phaseLabel(member.service)}</span>
      )}
    </span>
  );
}
