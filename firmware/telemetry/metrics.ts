/**
 * Serves a member's Prometheus metrics (`--metrics`). Values are read at scrape time. The server is
 * off by default to save a board's resources, and no error here stops the member.
 */

import { createServer, type Server } from 'node:http';
import { CONTENT_TYPE, Exposition, Histogram, labelled } from '../../src/common/exposition.ts';
import { bracketed } from '../../src/common/format.ts';
import type { MemberStatus } from '../../src/roles/index.ts';
import type { FrameCounts } from '../../src/runtime/frame-counts.ts';
import type { LinkStatus, MemberHealth } from '../../src/runtime/member-state.ts';

export interface ListenAddress {
  readonly host: string;
  /** 0 selects any free port. */
  readonly port: number;
}

export interface MetricsOptions {
  readonly at: ListenAddress;
  readonly swarm: string;
  readonly zone: string;
  readonly id: string;
  readonly version: string;
  readonly counts: () => FrameCounts;
  readonly health: () => MemberHealth;
  /** Returns the status of each link. Absent if there is only one. */
  readonly links?: (() => readonly LinkStatus[]) | undefined;
  /** Returns the current state (`Role.describe`). */
  readonly describe: () => MemberStatus;
  readonly log: { info(message: string): void; error(message: string): void };
}

export interface Metrics {
  /** Records the time from an ENTER to its ADMIT. */
  roundTrip(ms: number): void;
  close(): Promise<void>;
}

/** Covers everything from loopback to a congested slow radio. */
const ROUND_TRIP_BUCKETS_S = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30];
const MAX_CONNECTIONS = 8;

interface Endpoint {
  /** Each returns one member's metrics. */
  readonly members: Set<() => string>;
  readonly server: Promise<Server>;
}

const endpoints = new WeakMap<ListenAddress, Endpoint>();

/** Members that are given the same object as `at` share one server. Never rejects. */
export async function openMetrics(options: MetricsOptions): Promise<Metrics> {
  const { at } = options;
  const roundTrips = new Histogram(ROUND_TRIP_BUCKETS_S);
  const text = (): string => metricsText(options, roundTrips);
  const members = endpoints.get(at)?.members ?? new Set();
  const endpoint = endpoints.get(at) ?? { members, server: serve(options, members) };
  endpoints.set(at, endpoint);
  members.add(text);
  const server = await endpoint.server;
  return {
    roundTrip: (ms) => roundTrips.observe(ms / 1000),
    async close() {
      if (!members.delete(text) || members.size > 0) return;
      endpoints.delete(at);
      await new Promise((resolve) => server.close(resolve).closeAllConnections());
    },
  };
}

/** The format allows each metric only once, with all its samples after the two header lines. */
function merged(texts: readonly string[]): string {
  const families = texts.flatMap((text) => text.trimEnd().split('\n\n'));
  const lines = families.map((family) => family.split('\n'));
  const byName = [...Map.groupBy(lines, ([help]) => help).values()];
  const joined = byName.map((all) => all.flatMap((one, index) => one.slice(index === 0 ? 0 : 2)));
  return `${joined.map((family) => family.join('\n')).join('\n\n')}\n`;
}

async function serve({ at, log }: MetricsOptions, members: Endpoint['members']): Promise<Server> {
  const server = createServer((request, response) => {
    if (request.url !== '/metrics') {
      response
        .writeHead(404, { 'content-type': 'text/plain' })
        .end('not found; the metrics are at /metrics\n');
      return;
    }
    try {
      const text = merged([...members].map((member) => member()));
      response.writeHead(200, { 'content-type': CONTENT_TYPE }).end(text);
    } catch (error) {
      log.error(`metrics: ${String(error)}`);
      response.writeHead(500).end();
    }
  });
  server.maxConnections = MAX_CONNECTIONS;
  const problem = await listening(server, at);
  // An IPv6 address needs brackets before a port.
  const shown = bracketed(at.host);
  if (problem !== null)
    log.error(
      `metrics: cannot listen on ${shown}:${at.port} (${problem}); continuing without metrics. Restart with a different --metrics address`,
    );
  else {
    const address = server.address();
    const port = typeof address === 'object' && address ? address.port : at.port;
    log.info(`metrics: http://${shown}:${port}/metrics`);
  }
  return server;
}

/** Resolves with null once the server listens, or with the reason why it cannot. */
function listening(server: Server, { host, port }: ListenAddress): Promise<string | null> {
  return new Promise((resolve) => {
    server.once('error', (error: NodeJS.ErrnoException) => resolve(error.code ?? error.message));
    server.listen(port, host, () => resolve(null));
  });
}

function metricsText(options: MetricsOptions, roundTrips: Histogram): string {
  const out = new Exposition({ swarm: options.swarm, zone: options.zone, member: options.id });
  const health = options.health();
  writeFrames(out, options.counts(), health);
  writePads(out, health);
  writeStatus(out, options, health);
  out.histogram(
    'roost_member_admission_round_trip_seconds',
    'Time from an admission request (ENTER) to the first grant (ADMIT)',
    [[{}, roundTrips]],
  );
  return out.text();
}

function writeFrames(out: Exposition, counts: FrameCounts, { retries }: MemberHealth): void {
  out.counter(
    'roost_member_frames_sent_total',
    'Frames sent since the member started, by kind',
    labelled('kind', Object.entries(counts.sent)),
  );
  out.counter(
    'roost_member_frames_heard_total',
    'Frames received since the member started, by kind',
    labelled('kind', Object.entries(counts.heard)),
  );
  out.counter(
    'roost_member_frames_dropped_total',
    'Incoming and outgoing frames dropped since the member started, by reason',
    labelled('reason', Object.entries(counts.dropped)),
  );
  out.counter(
    'roost_member_retries_total',
    'Unanswered frames retransmitted since the member started',
    retries,
  );
}

function writePads(out: Exposition, { tokenAgeMs, queueLengths }: MemberHealth): void {
  out.gauge(
    'roost_member_token_age_seconds',
    'Time since the fencing token last increased, by pad',
    Object.entries(tokenAgeMs).map(([pad, ms]) => [{ pad }, ms / 1000]),
  );
  out.gauge(
    'roost_member_queue_robots',
    'Robots waiting, by pad',
    labelled('pad', Object.entries(queueLengths)),
  );
}

function writeStatus(
  out: Exposition,
  { describe, links, version }: MetricsOptions,
  { unsent }: MemberHealth,
): void {
  const { phase, battery, epoch, boot } = describe();
  out.gauge('roost_member_phase', "1 for the member's current phase", [[{ phase }, 1]]);
  out.gauge('roost_member_info', '1 for the running version of Roost', [[{ version }, 1]]);
  if (links)
    out.gauge(
      'roost_member_link_up',
      '1 while the link is up',
      links().map(({ name, up }) => [{ link: name }, Number(up)]),
    );
  out.gauge('roost_member_unsent_frames', 'Frames waiting to be sent over the radio', unsent);
  const ratio = typeof battery === 'number' ? battery / 100 : null;
  out.gauge('roost_member_battery_ratio', 'Battery level, 0 to 1', [[{}, ratio]]);
  out.gauge('roost_member_epoch', 'Epoch of the current leader', epoch);
  out.gauge('roost_member_boot', 'Number of times the member has started', boot);
}
