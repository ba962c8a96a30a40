/** Whether a robot can take a job, and its requests to charge. */

import { formatWholeSeconds } from '../../view/format.ts';
import { requestText } from '../../view/requests.ts';
import type { RobotView } from '../../view/view.ts';
import { store } from '../store.ts';
import { Fact, PanelFacts } from './facts.tsx';

export function Availability({ robot }: { readonly robot: RobotView }) {
  const { available, unavailableReason = '', availabilityEndsAtMs = 0, requests = [] } = robot;
  const leftMs = availabilityEndsAtMs - store.nowMs.value;
  return (
    <PanelFacts>
      <Fact name="Available">
        {available ? 'Yes' : `No (${unavailableReason.replaceAll('-', ' ')})`}
        {leftMs > 0 && store.live.value.up && `, for about ${formatWholeSeconds(leftMs)}`}
      </Fact>
      {requests.toReversed().map((request) => (
        <Fact key={request.transaction} name="Request">
          {requestText(request)} <span class="muted">{request.transaction}</span>
        </Fact>
      ))}
    </PanelFacts>
  );
}
