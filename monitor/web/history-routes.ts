/** The routes under GET /api/history/. The trace is streamed with backpressure. */

import { once } from 'node:events';
import type { ServerResponse } from 'node:http';
import type { Queries } from '../history/queries.ts';
import type { Span } from '../history/rows.ts';
import type { WebMonitor } from './monitor-port.ts';
import {
  filterOf,
  LONGEST_SPAN_MS,
  membersOf,
  ParameterError,
  rejectUnknownParameters,
  seriesNameOf,
  spanOf,
  windowOf,
} from './parameters.ts';
import { type HttpResponse, json } from './response.ts';

type HistoryRoute = (
  queries: Queries,
  query: URLSearchParams,
  monitor: Pick<WebMonitor, 'wallMs' | 'view'>,
) => HttpResponse;

/** By the last part of the path. They throw ParameterError. */
export const HISTORY_ROUTES: Readonly<Record<string, HistoryRoute>> = {
  timeline(queries, query, monitor) {
    rejectUnknownParameters(query, ['from', 'to', 'zone']);
    return json(queries.timeline(spanOf(query, monitor.wallMs()), filterOf(query, 'zone')));
  },
  activities(queries, query, monitor) {
    rejectUnknownParameters(query, ['from', 'to', 'member']);
    const robots = membersOf(query);
    if (robots.length === 0)
      throw new ParameterError('member is required: the ID of a robot, repeated for each robot');
    return json(queries.activities(spanOf(query, monitor.wallMs()), robots));
  },
  around(queries, query) {
    rejectUnknownParameters(query, ['at', 'window', 'zone']);
    return json(queries.around(windowOf(query), filterOf(query, 'zone')));
  },
  series(queries, query, monitor) {
    rejectUnknownParameters(query, ['from', 'to', 'name', 'member']);
    const span = spanOf(query, monitor.wallMs());
    return json(queries.series(span, seriesNameOf(query), membersOf(query)));
  },
  charges(queries, query, monitor) {
    rejectUnknownParameters(query, ['from', 'to', 'pad', 'robot']);
    const filter = { pad: filterOf(query, 'pad'), robot: filterOf(query, 'robot') };
    return json(queries.charges(spanOf(query, monitor.wallMs()), filter));
  },
  logbook(queries, query, monitor) {
    rejectUnknownParameters(query, ['from', 'to', 'member']);
    const [member, ...more] = membersOf(query);
    if (member === undefined || more.length > 0)
      throw new ParameterError('member is required: the ID of one robot or pad');
    return json(queries.logbook(spanOf(query, monitor.wallMs()), member, monitor.view()));
  },
  battery(queries, query, monitor) {
    rejectUnknownParameters(query, ['from', 'to', 'robot']);
    const robot = filterOf(query, 'robot');
    if (robot === null) throw new ParameterError('robot is required: the ID of one robot');
    const file = `${robot.replace(/[^\w-]/g, '_')}-battery.csv`;
    return {
      status: 200,
      body: queries.batteryLog(spanOf(query, monitor.wallMs(), LONGEST_SPAN_MS), robot),
      type: 'text/csv; charset=utf-8',
      headers: { 'content-disposition': `attachment; filename="${file}"` },
    };
  },
  commands(queries, query, monitor) {
    rejectUnknownParameters(query, ['from', 'to']);
    return json(queries.commands(spanOf(query, monitor.wallMs())));
  },
};

/** Stops early if the client disconnects. */
export async function sendTrace(
  queries: Queries,
  span: Span,
  response: ServerResponse,
): Promise<void> {
  response.writeHead(200, {
    'content-type': 'application/x-ndjson',
    'cache-control': 'no-store',
    'content-disposition': `attachment; filename="trace-${span.fromMs}-${span.toMs}.ndjson"`,
  });
  const gone = new AbortController();
  response.once('close', () => gone.abort());
  for (const lines of queries.trace(span)) {
    if (gone.signal.aborted) return;
    if (response.write(lines)) {
      // Yield to the event loop between chunks.
      await new Promise<void>((resolve) => setImmediate(resolve));
    } else {
      await once(response, 'drain', { signal: gone.signal }).catch(() => {});
    }
  }
  response.end();
}
