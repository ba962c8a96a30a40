/** Records a run's messages as arrows from each send to each delivery. */

import type { Schedule } from '../../world/schedule.ts';
import type { MessageObserver } from '../baselines/message-observer.ts';
import type { Arrow } from './story.ts';

interface Recorded {
  readonly observer: MessageObserver;
  /** In order of arrival. Lost messages have no arrow. */
  readonly arrows: readonly Arrow[];
}

export function recordMessages(schedule: Schedule): Recorded {
  const said = new Map<string, Pick<Arrow, 'message' | 'kind' | 'from' | 'sentMs'>>();
  const arrows: Arrow[] = [];
  return {
    arrows,
    observer: {
      onSend: (from, kind, message) =>
        said.set(message, { message, kind, from, sentMs: schedule.nowMs }),
      onDeliver: (to, message) =>
        arrows.push({ ...said.get(message)!, to, heardMs: schedule.nowMs }),
    },
  };
}
