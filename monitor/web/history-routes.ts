/** The routes under GET /api/history/. The trace is streamed with backpressure. */

import { once } from 'node:events';
import type { ServerResponse } from 'node:http';
import type { Queries, Span } from '../history/queries.ts';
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

/** Returns null for an unknown path. Throws ParameterError. */
export function answerHistory(
  queries: Queries,
  path: string,
  query: URLSearchParams,
  monitor: Pick<WebMonitor, 'wallMs' | 'view'>,
): HttpResponse | null {
  const nowMs = monitor.wallMs();
  switch (path) {
    case '/api/history/timeline':
      rejectUnknownParameters(query, ['from', 'to', 'zone']);
      return json(queries.timeline(spanOf(query, nowMs), filterOf(query, 'zone')));
    case '/api/history/activities': {
      rejectUnknownParameters(query, ['from', 'to', 'member']);
      const robots = membersOf(query);
      if (robots.length === 0)
        throw new ParameterError('member is required: the ID of a robot, repeated for each robot');
      return json(queries.activities(spanOf(query, nowMs), robots));
    }
    case '/api/history/around':
      rejectUnknownParameters(query, ['at', 'window', 'zone']);
      return json(queries.around(windowOf(query), filterOf(query, 'zone')));
    case '/api/history/series':
      rejectUnknownParameters(query, ['from', 'to', 'name', 'member']);
      return json(queries.series(spanOf(query, nowMs), seriesNameOf(query), membersOf(query)));
    case '/api/history/charges': {
      rejectUnknownParameters(query, ['from', 'to', 'pad', 'robot']);
      const filter = { pad: filterOf(query, 'pad'), robot: filterOf(query, 'robot') };
      return json(queries.charges(spanOf(query, nowMs), filter));
    }
    case '/api/history/logbook': {
      rejectUnknownParameters(query, ['from', 'to', 'member']);
      const [member, ...more] = membersOf(query);
      if (member === undefined || more.length > 0)
        throw new ParameterError('member is required: the ID of one robot or pad');
      return json(queries.logbook(spanOf(query, nowMs), member, monitor.view()));
    }
    case '/api/history/battery': {
      rejectUnknownParameters(query, ['from', 'to', 'robot']);
      const robot = filterOf(query, 'robot');
      if (robot === null) throw new ParameterError('robot is required: the ID of one robot');
      const file = `${robot.replace(/[^\w-]/g, '_')}-battery.csv`;
      return {
        status: 200,
        body: queries.batteryLog(spanOf(query, nowMs, LONGEST_SPAN_MS), robot),
        type: 'text/csv; charset=utf-8',
        headers: { 'content-disposition': `attachment; filename="${file}"` },
      };
    }
    case '/api/history/commands':
      rejectUnknownParameters(query, ['from', 'to']);
      return json(queries.commands(spanOf(query, nowMs)));
    default:
      return null;
  }
}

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
