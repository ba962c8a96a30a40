/** Times the routes of docs/reference/http.md. The history routes get their longest range. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { LONGEST_SPAN_MS } from '../../../monitor/web/parameters.ts';
import { type Figure, figure } from '../figures.ts';
import { TOKEN } from './site.ts';

const RUNS = 3;
const MANUAL = join(import.meta.dirname, '../../../docs/reference/http.md');

/** RANGE, AT and ROBOTS stand for parameters that depend on the run. */
const REQUESTS = [
  'GET /',
  'GET /healthz',
  'GET /api/state',
  'GET /api/live',
  'GET /api/history/charges?RANGE',
  'GET /api/history/logbook?RANGE&member=r1',
  'GET /api/history/timeline?RANGE',
  'GET /api/history/activities?RANGE&ROBOTS',
  'GET /api/history/around?AT',
  'GET /api/history/series?RANGE&name=battery',
  'GET /api/history/series?RANGE&name=wait',
  'GET /api/history/battery?robot=r1',
  'GET /api/history/commands?RANGE',
  'GET /api/history/trace?RANGE',
  'GET /api/output?member=r1',
  'POST /api/command',
  'POST /api/session',
  'DELETE /api/session',
  'GET /manual/',
  'GET /metrics',
];

export function requireAllRoutes(): void {
  const timed = REQUESTS.map((request) => request.split('?')[0]);
  const missing = [...readFileSync(MANUAL, 'utf8').matchAll(/`((?:GET|POST|DELETE) [\w/]+)/g)]
    .map(([, route]) => route!)
    .filter((route) => !timed.includes(route));
  if (missing.length > 0) throw new Error(`add ${missing.join(', ')} to REQUESTS`);
}

export async function timeRoutes(url: string, robots: number): Promise<Figure[]> {
  const nowMs = Date.now();
  const members = Array.from({ length: robots }, (_, index) => `member=r${index + 1}`);
  const figures: Figure[] = [];
  for (const request of REQUESTS) {
    const [method, path] = request
      .replace('RANGE', `from=${nowMs - LONGEST_SPAN_MS}&to=${nowMs}`)
      .replace('AT', `at=${nowMs - 3_600_000}`)
      .replace('ROBOTS', members.join('&'))
      .split(' ') as [string, string];
    const times: number[] = [];
    while (times.length < RUNS) times.push(await timeRequest(method, url + path));
    figures.push(figure(request, 'ms', times));
  }
  return figures;
}

async function timeRequest(method: string, url: string): Promise<number> {
  const startMs = performance.now();
  const response = await fetch(url, {
    method,
    headers: { authorization: `Bearer ${TOKEN}`, 'content-type': 'application/json' },
    body: url.endsWith('/command') ? '{"verb":"resume","member":"r1","reason":null}' : null,
  });
  if (!response.ok) throw new Error(`${url}: ${response.status} ${await response.text()}`);
  // The live stream never ends, so its first part counts.
  for await (const _ of response.body ?? []) if (url.endsWith('/live')) break;
  return performance.now() - startMs;
}
