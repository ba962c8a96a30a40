import { ReplyCollector } from '../../../monitor/server/logbook-pages.ts';
import type { LogbookReply } from '../../../monitor/server/logbook-requests.ts';
import type { MonitorStage } from './stage.ts';

/** Asks as `roost logs` does. Undefined if the monitor does not reply. */
export function askLogbook(stage: MonitorStage, request: object): LogbookReply | undefined {
  const before = stage.published.length;
  stage.hear('hub/logbook', { client: 'c1', ...request });
  const collector = new ReplyCollector();
  for (const { text } of stage.published.slice(before)) collector.take(Buffer.from(text));
  return collector.replies[0];
}
