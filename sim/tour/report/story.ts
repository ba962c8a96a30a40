/** The data of a space-time diagram: messages as arrows, and the stations' states as bars. */
import type { Span } from '../../../monitor/viewer/span.ts';
import type { Schedule } from '../../world/schedule.ts';
import type { MessageObserver } from '../baselines/network.ts';

export interface Arrow {
  /** The same for all copies of one message. */
  readonly message: string;
  readonly kind: string;
  /** Indices into `stations`. */
  readonly from: number;
  readonly to: number;
  readonly sentMs: number;
  readonly heardMs: number;
}

export interface Bar {
  readonly station: number;
  readonly look: 'thick' | 'thin';
  readonly fromMs: number;
  readonly toMs: number;
}

export interface SpaceTime {
  readonly title: string;
  readonly stations: readonly string[];
  readonly arrows: readonly Arrow[];
  readonly bars: readonly Bar[];
  readonly span: Span;
  /** A message's typical latency, which sets the diagram's scale. */
  readonly hopMs: number;
  /** The legend's labels for bars and arrows. */
  readonly labels: Readonly<Record<Bar['look'] | Tone, string>>;
}

/** Whether a message requests something, grants it, or only informs. */
export type Tone = 'asks' | 'allows' | 'tells';

interface Recorded {
  readonly observer: MessageObserver;
  /** In order of arrival. Lost messages have no arrow. */
  readonly arrows: readonly Arrow[];
}

/** Records a run's messages as arrows from each send to each delivery. */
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
