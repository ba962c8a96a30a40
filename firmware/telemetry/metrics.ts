/**
 * Serves a member's Prometheus metrics (`--metrics`). Values are read at scrape time. The server is
 * off by default to save a board's resources, and no error here stops the member.
 */
import type { Server } from 'node:http';
import type { MemberStatus } from '../../src/roles/index.ts';
import type { FrameCounts } from '../../src/runtime/frame-counts.ts';
import type { LinkStatus } from '../radio/link-status.ts';
import type { MemberHealth } from './health.ts';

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

/**
 * Loads its dependencies lazily, so that members without metrics save the memory. Never rejects.
 */
export async function openMetrics(options: MetricsOptions): Promise<Metrics> {
  const { at, log } = options;
  const { createServer } = await import('node:http');
  const { registry, roundTrip } = await figuresOf(options);
  const server = createServer((request, response) => {
    if (request.url !== '/metrics') {
      response
        .writeHead(404, { 'content-type': 'text/plain' })
        .end('not found; the metrics are at /metrics\n');
      return;
    }
    registry.metrics().then(
      (text) => response.writeHead(200, { 'content-type': registry.contentType }).end(text),
      (error: unknown) => {
        log.error(`metrics: ${String(error)}`);
        response.writeHead(500).end();
      },
    );
  });
  server.maxConnections = MAX_CONNECTIONS;
  const problem = await listening(server, at);
  // An IPv6 address needs brackets before a port.
  const shown = at.host.includes(':') ? `[${at.host}]` : at.host;
  if (problem !== null)
    log.error(
      `metrics: cannot listen on ${shown}:${at.port} (${problem}); continuing without metrics. Restart with a different --metrics address`,
    );
  else {
    const address = server.address();
    const port = typeof address === 'object' && address ? address.port : at.port;
    log.info(`metrics: http://${shown}:${port}/metrics`);
  }
  return {
    roundTrip,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}

/** Resolves with null once the server listens, or with the reason why it cannot. */
function listening(server: Server, { host, port }: ListenAddress): Promise<string | null> {
  return new Promise((resolve) => {
    server.once('error', (error: NodeJS.ErrnoException) => resolve(error.code ?? error.message));
    server.listen(port, host, () => resolve(null));
  });
}

async function figuresOf({ counts, health, describe, links, ...named }: MetricsOptions) {
  const { Counter, Gauge, Histogram, Registry } = await import('prom-client');
  const registry = new Registry();
  const { swarm, zone, id: member, version } = named;
  registry.setDefaultLabels({ swarm, zone, member });
  const registers = [registry];

  /** Registers a metric with one label. `read` returns the current number per label value. */
  const byLabel = (
    Figure: typeof Counter<string> | typeof Gauge<string>,
    name: string,
    help: string,
    label: string,
    read: () => Readonly<Record<string, number>>,
  ): void => {
    new Figure({
      name,
      help,
      labelNames: [label],
      registers,
      collect() {
        this.reset();
        for (const [value, number] of Object.entries(read())) this.inc({ [label]: value }, number);
      },
    });
  };
  /** Registers a gauge without labels. It is omitted while `read` returns null. */
  const single = (name: string, help: string, read: () => number | null): void => {
    new Gauge({
      name,
      help,
      registers,
      collect() {
        this.remove();
        const number = read();
        if (number !== null) this.set(number);
      },
    });
  };

  for (const which of ['sent', 'heard'] as const)
    byLabel(
      Counter,
      `roost_member_frames_${which}_total`,
      `Frames ${which === 'heard' ? 'received' : which} since the member started, by kind`,
      'kind',
      () => counts()[which],
    );
  byLabel(
    Counter,
    'roost_member_frames_dropped_total',
    'Incoming and outgoing frames dropped since the member started, by reason',
    'reason',
    () => counts().dropped,
  );
  new Counter({
    name: 'roost_member_retries_total',
    help: 'Unanswered frames retransmitted since the member started',
    registers,
    collect() {
      this.reset();
      this.inc(health().retries);
    },
  });
  byLabel(
    Gauge,
    'roost_member_token_age_seconds',
    'Time since the fencing token last increased, by pad',
    'pad',
    () => mapped(health().tokenAgeMs, (ms) => ms / 1000),
  );
  byLabel(
    Gauge,
    'roost_member_queue_robots',
    'Robots waiting, by pad',
    'pad',
    () => health().queueLengths,
  );
  byLabel(Gauge, 'roost_member_phase', "1 for the member's current phase", 'phase', () => ({
    [String(describe().phase)]: 1,
  }));
  byLabel(Gauge, 'roost_member_info', '1 for the running version of Roost', 'version', () => ({
    [version]: 1,
  }));
  if (links)
    byLabel(Gauge, 'roost_member_link_up', '1 while the link is up', 'link', () =>
      Object.fromEntries(links().map(({ name, up }) => [name, Number(up)])),
    );
  single(
    'roost_member_unsent_frames',
    'Frames waiting to be sent over the radio',
    () => health().unsent,
  );
  single('roost_member_battery_ratio', 'Battery level, 0 to 1', () => {
    const { battery } = describe();
    return typeof battery === 'number' ? battery / 100 : null;
  });
  for (const name of ['epoch', 'boot'] as const)
    single(
      `roost_member_${name}`,
      name === 'epoch' ? 'Epoch of the current leader' : 'Number of times the member has started',
      () => Number(describe()[name]),
    );
  const roundTrips = new Histogram({
    name: 'roost_member_admission_round_trip_seconds',
    help: 'Time from an admission request (ENTER) to the first grant (ADMIT)',
    buckets: ROUND_TRIP_BUCKETS_S,
    registers,
  });
  return { registry, roundTrip: (ms: number) => roundTrips.observe(ms / 1000) };
}

function mapped(record: Readonly<Record<string, number>>, change: (number: number) => number) {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, change(value)]));
}
