/** Status badges beside a member's name: offline, stale, fault, alarm, held and others. */

import { explainWait } from '../../view/blockers.ts';
import { parkedByText, phaseLabel } from '../../view/format.ts';
import { isRemoved, isUnheard } from '../../view/members.ts';
import type { PadView, RobotView, SwarmView, WaitingView } from '../../view/view.ts';
import { useNamed } from '../member-name.tsx';
import { store, useView } from '../store.ts';
import { Age } from './ages.tsx';
import { SoftwareMarks } from './software.tsx';

export function MemberMarks({ member }: { readonly member: RobotView | PadView }) {
  const { online, unknown, onlineSinceMs, heardAtMs, stale, looked, fault, standing } = member;
  const isPad = 'queue' in member;
  // An offline member's alarm may have ended since.
  const isAway = online === false || unknown !== undefined;
  const prefix = isAway ? 'Last report: ' : '';
  const awaySinceMs = unknown === 'no-data' ? heardAtMs : onlineSinceMs;
  return (
    <span class="marks">
      {isAway && (
        <span class={looked || isRemoved(member) ? 'mark' : unknown ? 'mark warn' : 'mark bad'}>
          {unknown === 'gateway' ? 'Unknown: gateway offline' : unknown ? 'No data' : 'Offline'}
          {awaySinceMs !== null && (
            <>
              {' '}
              for <Age sinceMs={awaySinceMs} />
            </>
          )}
          {looked && (isPad ? ', dismissed' : ', acknowledged')}
        </span>
      )}
      {isRemoved(member) && <span class="mark">Not a member</span>}
      {!isAway && stale && <span class="mark warn">Stale data</span>}
      {isUnheard(member) && <span class="mark">No data yet</span>}
      {fault !== null && <span class="mark bad reported">{`${prefix}Fault: ${fault}`}</span>}
      {member.alarms?.map(({ code, text }) => (
        <span key={code} class="mark warn reported">{`${prefix}${text}`}</span>
      ))}
      {!isAway && standing === 'joining' && <span class="mark">Joining</span>}
      {standing === 'outsider' && <span class="mark">Stored state lost</span>}
      {!isPad && member.disabled && <span class="mark warn">Disabled</span>}
      {!isPad && member.held && !member.disabled && <span class="mark">On hold</span>}
      {!isPad && member.parkedBy && !member.disabled && (
        <span class="mark">{`Parked ${parkedByText(member.parkedBy)}`}</span>
      )}
      {isPad && member.waking && <span class="mark warn">Waking a robot</span>}
      {isPad && !member.retired && member.service !== 'open' && (
        <span class="mark warn">{phaseLabel(member.service)}</span>
      )}
      <SoftwareMarks member={member} />
    </span>
  );
}

/** The reason and its hint, with names in place of IDs. */
export function useWaitText(waiting: WaitingView | null) {
  const explain = (view: SwarmView | null) => waiting && explainWait(view, waiting);
  const label = useNamed(useView((view) => explain(view)?.label ?? '', [waiting]));
  const text = explain(store.view.peek());
  const hint = useNamed(text?.hint ?? '');
  return text && { ...text, label, hint: hint || null };
}

/** Why a robot waits, where the reason is not just the queue. */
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
